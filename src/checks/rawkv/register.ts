import { SHARED_EMPTY_LIST } from '../../base/lists.ts';

/**
 * The state of an online linearizability check (just-in-time linearization) of one register that several clients use at once. It keeps
 * every state that the register may be in. A state has the open writes that have taken effect in it, and what each open read can have seen
 * since it began: any value that the register has held in that history. An answer keeps only the states that explain it.
 *
 *     begin:  a reader sees what the register holds; a writer may take effect from now on
 *     answer: a writer takes effect now if it has not, open ones before it in every choice; a reader needs a state in
 *             which it can have seen what it says, and lets open writes take effect until there is one
 *
 * A write that no answer needs yet is left open, and can still explain a later answer. All values are immutable.
 */
export interface RegisterState {
  /** The operations that have begun and are not answered, including those that never will be. */
  readonly open: readonly RegisterOperation[];
  readonly states: readonly Possible[];
  /** True once there were too many open operations or possible states: the register is no longer checked. */
  readonly givenUp: boolean;
}

export interface RegisterOperation {
  readonly id: number;
  readonly op: 'put' | 'get' | 'delete' | 'cas';
  /** The value that the operation writes; `ABSENT_VALUE` for a delete. */
  readonly value: number;
  /** For a `cas`: the value that the register must hold for the swap to succeed. */
  readonly expected: number;
  /** Set if the operation represents several lost attempts of one write, and so may take effect any number of times. */
  readonly repeats?: true;
}

export interface RegisterAnswer {
  /** The value that a `get`, or a `cas` that did not swap, has read. */
  readonly seen: number;
  readonly swapped: boolean;
}

interface Possible {
  readonly value: number;
  /** The ids of the open writes that have taken effect in this state, ascending. */
  readonly done: readonly number[];
  /**
   * The values that each open read, and each compare-and-swap that has not taken effect, can have seen, in the order in which those
   * operations began.
   */
  readonly readings: readonly Reading[];
}

interface Reading {
  readonly id: number;
  /** The values that this pending operation may have read from the register, in ascending order. */
  readonly values: readonly number[];
}

export const ABSENT_VALUE = 0;
const OPEN_MAX = 14;
const STATES_MAX = 4_000;

export const EMPTY_REGISTER: RegisterState = {
  open: [],
  states: [{ value: ABSENT_VALUE, done: [], readings: [] }],
  givenUp: false,
};
const GIVEN_UP: RegisterState = { open: [], states: [], givenUp: true };

export function beginOperation(register: RegisterState, operation: RegisterOperation): RegisterState {
  if (register.givenUp) return register;
  if (register.open.length >= OPEN_MAX) return GIVEN_UP;
  const openOperations = register.open.length === 0 ? [operation] : [...register.open, operation];
  const reads = operation.op === 'get' || operation.op === 'cas';
  if (!reads) return { open: openOperations, states: register.states, givenUp: false };
  const states = register.states.map((state) => ({
    value: state.value,
    done: state.done,
    readings: [...state.readings, { id: operation.id, values: [state.value] }],
  }));
  return { open: openOperations, states, givenUp: false };
}

/**
 * Records a write attempt that was lost and will never be answered. All lost attempts of one write share one pending operation: during an
 * outage a client makes dozens, and there would be too many orders of them to track.
 */
export function addLostWriteAttempt(register: RegisterState, attempt: RegisterOperation): RegisterState {
  const index = register.open.findIndex(({ id }) => id === attempt.id);
  if (index < 0) return beginOperation(register, attempt);
  return { ...register, open: register.open.with(index, { ...attempt, repeats: true }) };
}

/**
 * Returns the register's linearizability state after an operation was answered with `outcome`. If no possible state remains, and the check
 * has not given up, no linearization explains the answer.
 */
