import {
  formatDollars,
  formatInteger,
  formatPercent,
  formatMib,
  formatIds,
  formatDurationMs,
} from './format.ts';
import type { Ids } from './format.ts';
import { pluralWithVerb, regionListWithHave, plural, regionList, storeList } from './grammar.ts';

const sentenceCase = (words: string): string => words.replace(/^./, (first) => first.toUpperCase());

const formatGrowth = (before: number, after: number, isBound: boolean): string =>
  `goes from ${formatPercent(before)} to ${isBound ? 'at most ' : ''}${formatPercent(after)}`;

function demanded(key: string, op: string, values: string): string {
  if (op === 'in' || op === 'notIn') return `\`${key}${op === 'in' ? '=' : '!='}${values}\``;
  return `${op === 'exists' ? 'a' : 'no'} label \`${key}\``;
}

/** English sentences on what a planned change would do, and on errors in the text that describes the change. */
export const planSentences = {
  'topic.plan': 'The planned change',

  'plan.no-step': (got: string) =>
    `expected steps such as \`remove 1 4; add 2 zone=east; replicas 5; limit 60\`, or \`restart 30s\`, got ${JSON.stringify(got)}`,
  'plan.no-store': (got: string, ids: Ids) =>
    `remove: expected the ID or address of a store (${formatIds(ids)}), or a label such as \`zone=east\`, got ${JSON.stringify(got)}`,
  'plan.bad-addition': (got: string) =>
    `add: expected a number, labels such as \`zone=east\`, or \`capacity=2TiB\`, got ${JSON.stringify(got)}`,
  'plan.no-zones': 'add: no label of the stores names a zone; choose the zone label, or leave the zone out',
  'plan.bad-number': (verb: string, min: number, max: number, got: string) =>
    `${verb}: expected a whole number from ${min} to ${formatInteger(max)}, got ${JSON.stringify(got)}`,
  'plan.bad-restart': (got: string) =>
    `restart: expected how long each store is down, from \`1s\` to \`1h\`, got ${JSON.stringify(got)}`,
  'plan.restart-alone': 'restart: expected no other step, since a rolling restart must be planned separately',
  'plan.no-default-rule':
    'replicas: the placement rules have no rule `pd/default` for all keys, so `max-replicas` has no effect; paste the rules with the new counts instead',
  'plan.unreported':
    'A plan needs the leaders and sizes of the Regions, and PD is missing many of them. It may have restarted: paste again in a minute.',
  'plan.needs-all': 'A plan needs all stores and all Regions: paste `pd-ctl store` and `pd-ctl region`.',

  'plan.refused': (ids: Ids) =>
    `PD rejects this: \`store delete\` fails for ${storeList(ids)}, which ${ids.length === 1 ? 'stays' : 'stay'} in service.`,
  'plan.too-few': (left: number, replicas: number) =>
    `It would leave ${plural(left, 'store')}, and \`max-replicas\` is ${replicas}. Add a store first.`,
  'plan.all-evicted': 'Leaders are evicted from all other stores.',
  'plan.stays': (ids: Ids, stuck: Ids) =>
    `It cannot finish: ${storeList(ids)} ${ids.length === 1 ? 'keeps' : 'keep'} replicas of ${regionList(stuck)}.`,
  'plan.unmet': (stuck: Ids) =>
    `It cannot finish: PD cannot give ${regionList(stuck)} the required replicas.`,
  'plan.no-limit': '`replica-schedule-limit` is 0, so PD does not repair any Regions.',
  'plan.switched-off': (name: string, value: string) =>
    `\`${name}\` is ${value}, so PD does not do this repair.`,
  'plan.halted': '`halt-scheduling` is true, so PD does not balance replicas onto new stores.',
  'plan.reserved': (ids: Ids) => `The label \`specialUse\` keeps replicas off ${storeList(ids)}.`,
  'plan.few-stores': (up: number, replicas: number, isConstrained: boolean) =>
    `A rule requires ${plural(replicas, 'replica')}, each on a different store, but only ${formatInteger(up)} would be Up${isConstrained ? ' with the required labels' : ''}.`,
  'plan.full': (ids: Ids) => `No space is left on ${storeList(ids)}.`,
  'plan.isolation-level': (level: string, replicas: number) =>
    `With \`isolation-level\` ${level}, each of ${plural(replicas, 'replica')} needs its own ${level}, and there would be too few.`,
  'plan.no-majority': (region: number) => `Region ${region} has no majority to commit a membership change.`,
  'plan.no-leader': (region: number) =>
    `Region ${region} has no leader, and PD moves replicas only through a leader.`,
  'plan.silent-replica': (region: number, ids: Ids) =>
    `Region ${region} has an unresponsive replica on ${storeList(ids)}, and PD is waiting for it.`,
  'plan.no-store-fits': (region: number) =>
    `The stores that the rules allow for Region ${region} already have its other replicas.`,

  'plan.order': (steps: string) =>
    `The steps count as one change, in this order: ${steps
      .split(' ')
      .map((step) => `\`${step}\``)
      .join(', ')}, and only then \`remove\`.`,
  'plan.limit-first':
    '`store delete` removes the store’s `remove-peer` limit, and a later `store limit all` would set it again.',
  'plan.moves-open': (fewest: number, most: number) =>
    `How many replicas move depends on their size on disk: ${formatInteger(fewest)} to ${formatInteger(most)}.`,
  'plan.moves': (replicas: number, mib: number, varies: boolean) =>
    replicas === 0
      ? 'No replica moves.'
      : `${varies ? 'About ' : ''}${pluralWithVerb(replicas, 'replica', 'move')}, totaling ${formatMib(mib)}.`,
  'plan.drops': (count: number) =>
    `${plural(count, 'surplus replica')} ${count === 1 ? 'is' : 'are'} removed.`,
  'plan.to': (ids: Ids, fewest: number, most: number) =>
    ids.length === 1
      ? `All go to ${storeList(ids)}.`
      : `${sentenceCase(storeList(ids))} get ${fewest === most ? formatInteger(most) : `${formatInteger(fewest)} to ${formatInteger(most)}`} each.`,
  'plan.why.leaving': (count: number) => `From stores being removed: ${formatInteger(count)}.`,
  'plan.why.down': (count: number) => `To replace replicas on Down stores: ${formatInteger(count)}.`,
  'plan.why.missing': (count: number) => `Additional replicas: ${formatInteger(count)}.`,
  'plan.why.isolation': (count: number) => `For better isolation: ${formatInteger(count)}.`,
  'plan.why.balance': (count: number) => `To even out the stores: ${formatInteger(count)}.`,
  'plan.range': (fewest: number, most: number) =>
    `PD picks the Regions at random; trial runs gave ${formatInteger(fewest)} to ${formatInteger(most)} moves.`,
  'plan.no-balancing': (isListed: boolean) =>
    `PD does not balance replicas onto new stores: ${isListed ? '`region-schedule-limit` is 0' : '`balance-region-scheduler` is not running'}.`,

  'plan.stay-empty': (ids: Ids) =>
    `The new ${storeList(ids)} ${ids.length === 1 ? 'gets' : 'get'} no replicas.`,
  'plan.lack-label': (key: string, op: string, values: string) =>
    `A placement rule requires ${demanded(key, op, values)}; give labels to \`add\` as \`${key}=VALUE\`.`,
  'plan.no-rule': 'No placement rule allows a store with these labels.',
  'plan.no-gain': 'No move would even out the scores by more than PD’s tolerance without reducing isolation.',
  'plan.unsettled': (ids: Ids) =>
    `There is so little free space on ${storeList(ids)} that PD balances them by free space alone. It may move far more than is counted here, and never settle.`,
  'plan.awaits': (ids: Ids) =>
    `PD has to wait for ${storeList(ids)}, which ${ids.length === 1 ? 'is' : 'are'} Disconnected.`,

  'plan.no-disks': (ids: Ids) =>
    `Whether the replicas fit: the pasted output is missing the disk size of ${storeList(ids)}.`,
  'plan.room-assumed': 'The other estimates assume that they do. Paste `pd-ctl store`.',
  'plan.no-used': (ids: Ids) =>
    `The outcome depends on how much disk the replicas take, and the pasted output is missing \`used_size\` of ${storeList(ids)}. Paste \`pd-ctl store\`.`,
  'plan.may-fill': (ids: Ids) =>
    `If all files on the disks belong to the stores, no space is left on ${storeList(ids)}.`,
  'plan.fits': (id: number, before: number, after: number, isBound: boolean) =>
    `The replicas fit. The fullest disk that grows, on store ${id}, ${formatGrowth(before, after, isBound)}.`,
  'plan.fullest': (id: number, before: number, after: number, isBound: boolean) =>
    `The fullest disk that grows, on store ${id}, ${formatGrowth(before, after, isBound)}.`,
  'plan.fills': (id: number, before: number, after: number, isBound: boolean) =>
    `Store ${id} fills up: its disk ${formatGrowth(before, after, isBound)}.`,
  'plan.fill-too': (ids: Ids) => `So ${ids.length === 1 ? 'does' : 'do'} ${storeList(ids)}.`,
  'plan.few-replicas': (count: number) =>
    `PD does not treat a store as low on space while it has fewer than ${count} replicas and more than 8 GiB free.`,
  'plan.low-space': (ratio: number) =>
    `Once a disk is ${formatPercent(ratio)} full, PD stops sending replicas to that store, and picks a less isolated store where the rules allow.`,

  'plan.least': (ms: number) => `It takes at least ${formatDurationMs(ms)}.`,
  'plan.at-once': 'No PD limit slows it down.',
  'plan.store-limit': (limit: string, ids: Ids, perMinute: number) =>
    `The store limit (\`${limit}\`) is the bottleneck: ${plural(perMinute, 'replica')} per minute for ${storeList(ids)}${ids.length === 1 ? '' : ' together'}. Add \`limit N\` to the plan to try another.`,
  'plan.own-limit': (id: number, perMinute: number, isDown: boolean) =>
    `The \`remove-peer\` limit of store ${id} is the bottleneck: ${formatInteger(perMinute)} per minute${isDown ? ', and on a store that is Down a replica counts as one fifth' : ''}.`,
  'plan.lift-by-delete': (id: number) =>
    `\`store delete\` removes this limit; add \`remove ${id}\` to the plan to try that.`,
  'plan.lift-again': (id: number) =>
    `\`store delete\` removed this limit, but \`store limit all\` sets it again. Raise it with \`store limit ${id} N remove-peer\`.`,
  'plan.schedule-limit': (count: number) =>
    `\`replica-schedule-limit\` is the bottleneck: ${plural(count, 'move')} at a time.`,
  'plan.snapshot-rate': (mib: number) =>
    `TiKV’s snapshot rate is the bottleneck: by default ${formatMib(mib)} per second for each store (\`snap-io-max-bytes-per-sec\`).`,

  'plan.receivers': (ids: Ids) =>
    `This limit also applies to receiving, here on ${storeList(ids)}, so a higher store limit would not help.`,
  'plan.maybe-snapshots': (ms: number) =>
    `If the data compresses badly, the snapshot rate is the bottleneck instead, and it takes at least ${formatDurationMs(ms)}. \`used_size\` in \`pd-ctl store\` would show this.`,
  'plan.time-open': (ms: number) =>
    `How long it takes depends on the size of the snapshots; uncompressed, they need ${formatDurationMs(ms)}. Paste \`pd-ctl store\`, which has \`used_size\`.`,

  'plan.traffic': (mib: number, usd: number, price: number) =>
    `Up to ${formatMib(mib)} cross zones, which costs up to ${formatDollars(usd)} at $${price} per GB.`,
  'plan.traffic-likely': (mib: number, usd: number) =>
    `If no leader moves, it is ${formatMib(mib)} and ${formatDollars(usd)}.`,
  'plan.traffic-about': (mib: number, usd: number, price: number) =>
    `About ${formatMib(mib)} cross zones, which costs about ${formatDollars(usd)} at $${price} per GB.`,
  'plan.from-leaders':
    'Each snapshot comes from its Region’s leader. PD’s sizes are before compression, so less may be sent.',

  'plan.zones-safe': 'Every Region survives the loss of any one zone, before, during or after the change.',
  'plan.zones-as-today':
    'The change does not make a zone outage worse, but such an outage may already affect availability.',
  'plan.zone-open': (zone: string, before: number) =>
    `If ${zone} goes down, ${pluralWithVerb(before, 'Region', 'become')} unavailable today. During and after the change, it depends on whether the replicas fit.`,
  'plan.zone': (zone: string, before: number, meanwhile: number, after: number) =>
    `If ${zone} goes down, ${pluralWithVerb(before, 'Region', 'become')} unavailable today, up to ${formatInteger(meanwhile)} during the change, and ${after === 0 ? 'none' : formatInteger(after)} after it.`,
  'plan.passing':
    'Replicas are added and removed one at a time, and for a moment half of a Region’s voters are in that zone.',
  'plan.less-isolated': 'The change leaves voters less isolated than they are today.',

  'plan.restart-stops': (ids: Ids, vital: Ids) =>
    `The restart makes ${regionList(ids)} unavailable, because there is no majority without ${storeList(vital)}.`,
  'plan.restart-stopped': (ids: Ids) =>
    `${regionListWithHave(ids)} no leader or no majority today, and a restart does not fix that.`,
  'plan.restart-waits': (ids: Ids) =>
    `During the restart, writes to ${regionList(ids)} wait for a lagging replica. Let it catch up first.`,
  'plan.restart-safe': 'Every Region keeps its majority while any one store is down.',
  'plan.restart-moves': (leaders: number) =>
    `No replica moves. Each of ${plural(leaders, 'leader')} is transferred at least once.`,
  'plan.restart-too-long': (ms: number) =>
    `A store is down for longer than \`max-store-down-time\` (${formatDurationMs(ms)}), so PD starts to replace its replicas.`,
  'plan.restart-time': (count: number, ms: number) =>
    `The restarts determine the duration: ${plural(count, 'store')}, each down for ${formatDurationMs(ms)}, after its leaders are evicted.`,
  'plan.restart-assumed': 'Specify your own downtime, such as `restart 90s`.',
  'plan.restart-zone': (zone: string, store: number, stop: number) =>
    `At worst, if ${zone} goes down while store ${store} restarts, ${pluralWithVerb(stop, 'Region', 'become')} unavailable until the store is back.`,

  'plan.assumed': 'The plan makes these assumptions where the pasted output is incomplete.',
  'plan.default-limits': 'Store limits are at PD’s defaults; paste `pd-ctl store limit`.',
  'plan.default-rule': (count: number) =>
    `The only rule requires ${plural(count, 'voter')}, and TiFlash keeps its learners; paste \`config placement-rules show\`.`,
  'plan.default-isolation': (label: string) =>
    `Replicas are spread by the label \`${label}\`; paste \`config show\`.`,
  'plan.default-size': (count: number, mib: number) =>
    `${plural(count, 'Region')} without a size count as ${formatMib(mib)} each.`,
  'plan.default-used':
    'All files on a disk belong to the store; paste `pd-ctl store`, which has `used_size`.',
  'plan.default-disks': 'All disks are the same size, so PD balances by Region size; paste `pd-ctl store`.',
  'plan.default-weights': 'Every `region_weight` is 1; paste `pd-ctl store`.',
  'plan.disconnected': (ids: Ids) => `Disconnected stores come back: ${storeList(ids)}.`,
  'plan.catch-up': 'Lagging replicas catch up.',

  'story.rehearsal': (replicas: number, speedup: number) =>
    `Your planned change${replicas === 0 ? '' : `: PD has ${plural(replicas, 'replica')} to move`}. ${speedup === 1 ? 'Simulated time matches time in your cluster.' : `One second here is ${formatDurationMs(speedup * 1_000)} in your cluster.`}`,
  'run.clock': (speedup: number) =>
    speedup === 1
      ? 'Store limits and snapshots run at their real rates, so simulated time matches time in your cluster.'
      : `Store limits and snapshots run ${formatInteger(speedup)} times faster: one second of the run is ${formatDurationMs(speedup * 1_000)} in your cluster.`,
  'run.only-plan':
    'PD does only what the plan includes: it does not merge Regions, and balances replicas only after stores are added.',
  'run.no-disks': 'The pasted output does not give the capacity of every store, so no disk fills in the run.',
  'run.no-used-size': (ids: Ids) =>
    `The pasted output gives no \`used_size\` for ${storeList(ids)}. In the run a replica takes at most the size that PD counts, so your disks may fill sooner or later.`,
};
