import type { ZoneId, PeerId, RegionId, StoreId } from '../ids.ts';
import type { ActionStatement } from '../actions/index.ts';
import type { RefusalStatement } from './refusals.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';

/** Messages for the operators that PD creates on its own initiative. */
export type OperatorSentences = {
  'operator.balance-leaders': [region: RegionId, from: StoreId, to: StoreId];
  'operator.balance-replicas': [region: RegionId, from: StoreId, to: StoreId];
  'operator.hot-region': [region: RegionId, from: StoreId, to: StoreId];
  'operator.promote-learner': [region: RegionId, store: StoreId];
  'operator.remove-orphaned-learner': [region: RegionId, store: StoreId];
  'operator.remove-down-replica': [region: RegionId, store: StoreId];
  'operator.replace-down-replica': [region: RegionId, from: StoreId, to: StoreId];
  'operator.remove-offline-replica': [region: RegionId, store: StoreId];
  'operator.replace-offline-replica': [region: RegionId, from: StoreId, to: StoreId];
  'operator.evict-leader': [region: RegionId, from: StoreId];
  'operator.leader-by-rule': [region: RegionId, from: StoreId, to: StoreId];
  'operator.add-missing-replica': [region: RegionId, store: StoreId];
  'operator.remove-extra-replica': [region: RegionId, store: StoreId];
  'operator.isolate-replica': [region: RegionId, from: StoreId, fromAz: ZoneId, to: StoreId, toAz: ZoneId];
  'operator.demote-voter': [region: RegionId, store: StoreId];
  'operator.make-room': [region: RegionId, from: StoreId, to: StoreId, rule: string];
  'operator.split-by-rule': [region: RegionId];
  'operator.merge-small-region': [region: RegionId, target: RegionId];
  'operator.change-peers': [region: RegionId];
  'operator.leave-joint-state': [region: RegionId];
};

/** Messages for the progress of unsafe recovery. Stores and Regions are comma-separated lists. */
export type RecoverySentences = {
  'recovery.begun': [stores: string];
  'recovery.forced': [regions: string];
  'recovery.destroyed': [regions: string];
  'recovery.tiflash-destroyed': [regions: string];
  'recovery.created': [ranges: string];
  'recovery.finished': [];
  'recovery.no-store': [];
  'recovery.only-tiflash': [];
  'recovery.store-alive': [store: StoreId];
  'recovery.no-report': [stores: string];
  'recovery.timed-out': [];
};
export type RecoveryStatement = StatementOf<RecoverySentences>;

export type CancelReasonSentences = {
  'cancel.removed-by-hand': [];
  'cancel.replaced': [operator: number];
  'cancel.timed-out': [];
  'cancel.scheduling-halted': [];
  'cancel.no-peer-id': [];
  'cancel.no-heir': [];
  'cancel.region-gone': [region: RegionId];
  'cancel.region-changed': [region: RegionId];
  'cancel.peer-replaced': [];
  'cancel.merge-rolled-back': [];

  // Reasons with which the Region's leader refuses an operator's step.
  'cancel.not-leader': [];
  'cancel.merging': [];
  'cancel.not-adjacent': [];
  'cancel.different-stores': [];
  'cancel.target-changed': [];
  'cancel.target-merging': [];
  'cancel.transferring': [];
  'cancel.peers-changing': [];
  'cancel.follower-silent': [];
  'cancel.follower-behind': [entries: number];
  'cancel.admin-in-gap': [];
  'cancel.joint-state': [];
  'cancel.no-joint-state': [];
  'cancel.leader-demoted': [];
  'cancel.leader-removed': [];
  'cancel.peer-exists': [store: StoreId];
  'cancel.no-peer': [peer: PeerId];
  'cancel.already-voter': [peer: PeerId];
  'cancel.no-voter': [peer: PeerId];
  'cancel.no-voter-left': [];
  /** A membership change is refused because afterwards most voters could not answer, or not without a snapshot. */
  'cancel.voters-silent': [];
  'cancel.voters-need-snapshot': [];
  'cancel.not-caught-up': [peer: PeerId];
  'cancel.no-voter-on-store': [store: StoreId];
  'cancel.store-behind': [store: StoreId, entries: number];
  'cancel.too-little-data': [];
  'cancel.key-outside': [];
  'cancel.proposal-dropped': [];
};

/** Describes a PD operator: one that a user requested, or one that PD created itself. */
export type OperatorStatement = StatementOf<OperatorSentences> | ActionStatement;
/** A store's reason for refusing a step of a PD operator. */
export type OperatorStepFailure = StatementOf<CancelReasonSentences>;
export type CancelStatement = OperatorStepFailure | RefusalStatement;

