import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import type { RegionId, StoreId } from '../../../model/ids.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { upstreamStores } from './target.ts';

/** The most upstream stores that the nemesis creates, counting those that have left, since it can always add another. */
const STORES_MAX = 9;

/**
 * True if the nemesis may perform `action`. The main condition is that the real system is designed to recover from it once all faults are
 * healed.
 */
export function isSurvivableAction(action: Action, frame: Frame, scenario: ScenarioDoc): boolean {
  if (action.do === 'addStore') return upstreamStores(frame).length < STORES_MAX;
  // Lose no disk under group commit, which needs two zones. The remaining replicas may share one zone, and then not even the entry that
  // adds a replica would commit.
  if (action.do === 'loseDisk')
    return !scenario.config.replication.groupCommit && isSpare(action.store, frame);
  // A single replica cannot hand its leadership over, so the restart would wait a minute for each store and outlast the run.
  if (action.do === 'rollingRestart') return scenario.cluster.replicas > 1;
  // Remove no peer from a Region that has a replica on a lost disk. The leader would allow it, expecting that replica back, and the Region
  // would lose its majority for good, as in a real cluster.
  if (action.do === 'removePeer') {
    const lost = frame.stores.filter((row) => row.diskLost).map((row) => row.id);
    return !holds(action.region, lost, frame);
  }
  if (action.do !== 'kill' && action.do !== 'pause') return true;
  const kind = frame.processes.find(({ id }) => id === action.process)?.kind;
  // Pause a capture only with fencing on: one that wakes up after its lease has run out corrupts the target, in the real system too
  // (tiflow#9440).
  if (action.do === 'pause' && kind === 'capture') return scenario.rules.on?.includes('R-FENCE') === true;
  return kind !== 'client';
}

function holds(region: RegionId, stores: readonly StoreId[], frame: Frame): boolean {
  const row = frame.regions.find(({ id }) => id === region);
  return row?.stores.some((store) => stores.includes(store)) ?? false;
}

/**
 * True if PD runs no operator, and each Region on this store has exactly three replicas, all voters with a disk. Losing the store then
 * loses no acknowledged write, and a majority comes back.
 */
function isSpare(store: StoreId, frame: Frame): boolean {
  if (frame.pd.some(({ operators }) => operators.length > 0)) return false;
  const lost = frame.stores.filter((row) => row.diskLost).map((row) => row.id);
  const regionsOnStore = frame.peers.filter((peer) => peer.store === store).map((peer) => peer.region);
  return regionsOnStore.every((region) => {
    // A store that was down may still have a replica that the Region has removed.
    const regionPeers = frame.peers.filter(
      (peer) => peer.region === region && holds(region, [peer.store], frame),
    );
    const voters = regionPeers.filter((peer) => peer.member === 'voter');
    return (
      regionPeers.length === 3 &&
      voters.length === 3 &&
      !regionPeers.some((peer) => lost.includes(peer.store))
    );
  });
}
