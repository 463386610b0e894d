import type { MessageFlow, MessageFlowArrow, MessageFlowEvent, MessageFlowSpec } from '../../model/flow.ts';
import type { Frame } from '../../model/frame.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import {
  chooseMessagesOfNewRoute,
  chooseMessagesOfProcesses,
  chooseMessagesOfTxn,
  chooseMessagesOfWrite,
  chooseMessagesToDraw,
} from './choose.ts';
import { laneIdOf, laneSortKey, processRolesOverTime } from './lanes.ts';
import type { MessagePart } from './parts.ts';
import type { MessageFlowRecording } from './recorder.ts';
import {
  recordsSimilarToSteps,
  traceRecordOfEachStep,
  messageFlowScopeOf,
  withoutRequestsOfOtherSpans,
} from './scope.ts';

/** How long messages are still recorded after a command's last step, whose immediate effects may first wait for a disk. */
const RECORDING_TAIL_US = 20_000;
/**
 * The most arrows for which a command's message diagram also traces events similar to each step. Beyond that it traces only each step's own
 * event.
 */
const ARROWS_MAX = 32;
/** A message that is sent more often than this between two steps is drawn once, with its count. */
const REPEATS_MAX = 3;
/** A timer counts as the trigger of an event only if it fired less than this long before. */
const TIMER_TRIGGER_MAX_US = 5_000;

const lastStepAt = ({ from, steps }: MessageFlowSpec) => Math.max(from, ...steps.map(({ at }) => at));

/** The time up to which messages must be recorded to draw a command's message diagram. */
export function messageRecordingEndTime(spec: MessageFlowSpec): SimTime {
  return Math.max(lastStepAt(spec), spec.testWrite?.endedAt ?? 0) + RECORDING_TAIL_US;
}

export function buildMessageFlow(spec: MessageFlowSpec, whole: MessageFlowRecording): MessageFlow {
  // Cut the message recording at a fixed time. An earlier query may have extended it, and the diagram must not depend on that.
  const until = messageRecordingEndTime(spec);
  const items = whole.items.filter(({ at, sent }) => (sent?.delivery.sentAt ?? at) <= until);
  const recording = { ...whole, items };
  const stepRecords = traceRecordOfEachStep(spec, recording.records);
  if (spec.request !== undefined) {
    const ofWrite = recording.records.filter(
      ({ at, event }) => at <= lastStepAt(spec) && 'request' in event && event.request === spec.request,
    );
    return flowAlong(spec, recording, stepRecords, ofWrite);
  }
  const flow = flowAlong(
    spec,
    recording,
    stepRecords,
    recordsSimilarToSteps(spec, stepRecords, recording.records),
  );
  return flow.arrows.length > ARROWS_MAX ? flowAlong(spec, recording, stepRecords, []) : flow;
}

