import { logLinesOf } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { compareText, groupBy } from '../lists.ts';
import type { Changefeed, LogLine } from '../read/parsed-text.ts';
import { DAY, MINUTE, plausibleTimeOrNull, SECOND, tsoPhysicalMs } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact, withoutFalse } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { gcLogFacts, changefeedLostToGcFact, TIDB_GC_SERVICE, OLD_SAFE_POINT_MS } from './gc-log.ts';
import { hasChangefeedRecovered } from './lag.ts';

/** Defaults of TiCDC's gc-ttl and of tidb_gc_life_time. */
const TTL_MS = DAY;
const LIFE_TIME_MS = 10 * MINUTE;
const LAPSES_MAX = 3;

/** Returns facts on who keeps old versions from being garbage collected, and until when. */
export function gcFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const linesByService = groupBy(
    logLinesOf('safe-point', imported),
    ({ fields }) => fields['serviceid'] ?? '?',
  );
  const ofLog = withoutFalse(gcLogFacts(imported));
  return [
    ...ofLog,
    ...safePoints(
      imported,
      ofLog.some(({ state }) => state !== 'note'),
    ),
    ...imported.changefeeds.map((changefeed) => changefeedFact(changefeed, imported)),
    ...[...linesByService].map(([service, lines]) => renewals(service, lines)),
  ];
}

const expirySentence = (ms: number | null): Sentence => (ms === null ? ['gc.for-ever'] : ['gc.expires', ms]);

/**
 * Returns facts on the service safe points. The lowest that has not expired holds GC back, and two of them may differ only in their last
 * digit.
 */
function safePoints(
  { safePoints: all, gcSafePoint, latestMs, whole }: ImportedCluster,
  isExplained: boolean,
): ConditionalList<ClusterFact> {
  if (!whole.has('service-gc-safepoint'))
    return all.map(({ service, atMs }) => makeFact('unknown', ['gc.point', service, atMs], [['gc.part']]));
  const expiredSafePoints = all.filter(({ expiresMs }) => (expiresMs ?? Infinity) < (latestMs ?? 0));
  const points = all
    .filter((point) => !expiredSafePoints.includes(point))
    .sort((a, b) => a.atMs - b.atMs || compareText(a.tso, b.tso));
  const [lowest] = points;
  const holders = points.filter(({ tso, service }) => tso === lowest?.tso && service !== TIDB_GC_SERVICE);
  // A safe point of 0 was never set, so it has no age and no distance from others.
  const lowestSafePointMs = lowest?.atMs ?? 0;
  const ageMs = (latestMs ?? 0) - (lowestSafePointMs || Infinity);
  return [
    ...holders.map(({ service, atMs, expiresMs }) =>
      makeFact('risk', ['gc.holder', service, atMs], [expirySentence(expiresMs)], { symptom: 'gc' }),
    ),
    lowest === undefined
      ? makeFact('fine', ['gc.nobody'])
      : holders.length === 0 &&
        !isExplained &&
        makeFact(
          ageMs > OLD_SAFE_POINT_MS ? 'unknown' : 'fine',
          ['gc.tidb', lowest.atMs],
          [
            ageMs > OLD_SAFE_POINT_MS
              ? ['gc.old', ageMs]
              : [lowestSafePointMs === 0 ? 'gc.unset' : 'gc.life-time'],
            gcSafePoint === '0' && ['gc.not-run'],
          ],
        ),
    ...points
      .filter(({ tso }) => tso !== lowest?.tso)
      .map(({ service, atMs, expiresMs }) =>
        makeFact(
          'fine',
          lowestSafePointMs === 0
            ? ['gc.point', service, atMs]
            : ['gc.later', service, atMs - lowestSafePointMs],
          [service !== TIDB_GC_SERVICE && expirySentence(expiresMs)],
        ),
      ),
    ...expiredSafePoints.map(({ service, expiresMs }) =>
      makeFact('note', ['gc.expired', service, expiresMs ?? 0]),
    ),
    Number(gcSafePoint) !== 0 &&
      tsoPhysicalMs(gcSafePoint) === null &&
      makeFact('unknown', ['gc.no-timestamp', gcSafePoint]),
  ];
}

/**
 * Returns the fact on how a changefeed holds GC back. A failed changefeed does so too, unless GC made it fail (tiflow:
 * cdc/model/changefeed.go, NeedBlockGC).
 */
function changefeedFact(changefeed: Changefeed, imported: ImportedCluster): ClusterFact | false {
  const { id, state, checkpointMs, error } = changefeed;
  if (state === 'finished' || state === 'removed') return false;
  const nowMs = imported.latestMs ?? 0;
  const isRunning = state === 'normal' || hasChangefeedRecovered(changefeed);
  const gcSafePointMs = tsoPhysicalMs(imported.gcSafePoint);
  if (!isRunning && /GCTTLExceeded|LostByGC|BeforeGC/.test(error))
    return changefeedLostToGcFact(id, error, checkpointMs);
  // Only a changefeed that is not running is reported as lost to GC. A running one may seem to be behind the GC safe point just because its
  // status was pasted earlier.
  if (!isRunning && (gcSafePointMs ?? 0) > checkpointMs) return changefeedLostToGcFact(id, '', checkpointMs);
  const holdsGc = isRunning
    ? nowMs - checkpointMs > LIFE_TIME_MS
    : ['stopped', 'warning', 'pending', 'error', 'failed'].includes(state);
  if (!holdsGc) return false;
  const expiresAtMs = checkpointMs + TTL_MS;
  const details: ConditionalList<Sentence> = [['gc.ttl'], state === 'failed' && ['gc.failed-holds']];
  if (nowMs <= expiresAtMs)
    return makeFact('risk', ['gc.feed', id, checkpointMs, expiresAtMs], details, { symptom: 'gc' });
  const isDataKept = gcSafePointMs !== null && gcSafePointMs <= checkpointMs;
  return makeFact(
    'broken',
    ['gc.feed-late', id, expiresAtMs],
    [isDataKept && ['gc.not-yet', gcSafePointMs], ...details],
    {
      symptom: 'gc',
    },
  );
}

/**
 * Returns the finding about a service's GC safe point and the periods in which it had expired, from the log lines in which PD records each
 * renewal.
 */
function renewals(service: string, lines: readonly LogLine[]): ClusterFact | false {
  const endOf = (line?: LogLine): number | null =>
    plausibleTimeOrNull(Number(line?.fields['expireat']) * SECOND);
  const atMs = tsoPhysicalMs(lines.at(-1)?.fields['safepoint']);
  if (atMs === null) return false;
  const lapses = lines.flatMap((line, i): Sentence[] => {
    const endMs = endOf(lines[i - 1]);
    return endMs !== null && line.atMs !== null && endMs < line.atMs ? [['gc.lapse', endMs, line.atMs]] : [];
  });
  const point: Sentence = ['gc.point', service, atMs];
  return lapses.length === 0
    ? makeFact('note', point, [expirySentence(endOf(lines.at(-1)))], { symptom: 'gc' })
    : makeFact('risk', ['gc.lapses', service, lapses.length], [...lapses.slice(0, LAPSES_MAX), point], {
        symptom: 'gc',
      });
}
