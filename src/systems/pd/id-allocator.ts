import { asRegionId } from '../../model/ids.ts';
import type { PeerId, RegionId } from '../../model/ids.ts';

/** Region ids from `from` up to, but not including, `to`. */
export interface IdRange {
  readonly from: number;
  readonly to: number;
}

/**
 * Allocates Region and peer ids that are unique even across crashes. An id is allocated only below a durable bound, and a restarted PD
 * starts at that bound. The bound is raised in steps, and the next one is saved once less than half a step of ids is left.
 */
export class IdAllocator {
  private nextRegion: number;
  private nextPeer: PeerId;
  private regionBound: number;
  private peerBound: PeerId;
  private saving = false;
  /** The number of Region ids that the last call of `allocate` asked for if it failed, so that the next bound covers them. Otherwise 0. */
  private shortOfRegions = 0;
  /** The number of peer ids that the last call of `allocate` asked for if it failed, so that the next bound covers them. Otherwise 0. */
  private shortOfPeers = 0;

  /** Starts at the bounds found on disk, below which any id may be in use. The `reserved` Region ids are never allocated. */
  constructor(
    regionBound: number,
    peerBound: PeerId,
    readonly reserved?: IdRange,
  ) {
    this.nextRegion = regionBound;
    this.nextPeer = peerBound;
    this.regionBound = regionBound;
    this.peerBound = peerBound;
  }

  /** Returns new bounds to save, `step` Region ids ahead, or null if no save is needed now. Call this after every allocation. */
  wanted(step: number): { readonly regionBound: number; readonly peerBound: PeerId } | null {
    const regionsNeeded = Math.max(step / 2, this.shortOfRegions);
    const peersNeeded = Math.max(step / 2, this.shortOfPeers);
    const isRunningLow =
      this.regionBound - this.nextRegion < regionsNeeded || this.peerBound - this.nextPeer < peersNeeded;
    if (this.saving || !isRunningLow) return null;
    this.saving = true;
    // The bounds never decrease. Peer ids are used up faster, because each Region takes one per replica.
    return {
      regionBound: Math.max(this.regionBound, this.nextRegion + step + this.shortOfRegions),
      peerBound: Math.max(this.peerBound, this.nextPeer + 4 * step + this.shortOfPeers),
    };
  }

  onSaved(regionBound: number, peerBound: PeerId): void {
    this.saving = false;
    this.regionBound = regionBound;
    this.peerBound = peerBound;
  }

  /** Allocates ids for `count` Regions of `replicas` peers each. Returns null if the next bound must be saved first. */
  allocate(
    count: number,
    replicas: number,
  ): readonly { readonly regionId: RegionId; readonly peerIds: readonly PeerId[] }[] | null {
    const { reserved } = this;
    if (reserved !== undefined && this.nextRegion + count > reserved.from)
      this.nextRegion = Math.max(this.nextRegion, reserved.to);
    const peers = count * replicas;
    if (this.nextRegion + count > this.regionBound || this.nextPeer + peers > this.peerBound) {
      this.shortOfRegions = count;
      this.shortOfPeers = peers;
      return null;
    }
    this.shortOfRegions = 0;
    this.shortOfPeers = 0;
    const ids = [];
    for (let i = 0; i < count; i++) {
      const peerIds: PeerId[] = [];
      for (let k = 0; k < replicas; k++) peerIds.push(this.nextPeer++);
      ids.push({ regionId: asRegionId(this.nextRegion++), peerIds });
    }
    return ids;
  }

  /** Allocates one peer id. Returns null if the next bound must be saved first. */
  allocatePeer(): PeerId | null {
    return this.nextPeer < this.peerBound ? this.nextPeer++ : null;
  }

  clone(): IdAllocator {
    const copy = new IdAllocator(this.regionBound, this.peerBound, this.reserved);
    copy.nextRegion = this.nextRegion;
    copy.nextPeer = this.nextPeer;
    copy.saving = this.saving;
    copy.shortOfRegions = this.shortOfRegions;
    copy.shortOfPeers = this.shortOfPeers;
    return copy;
  }
}
