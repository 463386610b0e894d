import { linesByRegion, linesOf } from '../dump.ts';
import type { Dump } from '../dump.ts';
import { decoded, describeKey, tableKey } from '../keys.ts';
import { bestOfEach, highest } from '../lists.ts';
import type { Changefeed, LogLine } from '../read/reading.ts';
import { durationMs, SECOND, tsoMs } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import { fact } from './fact.ts';
import type { Fact, Maybe } from './fact.ts';

/** TiCDC calls a table slow from here on. */
const SLOW_MS = 30 * SECOND;
/** `mDDLJob`: the keys that every changefeed follows. */
const DDL_JOBS = '6d44444c4a6f62';

/** Who holds a checkpoint back. An age is the time of a line less the timestamp in it. */
export function lag(dump: Dump): Maybe<Fact> {
  const tables = bestOfEach(
    linesOf('slow-table', dump),
    (line) => `${line.fields['changefeed']} ${tableIn(line)}`,
    ({ atMs }) => atMs ?? 0,
  );
  const gaps = bestOfEach(
    linesOf('gap', dump),
    ({ message }) => message,
    ({ atMs }) => atMs ?? 0,
  );
  return [
    ...tables
      .sort((a, b) => Number(a.fields['checkpointts']) - Number(b.fields['checkpointts']))
      .map(slowTable),
    ...stuckRegions(dump),
    ...[...linesByRegion('fell-back', dump)].map(([region, { fields }]) => {
      const ms = ageOf(fields['resolvedts'], tsoMs(fields['lastresolvedts']));
      return ms !== null && fact('risk', ['lag.fell-back', region, ms], [], { regions: [region] });
    }),
    ...gaps.map(gap),
    ...dump.changefeeds.map((feed) => changefeed(feed, dump.nowMs)),
    dump.whole.has('changefeed') && dump.changefeeds.length === 0 && fact('fine', ['feed.none']),
  ];
}

function ageOf(tso: string | undefined, atMs: number | null): number | null {
  const ms = tsoMs(tso);
  return ms === null || atMs === null ? null : Math.max(0, atMs - ms);
}

const tableIn = ({ fields }: LogLine): string =>
  fields['tableid'] ?? /table_id:(\d+)/.exec(fields['span'] ?? '')?.[1] ?? '?';

function slowTable(line: LogLine): Fact | false {
  const { fields, atMs } = line;
  const ms = ageOf(fields['checkpointts'], atMs);
  const resolved = ageOf(fields['resolvedts'], atMs);
  if (ms === null || resolved === null) return false;
  const table = tableIn(line);
  const feed: Sentence | false = fields['changefeed'] !== undefined && ['lag.of', fields['changefeed']];
  const stages = [
    ...(fields['tablestatus'] ?? '').matchAll(/key:\\?"([\w-]+)\\?" value:<[^>]*?resolved_ts:(\d+)/g),
  ];
  const [newest = null, pulled = null, sorted = null] = [
    'puller-ingress',
    'puller-egress',
    'sorter-egress',
  ].map((stage) => ageOf(stages.find(([, name]) => name === stage)?.[2], atMs));
  if (newest === null || pulled === null || sorted === null)
    return 2 * resolved > ms
      ? fact('broken', ['lag.before-sink', table, ms, resolved], [feed], { symptom: 'unresolved' })
      : fact('broken', ['lag.stage', table, ms, 'sink', ms - resolved], [['lag.sink'], feed], {
          symptom: 'sink',
        });
  const adds = { source: newest, puller: pulled - newest, sorter: sorted - pulled, sink: ms - sorted };
  const stage = highest(['source', 'puller', 'sorter', 'sink'] as const, (each) => adds[each]) ?? 'sink';
  return fact(
    'broken',
    ['lag.stage', table, ms, stage, adds[stage]],
    [[`lag.${stage}`], ['lag.stages', adds.source, adds.puller, adds.sorter, adds.sink], feed],
    { symptom: stage === 'sorter' || stage === 'sink' ? 'sink' : 'unresolved' },
  );
}

function stuckRegions(dump: Dump): Maybe<Fact> {
  const silent = linesByRegion('silent', dump);
  const locks = linesByRegion('locks', dump);
  return [...new Map([...silent, ...linesByRegion('unresolved', dump)])].map(
    ([region, { kind, fields, atMs }]) => {
      const key = decoded(/[\da-f]{18,}/.exec(fields['span']?.toLowerCase() ?? '')?.[0] ?? '');
      const about = { regions: [region], symptom: key.startsWith(DDL_JOBS) ? 'ddl' : 'unresolved' } as const;
      const table = tableKey(key)?.table;
      const holds: Sentence | false = key.startsWith(DDL_JOBS)
        ? ['lag.ddl']
        : table !== undefined && ['lag.table', table];
      const ms =
        kind === 'silent' ? null : (ageOf(fields['resolvedts'], atMs) ?? durationMs(fields['duration']));
      const old: Sentence | false = ms !== null && ['lag.unresolved', region, ms];
      const quietMs = durationMs(fields['lastevent'] ?? silent.get(region)?.fields['duration']);
      if (quietMs !== null && (quietMs > SLOW_MS || old === false))
        return fact('broken', ['lag.silent', region, quietMs], [holds, old], about);
      const foundNone = locks.get(region)?.fields['lockcount'] === '0';
      return (
        old &&
        fact('broken', old, [holds, foundNone ? ['lag.no-lock'] : quietMs !== null && ['lag.events']], about)
      );
    },
  );
}

/** TiKV names the one Region that is furthest behind. */
function gap({ message, fields }: LogLine): Fact | false {
  const ms = durationMs(fields['gap']);
  const region = Number(fields['regionid']);
  if (ms === null || Number.isNaN(region)) return false;
  const lock = /lock: Some\(([\da-f]+)\)/i.exec(fields['lastresolveattempt'] ?? '')?.[1]?.toLowerCase();
  return fact(
    'risk',
    ['lag.gap', region, ms, !message.includes('follower')],
    lock === undefined
      ? []
      : [['lag.lock', describeKey(lock)], fields['locknum'] === '0' && ['lag.lock-gone']],
    { regions: [region], symptom: 'unresolved' },
  );
}

function changefeed({ id, state, checkpointMs, resolvedMs, error }: Changefeed, nowMs: number | null): Fact {
  const ms = nowMs === null || nowMs < checkpointMs ? null : nowMs - checkpointMs;
  const sinkMs = resolvedMs === null ? null : resolvedMs - checkpointMs;
  const isSlow = !['finished', 'removed'].includes(state) && Math.max(ms ?? 0, sinkMs ?? 0) > SLOW_MS;
  const isHeld = ['stopped', 'warning', 'pending'].includes(state);
  return fact(
    state === 'failed' || state === 'error' ? 'broken' : isSlow || isHeld ? 'risk' : 'note',
    ['feed.state', id, state, checkpointMs],
    [
      ms !== null && ['feed.lag', ms],
      sinkMs !== null && ['feed.sink', sinkMs],
      state === 'normal' && ['feed.normal'],
      error === '' ? state === 'warning' && ['feed.hidden-error'] : ['feed.error', error],
    ],
    isSlow && state !== 'stopped' && sinkMs !== null
      ? { symptom: 2 * sinkMs > (ms ?? 0) ? 'sink' : 'unresolved' }
      : {},
  );
}
