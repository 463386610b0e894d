import type { EngineCore } from '../../src/engine/core.ts';
import type { Frame } from '../../src/model/frame.ts';
import { processOfCapture, type ClusterName } from '../../src/model/ids.ts';
import { encodeRawKey } from '../../src/model/key.ts';
import { rangeContains } from '../../src/model/region.ts';
import type { SorterView } from '../../src/model/sorter-view.ts';
import type { StreamRow } from '../../src/model/streaming/rows.ts';
import type { TraceEvent, TraceKind } from '../../src/model/trace.ts';
import { TS_ZERO, type Ts } from '../../src/model/ts.ts';
import { diagramSubjectFor } from '../../src/ui/subjects/for-story.ts';
import { pictureDataAt, type PictureData } from '../../src/ui/subjects/picture.ts';
import { keyOfSorterToShow } from '../../src/ui/subjects/sorter-key.ts';
import { fetchRecordsForDiagram } from '../../src/ui/subjects/subject.ts';
import { wrongLanes, wrongStripes } from './lanes-and-logs.ts';
import { recordsOf } from './recount.ts';

/** Recounts what the mechanisms' pictures show from the plain records of a replay. It shares no code with them. */

/** Empty if every picture of the run's kind agrees with the trace, at the engine's cursor. */
export async function wrongPictures(
  engine: EngineCore,
  records = recordsOf(engine.doc, engine.at),
): Promise<string[]> {
  const events = records.map(({ event }) => event);
  const frame = engine.frame();
  const found = [
    ...frame.changefeeds.flatMap(({ id }) =>
      wrongSorter(engine.sorter(id, keyOfSorterToShow(frame, id, null, undefined)), events),
    ),
    ...frame.streams.flatMap((stream) => wrongEpochs(stream, events)),
    ...wrongLanes(frame, records),
    ...wrongStripes(frame, records),
    ...wrongTags(frame, events),
    ...wrongHistories(await pictureAt(engine), frame, events),
  ];
  return found.filter((each) => each !== false);
}

export async function pictureAt(engine: EngineCore): Promise<PictureData> {
  const subject = diagramSubjectFor(engine.doc);
  return pictureDataAt(
    subject,
    engine.frame(),
    await fetchRecordsForDiagram(subject, engine.at, async (filter) => engine.search(filter, undefined)),
  );
}

function writesIn(events: readonly TraceEvent[], cluster: ClusterName) {
  return events
    .filter((event) => event.kind === 'txn.commit-proposed' || event.kind === 'raw.proposed')
    .filter((event) => event.cluster === cluster);
}

function wrongSorter(
  { process, watermark, lines, linesTotal, depth, streams }: SorterView,
  events: readonly TraceEvent[],
) {
  // The second cluster's capture replicates the other way.
  const upstream = writesIn(events, process?.startsWith('r-') ? 'recovery' : 'upstream');
  const pulled = events
    .filter((event) => event.kind === 'puller.resolved')
    .filter(({ capture }) => processOfCapture(capture) === process);
  const rows = lines.flatMap(({ ts, rows: own }) => own.map((row) => ({ ...row, ts })));
  const waiting = rows.reduce((sum, { state, count }) => sum + (state === 'waiting' ? count : 0), 0);
  const isComplete = (key: string, ts: Ts) =>
    streams.some((stream) => rangeContains(stream, encodeRawKey(key)) && stream.resolved >= ts);
  const drawnUpTo = linesTotal > lines.length ? (lines.at(-1)?.ts ?? 0) : Infinity;
  const committed = upstream.filter(
    ({ kind, ts, key }) =>
      kind === 'txn.commit-proposed' &&
      ts > watermark &&
      ts <= drawnUpTo &&
      watermark > 0 &&
      isComplete(key, ts),
  );
  return [
    watermark > Math.max(0, ...pulled.map(({ ts }) => ts)) && 'the watermark is above what was pulled',
    waiting > depth && `${waiting} rows are drawn waiting, but ${depth} wait`,
    rows.some(({ key, ts }) => !upstream.some((write) => write.key === key && write.ts === ts)) &&
      'a row in the sorter was never written',
    committed.some(({ ts }) => rows.every((row) => row.ts !== ts)) &&
      'a resolved commit above the watermark has no line',
    // The sink of the opposite changefeed writes several transfers in one commit, so a line can have more than two rows.
    lines.some(
      ({ rows: own }) =>
        own.length > 1 &&
        own.every(({ amount }) => amount !== null) &&
        own.reduce((sum, { amount }) => sum + (amount ?? 0), 0) !== 0,
    ) && 'a transfer makes money',
  ];
}

