import { formatBytes, formatInteger, formatShare, formatMib, formatDurationMs } from './format.ts';
import type { Ids } from './format.ts';
import { plural, regionList, storeList } from './grammar.ts';

/** English sentences on how PD schedules leaders, hot spots and small Regions, and on what prevents it. */
export const schedulingSentences = {
  'leaders.evicted': (ids: Ids) => `\`evict-leader-scheduler\` keeps leaders off ${storeList(ids)}.`,
  'leaders.remove': (id: number) =>
    `A restart or upgrade often leaves it behind. If so: \`scheduler remove evict-leader-scheduler-${id}\`.`,
  'leaders.no-heir':
    'A Region with all its voters on these stores cannot move its leader, and an upgrade that waits for it hangs.',
  'leaders.evicted-where':
    '`evict-leader-scheduler` runs. Paste `scheduler config evict-leader-scheduler` to see for which stores.',
  'leaders.granted': (ids: Ids) => `\`grant-leader-scheduler\` pulls leaders to ${storeList(ids)}.`,
  'leaders.no-scheduler': (name: string) => `\`${name}\` does not run. Add it: \`scheduler add ${name}\`.`,
  'leaders.paused': (name: string) => `\`${name}\` is paused or disabled.`,
  'leaders.no-limit': 'PD moves no leaders: `leader-schedule-limit` is 0.',
  'leaders.schedulers': 'The balancing schedulers run, and nobody has ordered leaders off a store.',
  'leaders.unreported': 'PD knows too few of the leaders to tell whether they are balanced.',
  'leaders.rests': (most: number, count: number, least: number, others: number) =>
    `PD leaves the leaders where they are: store ${most} has ${formatInteger(count)}, store ${least} has ${formatInteger(others)}.`,
  'leaders.uneven': (most: number, count: number, least: number, others: number) =>
    `Leaders are more uneven than PD tolerates: store ${most} has ${formatInteger(count)}, store ${least} has ${formatInteger(others)}.`,
  'leaders.by-count': (difference: number, tolerance: number) =>
    `The difference is ${formatInteger(difference)}, and PD acts above ${formatInteger(tolerance)}.`,
  'leaders.by-size': (difference: number, tolerance: number) =>
    `This PD compares the sizes of what stores lead. The difference is ${formatMib(difference)}, and it acts above ${formatMib(tolerance)}.`,
  'leaders.weights': 'Each figure is divided by the store’s `leader_weight` first.',
  'leaders.young': (id: number, ms: number) =>
    `Store ${id} started only ${formatDurationMs(ms)} ago: PD evens that out by itself.`,
  'leaders.kept-away': (id: number) =>
    `If that lasts, something keeps leaders off store ${id}. Look for \`evict-leader-scheduler\` in \`scheduler show\`, then for placement rules and \`reject-leader\`.`,
  'leaders.data': (id: number, mib: number, all: number) =>
    `Store ${id} leads ${formatMib(mib)} of ${formatMib(all)}, in a few large Regions. Moving leaders does not help: split them.`,
  'hot.store': (id: number, of: string, rate: number, all: number) =>
    `Store ${id} takes ${formatShare(rate, all)} of the ${of === 'flow' ? 'flow' : `${of}s`} listed: ${formatBytes(rate)}/s of ${formatBytes(all)}/s.`,
  'hot.several': (ids: Ids) =>
    `${regionList(ids)} are hot there. Moving some of them evens it out, which is the job of \`balance-hot-region-scheduler\`.`,
  'hot.one': (region: number, id: number, of: string, rate: number, all: number) =>
    `Region ${region} alone makes ${formatShare(rate, all)} of the ${of === 'flow' ? 'flow' : `${of}s`} of store ${id}: ${formatBytes(rate)}/s.`,
  'hot.split': 'Moving it only moves the load. A split helps, unless the load falls on a single key.',
  'hot.no-limit': 'PD moves no hot Regions: `hot-region-schedule-limit` is 0.',
  'operator.none': 'PD has no operator under way.',
  'operator.timeout': (name: string, ids: Ids, step: string) =>
    `\`${name}\` timed out for ${regionList(ids)}, at the step \`${step}\`.`,
  'operator.given-up': (name: string, ids: Ids, step: string) =>
    `\`${name}\` was given up for ${regionList(ids)}, at the step \`${step}\`.`,
  'operator.running': (name: string, ids: Ids, step: string) =>
    `\`${name}\` is under way for ${regionList(ids)}, at the step \`${step}\`.`,
  'operator.finished': (name: string, ids: Ids, step: string) =>
    `\`${name}\` has finished for ${regionList(ids)}, with the step \`${step}\`.`,
  'operator.took': (ms: number, count: number) =>
    `${count === 1 ? 'It' : 'The slowest'} took ${formatDurationMs(ms)}.`,
  'operator.snapshot': (id: number) =>
    `The snapshot did not arrive on store ${id}. Look at its disk, its snapshots and \`store limit\`.`,
  'operator.keeps': (id: number) => `That keeps store ${id} Offline.`,
  'operator.transfer': (id: number) =>
    `A leader moves in milliseconds. If the list is the same seconds later, store ${id} does not answer.`,
  'merge.operator': (source: number, target: number, moves: number) =>
    `PD merges Region ${source} into Region ${target}${moves === 0 ? '' : `, and first moves ${plural(moves, 'replica')} to the stores of the target`}.`,
  'merge.source-ended': (source: number, target: number) =>
    `PD cancelled the operator that merges Region ${source} into Region ${target}, as it also does when a merge succeeds. Paste the lines of Region ${target} for the result.`,
  'merge.log-gap': (region: number) =>
    `TiKV puts off the merge of Region ${region}: a replica is too far behind. The merge goes on when it has caught up.`,
  'merge.matched': (matched: number, last: number) =>
    `That replica has confirmed the log up to index ${matched} of ${last}.`,
  'merge.off': (setting: string) => `PD merges nothing: \`${setting}\` is 0.`,
  'merge.settings': (mib: number, keys: number, crossTable: boolean) =>
    `The settings allow merges of Regions up to ${formatMib(mib)} and ${plural(keys, 'key')}, ${crossTable ? 'across tables too' : 'but not across tables'}.`,
  'merge.interval': (ms: number) =>
    `PD waits ${formatDurationMs(ms)} after a split and after its own start (\`split-merge-interval\`), and leaves hot Regions alone.`,
  'all.empty': (empty: number, small: number, all: number) =>
    `Of ${plural(all, 'Region')}, ${formatInteger(empty)} ${empty === 1 ? 'is' : 'are'} empty, and ${formatInteger(small)} more ${small === 1 ? 'is' : 'are'} small enough to merge.`,
  'merge.stays': (ids: Ids, empty: boolean) =>
    `${regionList(ids)} ${ids.length === 1 ? 'is' : 'are'} ${empty ? 'empty' : 'small'} and not merged.`,
  'merge.may': (ids: Ids) => `PD may merge ${regionList(ids)}.`,
  'merge.into': (source: number, target: number) => `Region ${source} would go into Region ${target}.`,
  'merge.neighbour': 'The reason lies with the neighbour.',
  'why.no-leader': 'PD knows of no leader.',
  'why.too-large': 'There are more keys than `max-merge-region-keys`.',
  'why.joint-state': 'A change of voters is under way.',
  'why.unhealthy': 'A replica is down or lags.',
  'why.replicas': 'A replica is missing, misplaced or one too many.',
  'why.hot': 'PD counts it as hot.',
  'why.no-neighbour': 'There is no neighbour to merge into.',
  'why.other-table': 'It lies in another table, and `enable-cross-table-merge` is off.',
  'why.offline-peer': 'It has a replica on a store that is leaving.',
  'why.target-too-large': 'The neighbour is too large to merge into.',
  'why.split-again': 'TiKV would split the result at once, and leave a small part again.',
  'why.whole-table':
    'A Region that spans a whole table merges only with `enable-cross-table-merge`. That is missing up to v3.0, and off by default up to v4.0.',
  'why.unknown': 'The reason depends on neighbours that are not in the texts.',
};
