import { formatUtc } from '../time.ts';
import { formatMib, formatDurationMs } from './format.ts';
import type { Ids } from './format.ts';
import { plural, regionList } from './grammar.ts';

const changefeed = (id: string): string => (id === '?' ? 'The changefeed' : `Changefeed \`${id}\``);

/** English sentences on what holds back checkpoints, garbage collection and barriers. */
export const captureSentences = {
  'lag.stage': (table: string, ms: number, stage: string, addsMs: number) =>
    `Table ${table} is ${formatDurationMs(ms)} behind. The ${stage} adds ${formatDurationMs(addsMs)}.`,
  'lag.before-sink': (table: string, ms: number, addsMs: number) =>
    `Table ${table} is ${formatDurationMs(ms)} behind. Of that, ${formatDurationMs(addsMs)} is spent before the sink: in TiKV, the puller or the sorter.`,
  'lag.stages': (source: number, puller: number, sorter: number, sink: number) =>
    `Source ${formatDurationMs(source)}, puller ${formatDurationMs(puller)}, sorter ${formatDurationMs(sorter)}, sink ${formatDurationMs(sink)}.`,
  'lag.source': 'Even its most up-to-date Region is lagging: check TiKV and the network.',
  'lag.puller':
    'At least one of its Regions has a stuck resolved ts while others advance. Log lines with `slow region` identify it; before v7.5, look for `region not receiving`.',
  'lag.sorter':
    'Changes have arrived but are waiting in the sorter: its disk is slow, or the sink is not consuming them.',
  'lag.sink':
    'Changes have arrived but are not being written: the downstream is slow, an error is being retried, or a DDL or syncpoint is blocking them.',
  'lag.of': (id: string) => `Changefeed: \`${id}\`.`,
  'lag.unresolved': (region: number, ms: number) =>
    `The resolved ts of Region ${region} is ${formatDurationMs(ms)} old.`,
  'lag.silent': (region: number, ms: number) =>
    `Region ${region} has sent nothing for ${formatDurationMs(ms)}: its subscription is dead. A lock would not stop its events.`,
  'lag.table': (table: number) => `It is blocking table ${table}.`,
  'lag.ddl': 'It contains the DDL job list, so all tables are blocked.',
  'lag.events':
    'Events are still arriving, so a lock or a stuck resolver in TiKV is blocking the resolved ts.',
  'lag.no-lock': 'TiCDC found no lock to resolve. Look for `the max gap of` in TiKV’s log.',
  'lag.fell-back': (region: number, ms: number) =>
    `The resolved ts of Region ${region} regressed by ${formatDurationMs(ms)}. TiCDC ignores this; if it keeps happening, suspect a bug and upgrade.`,
  'lag.gap': (region: number, ms: number, leads: boolean) =>
    `Among this store’s ${leads ? 'leader' : 'follower'} Regions, Region ${region} is furthest behind: ${formatDurationMs(ms)}.`,
  'lag.lock': (key: string) => `The last attempt stopped at a lock on \`${key}\`.`,
  'lag.memory-lock': (key: string) =>
    `The last attempt stopped at a memory lock on \`${key}\`, which blocks every Region whose leader is on this store.`,
  'lag.oldest-lock': (key: string) => `The Region’s oldest lock is on \`${key}\`.`,
  'lag.oldest-memory-lock': (key: string) => `The store’s oldest memory lock is on \`${key}\`.`,
  'lag.lock-ts': (ts: string, ms: number) => `Its transaction has start ts \`${ts}\` (${formatUtc(ms)}).`,
  'lag.lock-count': (count: number) => `It holds ${plural(count, 'lock')} in this Region.`,
  'lag.lock-gone': 'The lock has been released, so the Region will catch up.',
  'feed.none': 'There is no changefeed.',
  'feed.state': (id: string, state: string, ms: number) =>
    `${changefeed(id)} is in state \`${state}\`, with its checkpoint at ${formatUtc(ms)}.`,
  'feed.no-checkpoint': (id: string, state: string) =>
    `${changefeed(id)} is in state \`${state}\`, and has no checkpoint yet.`,
  'feed.lag': (ms: number) => `That is ${formatDurationMs(ms)} before the latest time in the pasted output.`,
  'feed.sink': (ms: number) => `The sink adds ${formatDurationMs(ms)}.`,
  'feed.normal': '`normal` only means that the changefeed has no errors. It may still be falling behind.',
  'feed.error': (code: string) => `Its last error is \`${code}\`.`,
  'feed.hidden-error': 'It is retrying after an error that this output does not show. Check the owner’s log.',
  'gc.feed': (id: string, ms: number, untilMs: number) =>
    `${changefeed(id)} is blocking GC at ${formatUtc(ms)}. It must advance before ${formatUtc(untilMs)}.`,
  'gc.feed-late': (id: string, untilMs: number) =>
    `${changefeed(id)} had to advance before ${formatUtc(untilMs)}: the versions that it needs may have been garbage collected.`,
  'gc.ttl': 'That assumes the default `gc-ttl` of 24 h. After that, the changefeed must be recreated.',
  'gc.tidb': (ms: number) =>
    ms === 0
      ? '`gc_worker` has not set a safe point yet.'
      : `Only TiDB itself (\`gc_worker\`) is holding the GC safe point, at ${formatUtc(ms)}.`,
  'gc.life-time':
    'That is normal unless it is much older than `tidb_gc_life_time`. In that case, look for a long-running transaction.',
  'gc.unset': 'That is normal in a new cluster, or in one without TiDB. Otherwise check `tidb_gc_enable`.',
  'gc.holder': (service: string, ms: number) =>
    ms === 0
      ? `\`${service}\` is blocking all GC: its safe point is 0.`
      : `\`${service}\` is blocking GC at ${formatUtc(ms)}.`,
  'gc.later': (service: string, ms: number) =>
    `\`${service}\` is ${ms === 0 ? 'less than 1 ms' : formatDurationMs(ms)} ahead of that, and is not blocking GC.`,
  'gc.point': (service: string, ms: number) =>
    ms === 0
      ? `\`${service}\` has a safe point of 0.`
      : `\`${service}\` has a safe point at ${formatUtc(ms)}.`,
  'gc.part': 'The list is incomplete: another service may have an older one.',
  'gc.nobody': 'No service is blocking GC.',
  'gc.expires': (ms: number) => `Unless it is renewed, it expires at ${formatUtc(ms)}.`,
  'gc.for-ever': 'It never expires.',
  'gc.expired': (service: string, ms: number) =>
    `The safe point of \`${service}\` expired at ${formatUtc(ms)}.`,
  'gc.not-run': '`gc_safe_point` is 0: nothing has been collected yet.',
  'gc.no-timestamp': (text: string) => `\`gc_safe_point\` ${text} is not a timestamp, and is ignored.`,
  'gc.lapses': (service: string, count: number) =>
    `\`${service}\` renews its safe point too late: it lapsed ${plural(count, 'time')}, unless lines are missing.`,
  'gc.lapse': (fromMs: number, toMs: number) =>
    `Nothing protected its snapshot from ${formatUtc(fromMs)} to ${formatUtc(toMs)}.`,
  'restart.scanned': (ids: Ids, ms: number) =>
    `${regionList(ids)} took up to ${formatDurationMs(ms)} from subscription to the end of the incremental scan.`,
  'restart.queue': (count: number) =>
    `By default a store scans ${count} Regions at a time, and the others queue. The checkpoint cannot advance until the last one is done.`,
  'restart.total': 'Paste `pd-ctl store` for an estimate of the total lag.',
  'restart.rounds': (id: number, leaders: number, ms: number) =>
    `After a restart of store ${id}, TiCDC rescans up to ${plural(leaders, 'Region')}: ${formatDurationMs(ms)} of lag if a scan takes one second.`,
  'restart.bytes': (mib: number, ms: number) =>
    `If the scans have to send all ${formatMib(mib)}, the default speed limit makes that at least ${formatDurationMs(ms)}.`,
  'barrier.actor': (id: number, ms: number, executor: string) =>
    `Actor ${id} is blocking the barrier: its epoch has been open for ${formatDurationMs(ms)}, and it is waiting in \`${executor}\`.`,
  'barrier.leaf': (name: string) => `The innermost call is \`${name}\`.`,
  'barrier.among': (count: number) => `This is based on the ${plural(count, 'actor')} in the pasted output.`,
  'barrier.state-store': 'All busy actors are waiting for the state store, so check that first.',
  'barrier.elsewhere':
    'These actors are only waiting for other actors. Paste the await-trees of all compute nodes.',
};