function wrongEpochs({ id, views, answer }: StreamRow, events: readonly TraceEvent[]) {
  const own = events.filter((event) => 'stream' in event && event.stream === id);
  const read = own.findLast((event) => event.kind === 'stream.read');
  return views.flatMap(({ name, epochs }) => {
    const newest = (kind: TraceKind) =>
      Math.max(
        0,
        ...own.map((event) =>
          event.kind === kind && 'view' in event && 'epoch' in event && event.view === name
            ? Number(event.epoch)
            : 0,
        ),
      );
    const [committed, passed] = [newest('stream.committed'), newest('stream.passed')];
    const readAt = answer?.read === undefined ? undefined : read?.epochs[read.views.indexOf(name)];
    return [
      epochs.some(({ epoch, state }) => epoch <= committed !== ['committed', 'logged'].includes(state)) &&
        `${name} has committed up to ${committed}`,
      epochs.some(({ epoch, state }) => state === 'ready' && epoch > passed) &&
        `${name} has passed only ${passed}`,
      [committed, readAt ?? 0].some(
        (wanted) => wanted > 0 && epochs.every(({ epoch }) => epoch !== wanted),
      ) && `${name} lacks a cell`,
    ];
  });
}

function wrongTags({ peers, stores }: Frame, events: readonly TraceEvent[]) {
  const stamps = new Set([TS_ZERO, ...writesIn(events, 'upstream').map(({ ts }) => ts)]);
  const led = events.filter((event) => event.kind === 'ts.led');
  return peers
    .filter(({ store }) => stores.some(({ id, cluster }) => id === store && cluster === 'upstream'))
    .map(({ store, region, maxTs: tag }) => {
      const least = led.findLast((event) => event.store === store && event.region === region)?.maxTs ?? 0;
      return (
        tag !== undefined &&
        (!stamps.has(tag) || tag < least) &&
        `store ${store} has the wrong max ts of Region ${region}`
      );
    });
}

function wrongHistories(picture: PictureData, { undo }: Frame, events: readonly TraceEvent[]) {
  if (picture.is !== 'histories') return [];
  const pair = events.findLast((event) => event.kind === 'syncpoint.written');
  const copies = writesIn(events, 'recovery').filter(({ key }) => key.startsWith('t1_'));
  const later = writesIn(events, 'upstream').filter(
    ({ ts, key }) => key.startsWith('t1_') && ts > (pair?.primaryTs ?? 0),
  );
  const tssWhere = (isThere: boolean) =>
    new Set(
      later
        .filter(({ key, ts }) => copies.some((copy) => copy.key === key && copy.sourceTs >= ts) === isThere)
        .map(({ ts }) => ts),
    );
  const [there, lacking] = [tssWhere(true), tssWhere(false)];
  const torn = lacking.intersection(there).size;
  const balances = new Map(copies.map(({ key, value }) => [key, Number(/-?\d+/.exec(value ?? '')?.[0])]));
  const sum = [...balances.values()].reduce((all, each) => all + each, 0);
  const { counts, pairs, isLost, crossing } = picture;
  return [
    pairs.at(-1)?.secondaryTs !== pair?.secondaryTs && 'another syncpoint is drawn',
    crossing > 0 && `${crossing} rows cross the syncpoint`,
    !isLost &&
      (counts.torn !== torn || counts.missing !== lacking.size - torn) &&
      `${torn} of ${lacking.size} are torn`,
    undo?.phase !== 'writes' &&
      picture.sum !== null &&
      picture.sum !== sum &&
      `the sum is ${sum}, not ${picture.sum}`,
  ];
}
