import type { DataSafety, Incident, LagImpact, Postmortem, ReplicaImpact } from '../../model/postmortem.ts';
import type { Block, Text } from './blocks.ts';
import type { Phrases } from './phrases.ts';

/** Changefeeds or views that an incident affected in the same way. */
interface AlikeLags extends LagImpact {
  readonly ids: readonly string[];
}

/** The most changefeeds and views that an incident's impact lists one by one. */
const LAGS_MAX = 8;
/** An outage needs an explanation if even the slowest write took less than this share of it. */
const SLOWEST_SHARE = 0.85;

export function impactBlocksOf({ incidents, data }: Postmortem, say: Phrases): Block[] {
  const dataItem = dataItemOf(data, say);
  if (incidents.length === 1)
    return [
      { is: 'list', items: [...incidents.flatMap((incident) => impactItemsOf(incident, say)), dataItem] },
    ];
  return [
    { is: 'paragraph', text: dataItem },
    ...say.perIncident((incident) => [{ is: 'list', items: impactItemsOf(incident, say) }]),
  ];
}

/** Returns the sentences on who was affected and for how long, for the summary. */
export function briefImpactOf(incident: Incident, say: Phrases): string {
  const { writes, readers, shortage } = incident;
  const words = say.words.impact;
  const ofKind = (kind: LagImpact['kind']) => {
    const [worst, ...others] = alikeLagsOf(incident, say).filter((group) => group.kind === kind);
    const count = others.flatMap(({ ids }) => ids).length;
    return worst === undefined
      ? []
      : [lagSentenceOf(worst, incident, say), count > 0 && words.moreLags(kind, count)];
  };
  const isHit = writes.outage !== null || writes.isDegraded;
  return say.sentences([
    isHit && availabilityOf(incident, say),
    writes.failed > 0 && words.failed(writes.failed, writes.count),
    ...readers.map((each) => words.readGap(each.reader, say.durationMs(each.longestGapMs), each.isOpen)),
    ...ofKind('changefeed'),
    ...ofKind('view'),
    shortage !== null && shortageOf(shortage, say),
    !isHit && availabilityOf(incident, say),
  ]);
}

/** Returns one line for each part of the cluster that an incident affected. The writes always have one. */
function impactItemsOf(incident: Incident, say: Phrases): Text[] {
  const { readers, failedReads, shortage } = incident;
  const words = say.words.impact;
  const reads = say.sentences([
    ...readers.map((each) => words.readGap(each.reader, say.durationMs(each.longestGapMs), each.isOpen)),
    failedReads > 0 && words.failedReads(failedReads),
  ]);
  const lags = alikeLagsOf(incident, say);
  const listed = lags.slice(0, LAGS_MAX);
  const linesOf = (kind: LagImpact['kind']) => {
    const omitted = lags
      .filter((lag) => lag.kind === kind && !listed.includes(lag))
      .flatMap(({ ids }) => ids).length;
    const own = listed
      .filter((lag) => lag.kind === kind)
      .map((lag) =>
        say.sentences([
          lagSentenceOf(lag, incident, say),
          lag.normalMs !== null && words.normalLag(say.durationMs(lag.normalMs)),
          lag.caughtUpAt !== null && words.caughtUp(say.time(lag.caughtUpAt)),
        ]),
      );
    return [...own, ...(omitted > 0 ? [words.moreLags(kind, omitted)] : [])].map((text) =>
      say.labeled(words.labels[kind], text),
    );
  };
  return [
    say.labeled(words.labels.writes, writesOf(incident, say)),
    ...(reads === '' ? [] : [say.labeled(words.labels.reads, reads)]),
    ...linesOf('changefeed'),
    ...linesOf('view'),
    ...(shortage === null ? [] : [say.labeled(words.labels.replicas, shortageOf(shortage, say))]),
  ];
}

/** Returns the sentences on violated invariants and lost data; '' if there are none. */
export function dataLossOf({ violations, lost, damage }: DataSafety, say: Phrases): string {
  const words = say.words.data;
  return say.sentences([
    ...violations.map(({ at, check, says }) => words.violated(check, say.time(at), say.tell(says))),
    ...damage.map((says) => say.words.sentence(say.tell(says))),
    lost > 0 && damage.length === 0 && words.lost(lost),
  ]);
}

