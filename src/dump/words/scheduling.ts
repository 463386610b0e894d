import { formatBytes, formatInteger, formatShare, formatMib, formatDurationMs } from './format.ts';
import type { Ids } from './format.ts';
import { plural, regionList, storeList } from './grammar.ts';

/** English sentences on how PD schedules leaders, hot spots and small Regions, and on what prevents it. */
export const schedulingSentences = {
  'leaders.evicted': (ids: Ids) => `\`evict-leader-scheduler\` keeps leaders off ${storeList(ids)}.`,
  'leaders.remove': (id: number) =>
    `A restart or upgrade often leaves it behind. If so, run \`scheduler remove evict-leader-scheduler-${id}\`.`,
  'leaders.no-heir':
    'A Region with all its voters on these stores cannot move its leader, and an upgrade that waits for it hangs.',
  'leaders.evicted-where':
    '`evict-leader-scheduler` is running. Paste `scheduler config evict-leader-scheduler` to see for which stores.',
  'leaders.granted': (ids: Ids) => `\`grant-leader-scheduler\` pulls leaders to ${storeList(ids)}.`,
  'leaders.no-scheduler': (name: string) => `\`${name}\` is not running. Add it: \`scheduler add ${name}\`.`,
  'leaders.paused': (name: string) => `\`${name}\` is paused or disabled.`,
  'leaders.no-limit': 'PD is not moving leaders: `leader-schedule-limit` is 0.',
  'leaders.schedulers': 'The balance schedulers are running, and no store has its leaders evicted.',
  'leaders.unreported': 'PD knows too few of the leaders to tell whether they are balanced.',
  'leaders.rests': (most: number, count: number, least: number, others: number) =>
    `PD considers the leaders balanced: store ${most} has ${formatInteger(count)}, store ${least} has ${formatInteger(others)}.`,
  'leaders.uneven': (most: number, count: number, least: number, others: number) =>
    `Leaders are more unbalanced than PD tolerates: store ${most} has ${formatInteger(count)}, store ${least} has ${formatInteger(others)}.`,
  'leaders.by-count': (difference: number, tolerance: number) =>
    `The difference is ${formatInteger(difference)}, and PD rebalances above ${formatInteger(tolerance)}.`,
  'leaders.by-size': (difference: number, tolerance: number) =>
    `This PD balances leaders by Region size. The difference is ${formatMib(difference)}, and it rebalances above ${formatMib(tolerance)}.`,
  'leaders.weights': 'Each value is divided by the store’s `leader_weight` first.',
  'leaders.young': (id: number, ms: number) =>
    `Store ${id} started only ${formatDurationMs(ms)} ago: PD will rebalance automatically.`,
  'leaders.kept-away': (id: number) =>
    `If this persists, something is keeping leaders off store ${id}. Look for \`evict-leader-scheduler\` in \`scheduler show\`, then for placement rules and \`reject-leader\`.`,
  'leaders.data': (id: number, mib: number, all: number) =>
    `Store ${id} is the leader for ${formatMib(mib)} of ${formatMib(all)}, in a few large Regions. Moving leaders does not help: split them.`,
  'hot.store': (id: number, of: string, rate: number, all: number) =>
    `Store ${id} handles ${formatShare(rate, all)} of the ${of === 'flow' ? 'flow' : `${of}s`} listed: ${formatBytes(rate)}/s of ${formatBytes(all)}/s.`,
  'hot.several': (ids: Ids) =>
    `${regionList(ids)} are hot there. Moving some of them evens it out, which is the job of \`balance-hot-region-scheduler\`.`,
  'hot.one': (region: number, id: number, of: string, rate: number, all: number) =>
    `Region ${region} alone accounts for ${formatShare(rate, all)} of the ${of === 'flow' ? 'flow' : `${of}s`} of store ${id}: ${formatBytes(rate)}/s.`,
  'hot.split': 'Moving it only moves the load. A split helps, unless the load falls on a single key.',
  'hot.no-limit': 'PD is not moving hot Regions: `hot-region-schedule-limit` is 0.',
  'operator.none': 'PD has no operators in progress.',
  'operator.timeout': (name: string, ids: Ids, step: string) =>
    `\`${name}\` timed out for ${regionList(ids)}, at the step \`${step}\`.`,
  'operator.given-up': (name: string, ids: Ids, step: string) =>
    `\`${name}\` was canceled for ${regionList(ids)}, at the step \`${step}\`.`,
  'operator.running': (name: string, ids: Ids, step: string) =>
    `\`${name}\` is in progress for ${regionList(ids)}, at the step \`${step}\`.`,
  'operator.finished': (name: string, ids: Ids, step: string) =>
    `\`${name}\` has finished for ${regionList(ids)}, with the step \`${step}\`.`,
  'operator.took': (ms: number, count: number) =>
    `${count === 1 ? 'It' : 'The slowest'} took ${formatDurationMs(ms)}.`,
  'operator.snapshot': (id: number) =>
    `The snapshot did not arrive on store ${id}. Check its disk, its snapshots and \`store limit\`.`,
  'operator.keeps': (id: number) => `That keeps store ${id} Offline.`,
  'operator.transfer': (id: number) =>
    `A leader moves in milliseconds. If the list is the same seconds later, store ${id} is not responding.`,
  'merge.operator': (source: number, target: number, moves: number) =>
    `PD is merging Region ${source} into Region ${target}${moves === 0 ? '' : `, and first moves ${plural(moves, 'replica')} to the stores of the target`}.`,
  'merge.source-ended': (source: number, target: number) =>
    `PD canceled the operator that merges Region ${source} into Region ${target}, as it also does when a merge succeeds. Paste the lines of Region ${target} for the result.`,
  'merge.log-gap': (region: number) =>
    `TiKV is postponing the merge of Region ${region}: a replica is too far behind. The merge continues when it has caught up.`,
  'merge.matched': (matched: number, last: number) =>
    `That replica has confirmed the log up to index ${matched} of ${last}.`,
  'merge.off': (setting: string) => `PD is not merging Regions: \`${setting}\` is 0.`,
  'merge.settings': (mib: number, keys: number, crossTable: boolean) =>
    `The settings allow merges of Regions up to ${formatMib(mib)} and ${plural(keys, 'key')}, ${crossTable ? 'across tables too' : 'but not across tables'}.`,
  'merge.interval': (ms: number) =>
    `PD waits ${formatDurationMs(ms)} after a split and after it starts (\`split-merge-interval\`), and does not merge hot Regions.`,
  'all.empty': (empty: number, small: number, all: number) =>
    `Of ${plural(all, 'Region')}, ${formatInteger(empty)} ${empty === 1 ? 'is' : 'are'} empty, and ${formatInteger(small)} more ${small === 1 ? 'is' : 'are'} small enough to merge.`,
  'merge.stays': (ids: Ids, empty: boolean) =>
    `${regionList(ids)} ${ids.length === 1 ? 'is' : 'are'} ${empty ? 'empty' : 'small'} and not merged.`,
  'merge.may': (ids: Ids) => `PD may merge ${regionList(ids)}.`,
  'merge.into': (source: number, target: number) => `Region ${source} would merge into Region ${target}.`,
  'merge.neighbour': 'The cause is the neighboring Region.',
  'why.no-leader': 'PD knows of no leader.',
  'why.too-large': 'There are more keys than `max-merge-region-keys`.',
  'why.joint-state': 'A membership change is in progress.',
  'why.unhealthy': 'A replica is down or lagging.',
  'why.replicas': 'A replica is missing, misplaced or surplus.',
  'why.hot': 'PD counts it as hot.',
  'why.no-neighbour': 'There is no neighbor to merge into.',
  'why.other-table': 'It is in another table, and `enable-cross-table-merge` is disabled.',
  'why.offline-peer': 'It has a replica on a store that is being removed.',
  'why.target-too-large': 'The neighbor is too large to merge into.',
  'why.split-again': 'TiKV would split the result immediately, and leave a small part again.',
  'why.whole-table':
    'A Region that spans a whole table merges only with `enable-cross-table-merge`. That setting does not exist up to v3.0, and is disabled by default up to v4.0.',
  'why.unknown': 'The reason depends on neighbors that are not in the pasted output.',
};