export const operatorWords: TranslationsFor<OperatorSentences> = {
  'operator.balance-leaders': (region, from, to) =>
    `balance leaders: Region ${region} from store ${from} to store ${to}`,
  'operator.balance-replicas': (region, from, to) =>
    `balance replicas: Region ${region} from store ${from} to store ${to}`,
  'operator.hot-region': (region, from, to) =>
    `hot Region ${region}: transfer its leader from store ${from} to store ${to}`,
  'operator.promote-learner': (region, store) => `promote the learner of Region ${region} on store ${store}`,
  'operator.remove-orphaned-learner': (region, store) =>
    `remove the orphaned learner of Region ${region} from store ${store}`,
  'operator.remove-down-replica': (region, store) =>
    `remove the replica of Region ${region} from store ${store}, which is down`,
  'operator.replace-down-replica': (region, from, to) =>
    `replace the replica of Region ${region} on store ${from}, which is down, with one on store ${to}`,
  'operator.remove-offline-replica': (region, store) =>
    `remove the replica of Region ${region} from store ${store}, which is being removed`,
  'operator.replace-offline-replica': (region, from, to) =>
    `replace the replica of Region ${region} on store ${from}, which is being removed, with one on store ${to}`,
  'operator.evict-leader': (region, from) => `evict the leader of Region ${region} from store ${from}`,
  'operator.leader-by-rule': (region, from, to) =>
    `transfer the leader of Region ${region} from store ${from} to store ${to}, as the placement rules require`,
  'operator.add-missing-replica': (region, store) =>
    `add the missing replica of Region ${region} on store ${store}`,
  'operator.remove-extra-replica': (region, store) =>
    `remove the extra replica of Region ${region} from store ${store}`,
  'operator.isolate-replica': (region, from, fromZone, to, toZone) => (n) =>
    `move the replica of Region ${region} from store ${from} (${n.bareZone(fromZone)}) to store ${to} (${n.bareZone(toZone)}) for better isolation`,
  'operator.demote-voter': (region, store) =>
    `demote the voter of Region ${region} on store ${store}, as the placement rules require`,
  'operator.make-room': (region, from, to, rule) =>
    `move the replica of Region ${region} from store ${from} to store ${to}, to make room for rule ${rule}`,
  'operator.split-by-rule': (region) => `split Region ${region} at placement rule boundaries`,
  'operator.merge-small-region': (region, target) => `merge small Region ${region} into Region ${target}`,
  'operator.change-peers': (region) => `change the peers of Region ${region}`,
  'operator.leave-joint-state': (region) => `take Region ${region} out of its joint state`,
};

export const recoveryWords: TranslationsFor<RecoverySentences> = {
  'recovery.begun': (stores) =>
    `started: stores ${stores} are declared failed, and the others are reporting their replicas`,
  'recovery.forced': (regions) =>
    `Regions ${regions} have lost their majority: in each, the survivor with the latest log is forced to become leader`,
  'recovery.destroyed': (regions) => `obsolete replicas of Regions ${regions} are destroyed`,
  'recovery.tiflash-destroyed': (regions) =>
    `TiFlash has the latest log of Regions ${regions}, but cannot be leader: its replicas are destroyed`,
  'recovery.created': (ranges) =>
    `no replicas remain for ${ranges}: empty Regions are created in their place`,
  'recovery.finished': 'finished: every key has a Region with a majority again',
  'recovery.no-store': 'failed: no store is left',
  'recovery.only-tiflash': 'failed: only TiFlash stores are left, and they cannot host an empty Region',
  'recovery.store-alive': (store) =>
    `failed: store ${store} was declared failed, but is still sending heartbeats`,
  'recovery.no-report': (stores) => `failed: no report came from stores ${stores}`,
  'recovery.timed-out': 'failed: timed out before every key had a Region with a majority',
};

export const cancelReasonWords: TranslationsFor<CancelReasonSentences> = {
  'cancel.removed-by-hand': 'removed manually',
  'cancel.replaced': (operator) => `replaced by operator ${operator}, which has a higher priority`,
  'cancel.timed-out': 'timed out',
  'cancel.scheduling-halted': 'PD does not allow splits during an unsafe recovery',
  'cancel.no-peer-id': 'no peer ID is available yet',
  'cancel.no-heir': 'no replica could be leader after the change',
  'cancel.region-gone': (region) => `Region ${region} no longer exists`,
  'cancel.region-changed': (region) => `Region ${region} changed in the meantime`,
  'cancel.peer-replaced': 'the peer was replaced',
  'cancel.merge-rolled-back': 'the merge was rolled back',

  'cancel.not-leader': 'the store is not the Region’s leader',
  'cancel.merging': 'the Region is merging',
  'cancel.not-adjacent': 'the Regions are not adjacent',
  'cancel.different-stores': 'the Regions are on different stores',
  'cancel.target-changed': 'the target Region has changed',
  'cancel.target-merging': 'the target Region is already merging',
  'cancel.transferring': 'a leader transfer is in progress',
  'cancel.peers-changing': 'an earlier membership change has not been applied',
  'cancel.follower-silent': 'the leader has not heard from a follower',
  'cancel.follower-behind': (entries) => `a follower is ${entries} entries behind`,
  'cancel.admin-in-gap': 'a follower has not confirmed the commit of an earlier admin command',
  'cancel.joint-state': 'the Region is in a joint state',
  'cancel.no-joint-state': 'the Region is not in a joint state',
  'cancel.leader-demoted': 'the leader is being demoted: transfer it first',
  'cancel.leader-removed': 'the leader cannot remove itself: transfer it first',
  'cancel.peer-exists': (store) => `store ${store} already has a peer of the Region`,
  'cancel.no-peer': (peer) => `the Region has no peer ${peer}`,
  'cancel.already-voter': (peer) => `peer ${peer} is already a voter`,
  'cancel.no-voter': (peer) => `peer ${peer} is not a voter`,
  'cancel.no-voter-left': 'no voter would be left',
  'cancel.voters-silent': 'unsafe: most of the remaining voters are not responding',
  'cancel.voters-need-snapshot': 'unsafe: most of the remaining voters are waiting for a snapshot',
  'cancel.not-caught-up': (peer) => `peer ${peer} has not caught up`,
  'cancel.no-voter-on-store': (store) => `store ${store} has no voter of the Region`,
  'cancel.store-behind': (store, entries) => `store ${store} is ${entries} entries behind`,
  'cancel.too-little-data': 'the Region has too little data to split',
  'cancel.key-outside': 'the split key is outside the Region',
  'cancel.proposal-dropped': 'the proposal was dropped',
};
