import type { PeerId, RegionId, StoreId } from './ids.ts';

/** A Region's epoch. Requests with an older epoch are refused. docs/protocols/regions.md#region-epoch says what raises each field. */
export interface RegionEpoch {
  readonly confVer: number;
  readonly version: number;
}

/**
 * A peer's role in its Region. `incoming` and `demoting` exist only while two configurations are in force (joint consensus): an incoming
 * voter counts in the new one, a demoting one in the old one, a plain voter in both.
 */
export type PeerRole = 'voter' | 'learner' | 'incoming' | 'demoting';

export interface Peer {
  readonly id: PeerId;
  readonly storeId: StoreId;
  readonly role: PeerRole;
}

/**
 * A Region's metadata. Keys are memcomparable-encoded binary strings (one code unit per byte); `''` as
 * `endKey` means +infinity. Frozen: a change makes a new object with a new epoch.
 */
export interface Region {
  readonly id: RegionId;
  readonly startKey: string;
  readonly endKey: string;
  readonly epoch: RegionEpoch;
  readonly peers: readonly Peer[];
  /** True between the two phases of a flashback, while transactions are refused (metapb.Region.is_in_flashback). */
  readonly inFlashback?: boolean;
}

/** Half-open range of encoded keys; `endKey === ''` is +infinity. */
export interface KeyRange {
  readonly startKey: string;
  readonly endKey: string;
}

export function rangeContains(range: KeyRange, key: string): boolean {
  return key >= range.startKey && (range.endKey === '' || key < range.endKey);
}

/** True when `a` ends exactly where `b` starts. */
export function rangesTouch(a: KeyRange, b: KeyRange): boolean {
  return a.endKey !== '' && a.endKey === b.startKey;
}

export function rangesOverlap(a: KeyRange, b: KeyRange): boolean {
  return (a.endKey === '' || b.startKey < a.endKey) && (b.endKey === '' || a.startKey < b.endKey);
}

export function rangeCovers(outer: KeyRange, inner: KeyRange): boolean {
  return (
    outer.startKey <= inner.startKey &&
    (outer.endKey === '' || (inner.endKey !== '' && inner.endKey <= outer.endKey))
  );
}

export function sameEpoch(a: RegionEpoch, b: RegionEpoch): boolean {
  return a.confVer === b.confVer && a.version === b.version;
}

export function peerOnStore(region: Region, storeId: StoreId): Peer | null {
  for (const peer of region.peers) if (peer.storeId === storeId) return peer;
  return null;
}

/** Whether the peer votes, in either configuration. */
export function isVoter(peer: Peer): boolean {
  return peer.role !== 'learner';
}

/** Whether the peer votes once a joint state is left. */
export function staysVoter(peer: Peer): boolean {
  return peer.role === 'voter' || peer.role === 'incoming';
}

/** True if the Region is in joint consensus, with two configurations in force. */
export function isInJointConsensus(region: Region): boolean {
  return region.peers.some((peer) => peer.role === 'incoming' || peer.role === 'demoting');
}

/** True if the peers for which `agrees` holds are a majority of the voters; in joint consensus, of both configurations. */
export function hasQuorum(region: Region, agrees: (peer: Peer) => boolean): boolean {
  const hasMajority = (half: readonly Peer[]): boolean => half.filter(agrees).length * 2 > half.length;
  return (
    hasMajority(region.peers.filter(staysVoter)) &&
    hasMajority(region.peers.filter((peer) => peer.role === 'voter' || peer.role === 'demoting'))
  );
}

/** Returns the smallest key range that covers both `a` and `b`. */
export function coveringRange(a: KeyRange, b: KeyRange): KeyRange {
  return {
    startKey: a.startKey < b.startKey ? a.startKey : b.startKey,
    endKey: endsBefore(a, b) ? b.endKey : a.endKey,
  };
}

/** Returns the range of keys that are in both `a` and `b`; null if there are none. */
export function intersectKeyRanges(a: KeyRange, b: KeyRange): KeyRange | null {
  const startKey = a.startKey > b.startKey ? a.startKey : b.startKey;
  const endKey = endsBefore(a, b) ? a.endKey : b.endKey;
  return endKey === '' || startKey < endKey ? { startKey, endKey } : null;
}

/** True if range `a` ends before `b` does. An empty end key is the end of the key space. */
export function endsBefore(a: KeyRange, b: KeyRange): boolean {
  return a.endKey !== '' && (b.endKey === '' || a.endKey < b.endKey);
}
