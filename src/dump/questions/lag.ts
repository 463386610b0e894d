import { logLinesByRegion, logLinesOf, newestLogLines } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { decodeHexKey, parseTableKey } from '../keys.ts';
import { maxByPerKey, maxBy } from '../lists.ts';
import type { Changefeed, LogLine } from '../read/parsed-text.ts';
import { tsoAgeMs, parseDurationMs, tsoPhysicalMs } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import { adjustFactForLogAge, adjustFactForCheckpoints } from './log-age.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { describeResolvedTsLocks } from './lag-locks.ts';
import {
  changefeedPhraseOfLogLine,
  SLOW_TABLE_LAG_MS,
  logLineTableFinder,
  cdcWaitFacts,
} from './lag-waits.ts';

/** `mDDLJob` in hexadecimal: the prefix of the DDL job keys, which every changefeed follows. */
const DDL_JOBS = '6d44444c4a6f62';
/** From v6.2 on, DDL jobs are rows of tables whose ids lie just below 2^48. */
const DDL_TABLES = /^28147497671065\d$/;

/** Returns facts on what holds a checkpoint back. An age is the time of a log line minus the timestamp in that line. */
export function lagFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const tables = newestLogLines('slow-table', ['changefeed', 'tableid'], imported);
  const gaps = maxByPerKey(
    logLinesOf('gap', imported),
    ({ message }) => message,
    ({ atMs }) => atMs ?? 0,
  );
  return [
    ...tables
      .sort((a, b) => Number(a.fields['checkpointts']) - Number(b.fields['checkpointts']))
      .map((line) => adjustFactForCheckpoints(slowTable(line), line, imported)),
    ...stuckRegions(imported),
    ...scans(imported),
    ...cdcWaitFacts(imported),
    ...[...logLinesByRegion('fell-back', imported)].map(([region, { fields, atMs }]) => {
      const ms = tsoAgeMs(fields['resolvedts'], tsoPhysicalMs(fields['lastresolvedts']));
      return (
        ms !== null &&
        adjustFactForLogAge(
          makeFact('risk', ['lag.fell-back', region, ms], [], { regions: [region] }),
          atMs,
          imported,
        )
      );
    }),
    ...gaps.map((line) => adjustFactForLogAge(gap(line), line.atMs, imported)),
    ...imported.changefeeds.map((changefeed) => changefeedFact(changefeed, imported.latestMs)),
    ...unstartedFacts(imported),
    imported.whole.has('changefeed') && imported.changefeeds.length === 0 && makeFact('fine', ['feed.none']),
  ];
}

function slowTable(line: LogLine): ClusterFact | false {
  const { fields, atMs } = line;
  const ms = tsoAgeMs(fields['checkpointts'], atMs);
  const resolved = tsoAgeMs(fields['resolvedts'], atMs);
  if (ms === null || resolved === null) return false;
  const table = fields['tableid'] ?? '?';
  const changefeed = changefeedPhraseOfLogLine(line);
  const stages = [
    ...(fields['tablestatus'] ?? '').matchAll(/key:\\?"([\w-]+)\\?" value:<[^>]*?resolved_ts:(\d+)/g),
  ];
  const [newest = null, pulled = null, sorted = null] = [
    'puller-ingress',
    'puller-egress',
    'sorter-egress',
  ].map((stage) => tsoAgeMs(stages.find(([, name]) => name === stage)?.[2], atMs));
  if (newest === null || pulled === null || sorted === null)
    return 2 * resolved > ms
      ? makeFact('broken', ['lag.before-sink', table, ms, resolved], [changefeed], { symptom: 'unresolved' })
      : makeFact('broken', ['lag.stage', table, ms, 'sink', ms - resolved], [['lag.sink'], changefeed], {
          symptom: 'sink',
        });
  const adds = { source: newest, puller: pulled - newest, sorter: sorted - pulled, sink: ms - sorted };
  const stage = maxBy(['source', 'puller', 'sorter', 'sink'] as const, (each) => adds[each]) ?? 'sink';
  return makeFact(
    'broken',
    ['lag.stage', table, ms, stage, adds[stage]],
    [[`lag.${stage}`], ['lag.stages', adds.source, adds.puller, adds.sorter, adds.sink], changefeed],
    { symptom: stage === 'sorter' || stage === 'sink' ? 'sink' : 'unresolved' },
  );
}

