import { assert } from '../base/assert.ts';
import { fail, ok, type Result } from '../base/result.ts';
import {
  EMPTY_CONFIG,
  isJoint,
  sortedIds,
  withId,
  withoutId,
  type MemberConfig,
} from './membership-config.ts';
import {
  NONE,
  type AnyConfChange,
  type ConfChangeSingle,
  type ConfChangeTransition,
  type ConfState,
  type PeerId,
} from './types.ts';

/** The result of a membership change, before it is installed. */
export interface ChangedConfig {
  /** The new configuration. */
  readonly config: MemberConfig;
  /** Members whose replication progress starts from scratch: new members, and members that were removed and added again. */
  readonly fresh: ReadonlySet<PeerId>;
}

/** Returns the single changes of a V1 or V2 membership change. */
export function changesOf(change: AnyConfChange): readonly ConfChangeSingle[] {
  return change.v === 1 ? [change] : change.changes;
}

/** Returns how a change is made: in one simple step, or through a joint configuration that is left automatically or explicitly. */
export function transitionOf(change: AnyConfChange): 'simple' | 'joint-auto-leave' | 'joint' {
  if (change.v === 1) return 'simple';
  switch (change.transition) {
    case 'auto':
      return change.changes.length > 1 ? 'joint-auto-leave' : 'simple';
    case 'joint-implicit':
      return 'joint-auto-leave';
    case 'joint-explicit':
      return 'joint';
  }
}

/** True if the change only asks to leave the joint configuration. */
function isLeaveJoint(change: AnyConfChange): boolean {
  return change.v === 2 && change.changes.length === 0 && change.transition === 'auto';
}

/** Builds a V2 membership change without a context. */
export function confChangeV2(
  changes: readonly ConfChangeSingle[],
  transition: ConfChangeTransition = 'auto',
): AnyConfChange {
  return { v: 2, transition, changes, context: null };
}

/** Returns the configuration after a simple change, which may add or remove at most one voter. */
export function simpleChange(
  config: MemberConfig,
  changes: readonly ConfChangeSingle[],
): Result<ChangedConfig> {
  if (isJoint(config)) return fail("can't apply simple config change in joint config");
  const edit = new Edit(config);
  const problem = edit.apply(changes);
  if (problem !== null) return fail(problem);
  if (votersChanged(config.incoming, edit.incoming) > 1) {
    return fail('more than one voter changed without entering joint config');
  }
  return ok(edit.result());
}

/** Returns the joint configuration of the current voters and the changed ones (paper §6). */
export function enterJoint(
  config: MemberConfig,
  autoLeave: boolean,
  changes: readonly ConfChangeSingle[],
): Result<ChangedConfig> {
  if (isJoint(config)) return fail('config is already joint');
  if (config.incoming.length === 0) return fail("can't make a zero-voter config joint");
  const edit = new Edit(config);
  edit.outgoing = config.incoming;
  const problem = edit.apply(changes);
  if (problem !== null) return fail(problem);
  edit.autoLeave = autoLeave;
  return ok(edit.result());
}

/** Leaves a joint configuration: drops the outgoing half, and turns demoted voters into learners. */
export function leaveJoint(config: MemberConfig): Result<ChangedConfig> {
  if (!isJoint(config)) return fail("can't leave a non-joint config");
  const edit = new Edit(config);
  edit.learners = sortedIds([...config.learners, ...config.learnersNext]);
  edit.learnersNext = EMPTY_CONFIG.learnersNext;
  edit.outgoing = EMPTY_CONFIG.outgoing;
  edit.autoLeave = false;
  return ok(edit.result());
}

/** Returns the configuration after `change`, using the transition that the change asks for. */
export function changeConfig(config: MemberConfig, change: AnyConfChange): Result<ChangedConfig> {
  if (isLeaveJoint(change)) return leaveJoint(config);
  const transition = transitionOf(change);
  if (transition === 'simple') return simpleChange(config, changesOf(change));
  return enterJoint(config, transition === 'joint-auto-leave', changesOf(change));
}

