import { nameOfSpan } from '../../model/catalogue.ts';
import type { Frame, ProcessRow } from '../../model/frame.ts';
import { clusterOf } from '../../model/ids.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { stopsGracefully } from '../../model/servers.ts';
import { workerCountChange } from '../../scenario/document/clicks.ts';
import { refTo } from '../base/refs.ts';
import { processName } from '../base/server-name.ts';
import { say, namesOf } from '../strings/index.ts';
import { offerProcessAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

const PROCESS_SIGNALS = ['kill', 'terminate', 'restart', 'pause', 'resume'] as const;

export function offeredProcessActions(frame: Frame): readonly OfferedMenuAction[] {
  const offers = frame.processes.flatMap((row) => {
    const targetRefs = refsOfProcess(frame, row);
    const name = processDisplayName(frame, row.id);
    const signals = PROCESS_SIGNALS.filter((kind) => kind !== 'terminate' || stopsGracefully(row.kind));
    return signals.map((kind) =>
      offerProcessAction({ do: kind, process: row.id }, say.offers[kind](name), targetRefs),
    );
  });
  if (frame.etcd !== null) {
    const owner = frame.etcd.ownerProcess;
    const targetRefs = [
      ...(frame.etcd.insidePd ? [] : [refTo.process(frame.etcd.process)]),
      ...(owner === null ? [] : [refTo.process(owner), refTo.capture(owner)]),
      ...frame.changefeeds.map(({ id }) => refTo.changefeed(id)),
    ];
    offers.push(offerProcessAction({ do: 'resignOwner' }, say.offers.resignOwner, targetRefs));
  }
  const members = frame.pd
    .filter(({ cluster }) => cluster === 'upstream')
    .map(({ process }) => refTo.process(process));
  if (members.length > 0) offers.push(offerProcessAction({ do: 'resignPd' }, say.offers.resignPd, members));
  return [...offers, ...captureOffers(frame)];
}

/** Returns the menu actions for TiCDC: managing changefeeds, moving spans, and draining and adding captures. */
function captureOffers(frame: Frame): readonly OfferedMenuAction[] {
  const captures = frame.captures.map((capture) => capture.process);
  const changefeeds = frame.changefeeds.flatMap(({ id, spans }) => {
    const targetRefs = [refTo.changefeed(id)];
    const spanMoves = spans.flatMap(({ startWords, span, primary }) => {
      const holderProcess = frame.captures.find((row) => row.capture === primary)?.process;
      const detail = nameOfSpan(frame.tables?.catalogue, span) ?? span;
      return captures
        .filter((to) => clusterOf(to) === clusterOf(holderProcess ?? to))
        .map((to) => ({
          ...offerProcessAction(
            { do: 'moveSpan', changefeed: id, key: startWords === '−∞' ? '' : startWords, to },
            say.offers.moveSpan(detail, processName(to)),
            [
              ...targetRefs,
              refTo.capture(to),
              ...(holderProcess === undefined ? [] : [refTo.capture(holderProcess)]),
            ],
            to === holderProcess ? say.offers.hasSpan : '',
          ),
          detail,
        }));
    });
    return [
      ...(['pauseChangefeed', 'resumeChangefeed', 'removeChangefeed'] as const).map((kind) =>
        offerProcessAction({ do: kind, changefeed: id }, say.offers[kind](id), targetRefs),
      ),
      ...spanMoves,
    ];
  });
  const drainOffers = captures.map((process) =>
    offerProcessAction({ do: 'drainCapture', process }, say.offers.drain(processName(process)), [
      refTo.capture(process),
      refTo.process(process),
    ]),
  );
  const addCaptureOffers = (captures.length === 0 ? [] : frame.azs).map(({ id: zone }) =>
    offerProcessAction({ do: 'addCapture', az: zone }, say.offers.addCapture(namesOf(frame).bareZone(zone)), [
      refTo.zone(zone),
      ...frame.captures
        .filter((row) => row.az === zone)
        .flatMap(({ process }) => [refTo.capture(process), refTo.process(process)]),
    ]),
  );
  return [...changefeeds, ...sinkWorkerOffers(frame), ...drainOffers, ...addCaptureOffers];
}

export function refsOfProcess(frame: Frame, process: ProcessRow): readonly EntityRef[] {
  const store = frame.stores.find((row) => row.process === process.id);
  return [
    refTo.process(process.id),
    ...(store === undefined ? [] : [refTo.store(store.id)]),
    ...(process.kind === 'capture' ? [refTo.capture(process.id)] : []),
    ...(store?.cluster === 'recovery' ? changefeedsIntoCluster(frame) : []),
  ];
}

/** Returns the changefeeds that write to the downstream cluster. */
function changefeedsIntoCluster({ changefeeds, targets }: Frame): EntityRef[] {
  return changefeeds
    .filter(
      ({ id, copiesBack }) => copiesBack !== true && targets.every(({ changefeed }) => changefeed !== id),
    )
    .map(({ id }) => refTo.changefeed(id));
}

export function processDisplayName(frame: Frame, id: ProcessId): string {
  const store = frame.stores.find((row) => row.process === id);
  if (store === undefined) return processName(id);
  const name = say.map.storeName(store.id);
  return store.cluster === 'upstream' ? name : say.offers.ofSecondCluster(name);
}

const WORKER_COUNTS = [1, 4, 16, 64];

/** Returns the menu actions that give an SQL sink another `worker-count`. A changefeed that has stopped is only updated, and stays stopped. */
function sinkWorkerOffers({ targets, changefeeds }: Frame): OfferedMenuAction[] {
  return targets.flatMap(({ changefeed, process, workers }) => {
    if (workers === undefined) return [];
    const state = changefeeds.find(({ id }) => id === changefeed)?.state;
    const isStopped = state === 'stopped' || state === 'failed';
    const counts = [...new Set([...WORKER_COUNTS, workers])].toSorted((a, b) => a - b);
    return counts.map((count) => {
      const [pause, update, resume] = workerCountChange(changefeed, count);
      const offer = offerProcessAction(
        isStopped ? update : pause,
        say.offers.setWorkers(changefeed, count, isStopped),
        [refTo.changefeed(changefeed), refTo.process(process)],
        count === workers ? say.offers.hasWorkers : '',
      );
      return { ...offer, detail: String(count), ...(!isStopped && { also: [update, resume] }) };
    });
  });
}
