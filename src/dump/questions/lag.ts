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
      const resolvedGapMs = tsoAgeMs(fields['resolvedts'], tsoPhysicalMs(fields['lastresolvedts']));
      return (
        resolvedGapMs !== null &&
        adjustFactForLogAge(
          makeFact('risk', ['lag.fell-back', region, resolvedGapMs], [], { regions: [region] }),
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
  const checkpointLagMs = tsoAgeMs(fields['checkpointts'], atMs);
  const resolvedLagMs = tsoAgeMs(fields['resolvedts'], atMs);
  if (checkpointLagMs === null || resolvedLagMs === null) return false;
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
    return 2 * resolvedLagMs > checkpointLagMs
      ? makeFact('broken', ['lag.before-sink', table, checkpointLagMs, resolvedLagMs], [changefeed], {
          symptom: 'unresolved',
        })
      : makeFact(
          'broken',
          ['lag.stage', table, checkpointLagMs, 'sink', checkpointLagMs - resolvedLagMs],
          [['lag.sink'], changefeed],
          {
            symptom: 'sink',
          },
        );
  const lagByStage = {
    source: newest,
    puller: pulled - newest,
    sorter: sorted - pulled,
    sink: checkpointLagMs - sorted,
  };
  const slowestStage =
    maxBy(['source', 'puller', 'sorter', 'sink'] as const, (each) => lagByStage[each]) ?? 'sink';
  return makeFact(
    'broken',
    ['lag.stage', table, checkpointLagMs, slowestStage, lagByStage[slowestStage]],
    [
      [`lag.${slowestStage}`],
      ['lag.stages', lagByStage.source, lagByStage.puller, lagByStage.sorter, lagByStage.sink],
      changefeed,
    ],
    { symptom: slowestStage === 'sorter' || slowestStage === 'sink' ? 'sink' : 'unresolved' },
  );
}

/** Returns facts on the Regions whose resolved ts is stuck, the one furthest behind first. */
function stuckRegions(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const silent = logLinesByRegion('silent', imported);
  const locks = logLinesByRegion('locks', imported);
  const tableOf = logLineTableFinder(imported);
  const stuckRegionFact = (region: number, line: LogLine): ClusterFact => {
    const { kind, fields, atMs } = line;
    const { isDdl, holds } = spanOf(line, tableOf(line));
    const factSubject = { regions: [region], symptom: isDdl ? 'ddl' : 'unresolved' } as const;
    const lagMs =
      kind === 'silent'
        ? null
        : (tsoAgeMs(fields['resolvedts'], atMs) ?? parseDurationMs(fields['duration']));
    const lagSentence: Sentence | false = lagMs !== null && ['lag.unresolved', region, lagMs];
    const quietMs = parseDurationMs(fields['lastevent'] ?? silent.get(region)?.fields['duration']);
    if (quietMs !== null && (quietMs > SLOW_TABLE_LAG_MS || lagSentence === false))
      return makeFact('broken', ['lag.silent', region, quietMs], [holds, lagSentence], factSubject);
    const foundNone = locks.get(region)?.fields['lockcount'] === '0';
    const reason: Sentence | false =
      quietMs === null ? 'slowregion' in fields && ['lag.scanned'] : ['lag.events'];
    return makeFact(
      lagMs === null || lagMs > SLOW_TABLE_LAG_MS ? 'broken' : 'risk',
      lagSentence || ['lag.named', region],
      [holds, foundNone ? ['lag.no-lock'] : reason, changefeedPhraseOfLogLine(line)],
      factSubject,
    );
  };
  const resolvedMsOf = ({ fields }: LogLine): number => tsoPhysicalMs(fields['resolvedts']) ?? 0;
  return [...new Map([...silent, ...logLinesByRegion('unresolved', imported)])]
    .sort(([, a], [, b]) => resolvedMsOf(a) - resolvedMsOf(b))
    .map(([region, line]) => adjustFactForCheckpoints(stuckRegionFact(region, line), line, imported));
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
  const scanEndLines = [logLinesByRegion('scanned', imported), logLinesByRegion('unresolved', imported)];
  const unfinishedLines = (kind: LogLine['kind']) =>
    [...logLinesByRegion(kind, imported)].filter(([region, { atMs }]) =>
      scanEndLines.every((lines) => (lines.get(region)?.atMs ?? 0) <= (atMs ?? 0)),
    );
  const long = unfinishedLines('long-scan');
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
    ...unfinishedLines('unscanned').map(([region, line]) => {
      const elapsedMs = (line.atMs ?? 0) - Number(line.fields['createdms']);
      const table = Number(tableOf(line));
      const fact = makeFact(
        'broken',
        ['lag.unscanned', region],
        [
          elapsedMs > 0 && ['lag.subscribed', elapsedMs],
          table > 0 && ['lag.table', table],
          ['lag.scan-queue'],
          changefeedPhraseOfLogLine(line),
        ],
        { regions: [region], symptom: 'scans' },
      );
      return adjustFactForCheckpoints(fact, line, imported);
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
  const gapMs = parseDurationMs(fields['gap']);
  const region = Number(fields['regionid']);
  if (gapMs === null || Number.isNaN(region)) return false;
  return makeFact(
    'risk',
    ['lag.gap', region, gapMs, !message.includes('follower')],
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
  const isHalted = ['stopped', 'warning', 'pending'].includes(state) && !isRecovered;
  return isSlow || isHalted ? 'risk' : 'note';
}

function changefeedFact(changefeed: Changefeed, nowMs: number | null): ClusterFact {
  const { id, state, checkpointMs, resolvedMs, error, errorMs } = changefeed;
  const checkpointLagMs = nowMs === null || nowMs <= checkpointMs ? null : nowMs - checkpointMs;
  const sinkLagMs = resolvedMs === null ? null : resolvedMs - checkpointMs;
  const isSlow =
    !['finished', 'removed'].includes(state) &&
    Math.max(checkpointLagMs ?? 0, sinkLagMs ?? 0) > SLOW_TABLE_LAG_MS;
  return makeFact(
    urgencyOf(state, hasChangefeedRecovered(changefeed), isSlow),
    ['feed.state', id, state, checkpointMs],
    [
      checkpointLagMs !== null && ['feed.lag', checkpointLagMs],
      sinkLagMs !== null && ['feed.sink', sinkLagMs],
      state === 'normal' && ['feed.normal'],
      error === '' ? state === 'warning' && ['feed.hidden-error'] : ['feed.error', error],
      errorMs !== null && ['feed.error-at', errorMs],
      hasChangefeedRecovered(changefeed) && ['feed.recovered'],
    ],
    isSlow && state !== 'stopped' && sinkLagMs !== null
      ? { symptom: 2 * sinkLagMs > (checkpointLagMs ?? 0) ? 'sink' : 'unresolved' }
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
