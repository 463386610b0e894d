import type { PeerId, ProcessId, RegionId, StoreId } from '../../ids.ts';
import type { TranslationsFor } from '../statement.ts';

/** Messages for the violations that the Raft checks find. `entry` is a log index. */
export type RaftViolations = {
  /** The violation that a process panicked over its Raft log. `panic` is the message that it logged. */
  'log-kept': [process: ProcessId, panic: string];

  'election-safety.two-leaders': [region: RegionId, store: StoreId, other: StoreId, term: number];
  'election-safety.other-leader': [
    region: RegionId,
    store: StoreId,
    follows: PeerId,
    term: number,
    elected: PeerId,
    on: StoreId,
  ];

  'log-matching.gap': [region: RegionId, store: StoreId, entry: number, before: number];
  'log-matching.other-command': [region: RegionId, store: StoreId, entry: number, term: number];
  /** A violation of log matching: `before` is the term of the preceding entry in this log, and `elsewhere` its term in other logs. */
  'log-matching.other-past': [
    region: RegionId,
    store: StoreId,
    entry: number,
    term: number,
    before: number,
    elsewhere: number,
  ];

  'leader-completeness.leader-lacks': [
    region: RegionId,
    store: StoreId,
    leaderTerm: number,
    entry: number,
    term: number,
    committedIn: number,
  ];
  'leader-completeness.leader-misses': [
    region: RegionId,
    store: StoreId,
    entry: number,
    term: number,
    committedIn: number,
    leader: StoreId,
    leaderTerm: number,
  ];
  'leader-completeness.log-too-short': [region: RegionId, store: StoreId, entry: number, last: number];
  'leader-completeness.other-entry': [
    region: RegionId,
    store: StoreId,
    entry: number,
    term: number,
    committed: number,
  ];

  'state-machine-safety.skipped': [
    region: RegionId,
    store: StoreId,
    from: number,
    to: number,
    applied: number,
  ];
  'state-machine-safety.out-of-order': [region: RegionId, store: StoreId, entry: number, next: number];
  'state-machine-safety.restarted-ahead': [region: RegionId, store: StoreId, entry: number, before: number];
  'state-machine-safety.other-than-before': [region: RegionId, store: StoreId, entry: number];
  'state-machine-safety.other-command': [
    region: RegionId,
    store: StoreId,
    entry: number,
    term: number,
    other: StoreId,
    otherTerm: number,
  ];
  'state-machine-safety.snapshot-goes-back': [
    region: RegionId,
    store: StoreId,
    before: number,
    entry: number,
  ];
  'state-machine-safety.snapshot-of-other-term': [
    region: RegionId,
    store: StoreId,
    entry: number,
    term: number,
    applied: number,
  ];

  'commit-order.commit-fell': [region: RegionId, store: StoreId, from: number, to: number];
  'commit-order.out-of-order': [region: RegionId, store: StoreId, entry: number, applied: number];
  'commit-order.not-committed': [region: RegionId, store: StoreId, entry: number, committed: number];
  'commit-order.not-persisted': [region: RegionId, store: StoreId, entry: number, persisted: number];

  'leader-calm.lonely': [region: RegionId, store: StoreId, term: number, before: number];
  'leader-calm.still-leads': [region: RegionId, store: StoreId, elected: StoreId];

  'lease-disjoint.merged': [region: RegionId, store: StoreId, other: StoreId, into: RegionId];
  'lease-disjoint.later-term': [
    region: RegionId,
    store: StoreId,
    term: number,
    other: StoreId,
    otherTerm: number,
  ];
};