function dataItemOf(data: DataSafety, say: Phrases): Text {
  const words = say.words.data;
  return say.labeled(
    say.words.impact.labels.data,
    say.sentences([
      dataLossOf(data, say) || (data.checks === 0 ? words.unchecked : words.safe(data.checks)),
      ...data.notChecked.map((says) => say.tell(['outcome.not-judged', says])),
    ]),
  );
}

/** Returns the sentences on the writes' availability, their number and their latency. */
function writesOf(incident: Incident, say: Phrases): string {
  const { outage, count, normalCount, failed, waiting, slowestMs, normalSlowestMs } = incident.writes;
  const words = say.words.impact;
  const completed = count - failed - waiting;
  const isOutageLonger =
    outage?.periods === 1 && count > 0 && failed === 0 && (slowestMs ?? 0) < SLOWEST_SHARE * outage.totalMs;
  return say.sentences([
    availabilityOf(incident, say),
    waiting > 0 && words.waiting(waiting, completed, normalCount),
    failed > 0 && words.failed(failed, count),
    count > 0 && failed + waiting === 0 && words.noneFailed(count, outage !== null),
    slowestMs !== null &&
      words.slowest(
        say.durationMs(slowestMs),
        normalSlowestMs === null ? null : say.durationMs(normalSlowestMs),
        waiting > 0,
      ),
    isOutageLonger && words.longerOutage,
  ]);
}

function availabilityOf({ writes }: Incident, say: Phrases): string {
  const { outage, count, failed, isDegraded, slowestMs } = writes;
  const words = say.words.impact;
  if (outage !== null)
    return words.outage({
      duration: say.durationMs(outage.totalMs),
      keys: say.keys(outage.keys),
      isUpperBound: outage.keys !== 'all' && (typeof outage.keys === 'number' || outage.keys.length > 1),
      clients: outage.clients,
      zones: outage.zones.map(say.names.bareZone),
      periods: outage.periods,
      isOpen: outage.isOpen,
    });
  if (count === 0) return words.noWrites;
  if (isDegraded) return words.slowWrites(say.durationMs(slowestMs ?? 0));
  return failed > 0 ? words.writesAvailable : words.writesFine;
}

function alikeLagsOf(incident: Incident, say: Phrases): AlikeLags[] {
  const groups = Map.groupBy(incident.lags, (lag) =>
    [
      lagSentenceOf({ ...lag, ids: [''] }, incident, say),
      say.durationMs(lag.normalMs ?? 0),
      say.time(lag.caughtUpAt ?? 0),
    ].join(),
  );
  return [...groups.values()].flatMap((same) =>
    same.slice(0, 1).map((first) => ({ ...first, ids: same.map(({ id }) => id) })),
  );
}

function lagSentenceOf(lag: AlikeLags, { from: start, to, recovery }: Incident, say: Phrases): string {
  const { kind, ids, stalls, isElevated, peakMs, caughtUpAt, finalMs } = lag;
  const words = say.words.impact;
  const [subject, peak] = [say.words.subjects(kind, ids), say.durationMs(peakMs)];
  if (!isElevated) return words.blockedBriefly(subject, peak);
  const longest = say.duration(Math.max(0, ...stalls.map(({ from, until }) => (until ?? to) - from)));
  const since = stalls.length === 1 ? stalls.find(({ from }) => from < start)?.from : undefined;
  const isBehind = recovery.is === 'ongoing' && caughtUpAt === null && finalMs !== null;
  return say.sentences([
    stalls.length === 0
      ? words.fellBehind(subject, peak)
      : words.stalled(subject, stalls.length, longest, since === undefined ? null : say.time(since), peak),
    stalls.at(-1)?.until === null
      ? words.stillStalled
      : isBehind && words.stillBehind(say.durationMs(finalMs)),
  ]);
}

function shortageOf({ regions, allRegions, until, down }: ReplicaImpact, say: Phrases): string {
  const words = say.words.impact;
  return say.sentences([
    words.shortage(regions, Math.max(regions, allRegions), until === null ? null : say.time(until)),
    down !== null && words.declaredDown(say.stores(down.stores), say.time(down.at)),
  ]);
}
