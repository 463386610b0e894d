import type { PeerId, RegionId, StoreId } from '../../model/ids.ts';
import { decodeRawKey, describeBoundary } from '../../model/key.ts';
import type { Region } from '../../model/region.ts';
import { isInJointConsensus, peerOnStore, rangesTouch, staysVoter } from '../../model/region.ts';
import type { RegionTable } from '../../model/region-table.ts';
import type { CancelStatement, OperatorStatement } from '../../model/words/operators.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { Order, Step } from './msg.ts';
import { isOrder, orderRefusal } from './placement.ts';

/** The kind of an operator. Each kind but `admin` and `joint` has its own schedule limit. */
export type OperatorKind = 'admin' | 'joint' | 'leader' | 'region' | 'replica' | 'merge' | 'hot-region';

/** PD's immutable record of one Region. */
export interface RegionRow {
  readonly region: Region;
  /** The store of the Region's leader, or 0 if no leader has reported. */
  readonly leaderStore: StoreId;
  /** Term of the leader's newest heartbeat, 0 before the first. */
  readonly term: number;
  readonly bytes: number;
  readonly keys: number;
  /** Peers that are behind, as the leader reported. */
  readonly pending: readonly PeerId[];
  /** Peers that the leader reported as down. */
  readonly down?: readonly PeerId[] | undefined;
}

/** An immutable record of a running change to a Region. A merge also occupies its target. */
export interface Operator {
  readonly id: number;
  readonly kind: OperatorKind;
  /** The Region's metadata when the operator's current step began. */
  readonly origin: Region;
  readonly step: Step;
  /** The steps that follow `step`. */
  readonly then: readonly Step[];
  readonly says: OperatorStatement;
}

export type Progress =
  | { readonly state: 'running' }
  | { readonly state: 'finished' }
  | { readonly state: 'cancelled'; readonly reason: CancelStatement };

/** Returns the description of an operator that an administrator has requested. */
export function requested(region: RegionId, step: Step | Order): OperatorStatement {
  switch (step.type) {
    case 'transfer-leader':
      return ['do.transfer-leader', region, step.toStore];
    case 'split': {
      const [key] = step.splitKeys;
      return key === undefined
        ? ['do.split-region-in-the-middle', region]
        : ['do.split-region', region, decodeRawKey(key)];
    }
    case 'merge':
      return ['do.merge-region', region, step.target.id];
    case 'add-peer':
      return ['do.add-replica', region, step.store];
    case 'remove-peer':
      return ['do.remove-replica', region, step.store];
    case 'move-peer':
      return ['do.move-replica', region, step.from, step.to];
    case 'change-peer':
    case 'enter-joint':
      return ['operator.change-peers', region];
    case 'leave-joint':
      return ['operator.leave-joint-state', region];
  }
}

const RUNNING: Progress = { state: 'running' };
const FINISHED: Progress = { state: 'finished' };

function cancelled(...reason: CancelStatement): Progress {
  return { state: 'cancelled', reason };
}

/** Returns why `step` cannot be carried out on the Region now, or null if it can. */
export function refusal(
  regionId: RegionId,
  step: Step | Order,
  table: RegionTable<RegionRow>,
  knows: (store: StoreId) => boolean,
): RefusalStatement | null {
  const row = table.byId(regionId);
  if (row === null) return ['no.region', regionId];
  const { region } = row;
  if (isOrder(step)) return orderRefusal(region, step, knows);
  switch (step.type) {
    case 'transfer-leader': {
      const peer = peerOnStore(region, step.toStore);
      if (peer === null) return ['no.peer', regionId, step.toStore];
      if (!staysVoter(peer)) return ['no.learner-leads', regionId, step.toStore];
      return row.leaderStore === step.toStore ? ['no.leader-twice', regionId, step.toStore] : null;
    }
    case 'split':
      for (const key of step.splitKeys) {
        const isKeyInside = key > region.startKey && (region.endKey === '' || key < region.endKey);
        if (!isKeyInside) return keyOutside(key, region);
      }
      return null;
    case 'merge': {
      const target = table.byId(step.target.id);
      if (target === null) return ['no.region', step.target.id];
      return mergeRefusal(region, target.region);
    }
    case 'change-peer':
      return changePeerRefusal(region, step.change, step.store);
    case 'enter-joint':
      return isInJointConsensus(region) ? ['no.stable-peers', regionId] : null;
    case 'leave-joint':
      return isInJointConsensus(region) ? null : ['no.joint-state', regionId];
  }
}

function keyOutside(key: string, { id, startKey, endKey }: Region): RefusalStatement {
  const bounds = [describeBoundary(startKey, 'start'), describeBoundary(endKey, 'end')] as const;
  return ['no.key-in-region', decodeRawKey(key), id, ...bounds];
}

function mergeRefusal(source: Region, target: Region): RefusalStatement | null {
  if (source.id === target.id) return ['no.merge-into-itself', source.id];
  if (!rangesTouch(source, target) && !rangesTouch(target, source))
    return ['no.adjacent-regions', source.id, target.id];
  if (isInJointConsensus(source) || isInJointConsensus(target))
    return ['no.stable-peers', isInJointConsensus(source) ? source.id : target.id];
  // The stores may differ, since PD first moves the source's replicas to the target's stores. But Regions with learners are not merged.
  const regionWithNonVoter = [source, target].find(({ peers }) => !peers.every(staysVoter));
  return regionWithNonVoter === undefined ? null : ['no.learners', regionWithNonVoter.id];
}