/** Rebuilds the configuration from the `ConfState` of a snapshot or of storage. */
export function restoreConfig(state: ConfState): MemberConfig {
  const config: MemberConfig = {
    incoming: sortedIds(state.voters),
    outgoing: sortedIds(state.votersOutgoing),
    learners: sortedIds(state.learners),
    learnersNext: sortedIds(state.learnersNext),
    autoLeave: state.autoLeave,
  };
  checkInvariants(config);
  return config;
}

/** Counts the voters that are in exactly one of the two lists. */
function votersChanged(before: readonly PeerId[], after: readonly PeerId[]): number {
  const removedCount = before.filter((id) => !after.includes(id)).length;
  return removedCount + after.filter((id) => !before.includes(id)).length;
}

/**
 * A configuration being edited, change by change. Order matters: adding a peer as voter and then as learner leaves a learner, and the
 * reverse order leaves a voter.
 */
class Edit {
  incoming: readonly PeerId[];
  outgoing: readonly PeerId[];
  learners: readonly PeerId[];
  learnersNext: readonly PeerId[];
  autoLeave: boolean;
  private readonly addedPeers = new Set<PeerId>();

  constructor(config: MemberConfig) {
    this.incoming = config.incoming;
    this.outgoing = config.outgoing;
    this.learners = config.learners;
    this.learnersNext = config.learnersNext;
    this.autoLeave = config.autoLeave;
  }

  /** Applies the changes. Returns an error message, or null on success. */
  apply(changes: readonly ConfChangeSingle[]): string | null {
    for (const change of changes) {
      if (change.nodeId === NONE) continue;
      switch (change.type) {
        case 'add-node':
          this.makeVoter(change.nodeId);
          break;
        case 'add-learner-node':
          this.makeLearner(change.nodeId);
          break;
        case 'remove-node':
          this.remove(change.nodeId);
          break;
        case 'update-node':
          break;
      }
    }
    return this.incoming.length === 0 ? 'removed all voters' : null;
  }

  result(): ChangedConfig {
    const config: MemberConfig = {
      incoming: this.incoming,
      outgoing: this.outgoing,
      learners: this.learners,
      learnersNext: this.learnersNext,
      autoLeave: this.autoLeave,
    };
    checkInvariants(config);
    return { config, fresh: this.addedPeers };
  }

  private isMember(id: PeerId): boolean {
    return this.incoming.includes(id) || this.outgoing.includes(id) || this.learners.includes(id);
  }

  private makeVoter(id: PeerId): void {
    if (!this.isMember(id)) this.addedPeers.add(id);
    this.learners = withoutId(this.learners, id);
    this.learnersNext = withoutId(this.learnersNext, id);
    this.incoming = withId(this.incoming, id);
  }

  private makeLearner(id: PeerId): void {
    if (!this.isMember(id)) this.addedPeers.add(id);
    if (this.learners.includes(id)) return;
    this.incoming = withoutId(this.incoming, id);
    // A voter of the outgoing half cannot be a learner yet. It is demoted when the group leaves the joint configuration.
    if (this.outgoing.includes(id)) this.learnersNext = withId(this.learnersNext, id);
    else this.learners = withId(this.learners, id);
  }

  private remove(id: PeerId): void {
    this.incoming = withoutId(this.incoming, id);
    this.learners = withoutId(this.learners, id);
    this.learnersNext = withoutId(this.learnersNext, id);
    // If the same membership change adds the peer again later, `isMember` is false by then, so the peer's progress starts from scratch.
  }
}

/** Asserts the invariants that every configuration must satisfy. */
function checkInvariants(config: MemberConfig): void {
  for (const id of config.learnersNext) {
    assert(config.outgoing.includes(id), `${id} is in learnersNext but not in the outgoing half`);
    assert(!config.learners.includes(id), `${id} is in learnersNext and in learners`);
  }
  for (const id of config.learners) {
    assert(!config.incoming.includes(id), `${id} is a learner and a voter`);
    assert(!config.outgoing.includes(id), `${id} is a learner and an outgoing voter`);
  }
  if (config.outgoing.length === 0) {
    assert(config.learnersNext.length === 0, 'learnersNext without a joint configuration');
    assert(!config.autoLeave, 'autoLeave without a joint configuration');
  }
}
