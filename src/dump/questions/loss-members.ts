import { zoneOfStore } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { hostOfAddress } from '../join.ts';
import { groupBy, idsOf } from '../lists.ts';
import type { ServerKnownByAddress } from '../read/parsed-text.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

/** Reports on PD's members. PD is a Raft group too: without its majority there are no timestamps, whatever the state of the Regions. */

const isLiving = ({ state }: ServerKnownByAddress): boolean => state === 'Up';
/** True if a PD member is a Kubernetes pod, whose address does not identify its machine. */
const isPod = ({ address }: ServerKnownByAddress): boolean => /-pd-\d+(?:$|\.)/.test(address);
const addressesOf = (servers: readonly ServerKnownByAddress[]): string =>
  servers.map(({ address }) => address).join(', ');
const survives = (all: readonly ServerKnownByAddress[], dying: readonly ServerKnownByAddress[]): boolean =>
  2 * all.filter((member) => isLiving(member) && !dying.includes(member)).length > all.length;

/** Returns a PD member's zone, from its own label or from the stores on its machine; '' if neither gives one, or if those stores disagree. */
export function zoneOfPdMember(member: ServerKnownByAddress, imported: ImportedCluster): string {
  const own = member.labels.get(imported.zoneLabel ?? '');
  if (own !== undefined) return imported.zoneNames.get(own.toLowerCase()) ?? own;
  const beside = [...imported.stores.values()].filter(
    (store) => hostOfAddress(store) === hostOfAddress(member),
  );
  const [zone = '', ...others] = beside.map(({ id }) => zoneOfStore(id, imported)).filter(Boolean);
  return others.every((other) => other === zone) ? zone : '';
}

/** Returns the fact on the current health of PD's members. */
export function pdMemberFacts({ members: all }: ImportedCluster): ConditionalList<ClusterFact> {
  const dead = all.filter((member) => !isLiving(member));
  if (dead.length === 0)
    return [
      all.length > 0 && all.every(({ lacks }) => !lacks?.state) && makeFact('fine', ['pd.up', all.length]),
    ];
  const says: Sentence = ['pd.down', addressesOf(dead), dead.length, all.length];
  return [
    survives(all, []) ? makeFact('risk', says) : makeFact('broken', says, [['pd.lost'], ['pd.needed']]),
  ];
}

/** Adds to the findings about failures what the loss of a zone or a machine does to PD. A zone whose loss costs PD its majority is a risk. */
export function addPdQuorumLossFacts(
  facts: readonly ClusterFact[],
  imported: ImportedCluster,
): ConditionalList<ClusterFact> {
  const all = imported.members;
  if (all.length === 0 || !survives(all, [])) return facts;
  const byZone = groupBy(all, (member) => zoneOfPdMember(member, imported));
  const unplaced = byZone.get('') ?? [];
  const zones = [...byZone].filter(([zone, own]) => zone !== '' && !survives(all, own));
  const machines = [...groupBy(all, hostOfAddress)].filter(([, own]) => !survives(all, own));
  const isFatal = (zone: string | undefined): boolean => zones.some(([name]) => name === zone);
  const mayBeFatal = (zone: string): boolean => !survives(all, [...(byZone.get(zone) ?? []), ...unplaced]);
  const isOpen =
    unplaced.length > 0 &&
    imported.zones.size > 1 &&
    zones.length === 0 &&
    [...imported.zones.keys()].some(mayBeFatal);
  const loses = (place: string, own: readonly ServerKnownByAddress[]): Sentence => [
    'pd.loses',
    place,
    own.length,
    all.length,
  ];
  return [
    ...zones.map(([zone, own]) =>
      makeFact('risk', loses(zone, own), [['pd.needed']], {
        stores: idsOf(imported.zones.get(zone) ?? []),
        zone,
      }),
    ),
    ...machines.map(([machine, own]) => makeFact('risk', loses(machine, own), [['pd.needed']])),
    ...facts.map((each): ClusterFact =>
      isFatal(each.outage?.zone ?? each.zone)
        ? { ...each, state: 'risk', more: [...each.more, ['pd.too']] }
        : each,
    ),
    isOpen && makeFact('unknown', ['pd.unplaced', addressesOf(unplaced)]),
    zones.length + machines.length === 0 &&
      (unplaced.length === 0 || !all.some(isPod)) &&
      makeFact('fine', ['pd.survives', imported.zones.size > 1 && !isOpen]),
  ].map((each) =>
    each !== false && each.says[0] === 'all.any-machine' && machines.length > 0
      ? { ...each, state: 'note' as const }
      : each,
  );
}
