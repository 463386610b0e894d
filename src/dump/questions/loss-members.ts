import { zoneOfStore } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { hostOfAddress } from '../join.ts';
import { groupBy, idsOf } from '../lists.ts';
import type { ServerKnownByAddress } from '../read/parsed-text.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

/** Reports on PD's members. PD is a Raft group too: without its majority there are no timestamps, whatever the state of the Regions. */

export const isPdMemberLiving = ({ state }: ServerKnownByAddress): boolean => state === 'Up';
/** True if a PD member is a Kubernetes pod, whose address does not identify its machine. */
const isPod = ({ address }: ServerKnownByAddress): boolean => /-pd-\d+(?:$|\.)/.test(address);
const addressesOf = (servers: readonly ServerKnownByAddress[]): string =>
  servers.map(({ address }) => address).join(', ');
const keepsQuorum = (all: readonly ServerKnownByAddress[], dying: readonly ServerKnownByAddress[]): boolean =>
  2 * all.filter((member) => isPdMemberLiving(member) && !dying.includes(member)).length > all.length;

/** Returns a PD member's zone, from its own label or from the stores on its machine; '' if neither gives one, or if those stores disagree. */
export function zoneOfPdMember(member: ServerKnownByAddress, imported: ImportedCluster): string {
  const ownZone = member.labels.get(imported.zoneLabel ?? '');
  if (ownZone !== undefined) return imported.zoneNames.get(ownZone.toLowerCase()) ?? ownZone;
  const colocatedStores = [...imported.stores.values()].filter(
    (store) => hostOfAddress(store) === hostOfAddress(member),
  );
  const [zone = '', ...others] = colocatedStores.map(({ id }) => zoneOfStore(id, imported)).filter(Boolean);
  return others.every((other) => other === zone) ? zone : '';
}

/** Returns the fact on the current health of PD's members. */
export function pdMemberFacts({ members: all }: ImportedCluster): ConditionalList<ClusterFact> {
  const deadMembers = all.filter((member) => !isPdMemberLiving(member));
  if (deadMembers.length === 0)
    return [
      all.length > 0 && all.every(({ lacks }) => !lacks?.state) && makeFact('fine', ['pd.up', all.length]),
    ];
  const says: Sentence = ['pd.down', addressesOf(deadMembers), deadMembers.length, all.length];
  return [
    keepsQuorum(all, []) ? makeFact('risk', says) : makeFact('broken', says, [['pd.lost'], ['pd.needed']]),
  ];
}

/** Adds to the findings about failures what the loss of a zone or a machine does to PD. A zone whose loss costs PD its majority is a risk. */
export function addPdQuorumLossFacts(
  facts: readonly ClusterFact[],
  imported: ImportedCluster,
): ConditionalList<ClusterFact> {
  const allMembers = imported.members;
  if (allMembers.length === 0 || !keepsQuorum(allMembers, [])) return facts;
  const byZone = groupBy(allMembers, (member) => zoneOfPdMember(member, imported));
  const membersWithoutZone = byZone.get('') ?? [];
  const zones = [...byZone].filter(([zone, own]) => zone !== '' && !keepsQuorum(allMembers, own));
  const criticalMachines = [...groupBy(allMembers, hostOfAddress)].filter(
    ([, own]) => !keepsQuorum(allMembers, own),
  );
  const isFatal = (zone: string | undefined): boolean => zones.some(([name]) => name === zone);
  const mayBeFatal = (zone: string): boolean =>
    !keepsQuorum(allMembers, [...(byZone.get(zone) ?? []), ...membersWithoutZone]);
  const isOpen =
    membersWithoutZone.length > 0 &&
    imported.zones.size > 1 &&
    zones.length === 0 &&
    [...imported.zones.keys()].some(mayBeFatal);
  const lossSentence = (place: string, own: readonly ServerKnownByAddress[]): Sentence => [
    'pd.loses',
    place,
    own.length,
    allMembers.length,
  ];
  return [
    ...zones.map(([zone, own]) =>
      makeFact('risk', lossSentence(zone, own), [['pd.needed']], {
        stores: idsOf(imported.zones.get(zone) ?? []),
        zone,
      }),
    ),
    ...criticalMachines.map(([machine, own]) =>
      makeFact('risk', lossSentence(machine, own), [['pd.needed']]),
    ),
    ...facts.map((each): ClusterFact =>
      isFatal(each.outage?.zone ?? each.zone)
        ? { ...each, state: 'risk', more: [...each.more, ['pd.too']] }
        : each,
    ),
    isOpen && makeFact('unknown', ['pd.unplaced', addressesOf(membersWithoutZone)]),
    zones.length + criticalMachines.length === 0 &&
      (membersWithoutZone.length === 0 || !allMembers.some(isPod)) &&
      makeFact('fine', ['pd.survives', imported.zones.size > 1 && !isOpen]),
  ].map((each) =>
    each !== false && each.says[0] === 'all.any-machine' && criticalMachines.length > 0
      ? { ...each, state: 'note' as const }
      : each,
  );
}
