import { assert } from '../base/assert.ts';
import { SHARED_EMPTY_LIST } from '../base/lists.ts';
import { changeConfig, confChangeV2, restoreConfig, type ChangedConfig } from './confchange.ts';
import { hex, type Raft } from './core.ts';
import { describeConfig, isVoter, toConfState } from './membership-config.ts';
import { proposal } from './message.ts';
import { confChangeEntry, leaderPropose } from './propose.ts';
import { answerConfirmedReads } from './reads.ts';
import { broadcastAppend, maybeCommit, maybeSendAppend } from './replication.ts';
import { NONE, type AnyConfChange, type ConfState, type PeerId, type Snapshot } from './types.ts';

/**
 * Installs a committed membership change. Changes take effect when applied, not when appended. An invalid change should have been rejected
 * when it was proposed, so it fails an assertion here.
 */
export function applyConfChange(r: Raft, change: AnyConfChange): ConfState {
  const changedConfig = changeConfig(r.trk.config, change);
  if (!changedConfig.ok) assert(false, changedConfig.error);
  return switchTo(r, changedConfig.value);
}

/** Installs the membership from a snapshot or at startup, and resets every member's progress. */
export function installConfState(r: Raft, state: ConfState): ConfState {
  const config = restoreConfig(state);
  r.trk.progress = SHARED_EMPTY_LIST;
  return switchTo(r, { config, fresh: new Set() });
}

function switchTo(r: Raft, changed: ChangedConfig): ConfState {
  r.trk.install(changed, r.log.lastIndex);
  const { config } = changed;
  r.sink?.('info', `${hex(r.id)} switched to configuration ${describeConfig(config)}`);
  const state = toConfState(config);
  if (r.role !== 'leader') return state;
  const ownProgress = r.progressOf(r.id);
  if (ownProgress === undefined || (ownProgress.isLearner && r.trk.survivors === null)) {
    // A removed or demoted leader steps down only with `stepDownOnRemoval`. Otherwise it keeps leading, without counting itself.
    if (r.settings.stepDownOnRemoval) r.becomeFollower(r.term, NONE);
    return state;
  }
  if (config.incoming.length === 0) return state;
  if (maybeCommit(r)) {
    // A smaller quorum has committed more entries, so announce the new commit index.
    broadcastAppend(r);
  } else {
    for (const { id } of r.trk.progress) if (id !== r.id) maybeSendAppend(r, id, false);
  }
  // With one voter left, no heartbeat response will confirm the waiting reads. raft-rs also answers them here.
  if (r.trk.hasOneVoter()) answerConfirmedReads(r);
  if (r.leadTransferee !== NONE && !isVoter(config, r.leadTransferee)) r.leadTransferee = NONE;
  return state;
}

/**
 * Records that the state machine has applied up to `index`. With `autoLeave`, the leader proposes to leave the joint configuration as soon
 * as the change that entered it is applied.
 */
export function appliedTo(r: Raft, index: number, size: number): void {
  const appliedIndex = Math.max(index, r.log.applied);
  r.log.appliedTo(appliedIndex, size);
  if (r.role !== 'leader' || !r.trk.config.autoLeave || appliedIndex < r.pendingConfIndex) return;
  const result = leaderPropose(r, proposal(r.id, [confChangeEntry(confChangeV2([]))]));
  const jointConfigText = r.sink === null ? '' : describeConfig(r.trk.config);
  if (result === 'ok') {
    r.sink?.('info', `initiating automatic transition out of joint configuration ${jointConfigText}`);
  } else {
    r.sink?.(
      'debug',
      `not initiating automatic transition out of joint configuration ${jointConfigText}: raft proposal dropped`,
    );
  }
}

/** Records that storage has persisted the snapshot. */
export function appliedSnapshot(r: Raft, snapshot: Snapshot): void {
  r.log.unstable.stableSnapTo(snapshot.index);
  appliedTo(r, snapshot.index, 0);
}

/**
 * Replaces the log and the membership with a leader's snapshot. Returns false if the snapshot has nothing new or does not include this
 * peer. In that case at most the commit index advances.
 */
export function restoreSnapshot(r: Raft, snapshot: Snapshot): boolean {
  const { log } = r;
  const hasRequestedSnapshot = r.requestedSnapshot !== 0;
  if (snapshot.index < log.committed || (snapshot.index === log.committed && !hasRequestedSnapshot))
    return false;
  if (r.role !== 'follower') {
    r.sink?.('warn', `${hex(r.id)} attempted to restore snapshot as leader; should never happen`);
    r.becomeFollower(r.term + 1, NONE);
    return false;
  }
  if (!isNamed(r.id, snapshot.confState)) {
    r.sink?.(
      'warn',
      `${hex(r.id)} attempted to restore snapshot but it is not in the ConfState ${describeConfState(snapshot.confState)}; should never happen`,
    );
    return false;
  }
  if (!hasRequestedSnapshot && log.matchTerm(snapshot.index, snapshot.term)) {
    r.sink?.('info', `${position(r)} fast-forwarded commit to snapshot ${name(snapshot)}`);
    log.commitTo(snapshot.index);
    return false;
  }
  r.requestedSnapshot = 0;
  log.restore(snapshot);
  installConfState(r, snapshot.confState);
  r.sink?.('info', `${position(r)} restored snapshot ${name(snapshot)}`);
  return true;
}

function isNamed(id: PeerId, state: ConfState): boolean {
  return state.voters.includes(id) || state.learners.includes(id) || state.votersOutgoing.includes(id);
}

function position(r: Raft): string {
  const { log } = r;
  return `${hex(r.id)} [commit: ${log.committed}, lastindex: ${log.lastIndex}, lastterm: ${log.lastTerm()}]`;
}

function name(snapshot: Snapshot): string {
  return `[index: ${snapshot.index}, term: ${snapshot.term}]`;
}

/** Formats a `ConfState` as etcd-io/raft prints it. */
export function describeConfState(state: ConfState): string {
  const formatIds = (ids: readonly PeerId[]): string => `[${ids.join(' ')}]`;
  return (
    `Voters:${formatIds(state.voters)} VotersOutgoing:${formatIds(state.votersOutgoing)} Learners:${formatIds(state.learners)} ` +
    `LearnersNext:${formatIds(state.learnersNext)} AutoLeave:${state.autoLeave}`
  );
}
