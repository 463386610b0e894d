import type { ClusterSpec } from './document.ts';

/**
 * Returns the share of cross-zone copies that sending one copy per zone saves: 1 − other zones ÷ replicas in them, averaged over the zones
 * that may lead. Regions spread their voters over the zones as evenly as the stores allow.
 */
export function crossZoneSavingShare({ azs, stores, replicas }: ClusterSpec): number {
  const zones = azs.map(({ id }) => {
    const here = stores.filter((store) => store.az === id);
    const learners = here.filter((store) => store.learners === true).length;
    return { room: here.length - learners, voters: 0, learners };
  });
  for (let left = replicas; left > 0;) {
    const before = left;
    for (const zone of zones) {
      if (left === 0 || zone.voters >= zone.room) continue;
      zone.voters++;
      left--;
    }
    if (left === before) break;
  }
  let copies = 0;
  let needed = 0;
  for (const own of zones) {
    const others = zones.filter((zone) => zone !== own).map(({ voters, learners }) => voters + learners);
    copies += own.voters * others.reduce((sum, count) => sum + count, 0);
    needed += own.voters * others.filter((count) => count > 0).length;
  }
  return copies === 0 ? 0 : 1 - needed / copies;
}
