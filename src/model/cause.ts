import type { ProcessId, RegionId } from './ids.ts';
import type { Outcome } from './outcome.ts';
import type {
  CauseStatement,
  WaitChainLink,
  RootCauseStatement,
  WaiterStatement,
  WaitStatement,
} from './words/causes.ts';

/** Why something is late. The engine finds the root cause by following who waits for whom; other code only prints it. */
export interface Cause {
  /** The root cause, as a clause of a sentence. */
  readonly says: CauseStatement;
  /**
   * The processes at the root cause, such as both ends of a cut link, or the members that a majority lacks. Empty if no process is the
   * cause.
   */
  readonly who: readonly ProcessId[];
  /** The id of the fault that is the root cause, if there is one. */
  readonly fault: string | null;
  /** When the root cause began. For a recovery step that records no start time, when the wait began. */
  readonly sinceMs: number;
  readonly end: WaitEndKind;
  /** When the timer that ends the wait expires; null if no timer ends it. */
  readonly endsAtMs: number | null;
  /** The waits between the symptom and the root cause, outermost first. */
  readonly chain: readonly WaitChainLink[];
}

/** What can end a wait, each classified as a timer, a step in progress, or an action that somebody must take. */
const WAIT_END_KINDS = {
  election: 'timer',
  'pd-election': 'timer',
  lease: 'timer',
  timeout: 'timer',
  'lock-ttl': 'timer',
  retry: 'timer',
  eviction: 'step',
  step: 'step',
  restart: 'action',
  resume: 'action',
  heal: 'action',
  /** The wait ends when the user heals a fault that only delays work and blocks nothing. */
  'heal-delay': 'action',
  /** The wait grows until an operator adds capacity or lowers the load. */
  capacity: 'action',
  recovery: 'action',
  change: 'action',
  /** The wait ends when the user ends a transaction that they began with `txnBegin` and left idle. */
  commit: 'action',
  unknown: 'unknown',
} as const;

export type WaitEndKind = keyof typeof WAIT_END_KINDS;

export function waitNeedsUserAction({ end }: Pick<Cause, 'end'>): boolean {
  return WAIT_END_KINDS[end] === 'action';
}

/** True if the cause blocks all progress until somebody acts. */
export function blocksUntilUserActs(cause: Cause | null): boolean {
  return cause !== null && waitNeedsUserAction(cause) && !['heal-delay', 'capacity'].includes(cause.end);
}

/** Returns the root causes of a wait. Only a lost majority has more than one. */
export function rootCausesOf({ says }: Pick<Cause, 'says'>): readonly RootCauseStatement[] {
  return says[0] === 'cause.several' ? says[1] : [says];
}

/** True if the cause is something broken or stopped, rather than a recovery step or ordinary work. */
export function isFailureCause(cause: Cause): boolean {
  return (
    cause.fault !== null ||
    waitNeedsUserAction(cause) ||
    rootCausesOf(cause).some(([kind]) => kind === 'cause.down' || kind === 'cause.paused')
  );
}

export function haveSameRoot(a: Pick<Cause, 'says'>, b: Pick<Cause, 'says'>): boolean {
  return a.says.join() === b.says.join();
}

/** Returns the innermost link of the given kind in a cause's chain. */
export function innermostChainLink<K extends WaitChainLink[0]>({ chain }: Pick<Cause, 'chain'>, kind: K) {
  return chain.findLast(
    (link): link is Extract<WaitChainLink, readonly [K, ...unknown[]]> => link[0] === kind,
  );
}

/** Returns the Region that a root cause or a link of a chain of waits is about; null if it is about none. */
export function regionNamedBy(statement: RootCauseStatement | WaitChainLink): RegionId | null {
  switch (statement[0]) {
    case 'cause.hot-region':
    case 'cause.no-leader':
    case 'cause.merging':
    case 'via.resolved-ts':
    case 'via.region':
    case 'via.leader':
    case 'via.majority':
    case 'via.replicas':
      return statement[1];
    case 'cause.former-leader':
    case 'cause.applying':
    case 'cause.scan':
    case 'cause.scan-queued':
    case 'via.lock':
      return statement[2];
    default:
      return null;
  }
}

/** Something that is waiting now, such as writes or a changefeed, with the cause. */
export interface WaiterWithCause {
  readonly what: WaiterStatement;
  readonly cause: Cause;
  /** True if the writes fail at once instead of waiting. It is then their store that waits. */
  readonly refused?: true;
}

/** Returns every current wait, starting with those that the application notices. */
export function currentWaitsOf({ service, reads, delivery, notCarriedOut }: Outcome): WaiterWithCause[] {
  const wait = (what: WaiterStatement, cause: Cause | null) => (cause === null ? [] : [{ what, cause }]);
  return [
    ...service.waits.map(({ regions, ...rest }): WaiterWithCause => ({
      what: ['waiter.writes', regions],
      ...rest,
    })),
    ...(reads?.waits ?? []).flatMap(({ reader, cause }) => wait(['waiter.reader', reader], cause)),
    ...delivery.flatMap(({ kind, id, cause }) => wait([`waiter.${kind}`, id], cause)),
    ...notCarriedOut.flatMap(({ says, cause }) => wait(['waiter.command', says], cause)),
  ];
}

/** Describes in one sentence who waits, why, and until what. The sentence has no duration, so it does not change with every frame. */
export function describeWait({ what, cause, refused }: WaiterWithCause): WaitStatement {
  if (refused === true && what[0] === 'waiter.writes') return ['wait.refused', what[1], cause.says];
  if (cause.end === 'step') return ['wait.while', what, cause.says];
  return ['wait.because', what, cause.says, [`end.${cause.end}`]];
}
