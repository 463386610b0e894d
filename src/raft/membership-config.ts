import type { ConfState, PeerId } from './types.ts';

/**
 * A group's voters and learners. Lists are ascending and never mutated. `outgoing` is empty unless the group is in a joint configuration.
 * Invariants (checked in confchange.ts): a learner is in neither half; a `learnersNext` peer is still a voter of the outgoing half
 * (`Config` in etcd-io/raft: tracker/tracker.go).
 */
export interface MemberConfig {
  /** Voters; in a joint configuration the new half. */
  readonly incoming: readonly PeerId[];
  /** The old half of a joint configuration. */
  readonly outgoing: readonly PeerId[];
  /** Members that do not vote. */
  readonly learners: readonly PeerId[];
  /** Outgoing voters that become learners when the group leaves the joint configuration. */
  readonly learnersNext: readonly PeerId[];
  /** True if the leader leaves the joint configuration automatically. */
  readonly autoLeave: boolean;
}

const NO_PEERS: readonly PeerId[] = Object.freeze([]);

/** A group without members. */
export const EMPTY_CONFIG: MemberConfig = Object.freeze({
  incoming: NO_PEERS,
  outgoing: NO_PEERS,
  learners: NO_PEERS,
  learnersNext: NO_PEERS,
  autoLeave: false,
});

/** True if the configuration is joint. */
export function isJoint(config: MemberConfig): boolean {
  return config.outgoing.length > 0;
}

/** True if `id` votes in either half. */
export function isVoter(config: MemberConfig, id: PeerId): boolean {
  return config.incoming.includes(id) || config.outgoing.includes(id);
}

/** Returns the voters of both halves, in ascending order. */
export function votersOf(config: MemberConfig): readonly PeerId[] {
  if (config.outgoing.length === 0) return config.incoming;
  return sortedIds(new Set([...config.incoming, ...config.outgoing]));
}

/** Returns `ids` in ascending order, without duplicates. The caller must not mutate the result. */
export function sortedIds(ids: Iterable<PeerId>): readonly PeerId[] {
  const sortedUniqueIds = [...new Set(ids)].sort((a, b) => a - b);
  return sortedUniqueIds.length === 0 ? NO_PEERS : sortedUniqueIds;
}

/** Returns the list with `id` added. */
export function withId(ids: readonly PeerId[], id: PeerId): readonly PeerId[] {
  return ids.includes(id) ? ids : sortedIds([...ids, id]);
}

/** Returns the list with `id` removed. */
export function withoutId(ids: readonly PeerId[], id: PeerId): readonly PeerId[] {
  return ids.includes(id) ? sortedIds(ids.filter((other) => other !== id)) : ids;
}

/** Converts a configuration to the `ConfState` that a snapshot records. */
export function toConfState(config: MemberConfig): ConfState {
  return {
    voters: config.incoming,
    learners: config.learners,
    votersOutgoing: config.outgoing,
    learnersNext: config.learnersNext,
    autoLeave: config.autoLeave,
  };
}

function describeIds(ids: readonly PeerId[]): string {
  return `(${ids.map((id) => id.toString(16)).join(' ')})`;
}

/** Formats a configuration, for example `voters=(1 2)&&(1) learners=(3)`. */
export function describeConfig(config: MemberConfig): string {
  let text = `voters=${describeIds(config.incoming)}`;
  if (config.outgoing.length > 0) text += `&&${describeIds(config.outgoing)}`;
  if (config.learners.length > 0) text += ` learners=${describeIds(config.learners)}`;
  if (config.learnersNext.length > 0) text += ` learners_next=${describeIds(config.learnersNext)}`;
  if (config.autoLeave) text += ' autoleave';
  return text;
}
