import type { MessageFlowSpec } from '../../model/flow.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { entitiesNamedIn, valuesAtFieldPath } from './named-entities.ts';
import type { MessageFlowRecording } from './recorder.ts';

/** What a command's message diagram is about: the Regions, spans and key named by the command and by the events of its steps. */
export interface MessageFlowScope {
  readonly regions: readonly RegionId[];
  readonly spans: readonly string[];
  readonly key: string | null;
  /** True if the message diagram includes a PD election, in which case each PD member gets its own lane. */
  readonly isPd: boolean;
  /** The stores whose replicas of those Regions are learners. */
  readonly learners?: readonly ProcessId[];
}

/** Returns the trace record of each step of a command; null for a step at the time of the command, or at a time without records. */
export function traceRecordOfEachStep(
  { action, from, steps }: MessageFlowSpec,
  records: readonly TraceRecord[],
): (TraceRecord | null)[] {
  const key = keyOf(action);
  return steps.map(({ at, record }) => {
    const recordsAtTime = at === from ? [] : records.filter((each) => each.at === at);
    // Some steps of a command, such as "caught up", have only a time and no trace record. For those, pick a record of that time.
    return (
      recordsAtTime.find(({ n }) => n === record) ??
      recordsAtTime.find(({ event }) => key !== null && entitiesNamedIn(event).keys.includes(key)) ??
      recordsAtTime.find(({ event }) => action.do === 'recover' && event.kind.startsWith('recovery.')) ??
      recordsAtTime.at(-1) ??
      null
    );
  });
}

/**
 * A narrated step of a command, such as "captures follow it", points to the last of several similar trace records. Returns all those
 * records since the previous step.
 */
export function recordsSimilarToSteps(
  { action, from, steps }: MessageFlowSpec,
  own: readonly (TraceRecord | null)[],
  records: readonly TraceRecord[],
): TraceRecord[] {
  const { regions, spans } = messageFlowScopeOf(action, own, []);
  // A command about one span or Region is not the cause of what happens to others, such as the balancer's moves at the same time.
  const isAboutSubject = ({ event }: TraceRecord) => {
    const named = entitiesNamedIn(event);
    if (action.do === 'moveSpan') return named.spans.some((id) => spans.includes(id));
    return entitiesNamedIn(action).regions.length === 0 || named.regions.some((id) => regions.includes(id));
  };
  const categoryOf = ({ event }: TraceRecord) => [event.kind, ...valuesAtFieldPath(event, 'role')].join();
  return own.flatMap((record, i) => {
    if (record === null || record.n !== steps[i]?.record) return [];
    const previousStepAt = steps[i - 1]?.at ?? from;
    return records.filter(
      (other) =>
        previousStepAt < other.at &&
        other.at <= record.at &&
        other.event.kind === record.event.kind &&
        categoryOf(other) === categoryOf(record) &&
        isAboutSubject(other),
    );
  });
}

export function messageFlowScopeOf(
  action: MessageFlowSpec['action'],
  own: readonly (TraceRecord | null)[],
  like: readonly TraceRecord[],
): MessageFlowScope {
  const events = [...own, ...like].flatMap((record) => record?.event ?? []);
  // An event with a list of Regions, such as a resolved ts, is about none of them in particular.
  const names = [action, ...events.filter((event) => !('regions' in event))].map(entitiesNamedIn);
  return {
    regions: [...new Set(names.flatMap(({ regions }) => regions))],
    spans: [...new Set(names.flatMap(({ spans }) => spans))],
    key: keyOf(action),
    isPd: events.some(({ kind }) => kind === 'pd.elected'),
  };
}

/**
 * Leaves out the requests that captures send to stores for any span but `spans`. Such a request names only its Region, which several
 * spans can share, so it is attributed to the spans whose state changed when it was sent.
 */
export function withoutRequestsOfOtherSpans(
  { items, records }: Pick<MessageFlowRecording, 'items' | 'records'>,
  spans: readonly string[],
): MessageFlowRecording['items'] {
  const changes = Map.groupBy(
    records.filter(({ event }) => event.kind === 'span.table-state'),
    ({ item }) => item,
  );
  const isOwn = ({ event }: TraceRecord) => entitiesNamedIn(event).spans.some((id) => spans.includes(id));
  return items.filter(
    ({ sent, cause }) =>
      sent?.delivery.message.kind.startsWith('cdc.') !== true || (changes.get(cause)?.some(isOwn) ?? true),
  );
}

/** The key that a command is about; null if it also names a Region or a changefeed, since the key then only marks a range. */
function keyOf(action: MessageFlowSpec['action']): string | null {
  const { regions, keys } = entitiesNamedIn(action);
  return regions.length === 0 && !('changefeed' in action) ? (keys[0] ?? null) : null;
}