/** Returns facts on the Regions whose resolved ts is stuck, the one furthest behind first. */
function stuckRegions(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const silent = logLinesByRegion('silent', imported);
  const locks = logLinesByRegion('locks', imported);
  const tableOf = logLineTableFinder(imported);
  const stuck = (region: number, line: LogLine): ClusterFact => {
    const { kind, fields, atMs } = line;
    const { isDdl, holds } = spanOf(line, tableOf(line));
    const about = { regions: [region], symptom: isDdl ? 'ddl' : 'unresolved' } as const;
    const ms =
      kind === 'silent'
        ? null
        : (tsoAgeMs(fields['resolvedts'], atMs) ?? parseDurationMs(fields['duration']));
    const old: Sentence | false = ms !== null && ['lag.unresolved', region, ms];
    const quietMs = parseDurationMs(fields['lastevent'] ?? silent.get(region)?.fields['duration']);
    if (quietMs !== null && (quietMs > SLOW_TABLE_LAG_MS || old === false))
      return makeFact('broken', ['lag.silent', region, quietMs], [holds, old], about);
    const foundNone = locks.get(region)?.fields['lockcount'] === '0';
    const why: Sentence | false =
      quietMs === null ? 'slowregion' in fields && ['lag.scanned'] : ['lag.events'];
    return makeFact(
      ms === null || ms > SLOW_TABLE_LAG_MS ? 'broken' : 'risk',
      old || ['lag.named', region],
      [holds, foundNone ? ['lag.no-lock'] : why, changefeedPhraseOfLogLine(line)],
      about,
    );
  };
  const since = ({ fields }: LogLine): number => tsoPhysicalMs(fields['resolvedts']) ?? 0;
  return [...new Map([...silent, ...logLinesByRegion('unresolved', imported)])]
    .sort(([, a], [, b]) => since(a) - since(b))
    .map(([region, line]) => adjustFactForCheckpoints(stuck(region, line), line, imported));
}

/** Returns what the span in a log line replicates: the DDL jobs, or a table. */
function spanOf(
  { fields }: LogLine,
  tableId: string | undefined,
): { isDdl: boolean; holds: Sentence | false } {
  const key = decodeHexKey(/[\da-f]{18,}/.exec(fields['span']?.toLowerCase() ?? '')?.[0] ?? '');
  if (key.startsWith(DDL_JOBS) || DDL_TABLES.test(tableId ?? '')) return { isDdl: true, holds: ['lag.ddl'] };
  const table = parseTableKey(key)?.table ?? Number(tableId);
  return { isDdl: false, holds: table > 0 && ['lag.table', table] };
}

/** Returns facts on unfinished incremental scans. A scan is left out if a later log line of its Region shows that it has ended. */
function scans(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const tableOf = logLineTableFinder(imported);
  const ends = [logLinesByRegion('scanned', imported), logLinesByRegion('unresolved', imported)];
  const open = (kind: LogLine['kind']) =>
    [...logLinesByRegion(kind, imported)].filter(([region, { atMs }]) =>
      ends.every((lines) => (lines.get(region)?.atMs ?? 0) <= (atMs ?? 0)),
    );
  const long = open('long-scan');
  const regions = long.map(([region]) => region);
  const takesMs =
    maxBy(
      long.map(([, { fields }]) => parseDurationMs(fields['takes']) ?? 0),
      Number,
    ) ?? 0;
  const lastMs =
    maxBy(
      long.map(([, { atMs }]) => atMs),
      Number,
    ) ?? null;
  return [
    ...open('unscanned').map(([region, line]) => {
      const ms = (line.atMs ?? 0) - Number(line.fields['createdms']);
      const table = Number(tableOf(line));
      const found = makeFact(
        'broken',
        ['lag.unscanned', region],
        [
          ms > 0 && ['lag.subscribed', ms],
          table > 0 && ['lag.table', table],
          ['lag.scan-queue'],
          changefeedPhraseOfLogLine(line),
        ],
        { regions: [region], symptom: 'scans' },
      );
      return adjustFactForCheckpoints(found, line, imported);
    }),
    takesMs > 0 &&
      adjustFactForLogAge(
        makeFact('risk', ['lag.long-scan', regions, takesMs], [], { regions, symptom: 'scans' }),
        lastMs,
        imported,
      ),
  ];
}

