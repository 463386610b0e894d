import { nameOfSpan } from '../../model/catalogue.ts';
import type { Frame, ProcessRow } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { ProcessId } from '../../model/ids.ts';
import { clusterOf } from '../../model/ids.ts';
import { refTo } from '../base/refs.ts';
import { zoneInSentence } from '../base/zone-name.ts';
import { say, tell } from '../strings/index.ts';
import { offer } from './offer.ts';
import type { Offer } from './offer.ts';

export function processOffers(frame: Frame): readonly Offer[] {
  const { why } = say.offers;
  const offers = frame.processes.flatMap((row) => {
    const { id, health } = row;
    const about = aboutProcess(frame, row);
    const name = processWords(frame, id);
    const to = (kind: 'kill' | 'restart' | 'pause' | 'resume', refusal: string) =>
      offer('processes', { do: kind, process: id }, say.offers[kind](name), refusal, about);
    const gone = row.isGone === true ? why.gone : '';
    const lost = isLost(frame, id) ? why.diskLost : gone;
    return [
      to('kill', health === 'down' ? why.alreadyDown : ''),
      to('restart', health !== 'down' ? why.running : lost),
      to('pause', { up: '', paused: why.pausedAlready, down: why.down }[health]),
      to('resume', health === 'paused' ? '' : why.notPaused),
    ];
  });
  if (frame.etcd !== null) {
    const owner = frame.etcd.ownerProcess;
    const about = [
      ...(frame.etcd.insidePd ? [] : [refTo.process(frame.etcd.process)]),
      ...(owner === null ? [] : [refTo.process(owner), refTo.capture(owner)]),
      ...frame.changefeeds.map(({ id }) => refTo.changefeed(id)),
    ];
    const refusal = owner === null ? why.noOwner : '';
    offers.push(offer('processes', { do: 'resignOwner' }, say.offers.resignOwner, refusal, about));
  }
  const members = frame.pd
    .filter(({ cluster }) => cluster === 'upstream')
    .map(({ process }) => refTo.process(process));
  const alone = members.length === 1 ? tell(['no.other-pd-member']) : '';
  if (members.length > 0)
    offers.push(offer('processes', { do: 'resignPd' }, say.offers.resignPd, alone, members));
  return [...offers, ...captureOffers(frame)];
}

/** What the owner of the captures can be told about changefeeds and spans. */
function captureOffers(frame: Frame): readonly Offer[] {
  const noOwner = frame.etcd === null || frame.etcd.ownerProcess === null ? say.offers.why.noOwner : '';
  const captures = frame.captures.map((capture) => capture.process);
  const changefeeds = frame.changefeeds.flatMap(({ id, state, spans }) => {
    const about = [refTo.changefeed(id)];
    const stopped = state === 'stopped' || state === 'failed';
    const moves = spans.flatMap(({ startWords, span, primary }) => {
      const holder = frame.captures.find((row) => row.capture === primary)?.process;
      return captures
        .filter((to) => clusterOf(to) === clusterOf(holder ?? to))
        .map((to) =>
          offer(
            'processes',
            { do: 'moveSpan', changefeed: id, key: startWords === '−∞' ? '' : startWords, to },
            say.offers.moveSpan(nameOfSpan(frame.tables?.catalogue, span) ?? span, to),
            to === holder ? say.offers.why.hasSpan : noOwner || whyDrained(to, frame),
            [...about, refTo.capture(to), ...(holder === undefined ? [] : [refTo.capture(holder)])],
          ),
        );
    });
    const to = (kind: `${'pause' | 'resume' | 'remove'}Changefeed`, words: string, refusal: string) =>
      offer('processes', { do: kind, changefeed: id }, words, refusal, about);
    return [
      to('pauseChangefeed', say.offers.pauseChangefeed(id), stopped ? say.offers.why.pausedAlready : noOwner),
      to('resumeChangefeed', say.offers.resumeChangefeed(id), stopped ? noOwner : say.offers.why.notPaused),
      to('removeChangefeed', say.offers.removeChangefeed(id), noOwner),
      ...moves,
    ];
  });
  const drains = captures.map((process) =>
    offer(
      'processes',
      { do: 'drainCapture', process },
      say.offers.drain(process),
      captures.length < 2 ? say.offers.why.onlyCapture : noOwner || whyNoDrain(process, frame),
      [refTo.capture(process), refTo.process(process)],
    ),
  );
  const joins = (captures.length === 0 ? [] : frame.azs).map(({ id: zone }) =>
    offer(
      'processes',
      { do: 'addCapture', az: zone },
      say.offers.addCapture(zoneInSentence(frame, zone)),
      '',
      [
        refTo.zone(zone),
        ...frame.captures
          .filter((row) => row.az === zone)
          .flatMap(({ process }) => [refTo.capture(process), refTo.process(process)]),
      ],
    ),
  );
  return [...changefeeds, ...drains, ...joins];
}

function isLost(frame: Frame, process: ProcessId): boolean {
  return frame.stores.some((row) => row.process === process && row.diskLost);
}

export function aboutProcess(frame: Frame, process: ProcessRow): readonly EntityRef[] {
  const store = frame.stores.find((row) => row.process === process.id);
  return [
    refTo.process(process.id),
    ...(store === undefined ? [] : [refTo.store(store.id)]),
    ...(process.kind === 'capture' ? [refTo.capture(process.id)] : []),
    ...(store?.cluster === 'recovery' ? changefeedsIntoCluster(frame) : []),
  ];
}

/** The stage shows the second cluster as the target of these. */
function changefeedsIntoCluster({ changefeeds, targets }: Frame): EntityRef[] {
  return changefeeds
    .filter(
      ({ id, copiesBack }) => copiesBack !== true && targets.every(({ changefeed }) => changefeed !== id),
    )
    .map(({ id }) => refTo.changefeed(id));
}

export function processWords(frame: Frame, id: ProcessId): string {
  const store = frame.stores.find((row) => row.process === id);
  if (store === undefined) return id;
  const name = say.map.storeName(store.id);
  return store.cluster === 'upstream' ? name : say.offers.ofSecondCluster(name);
}

function whyNoDrain(process: ProcessId, frame: Frame): string {
  return frame.etcd?.ownerProcess === process ? say.offers.why.isOwner : whyDrained(process, frame);
}

function whyDrained(process: ProcessId, { captures }: Frame): string {
  return captures.some((row) => row.process === process && row.drained) ? say.offers.why.drained : '';
}