export function completeOperation(
  register: RegisterState,
  operation: RegisterOperation,
  outcome: RegisterAnswer,
): RegisterState {
  const writes = hasWritten(operation, outcome);
  // Fast path: most operations overlap no other on their key, and such a put or delete is always linearizable.
  const isOnlyOperation =
    register.open.every((other) => other.id === operation.id) && register.states.length === 1;
  if (isOnlyOperation && operation.op !== 'cas' && writes && register.states[0]?.done.length === 0)
    return holding(operation.value);
  const explain = (state: Possible) =>
    writes ? afterWrite(state, operation) : afterRead(state, operation, outcome);
  const only = isOnlyOperation ? explain(register.states[0] as Possible) : null;
  if (only !== null) return holding(only.value);
  const others = register.open.filter((other) => other.id !== operation.id);
  const writers = others.filter((other) => other.op !== 'get');
  const explainedStates = new Map<string, Possible>();
  const visitedStates = new Set<string>();
  const statesToVisit: Possible[] = [...register.states];
  for (let state = statesToVisit.pop(); state !== undefined; state = statesToVisit.pop()) {
    const explainedState = explain(state);
    if (explainedState !== null) explainedStates.set(nameOf(explainedState), explainedState);
    // If this state explains the answer, do not try further pending writes, unless the answered operation is a write that they could still
    // be ordered just before.
    if (explainedState !== null && (!writes || state.done.includes(operation.id))) continue;
    for (const other of writers) {
      const next = takeEffect(state, other);
      if (next === null) continue;
      const name = nameOf(next);
      if (visitedStates.has(name)) continue;
      visitedStates.add(name);
      statesToVisit.push(next);
    }
    if (visitedStates.size > STATES_MAX || explainedStates.size > STATES_MAX) return GIVEN_UP;
  }
  return { open: others, states: [...explainedStates.values()], givenUp: false };
}

function hasWritten({ op }: RegisterOperation, { swapped }: RegisterAnswer): boolean {
  return op === 'put' || op === 'delete' || swapped;
}

function holding(value: number): RegisterState {
  return {
    open: SHARED_EMPTY_LIST,
    states: [{ value, done: SHARED_EMPTY_LIST, readings: SHARED_EMPTY_LIST }],
    givenUp: false,
  };
}

/** Removes an operation that certainly never took effect. */
export function cancelOperation(register: RegisterState, id: number): RegisterState {
  if (register.givenUp) return register;
  return {
    ...register,
    open: register.open.filter((other) => other.id !== id),
    // Drop the register's possible states in which the cancelled operation had taken effect.
    states: register.states.filter((state) => !state.done.includes(id)).map((state) => forget(state, id)),
  };
}

/**
 * Resets a key's linearizability model after a violation, as if the wrong answer had been right. Pending puts stay pending. Other pending
 * operations are dropped, since the history to check them against is gone.
 */
export function resetRegisterAfterViolation(
  register: RegisterState,
  operation: RegisterOperation,
  outcome: RegisterAnswer,
): RegisterState {
  const wrote = operation.op === 'put' || operation.op === 'delete' || outcome.swapped;
  const value = wrote ? operation.value : outcome.seen;
  const otherOpenPuts = register.open.filter((other) => other.id !== operation.id && other.op === 'put');
  return { open: otherOpenPuts, states: [{ value, done: [], readings: [] }], givenUp: false };
}

/** Returns the register's state with this write taken effect; null if the write cannot have taken effect in `state`. */
function afterWrite(state: Possible, operation: RegisterOperation): Possible | null {
  if (state.done.includes(operation.id)) return forget(state, operation.id);
  const now = takeEffect(state, operation);
  return now === null ? null : forget(now, operation.id);
}

function afterRead(state: Possible, operation: RegisterOperation, { seen }: RegisterAnswer): Possible | null {
  const reading = state.readings.find((each) => each.id === operation.id);
  if (reading === undefined || !reading.values.includes(seen)) return null;
  if (operation.op === 'cas' && seen === operation.expected) return null;
  return forget(state, operation.id);
}

/**
 * Returns the register's state after a pending write takes effect. Null if the write has taken effect already and may not repeat, or is a
 * compare-and-swap that fails in this state.
 */
function takeEffect(state: Possible, operation: RegisterOperation): Possible | null {
  const { id, op, value } = operation;
  const isRepeat = state.done.includes(id);
  if (isRepeat && operation.repeats !== true) return null;
  if (op === 'cas' && state.value !== operation.expected) return null;
  const readings = state.readings
    .filter((reading) => reading.id !== id)
    .map((reading) =>
      reading.values.includes(value) ? reading : { ...reading, values: ascending(reading.values, value) },
    );
  return { value, done: isRepeat ? state.done : ascending(state.done, id), readings };
}

function forget(state: Possible, id: number): Possible {
  return {
    value: state.value,
    done: state.done.filter((other) => other !== id),
    readings: state.readings.filter((reading) => reading.id !== id),
  };
}

/** Adds a number to a list and keeps it sorted, so that equal states get the same name whatever the order of effects was. */
function ascending(numbers: readonly number[], more: number): readonly number[] {
  return numbers.length === 0 ? [more] : [...numbers, more].sort((a, b) => a - b);
}

function nameOf({ value, done, readings }: Possible): string {
  return `${value};${done.join()};${readings.map((reading) => `${reading.id}:${reading.values.join()}`).join('|')}`;
}
