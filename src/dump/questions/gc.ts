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
  const logged = groupBy(logLinesOf('safe-point', imported), ({ fields }) => fields['serviceid'] ?? '?');
  const ofLog = withoutFalse(gcLogFacts(imported));
  return [
    ...ofLog,
    ...safePoints(
      imported,
      ofLog.some(({ state }) => state !== 'note'),
    ),
    ...imported.changefeeds.map((changefeed) => changefeedFact(changefeed, imported)),
    ...[...logged].map(([service, lines]) => renewals(service, lines)),
  ];
}

const expiry = (ms: number | null): Sentence => (ms === null ? ['gc.for-ever'] : ['gc.expires', ms]);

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
  const expired = all.filter(({ expiresMs }) => (expiresMs ?? Infinity) < (latestMs ?? 0));
  const points = all
    .filter((point) => !expired.includes(point))
    .sort((a, b) => a.atMs - b.atMs || compareText(a.tso, b.tso));
  const [lowest] = points;
  const holders = points.filter(({ tso, service }) => tso === lowest?.tso && service !== TIDB_GC_SERVICE);
  // A safe point of 0 was never set, so it has no age and no distance from others.
  const lowestMs = lowest?.atMs ?? 0;
  const ageMs = (latestMs ?? 0) - (lowestMs || Infinity);
  return [
    ...holders.map(({ service, atMs, expiresMs }) =>
      makeFact('risk', ['gc.holder', service, atMs], [expiry(expiresMs)], { symptom: 'gc' }),
    ),
    lowest === undefined
      ? makeFact('fine', ['gc.nobody'])
      : holders.length === 0 &&
        !isExplained &&
        makeFact(
          ageMs > OLD_SAFE_POINT_MS ? 'unknown' : 'fine',
          ['gc.tidb', lowest.atMs],
          [
            ageMs > OLD_SAFE_POINT_MS ? ['gc.old', ageMs] : [lowestMs === 0 ? 'gc.unset' : 'gc.life-time'],
            gcSafePoint === '0' && ['gc.not-run'],
          ],
        ),
    ...points
      .filter(({ tso }) => tso !== lowest?.tso)
      .map(({ service, atMs, expiresMs }) =>
        makeFact(
          'fine',
          lowestMs === 0 ? ['gc.point', service, atMs] : ['gc.later', service, atMs - lowestMs],
          [service !== TIDB_GC_SERVICE && expiry(expiresMs)],
        ),
      ),
    ...expired.map(({ service, expiresMs }) => makeFact('note', ['gc.expired', service, expiresMs ?? 0])),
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
  const runs = state === 'normal' || hasChangefeedRecovered(changefeed);
  const collectedMs = tsoPhysicalMs(imported.gcSafePoint);
  if (!runs && /GCTTLExceeded|LostByGC|BeforeGC/.test(error))
    return changefeedLostToGcFact(id, error, checkpointMs);
  // Only a changefeed that is not running is reported as lost to GC. A running one may seem to be behind the GC safe point just because its
  // status was pasted earlier.
  if (!runs && (collectedMs ?? 0) > checkpointMs) return changefeedLostToGcFact(id, '', checkpointMs);
  const holds = runs
    ? nowMs - checkpointMs > LIFE_TIME_MS
    : ['stopped', 'warning', 'pending', 'error', 'failed'].includes(state);
  if (!holds) return false;
  const untilMs = checkpointMs + TTL_MS;
  const more: ConditionalList<Sentence> = [['gc.ttl'], state === 'failed' && ['gc.failed-holds']];
  if (nowMs <= untilMs)
    return makeFact('risk', ['gc.feed', id, checkpointMs, untilMs], more, { symptom: 'gc' });
  const isKept = collectedMs !== null && collectedMs <= checkpointMs;
  return makeFact('broken', ['gc.feed-late', id, untilMs], [isKept && ['gc.not-yet', collectedMs], ...more], {
    symptom: 'gc',
  });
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
    ? makeFact('note', point, [expiry(endOf(lines.at(-1)))], { symptom: 'gc' })
    : makeFact('risk', ['gc.lapses', service, lapses.length], [...lapses.slice(0, LAPSES_MAX), point], {
        symptom: 'gc',
      });
}