function changePeerRefusal(
  region: Region,
  change: 'add-learner' | 'promote' | 'remove',
  store: StoreId,
): RefusalStatement | null {
  const peer = peerOnStore(region, store);
  switch (change) {
    case 'add-learner':
      return peer === null ? null : ['no.peer-twice', region.id, store];
    case 'promote':
      if (peer === null) return ['no.peer', region.id, store];
      return peer.role === 'learner' ? null : ['no.voter-twice', region.id, store];
    case 'remove': {
      if (peer === null) return ['no.peer', region.id, store];
      const last = staysVoter(peer) && region.peers.filter(staysVoter).length === 1;
      return last ? ['no.voter-left', region.id, store] : null;
    }
  }
}

/** Returns the progress of an operator's current step, judged only from heartbeats. */
export function progress(operator: Operator, table: RegionTable<RegionRow>): Progress {
  const { origin, step } = operator;
  const row = table.byId(origin.id);
  if (step.type === 'merge') return mergeProgress(origin, step.target, row?.region ?? null, table);
  if (row === null) return cancelled('cancel.region-gone', origin.id);
  const { region } = row;
  switch (step.type) {
    case 'transfer-leader':
      if ((step.candidates ?? [step.toStore]).includes(row.leaderStore)) return FINISHED;
      if (step.awayFrom !== undefined && row.leaderStore !== 0 && row.leaderStore !== step.awayFrom)
        return FINISHED;
      return unfinished(origin, region);
    case 'split':
      return splitProgress(origin, region);
    case 'change-peer':
      return changePeerProgress(origin, step, row);
    case 'enter-joint':
      return hasEnteredJoint(region, step) ? FINISHED : unfinished(origin, region);
    case 'leave-joint':
      return isInJointConsensus(region) ? RUNNING : FINISHED;
  }
}

/** Returns the progress of an unfinished step: running, or cancelled if something else has changed the Region's epoch. */
function unfinished(origin: Region, region: Region): Progress {
  return changed(origin, region) ? cancelled('cancel.region-changed', origin.id) : RUNNING;
}

function splitProgress(origin: Region, region: Region): Progress {
  if (region.epoch.version === origin.epoch.version)
    return region.epoch.confVer === origin.epoch.confVer
      ? RUNNING
      : cancelled('cancel.region-changed', origin.id);
  const hasShrunk =
    region.startKey > origin.startKey ||
    (origin.endKey === '' ? region.endKey !== '' : region.endKey < origin.endKey && region.endKey !== '');
  return hasShrunk ? FINISHED : cancelled('cancel.region-changed', origin.id);
}

function changePeerProgress(
  origin: Region,
  step: Extract<Step, { type: 'change-peer' }>,
  { region, pending }: RegionRow,
): Progress {
  const peer = peerOnStore(region, step.store);
  if (step.change === 'add-learner' && peer !== null) {
    if (step.peer !== 0 && peer.id !== step.peer) return cancelled('cancel.peer-replaced');
    return pending.includes(peer.id) ? RUNNING : FINISHED;
  }
  const isDone = step.change === 'remove' ? peer === null : peer?.role === 'voter';
  return isDone ? FINISHED : unfinished(origin, region);
}

function hasEnteredJoint(
  region: Region,
  { promote, demote }: Extract<Step, { type: 'enter-joint' }>,
): boolean {
  const roleOf = (id: PeerId): string => region.peers.find((peer) => peer.id === id)?.role ?? 'gone';
  const isVoter = ({ peer }: { readonly peer: PeerId }): boolean =>
    ['incoming', 'voter'].includes(roleOf(peer));
  return promote.every(isVoter) && !demote.some(isVoter);
}

function changed(origin: Region, now: Region): boolean {
  return origin.epoch.version !== now.epoch.version || origin.epoch.confVer !== now.epoch.confVer;
}

/**
 * Returns a merge's progress from the epochs. PrepareMerge raises the source's version and confVer by one, CommitMerge makes the target
 * cover both ranges, and a rollback raises the source's version again.
 */
function mergeProgress(
  origin: Region,
  originTarget: Region,
  source: Region | null,
  table: RegionTable<RegionRow>,
): Progress {
  const target = table.byId(originTarget.id)?.region ?? null;
  if (target === null) return cancelled('cancel.region-gone', originTarget.id);
  if (changed(originTarget, target)) {
    const coversOrigin =
      target.startKey <= origin.startKey &&
      (target.endKey === '' || (origin.endKey !== '' && origin.endKey <= target.endKey));
    return coversOrigin ? FINISHED : cancelled('cancel.region-changed', originTarget.id);
  }
  if (source === null) return RUNNING;
  if (source.epoch.version >= origin.epoch.version + 2) return cancelled('cancel.merge-rolled-back');
  const isMergePrepared =
    source.epoch.version === origin.epoch.version + 1 && source.epoch.confVer === origin.epoch.confVer + 1;
  return isMergePrepared || !changed(origin, source)
    ? RUNNING
    : cancelled('cancel.region-changed', origin.id);
}