function flowAlong(
  spec: MessageFlowSpec,
  recording: MessageFlowRecording,
  own: readonly (TraceRecord | null)[],
  like: readonly TraceRecord[],
): MessageFlow {
  const { action, from, steps } = spec;
  const to = lastStepAt(spec);
  const scope = messageFlowScopeOf(action, own, like);
  const items =
    action.do === 'moveSpan' ? withoutRequestsOfOtherSpans(recording, scope.spans) : recording.items;
  const subject = { ...scope, learners: learnersOf(scope.regions, recording.before) };
  const processId = 'process' in action ? (action.process ?? '') : '';
  const target = recording.processes.find(({ id }) => id === processId);
  const processes = recording.processes.toSorted((a, b) => laneSortKey(a) - laneSortKey(b));
  const laneIds = new Map(processes.map((row) => [row.id, laneIdOf(row, subject, target)]));
  const eventOf = eventsIn(recording);

  const anchors = [...own.filter((record) => record !== null), ...like];
  const tools = processes.filter(({ kind }) => kind === 'recovery-tool').map(({ id }) => id);
  // A write's retries are folded into a few arrows, so they do not count as crowding.
  const fitted = (parts: MessagePart[]) =>
    folded(parts, spec, laneIds).length > ARROWS_MAX ? withoutRaft(parts) : parts;
  const chooseParts = () => {
    if (spec.request !== undefined)
      return fitted(chooseMessagesOfWrite(items, subject, spec.request, like, [from, to]));
    if (action.do === 'recover') return chooseMessagesOfProcesses(items, subject, tools, from, to);
    const change = recording.records.find(
      ({ at, event }) => at === to && event.kind === 'raft.agent-changed',
    );
    // Draw a change of replication agent only if the action had no other effect, such as an election.
    if (change?.event.kind === 'raft.agent-changed' && steps.every(({ at }) => at === from || at === to))
      return chooseMessagesOfNewRoute(items, subject, change.event, change.at);
    if (!('txn' in action)) return chooseMessagesToDraw(items, subject, anchors, from, to, spec.testWrite);
    const startTs = startTsOf(action.txn, recording);
    const ofTxn = startTs === undefined ? [] : chooseMessagesOfTxn(items, subject, anchors, startTs, from);
    // If a transaction has too many arrows, leave out its Raft messages.
    return ofTxn.length > ARROWS_MAX ? withoutRaft(ofTxn) : ofTxn;
  };
  const parts = chooseParts().filter((part) => {
    const endLanes = [laneIds.get(part.from), laneIds.get(part.to)];
    // Leave out the messages of streaming clusters: they name no Region, span or key, so `chooseMessagesToDraw` cannot tell which belong to the
    // command.
    return !endLanes.includes(undefined) && endLanes[0] !== endLanes[1] && !part.kind.startsWith('stream.');
  });
  const arrows = folded(parts, spec, laneIds).map(([part, count]): MessageFlowArrow => {
    const { item, at, from: sender, to: receiver, dueAt, outcome, family, content } = part;
    return {
      ...eventOf(at, item.cause),
      seq: item.seq,
      from: sender,
      to: receiver,
      dueAt,
      outcome,
      family,
      content,
      count,
    };
  });
  const marks = steps.map(({ at }, i) => ({
    ...eventOf(at, own[i]?.item ?? 0),
    process: at === from ? processId : (own[i]?.by ?? ''),
  }));

  const involvedProcesses = [
    processId,
    ...marks.map(({ process }) => process),
    ...arrows.flatMap((each) => [each.from, each.to]),
  ];
  const isShown = (lane: string) => involvedProcesses.some((process) => laneIds.get(process) === lane);
  // Leader bars for Regions are shown only if Raft messages are drawn.
  const regions = parts.some(({ kind }) => kind === 'raft.batch') ? subject.regions : [];
  const lanes = [...new Set(laneIds.values())].filter(isShown).map((id) => ({
    id,
    processes: processes.map((row) => row.id).filter((process) => laneIds.get(process) === id),
    roles: laneIds.has(id)
      ? processRolesOverTime(id, recording, { ...subject, regions }, [from, to], ({ at, item }) =>
          eventOf(at, item),
        )
      : [],
  }));
  const sent = items.filter((item) => item.sent !== null && item.sent.delivery.sentAt >= from).length;
  return { lanes, arrows, marks, sent };
}

function withoutRaft(parts: readonly MessagePart[]): MessagePart[] {
  return parts.filter(({ raft }) => raft === null);
}

function startTsOf(txn: string, { before, records }: MessageFlowRecording): Ts | undefined {
  const begun = records.flatMap(({ event }) =>
    event.kind === 'txn.begun' && event.says[0] === 'bank.named' && event.says[1] === txn ? event : [],
  );
  return (begun[0] ?? before.transactions?.open.find(({ name }) => name === txn))?.startTs;
}

function learnersOf(regions: readonly RegionId[], { stores, peers }: Frame): ProcessId[] {
  const learners = peers.filter(({ region, learner }) => learner && regions.includes(region));
  return stores.filter(({ id }) => learners.some(({ store }) => store === id)).map(({ process }) => process);
}

/** Collapses repeated messages. Returns each message that is drawn, with the number of messages that it represents. */
function folded(
  parts: readonly MessagePart[],
  { steps }: MessageFlowSpec,
  laneIds: ReadonlyMap<ProcessId, string>,
): (readonly [MessagePart, number])[] {
  const keyOf = ({ at, from, to, label }: MessagePart) =>
    [steps.findLastIndex((step) => step.at <= at), laneIds.get(from), laneIds.get(to), label].join();
  // One batch may carry the same kind of message for several Regions; count it once.
  const distinctParts = parts.filter(
    (part) => parts.find(({ item, label }) => item === part.item && label === part.label) === part,
  );
  const keys = distinctParts.map(keyOf);
  return distinctParts.flatMap((part, i) => {
    const count = keys.filter((key) => key === keys[i]).length;
    if (count <= REPEATS_MAX) return [[part, 1] as const];
    return keys.indexOf(keyOf(part)) === i ? [[part, count] as const] : [];
  });
}

/**
 * Returns a function that finds the timer, if any, that triggered an event during the queue item `seq`. A store's poll timer does not
 * count, since it only passes work on.
 */
function eventsIn({ items }: MessageFlowRecording): (at: SimTime, seq: number) => MessageFlowEvent {
  const bySeq = new Map(items.map((item) => [item.seq, item]));
  return (at, seq) => {
    let item = bySeq.get(seq);
    while (item !== undefined && at - item.at < TIMER_TRIGGER_MAX_US) {
      if (item.timer !== null && item.timer !== 'poll') return { at, timer: item.timer };
      item = bySeq.get(item.cause);
    }
    return { at, timer: '' };
  };
}
