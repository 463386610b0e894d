import type { ClusterSpec } from './document.ts';

/**
 * Returns the share of cross-zone copies that sending one copy per zone saves: 1 − other zones ÷ replicas in them, averaged over the zones
 * that may lead. Regions spread their voters over the zones as evenly as the stores allow.
 */
export function crossZoneSavingShare({ azs, stores, replicas }: ClusterSpec): number {
  const zones = azs.map(({ id }) => {
    const zoneStores = stores.filter((store) => store.az === id);
    const learners = zoneStores.filter((store) => store.learners === true).length;
    return { room: zoneStores.length - learners, voters: 0, learners };
  });
  for (let left = replicas; left > 0;) {
    const votersLeftBefore = left;
    for (const zone of zones) {
      if (left === 0 || zone.voters >= zone.room) continue;
      zone.voters++;
      left--;
    }
    if (left === votersLeftBefore) break;
  }
  let copies = 0;
  let needed = 0;
  for (const ownZone of zones) {
    const otherZoneReplicas = zones
      .filter((zone) => zone !== ownZone)
      .map(({ voters, learners }) => voters + learners);
    copies += ownZone.voters * otherZoneReplicas.reduce((sum, count) => sum + count, 0);
    needed += ownZone.voters * otherZoneReplicas.filter((count) => count > 0).length;
  }
  return copies === 0 ? 0 : 1 - needed / copies;
}
