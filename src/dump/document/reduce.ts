import { LIMITS } from '../../scenario/document/limits.ts';
import { replicasOf, zoneOf } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { add, highest, sum } from '../lists.ts';
import type { Region } from '../read/reading.ts';
import { hasMajority } from '../voting.ts';

/** Neighbours that one simulated Region stands for. */
export interface Group {
  readonly members: readonly [Region, ...Region[]];
  /** The member whose replicas and leader it takes. */
  readonly representative: Region;
}

export const groupMib = ({ members }: Group): number =>
  Math.min(
    LIMITS.regionMib,
    sum(members, ({ mib }) => mib),
  );

/** For each store, the sum over the groups that have a replica on it. */
export function totalsByStore(
  groups: readonly Group[],
  of: (mib: number, store: number) => number,
): Map<number, number> {
  const totals = new Map<number, number>();
  for (const group of groups) {
    const mib = groupMib(group);
    for (const store of replicasOf(group.representative)) add(totals, store, of(mib, store));
  }
  return totals;
}

const flowOf = ({ written, read }: Region): number => written + read;

/** At most `limit` groups, in key order. `alone` were kept apart on purpose; the others have up to `groupSize` members. */
export function reduce(
  imported: ImportedCluster,
  limit: number,
  dying: readonly number[] = [],
): { groups: Group[]; alone: number; groupSize: number } {
  const { regions } = imported;
  if (regions.length <= limit)
    return {
      groups: regions.map((representative) => ({ members: [representative], representative })),
      alone: regions.length,
      groupSize: 1,
    };
  const alone = standingOut(imported, limit, dying);
  // Each Region that stays alone may also cut one group in two.
  const groupSize = Math.ceil((regions.length - alone.size) / (limit - 2 * alone.size));
  const runs: [Region, ...Region[]][] = [];
  for (const region of regions) {
    const last = runs.at(-1);
    if (last === undefined || last.length === groupSize || alone.has(region) || alone.has(last[0]))
      runs.push([region]);
    else last.push(region);
  }
  return { groups: arranged(runs, regions), alone: alone.size, groupSize };
}

/** Regions that stop with `dying`, that stand still, that one zone would stop, or that have more flow than a whole group: a twentieth of `limit` of each. */
function standingOut(imported: ImportedCluster, limit: number, dying: readonly number[]): Set<Region> {
  const { regions } = imported;
  const groupFlow = sum(regions, flowOf) / limit;
  const needsZoneOf = (region: Region, voter: number): boolean =>
    !hasMajority(region, imported, (store) => zoneOf(store, imported) === zoneOf(voter, imported));
  const kinds = [
    regions.filter((region) => !hasMajority(region, imported, (store) => dying.includes(store))),
    regions.filter((region) => region.leader === 0 || !hasMajority(region, imported)),
    regions.filter(
      (region) => imported.zones.size > 1 && region.voters.some((voter) => needsZoneOf(region, voter)),
    ),
    regions.filter((region) => flowOf(region) > groupFlow).sort((a, b) => flowOf(b) - flowOf(a)),
  ];
  return new Set(kinds.flatMap((kind) => kind.slice(0, Math.floor(limit / 20))));
}

/** Error diffusion: each group takes after the member that best pays what stores are owed so far, so rounding does not add up. */
function arranged(runs: readonly Group['members'][], all: readonly Region[]): Group[] {
  const meanWritten = sum(all, ({ written }) => written) / all.length || 1;
  const meanRead = sum(all, ({ read }) => read) / all.length || 1;
  const meanMib = sum(all, ({ mib }) => mib) / all.length || 1;
  /** What stores get when a Region's arrangement stands for so many Regions, with so much flow and data. */
  const shares = (
    { leader, voters, learners }: Region,
    count: number,
    written: number,
    read: number,
    mib: number,
  ) => {
    const list: [string, number][] = [
      [`leads ${leader}`, count],
      [`writes ${leader}`, written / meanWritten],
      [`reads ${leader}`, read / meanRead],
    ];
    for (const a of voters) for (const b of voters) if (a <= b) list.push([`${a} ${b}`, count]);
    for (const store of learners) list.push([`learns ${store}`, count]);
    for (const store of [...voters, ...learners]) list.push([`holds ${store}`, mib / meanMib]);
    return list;
  };
  const owed = new Map<string, number>();
  return runs.map((members) => {
    for (const member of members)
      for (const [what, share] of shares(member, 1, member.written, member.read, member.mib))
        add(owed, what, share);
    const totals = [
      members.length,
      sum(members, ({ written }) => written),
      sum(members, ({ read }) => read),
      sum(members, ({ mib }) => mib),
    ] as const;
    // By how much the squares of all debts fall.
    const gain = (member: Region): number =>
      sum(shares(member, ...totals), ([what, share]) => share * (2 * (owed.get(what) ?? 0) - share));
    const representative = highest(members, gain) ?? members[0];
    for (const [what, share] of shares(representative, ...totals)) add(owed, what, -share);
    return { members, representative };
  });
}
