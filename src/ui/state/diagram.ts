import { clusterOf, type RegionId } from '../../model/ids.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SpaceTimeDiagramData, SpaceTimeMessage } from '../../model/spacetime.ts';
import type { SimTime } from '../../model/time.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import { messageOfRef, regionOfRef } from '../base/refs.ts';
import type { UiState } from './store.ts';
import { activeFilterRef } from './tools.ts';

/** The time spans that the diagram of all messages can show. The longest exceeds a heartbeat interval on production timers. */
export const DIAGRAM_TIME_SPANS_US: readonly SimTime[] = [
  2_000, 5_000, 10_000, 20_000, 60_000, 150_000, 400_000, 1_000_000, 2_500_000,
];
/** The diagram's least time span, when paused and when playing, unless the user chooses a span. */
const SPAN_MIN_US = { paused: 10_000, playing: 60_000 };
/** The fraction of the diagram's time range that lies after the playhead. */
const LOOKAHEAD_FRACTION = 0.1;
const INJECTS = /^stream\.inject(-barrier)?$/;
const COLLECTS = /^stream\.(collected|barrier-complete-response)$/;

/**
 * Fetches the data for the diagram of all messages: for the range selected in the chart, or else for a range around the playhead. A paused
 * run with streaming clusters shows their last barrier.
 */
export async function fetchSpaceTimeDiagram(
  engine: Pick<EngineCalls, 'spaceTime'>,
  state: UiState,
): Promise<SpaceTimeDiagramData> {
  const { diagram, cursor, playing, range } = state;
  const region = regionOfRef(activeFilterRef(state)) ?? 0;
  if (range !== null) return engine.spaceTime(range.from, range.to, region);
  const diagramAround = (spanUs: SimTime) => {
    const from = Math.max(0, Math.floor(cursor - spanUs * (1 - LOOKAHEAD_FRACTION)));
    return engine.spaceTime(from, from + spanUs, region);
  };
  if (diagram.spanUs !== null || playing) return diagramAround(diagram.spanUs ?? SPAN_MIN_US.playing);
  const isAboutBarriers = (state.frame?.streams.length ?? 0) > 0 && activeFilterRef(state) === null;
  // If no time span has a whole Raft exchange, use the shortest span that has any message. A cluster of one store has no Raft messages, and
  // the longest span would leave no room for labels.
  let firstWithAny: SpaceTimeDiagramData | null = null;
  let withinOneNode: TimeRange | null = null;
  for (const spanUs of DIAGRAM_TIME_SPANS_US.filter((us) => us >= SPAN_MIN_US.paused)) {
    const data = await diagramAround(spanUs);
    if (data.cut || hasPointedMessage(data, state)) return data;
    if (isAboutBarriers) {
      const barrierRange = lastBarrierIn(data, cursor, /^stream\.barrier$/);
      if (barrierRange !== null) return engine.spaceTime(barrierRange.from, barrierRange.to, region);
      withinOneNode ??= lastBarrierIn(data, cursor, INJECTS);
    } else if (hasRaftExchange(data, region, cursor)) return data;
    if (messagesOf(data).some(({ dueAt }) => dueAt <= cursor)) firstWithAny ??= data;
  }
  if (withinOneNode !== null) return engine.spaceTime(withinOneNode.from, withinOneNode.to, region);
  return firstWithAny ?? diagramAround(SPAN_MIN_US.paused);
}

function messagesOf({ items, pending }: SpaceTimeDiagramData): SpaceTimeMessage[] {
  return [...items.flatMap(({ message }) => message ?? []), ...pending];
}

/**
 * Returns the time, with a margin, from injection to collection of the last barrier that a message with a `hop` label brought to a compute
 * node; null if there is no such barrier.
 */
function lastBarrierIn(diagram: SpaceTimeDiagramData, cursor: SimTime, hop: RegExp): TimeRange | null {
  const arrivedMessages = messagesOf(diagram).filter(
    ({ sentAt, dueAt }) => diagram.from <= sentAt && dueAt <= cursor,
  );
  const messagesMatching = (pattern: RegExp) => arrivedMessages.filter(({ label }) => pattern.test(label));
  const [injects, collects] = [messagesMatching(INJECTS), messagesMatching(COLLECTS)];
  for (const message of messagesMatching(hop).toReversed()) {
    const first = injects.findLast(
      (each) => each === message || (each.to === message.from && each.dueAt <= message.sentAt),
    );
    const last = collects.find(({ from, sentAt }) => from === message.to && sentAt >= message.dueAt);
    if (first === undefined || last === undefined) continue;
    const margin = Math.round(LOOKAHEAD_FRACTION * (last.dueAt - first.sentAt));
    return { from: Math.max(0, first.sentAt - margin), to: last.dueAt + margin };
  }
  return null;
}

/** True if the time range contains the selected message, or a message that arrives at the playhead. */
function hasPointedMessage(diagram: SpaceTimeDiagramData, { cursor, selection }: UiState): boolean {
  return messagesOf(diagram).some(({ seq, dueAt }) => seq === messageOfRef(selection) || dueAt === cursor);
}

/** True if the time range contains a Raft message between upstream stores from start to end. */
function hasRaftExchange(diagram: SpaceTimeDiagramData, region: RegionId, cursor: SimTime): boolean {
  return messagesOf(diagram).some((message) => {
    const isRaft = message.family === 'raft' && clusterOf(message.from) === 'upstream';
    return (
      isRaft &&
      (region === 0 || message.region === region) &&
      message.sentAt >= diagram.from &&
      message.dueAt <= cursor
    );
  });
}
