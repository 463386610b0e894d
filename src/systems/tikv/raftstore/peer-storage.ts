import type { PeerId } from '../../../model/ids.ts';
import type { PeerRole, Region } from '../../../model/region.ts';
import { isInJointConsensus } from '../../../model/region.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ConfState, Payload } from '../../../raft/index.ts';
import { MemoryStorage } from '../../../raft/index.ts';
import type { EngineSnapshot } from '../engine.ts';

/** A Region's data and metadata as of one applied index. Immutable. */
export interface RegionSnapshot extends Payload {
  readonly region: Region;
  readonly data: EngineSnapshot;
  /** The largest timestamp that the sender knew for the Region (R-RMT-SNAP). Used only with hybrid clocks (generation `hlc`). */
  readonly maxTs: Ts;
  /** The GC safe point up to which the sender had collected old versions. */
  readonly gcSafePoint: Ts;
  /** The Region's size as the sender counts it. Set if Regions start with a simulated size that `data` does not contain. */
  readonly size?: { readonly bytes: number; readonly keys: number };
}

/** Creates the durable Raft storage of one peer. As in TiKV, data snapshots are made on demand, at the peer's next poll. */
export function makePeerStorage(): MemoryStorage {
  const storage = new MemoryStorage();
  storage.snapshotsOnDemand = true;
  return storage;
}

/** Returns the Raft membership that corresponds to a Region's metadata. */
export function confStateOf(region: Region): ConfState {
  const ids = (...roles: PeerRole[]): PeerId[] =>
    region.peers
      .filter((peer) => roles.includes(peer.role))
      .map((peer) => peer.id)
      .sort((a, b) => a - b);
  return {
    voters: ids('voter', 'incoming'),
    learners: ids('learner'),
    votersOutgoing: isInJointConsensus(region) ? ids('voter', 'demoting') : [],
    learnersNext: ids('demoting'),
    autoLeave: false,
  };
}
