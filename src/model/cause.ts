import type { ProcessId } from './ids.ts';
import type { Outcome } from './outcome.ts';
import type {
  CauseStatement,
  ChainLink,
  RootStatement,
  WaiterStatement,
  WaitStatement,
} from './words/causes.ts';

/** Why something is late. The engine finds it by following who waits for whom, and everything else prints it. */
export interface Cause {
  /** The root, as a clause. */
  readonly says: CauseStatement;
  /** The processes at the root: both ends of a link, or all that a majority lacks. Empty where it is no process. */
  readonly who: readonly ProcessId[];
  /** The id of the fault at the root, if there is one. */
  readonly fault: string | null;
  /** When the root began. For a step of a recovery that keeps no time: when the wait began. */
  readonly sinceMs: number;
  readonly end: CauseEnd;
  /** When the timer behind `end` runs out; null without one. */
  readonly endsAtMs: number | null;
  /** What lies between the symptom and the root, outermost first. */
  readonly chain: readonly ChainLink[];
}

/** What can end a wait: a timer, a step that is under way, or nothing until somebody acts. */
export const CAUSE_ENDS = {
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
  /** The fault lets everything through, but late. */
  'heal-delay': 'action',
  recovery: 'action',
  change: 'action',
  /** A named transaction is idle. */
  commit: 'action',
  unknown: 'unknown',
} as const;

export type CauseEnd = keyof typeof CAUSE_ENDS;

export function needsAction({ end }: Pick<Cause, 'end'>): boolean {
  return CAUSE_ENDS[end] === 'action';
}

/** Nothing gets through until somebody acts. */
export function isDeadEnd(cause: Cause | null): boolean {
  return cause !== null && needsAction(cause) && cause.end !== 'heal-delay';
}

/** Only a lost majority has more than one. */
export function rootsOf({ says }: Pick<Cause, 'says'>): readonly RootStatement[] {
  return says[0] === 'cause.several' ? says[1] : [says];
}

export function haveSameRoot(a: Pick<Cause, 'says'>, b: Pick<Cause, 'says'>): boolean {
  return a.says.join() === b.says.join();
}

/** The innermost link of a kind. */
export function linkOf<K extends ChainLink[0]>({ chain }: Pick<Cause, 'chain'>, kind: K) {
  return chain.findLast((link): link is Extract<ChainLink, readonly [K, ...unknown[]]> => link[0] === kind);
}

/** Something that waits now. */
export interface Wait {
  readonly what: WaiterStatement;
  readonly cause: Cause;
  /** Writes that fail at once, while their store waits. */
  readonly refused?: true;
}

/** Everything that waits, what the application feels first. */
export function waitsOf({ service, reads, delivery, notCarriedOut }: Outcome): Wait[] {
  const wait = (what: WaiterStatement, cause: Cause | null) => (cause === null ? [] : [{ what, cause }]);
  return [
    ...service.waits.map(({ regions, ...rest }): Wait => ({ what: ['waiter.writes', regions], ...rest })),
    ...(reads?.waits ?? []).flatMap(({ reader, cause }) => wait(['waiter.reader', reader], cause)),
    ...delivery.flatMap(({ kind, id, cause }) => wait([`waiter.${kind}`, id], cause)),
    ...notCarriedOut.flatMap(({ says, cause }) => wait(['waiter.command', says], cause)),
  ];
}

/** Who waits, why, and until what, as one sentence. It has no duration, so it does not change with every frame. */
export function tellWait({ what, cause, refused }: Wait): WaitStatement {
  if (refused === true && what[0] === 'waiter.writes') return ['wait.refused', what[1], cause.says];
  if (cause.end === 'step') return ['wait.while', what, cause.says];
  return ['wait.because', what, cause.says, [`end.${cause.end}`]];
}
