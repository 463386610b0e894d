import type { ExperimentState, UserWriteProgress } from '../../model/experiment.ts';
import type { Frame } from '../../model/frame.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, RecordOf, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { FaultStatement } from '../../model/words/faults.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';

/**
 * The data from which one command is narrated. It comes from a copy of the run that is ahead of the playhead, so some of its trace records
 * lie after `now`.
 */
export interface CommandNarrationData {
  readonly at: SimTime;
  readonly now: SimTime;
  readonly isMine: boolean;
  /** The text of the command's mark on the timeline, with its names marked up. */
  readonly words: string;
  /** The fault that this command has healed; null if the command heals no fault. */
  readonly healed: FaultStatement | null;
  readonly frame: Frame;
  readonly marks?: readonly TimeAxisMark[];
  readonly design: PublishedDesignId | null;
  readonly experiment: ExperimentState | null;
  readonly ownWrite?: UserWriteProgress | null | undefined;
}

export type TimedEvent<K extends TraceKind> = EventOf<K> & { readonly at: SimTime; readonly record?: number };

/** One step of a protocol. `at` is null while the step is expected but has not been found in the trace. */
export interface ProtocolStep {
  readonly words: string;
  readonly at: SimTime | null;
  /** The number of the trace record in which the step was found. */
  readonly record?: number;
  /** Set if the protocol step is a long wait followed by a short piece of work: the time at which that work began. */
  readonly beganAt?: SimTime;
  /** True if this entry is not a protocol step, but names what is blocking the next step. */
  readonly isObstacle?: boolean;
  /** Set if the step counts elections: how many Regions have lost their leader, and how many of them have one again. */
  readonly leaders?: { readonly again: number; readonly lost: number };
}

/** Selects events: a test, or the values that some of their fields must have. */
type EventFilter<K extends TraceKind> =
  | ((event: TimedEvent<K>) => boolean)
  | { readonly [Field in keyof TimedEvent<K>]?: TimedEvent<K>[Field] | undefined };

/** Returns the trace events of one kind since the command, in order. */
export function eventsSinceCommand<K extends TraceKind>(
  { at: from, experiment }: CommandNarrationData,
  kind: K,
  filter: EventFilter<K> = {},
): TimedEvent<K>[] {
  const test = (event: TimedEvent<K>) =>
    typeof filter === 'function'
      ? filter(event)
      : Object.entries(filter).every(([field, value]) => Reflect.get(event, field) === value);
  const isOfKind = (record: TraceRecord): record is RecordOf<K> => record.event.kind === kind;
  return (experiment?.records ?? [])
    .filter(isOfKind)
    .flatMap(({ n, at, event }) => (at >= from ? [{ ...event, at, record: n }] : []))
    .filter(test);
}

export function firstEventSinceCommand<K extends TraceKind>(
  data: CommandNarrationData,
  kind: K,
  filter?: EventFilter<K>,
): TimedEvent<K> | undefined {
  return eventsSinceCommand(data, kind, filter)[0];
}

export function hasHappened<T extends { readonly at: SimTime }>(
  found: T | undefined,
  { now }: CommandNarrationData,
): found is T {
  return found !== undefined && found.at <= now;
}

/** Makes a protocol step that is shown even before its event is found in the trace. */
export function expectedProtocolStep(
  words: string,
  found: Pick<ProtocolStep, 'at' | 'record'> | undefined,
): ProtocolStep {
  return { words, at: found?.at ?? null, ...(found?.record !== undefined && { record: found.record }) };
}

/** Returns a list with one protocol step if its event was found in the trace, else an empty list. */
export function protocolStepIfFound(
  words: string,
  found: Pick<ProtocolStep, 'at' | 'record'> | undefined,
): ProtocolStep[] {
  return (found?.at ?? null) === null ? [] : [expectedProtocolStep(words, found)];
}

/** Returns a command's narration data without the events that also happen in the run without the narrated commands. */
export function keepEventsCausedByCommands(data: CommandNarrationData): CommandNarrationData {
  return filterNarrationRecords(data, ({ n }) => data.experiment?.anyway.includes(n) !== true);
}

export function filterNarrationRecords(
  data: CommandNarrationData,
  test: (record: TraceRecord) => boolean,
): CommandNarrationData {
  const { experiment } = data;
  return {
    ...data,
    experiment: experiment && { ...experiment, records: experiment.records.filter(test) },
  };
}