/** Returns the fact for the log line in which TiKV names the Region whose resolved ts is furthest behind. */
function gap(line: LogLine): ClusterFact | false {
  const { message, fields } = line;
  const ms = parseDurationMs(fields['gap']);
  const region = Number(fields['regionid']);
  if (ms === null || Number.isNaN(region)) return false;
  return makeFact(
    'risk',
    ['lag.gap', region, ms, !message.includes('follower')],
    describeResolvedTsLocks(line),
    {
      regions: [region],
      symptom: 'unresolved',
    },
  );
}

/**
 * True if a changefeed is in the state `normal` or `warning`, and its checkpoint has passed the time of its error. TiCDC keeps reporting
 * the error for a while after a retry has succeeded.
 */
export const hasChangefeedRecovered = ({ state, checkpointMs, errorMs }: Changefeed): boolean =>
  (state === 'warning' || state === 'normal') && checkpointMs > (errorMs ?? Infinity);

function urgencyOf(state: string, isRecovered = false, isSlow = false): ClusterFact['state'] {
  if (state === 'failed' || state === 'error') return 'broken';
  const isHeld = ['stopped', 'warning', 'pending'].includes(state) && !isRecovered;
  return isSlow || isHeld ? 'risk' : 'note';
}

function changefeedFact(changefeed: Changefeed, nowMs: number | null): ClusterFact {
  const { id, state, checkpointMs, resolvedMs, error, errorMs } = changefeed;
  const ms = nowMs === null || nowMs <= checkpointMs ? null : nowMs - checkpointMs;
  const sinkMs = resolvedMs === null ? null : resolvedMs - checkpointMs;
  const isSlow =
    !['finished', 'removed'].includes(state) && Math.max(ms ?? 0, sinkMs ?? 0) > SLOW_TABLE_LAG_MS;
  return makeFact(
    urgencyOf(state, hasChangefeedRecovered(changefeed), isSlow),
    ['feed.state', id, state, checkpointMs],
    [
      ms !== null && ['feed.lag', ms],
      sinkMs !== null && ['feed.sink', sinkMs],
      state === 'normal' && ['feed.normal'],
      error === '' ? state === 'warning' && ['feed.hidden-error'] : ['feed.error', error],
      errorMs !== null && ['feed.error-at', errorMs],
      hasChangefeedRecovered(changefeed) && ['feed.recovered'],
    ],
    isSlow && state !== 'stopped' && sinkMs !== null
      ? { symptom: 2 * sinkMs > (ms ?? 0) ? 'sink' : 'unresolved' }
      : {},
  );
}

/**
 * Returns facts on changefeeds without a checkpoint. If another text gives a checkpoint for the same changefeed, that text is the newer
 * one.
 */
function unstartedFacts({ unstarted, changefeeds }: ImportedCluster): ClusterFact[] {
  return unstarted
    .filter(({ id }) => id === '?' || changefeeds.every((other) => other.id !== id))
    .map(({ id, state, error }) =>
      makeFact(urgencyOf(state), ['feed.no-checkpoint', id, state], [error !== '' && ['feed.error', error]]),
    );
}
