import { LIMITS } from '../../scenario/document/limits.ts';
import { replicaStoresOf, zoneOfStore } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { addCount, maxBy, sum, unique } from '../lists.ts';
import type { Region } from '../read/parsed-text.ts';
import { hasMajority, votersOf } from '../voting.ts';

/** Adjacent real Regions that one simulated Region represents. */
export interface RegionGroup {
  readonly members: readonly [Region, ...Region[]];
  /** The real Region of this group whose replica placement and leader the simulated Region copies. */
  readonly representative: Region;
}

export const regionGroupMib = ({ members }: RegionGroup): number =>
  Math.min(
    LIMITS.regionMib,
    sum(members, ({ mib }) => mib),
  );

/** For each store, sums `of` over the Region groups that have a replica on that store. */
export function sumRegionGroupsByStore(
  groups: readonly RegionGroup[],
  of: (mib: number, store: number) => number,
): Map<number, number> {
  const totals = new Map<number, number>();
  for (const group of groups) {
    const groupMib = regionGroupMib(group);
    for (const store of replicaStoresOf(group.representative)) addCount(totals, store, of(groupMib, store));
  }
  return totals;
}

const trafficOf = ({ written, read }: Region): number => written + read;

/**
 * Combines a real cluster's Regions into at most `limit` groups, in key order, each simulated as one Region. `alone` counts the Regions
 * that were left ungrouped on purpose; the other groups have up to `groupSize` members.
 */
export function groupRegions(
  imported: ImportedCluster,
  limit: number,
  dying: readonly number[] = [],
): { groups: RegionGroup[]; alone: number; groupSize: number } {
  const { regions } = imported;
  if (regions.length <= limit)
    return {
      groups: regions.map((representative) => ({ members: [representative], representative })),
      alone: regions.length,
      groupSize: 1,
    };
  const ungroupedRegions = notableRegions(imported, limit, dying);
  // Reserve two simulated Regions for each real Region that stays ungrouped: one for itself, and one because it may split a group in two.
  const groupSize = Math.ceil((regions.length - ungroupedRegions.size) / (limit - 2 * ungroupedRegions.size));
  const runs: [Region, ...Region[]][] = [];
  for (const region of regions) {
    const last = runs.at(-1);
    if (
      last === undefined ||
      last.length === groupSize ||
      ungroupedRegions.has(region) ||
      ungroupedRegions.has(last[0])
    )
      runs.push([region]);
    else last.push(region);
  }
  return { groups: arranged(runs, regions), alone: ungroupedRegions.size, groupSize };
}

/**
 * Returns the real Regions that are simulated singly instead of in a group: those that lose their majority without the stores `dying`, are
 * already unavailable, depend on one zone or store, or have more traffic than an average group. Each of these kinds gets at most a twentieth of
 * `limit`.
 */
function notableRegions(imported: ImportedCluster, limit: number, dying: readonly number[]): Set<Region> {
  const { regions } = imported;
  const groupFlow = sum(regions, trafficOf) / limit;
  const zoneOf = (store: number): string => zoneOfStore(store, imported);
  /** Returns the failures that would cost a Region its majority: the loss of a whole zone, or of a single store in a zone. */
  const weaknessesOf = (region: Region): string[] =>
    votersOf(region).flatMap((voter) => [
      ...(hasMajority(region, imported, (store) => store === voter) ? [] : [`a store in ${zoneOf(voter)}`]),
      ...(imported.zones.size === 1 ||
      hasMajority(region, imported, (store) => zoneOf(store) === zoneOf(voter))
        ? []
        : [zoneOf(voter)]),
    ]);
  const weakRegions = regions
    .filter((region) => hasMajority(region, imported))
    .flatMap((region) => weaknessesOf(region).map((weakness) => [weakness, region] as const));
  const kinds = [
    regions.filter((region) => !hasMajority(region, imported, (store) => dying.includes(store))),
    regions.filter((region) => region.leader === 0 || !hasMajority(region, imported)),
    // List one Region for each kind of fatal failure first, so that a common kind cannot crowd out a rare one.
    unique([...new Map(weakRegions.toReversed()).values(), ...weakRegions.map(([, region]) => region)]),
    regions.filter((region) => trafficOf(region) > groupFlow).sort((a, b) => trafficOf(b) - trafficOf(a)),
  ];
  return new Set(kinds.flatMap((kind) => kind.slice(0, Math.floor(limit / 20))));
}

/**
 * Picks the real Region whose placement represents each group, by error diffusion: the member that best corrects the stores' shares of the
 * load so far. Rounding errors then do not add up.
 */
function arranged(runs: readonly RegionGroup['members'][], all: readonly Region[]): RegionGroup[] {
  const meanWritten = sum(all, ({ written }) => written) / all.length || 1;
  const meanRead = sum(all, ({ read }) => read) / all.length || 1;
  const meanMib = sum(all, ({ mib }) => mib) / all.length || 1;
  /** Returns the load that each store would get if `count` Regions with the given traffic and size were all placed like this Region. */
  const shares = (
    { leader, voters, learners }: Region,
    count: number,
    written: number,
    read: number,
    mib: number,
  ) => {
    const featureShares: [string, number][] = [
      [`leads ${leader}`, count],
      [`writes ${leader}`, written / meanWritten],
      [`reads ${leader}`, read / meanRead],
    ];
    for (const a of voters) for (const b of voters) if (a <= b) featureShares.push([`${a} ${b}`, count]);
    for (const store of learners) featureShares.push([`learns ${store}`, count]);
    for (const store of [...voters, ...learners]) featureShares.push([`holds ${store}`, mib / meanMib]);
    return featureShares;
  };
  const pending = new Map<string, number>();
  return runs.map((members) => {
    for (const member of members)
      for (const [shareKey, share] of shares(member, 1, member.written, member.read, member.mib))
        addCount(pending, shareKey, share);
    const totals = [
      members.length,
      sum(members, ({ written }) => written),
      sum(members, ({ read }) => read),
      sum(members, ({ mib }) => mib),
    ] as const;
    // How much the squared error of the stores' load shares falls if this Region represents the group.
    const gain = (member: Region): number =>
      sum(shares(member, ...totals), ([what, share]) => share * (2 * (pending.get(what) ?? 0) - share));
    const representative = maxBy(members, gain) ?? members[0];
    for (const [shareKey, share] of shares(representative, ...totals)) addCount(pending, shareKey, -share);
    return { members, representative };
  });
}