export const raftViolations: TranslationsFor<RaftViolations> = {
  'log-kept': (process, panic) => (n) => `${n.process(process)} panics: “${panic}”`,

  'election-safety.two-leaders': (region, store, other, term) =>
    `Region ${region}: store ${store} and store ${other} are both leader in term ${term}`,
  'election-safety.other-leader': (region, store, follows, term, elected, on) =>
    `Region ${region}: store ${store} follows peer ${follows} in term ${term}, but peer ${elected} on store ${on} was elected`,

  'log-matching.gap': (region, store, entry, before) =>
    `Region ${region}: the log of store ${store} has a gap: entry ${entry} came after entry ${before}`,
  'log-matching.other-command': (region, store, entry, term) =>
    `Region ${region}, store ${store}: entry ${entry} of term ${term} has a different command from the entry with that index and term elsewhere`,
  'log-matching.other-past': (region, store, entry, term, before, elsewhere) =>
    `Region ${region}, store ${store}: entry ${entry} of term ${term} follows an entry of term ${before}, but elsewhere it follows one of term ${elsewhere}: the logs differ before it`,

  'leader-completeness.leader-lacks': (region, store, leaderTerm, entry, term, committedIn) =>
    `Region ${region}: store ${store} became leader in term ${leaderTerm} without entry ${entry} of term ${term}, which was committed in term ${committedIn}`,
  'leader-completeness.leader-misses': (region, store, entry, term, committedIn, leader, leaderTerm) =>
    `Region ${region}: store ${store} committed entry ${entry} of term ${term} in term ${committedIn}, but store ${leader}, leader in term ${leaderTerm}, does not have it`,
  'leader-completeness.log-too-short': (region, store, entry, last) =>
    `Region ${region}: store ${store} commits up to entry ${entry}, but its log ends at entry ${last}`,
  'leader-completeness.other-entry': (region, store, entry, term, committed) =>
    `Region ${region}: store ${store} commits entry ${entry} of term ${term}, where the entry of term ${committed} had been committed`,

  'state-machine-safety.skipped': (region, store, from, to, applied) =>
    `Region ${region}: store ${store} skipped ${from === to ? `entry ${from}` : `entries ${from} to ${to}`}: it applied entry ${applied} next`,
  'state-machine-safety.out-of-order': (region, store, entry, next) =>
    `Region ${region}: store ${store} applied entry ${entry} again or out of order, entry ${next} was next`,
  'state-machine-safety.restarted-ahead': (region, store, entry, before) =>
    `Region ${region}: store ${store} restarted with entries applied up to ${entry}, but had applied only up to ${before}`,
  'state-machine-safety.other-than-before': (region, store, entry) =>
    `Region ${region}: store ${store} applied a different command at entry ${entry} than it did before its restart`,
  'state-machine-safety.other-command': (region, store, entry, term, other, otherTerm) =>
    `Region ${region}: store ${store} applied a different command at entry ${entry} (term ${term}) than store ${other} (term ${otherTerm})`,
  'state-machine-safety.snapshot-goes-back': (region, store, before, entry) =>
    `Region ${region}: a snapshot took store ${store} back from entry ${before} to entry ${entry}`,
  'state-machine-safety.snapshot-of-other-term': (region, store, entry, term, applied) =>
    `Region ${region}: store ${store} applied a snapshot that ends with entry ${entry} of term ${term}, where the entry of term ${applied} was applied`,

  'commit-order.commit-fell': (region, store, from, to) =>
    `Region ${region} on store ${store}: the commit index regressed from ${from} to ${to}`,
  'commit-order.out-of-order': (region, store, entry, applied) =>
    `Region ${region} on store ${store}: entry ${entry} was applied when ${applied} was the last applied one`,
  'commit-order.not-committed': (region, store, entry, committed) =>
    `Region ${region} on store ${store}: entry ${entry} was applied, but the commit index is ${committed}`,
  'commit-order.not-persisted': (region, store, entry, persisted) =>
    `Region ${region} on store ${store}: entry ${entry} was applied, but its log is on disk only up to ${persisted}`,

  'leader-calm.lonely': (region, store, term, before) =>
    `Region ${region}: store ${store} has started term ${term} and ${before} terms before it, and no other peer responded: when it reconnects it will depose the leader`,
  'leader-calm.still-leads': (region, store, elected) =>
    `Region ${region}: store ${store} still believes that it is the leader, long after store ${elected} was elected: its clients are left waiting`,

  'lease-disjoint.merged': (region, store, other, into) =>
    `Region ${region}: store ${store} serves a lease read, although on store ${other} the Region has been merged into Region ${into}`,
  'lease-disjoint.later-term': (region, store, term, other, otherTerm) =>
    `Region ${region}: store ${store} serves a lease read in term ${term}, although store ${other} has applied an entry of term ${otherTerm}`,
};
