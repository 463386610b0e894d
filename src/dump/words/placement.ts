import { formatInteger, formatDurationMs, formatOneDecimal } from './format.ts';
import type { Ids } from './format.ts';
import { regionListWithHave, plural, regionList, storeList } from './grammar.ts';

const PASTE = 'Paste `pd-ctl config placement-rules show`.';
const andOthers = (target: string, others: number): string =>
  `\`${target}\`${others === 0 ? '' : ` and ${plural(others, 'other')}`}`;

/** Describes what a placement rule asks for, such as `3 voters for all keys, at most one in each zone`. */
function demandOf(count: number, role: string, where: string, level: string, isEverywhere: boolean): string {
  const keys = isEverywhere ? 'all keys' : 'a range of keys';
  const constraints = where === '' ? '' : `, on stores with \`${where}\``;
  const isolation = level === '' ? '' : `, at most one in each ${level}`;
  return `${plural(count, role)} for ${keys}${constraints}${isolation}`;
}

/** English sentences on placement rules, DR auto-sync and store limits. */
export const placementSentences = {
  'topic.placement': 'Placement rules and replication',
  'rules.withheld':
    'The pasted output refers to placement rules that it does not include. Findings that depend on those rules are omitted.',
  'doubt.groups': (names: string) =>
    `A list of rules does not say whether a group (${names}) overrides others. Paste \`pd-ctl config placement-rules rule-group show\`.`,
  'doubt.part': `Only some of the rules were read. ${PASTE}`,
  'doubt.policies': `Placement policies name tables, not their keys. ${PASTE}`,
  'doubt.dr': `DR auto-sync places replicas by rules. ${PASTE}`,
  'doubt.voters': (ids: Ids, wanted: number) =>
    `${regionListWithHave(ids)} a voter count other than ${wanted}. ${PASTE}`,
  'doubt.learners': (ids: Ids) => `${regionListWithHave(ids)} a learner on a TiKV store. ${PASTE}`,
  'doubt.counts': (each: number, wanted: number) =>
    `The stores have ${formatOneDecimal(each)} replicas per leader, not ${wanted}. ${PASTE}`,
  'doubt.reserved': (ids: Ids) => `A label reserves ${storeList(ids)} for rules that name it. ${PASTE}`,
  'doubt.leaders': (zone: string) =>
    `No store in ${zone} has a leader, as if a rule allowed only followers there. ${PASTE}`,
  'doubt.tiflash': `That depends on how many TiFlash replicas the tables have. ${PASTE}`,
  'rules.off': 'PD ignores the pasted rules: `enable-placement-rules` is disabled.',
  'rules.read': (count: number, overridden: number, isAll: boolean) =>
    `${plural(count, 'placement rule')} ${isAll ? 'in effect' : 'read'}${overridden === 0 ? '' : `, and ${formatInteger(overridden)} overridden`}.`,
  'rules.asks': (name: string, others: number, ...rule: Parameters<typeof demandOf>) =>
    `${andOthers(name, others)}: ${demandOf(...rule)}.`,
  'rules.unmet': (name: string, count: number, room: number) =>
    `The rule \`${name}\` cannot be met: it requires ${plural(count, 'replica')}, and the remaining stores can hold ${room}.`,
  'rules.needs': 'Add a store that meets its constraints and its isolation level, or change the rule.',
  'rules.missing': (ids: Ids, count: number, role: string) =>
    `${regionListWithHave(ids)} fewer than the ${plural(count, role)} that a rule requires, on the stores that it allows.`,
  'rules.role': (ids: Ids, count: number, role: string) =>
    `${regionListWithHave(ids)} a replica in the wrong role, where a rule requires ${plural(count, role)}.`,
  'rules.repair': 'PD repairs this automatically, if a store can take the replica.',
  'rules.extra': (ids: Ids) =>
    `${regionListWithHave(ids)} more replicas than required. That is normal during a move, and PD removes the extra ones.`,
  'all.fit': (count: number) => `Every Region meets its placement rules (${formatInteger(count)} checked).`,
  'policy.PENDING': (target: string, others: number) =>
    `PD is not moving ${andOthers(target, others)} to satisfy the policy. If this persists, compare the policy with \`SHOW PLACEMENT LABELS\`: too few stores may meet it.`,
  'policy.INPROGRESS': (target: string, others: number) =>
    `PD is moving ${andOthers(target, others)} to satisfy the policy.`,
  'policy.SCHEDULED': (target: string, others: number) =>
    `PD has placed ${andOthers(target, others)} as the policy requires.`,
  'limits.read': (least: number, most: number) =>
    `Store limits let a store take ${least === most ? '' : `${formatInteger(least)} to `}${plural(most, 'replica')} per minute. With \`pd-ctl store\`, they determine how long a move takes.`,
  'dr.mode': (primary: string, dr: string) =>
    `DR auto-sync is on: a write needs a voter in ${primary} and one in ${dr}.`,
  'dr.waits': (ms: number) =>
    `If the voters at one site are lost, writes stall until PD switches to async mode after ${formatDurationMs(ms)} (\`wait-store-timeout\`).`,
  'dr.sites':
    'DR auto-sync is on. For its sites and its timeout, paste `pd-ctl config show replication-mode`.',
  'dr.behind': (state: string) =>
    `DR auto-sync is in state \`${state}\`, not \`sync\`: the DR site may be missing acknowledged writes.`,
  'dr.zone': (zone: string, ms: number) =>
    `If ${zone} goes down, writes stall for at least ${formatDurationMs(ms)}.`,
  'dr.stores': (ids: Ids, ms: number) =>
    `Losing ${storeList(ids)} would stall writes for at least ${formatDurationMs(ms)}.`,
  'dr.then':
    'Regions keep their majority, but DR auto-sync needs a voter in each site. After `wait-store-timeout`, PD switches to asynchronous replication.',
  'dr.maybe':
    'Under DR auto-sync, writes wait if a Region loses all its voters in one site. Paste `pd-ctl region`.',
  'dr.unknown':
    'Under DR auto-sync, writes may wait even though Regions keep their majority. Paste `pd-ctl config show replication-mode`.',
  'offline.rule': (id: number, name: string, count: number, room: number) =>
    `Store ${id} is stuck Offline: the rule \`${name}\` requires ${plural(count, 'replica')}, and the other stores can hold ${room}.`,
  'offline.isolation': (id: number, level: string) =>
    `Store ${id} is stuck Offline: \`isolation-level\` allows one replica in each ${level}, and too few are left without it.`,
  'offline.tiflash': (id: number) =>
    `Store ${id} is stuck Offline: no other TiFlash store can take its replicas. Add one, or lower the tables’ replica count with \`ALTER TABLE … SET TIFLASH REPLICA\`.`,
  'offline.full': (id: number) =>
    `Store ${id} is stuck Offline: the stores that could take its replicas are full.`,
  'offline.unknown': (id: number) =>
    `Store ${id} is Offline. The pasted output does not say whether other stores can take its replicas.`,
  'offline.least': (ms: number, ids: Ids, perMinute: number) =>
    `That takes at least ${formatDurationMs(ms)}: \`store limit\` lets ${storeList(ids)} take ${plural(perMinute, 'replica')} per minute.`,
  'offline.own-limit': (ms: number, id: number, perMinute: number) =>
    `That takes at least ${formatDurationMs(ms)}: its own \`remove-peer\` limit is ${formatInteger(perMinute)} per minute. Raise it with \`store limit ${id} N remove-peer\`.`,
  'offline.usual-limit': 'That assumes the default limits. Paste `pd-ctl store limit` for yours.',
  'offline.by-count':
    'It takes less time if many Regions are small: a Region of up to 20 MiB counts as one fifth.',
  'leaders.by-rule': (ids: Ids) => `Placement rules keep leaders off ${storeList(ids)}.`,
  'leaders.unknown': (most: number, count: number, least: number, others: number) =>
    `Leaders are unbalanced, possibly because of a placement rule: store ${most} has ${formatInteger(count)}, store ${least} has ${formatInteger(others)}.`,
  'loss.unknown':
    'Region counts alone do not show what becomes unavailable when stores go down. Paste `pd-ctl region`.',
  'region.counted': (ids: Ids) => `${regionList(ids)} may have too few voters.`,
  'why.other-rule': 'Another placement rule starts between the two, as for each table on TiFlash.',
  'why.rules': 'The reason depends on placement rules that are not in the pasted output.',
};
