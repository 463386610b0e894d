import { linesOf } from '../dump.ts';
import type { Dump } from '../dump.ts';
import { compareText, groupBy } from '../lists.ts';
import type { Changefeed, LogLine } from '../read/reading.ts';
import { DAY, MINUTE, plausible, SECOND, tsoMs } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import { fact } from './fact.ts';
import type { Fact, Maybe } from './fact.ts';

/** Defaults of TiCDC's gc-ttl and of tidb_gc_life_time. */
const TTL_MS = DAY;
const LIFE_TIME_MS = 10 * MINUTE;
const TIDB = 'gc_worker';
const LAPSES_MAX = 3;

/** Who keeps old versions from being collected, and until when. */
export function gc(dump: Dump): Maybe<Fact> {
  const logged = groupBy(linesOf('safe-point', dump), ({ fields }) => fields['serviceid'] ?? '?');
  return [
    ...safePoints(dump),
    ...dump.changefeeds.map((feed) => changefeed(feed, dump.nowMs ?? 0)),
    ...[...logged].map(([service, lines]) => renewals(service, lines)),
  ];
}

const expiry = (ms: number | null): Sentence => (ms === null ? ['gc.for-ever'] : ['gc.expires', ms]);

/** The lowest safe point that has not expired counts. Two of them may differ in their last digit only. */
function safePoints({ safePoints: all, gcSafePoint, nowMs, whole }: Dump): Maybe<Fact> {
  if (!whole.has('service-gc-safepoint'))
    return all.map(({ service, atMs }) => fact('unknown', ['gc.point', service, atMs], [['gc.part']]));
  const expired = all.filter(({ expiresMs }) => (expiresMs ?? Infinity) < (nowMs ?? 0));
  const points = all
    .filter((point) => !expired.includes(point))
    .sort((a, b) => a.atMs - b.atMs || compareText(a.tso, b.tso));
  const [lowest] = points;
  const holders = points.filter(({ tso, service }) => tso === lowest?.tso && service !== TIDB);
  return [
    ...holders.map(({ service, atMs, expiresMs }) =>
      fact('risk', ['gc.holder', service, atMs], [expiry(expiresMs)], { symptom: 'gc' }),
    ),
    lowest === undefined
      ? fact('fine', ['gc.nobody'])
      : holders.length === 0 &&
        fact('fine', ['gc.tidb', lowest.atMs], [['gc.life-time'], gcSafePoint === '0' && ['gc.not-run']]),
    ...points
      .filter(({ tso }) => tso !== lowest?.tso)
      .map(({ service, atMs, expiresMs }) =>
        fact(
          'fine',
          ['gc.later', service, atMs - (lowest?.atMs ?? 0)],
          [service !== TIDB && expiry(expiresMs)],
        ),
      ),
    ...expired.map(({ service, expiresMs }) => fact('note', ['gc.expired', service, expiresMs ?? 0])),
    Number(gcSafePoint) !== 0 &&
      tsoMs(gcSafePoint) === null &&
      fact('unknown', ['gc.no-timestamp', gcSafePoint]),
  ];
}

function changefeed({ id, state, checkpointMs }: Changefeed, nowMs: number): Fact | false {
  const holds =
    state === 'normal'
      ? nowMs - checkpointMs > LIFE_TIME_MS
      : ['stopped', 'warning', 'pending', 'error'].includes(state);
  if (!holds) return false;
  const untilMs = checkpointMs + TTL_MS;
  return nowMs > untilMs
    ? fact('broken', ['gc.feed-late', id, untilMs], [['gc.ttl']], { symptom: 'gc' })
    : fact('risk', ['gc.feed', id, checkpointMs, untilMs], [['gc.ttl']], { symptom: 'gc' });
}

/** PD logs each renewal of a safe point. */
function renewals(service: string, lines: readonly LogLine[]): Fact | false {
  const endOf = (line?: LogLine): number | null => plausible(Number(line?.fields['expireat']) * SECOND);
  const atMs = tsoMs(lines.at(-1)?.fields['safepoint']);
  if (atMs === null) return false;
  const lapses = lines.flatMap((line, i): Sentence[] => {
    const endMs = endOf(lines[i - 1]);
    return endMs !== null && line.atMs !== null && endMs < line.atMs ? [['gc.lapse', endMs, line.atMs]] : [];
  });
  const point: Sentence = ['gc.point', service, atMs];
  return lapses.length === 0
    ? fact('note', point, [expiry(endOf(lines.at(-1)))], { symptom: 'gc' })
    : fact('risk', ['gc.lapses', service, lapses.length], [...lapses.slice(0, LAPSES_MAX), point], {
        symptom: 'gc',
      });
}
