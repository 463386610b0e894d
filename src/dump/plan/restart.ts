import { add, highest, unique } from '../lists.ts';
import { isLed, type Layout, type Site } from './layout.ts';

/** A rolling restart moves no replica. Its risk is that every Region in turn has one voter less. */
export interface RestartRisks {
  /** Regions that stop while one of their stores is down, and those stores. */
  readonly regions: readonly number[];
  readonly stores: readonly number[];
  /** The zone whose loss stops most Regions while one store of another zone is down; null if none stops any. */
  readonly worst: { readonly store: number; readonly zone: string; readonly stop: number } | null;
}

export function restartRisks({ regions }: Layout): RestartRisks {
  const stopped: number[] = [];
  const vital = new Set<number>();
  const stops = new Map<Site, Map<string, number>>();
  for (const { region, copies } of regions.filter(isLed)) {
    const voters = copies.filter(({ role }) => role !== 'learner');
    const living = voters.map(({ site }) => site).filter(({ isDead }) => !isDead);
    if (2 * (living.length - 1) <= voters.length) {
      stopped.push(region.id);
      for (const { id } of living) vital.add(id);
    }
    const zones = unique(living.map(({ zone }) => zone)).filter(Boolean);
    for (const down of living) {
      const byZone = stops.get(down) ?? new Map<string, number>();
      stops.set(down, byZone);
      const isFatal = (zone: string): boolean =>
        2 * living.filter((site) => site !== down && site.zone !== zone).length <= voters.length;
      const otherZones = zones.filter((zone) => zone !== down.zone);
      for (const zone of otherZones.filter(isFatal)) add(byZone, zone, 1);
    }
  }
  const pairs = [...stops].flatMap(([{ id }, byZone]) =>
    [...byZone].map(([zone, stop]) => ({ store: id, zone, stop })),
  );
  return {
    regions: stopped,
    stores: [...vital].sort((a, b) => a - b),
    worst: highest(pairs, ({ stop }) => stop) ?? null,
  };
}
