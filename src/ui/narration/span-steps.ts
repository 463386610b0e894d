import type { Action, ActionOf } from '../../model/command.ts';
import { processOfCapture } from '../../model/ids.ts';
import { processName } from '../base/server-name.ts';
import { say } from '../strings/index.ts';
import {
  expectedProtocolStep,
  firstEventSinceCommand,
  hasHappened,
  filterNarrationRecords,
} from './command-data.ts';
import type { CommandNarrationData, TimedEvent, ProtocolStep } from './command-data.ts';
import { spanTakeoverProtocolSteps } from './outage-steps.ts';

/** Narrates the span moves that a command asked for. The TiCDC owner may move other spans for other reasons at the same time. */

/**
 * Finds the events in which a TiCDC span began to move, and in which the target capture took it over. Spans that are reassigned from a lost
 * capture start in the state `Absent`, and so do not match.
 */
export function spanMoveEventsOf({ to: target }: ActionOf['moveSpan'], data: CommandNarrationData) {
  const isTarget = (capture: string | null) => capture !== null && processOfCapture(capture) === target;
  const moveStart = firstEventSinceCommand(
    data,
    'span.state-changed',
    ({ from, to, secondary }) => from === 'Replicating' && to === 'Prepare' && isTarget(secondary),
  );
  const moveEnd = firstEventSinceCommand(
    data,
    'span.state-changed',
    ({ span, to, primary }) => span === moveStart?.span && to === 'Replicating' && isTarget(primary),
  );
  return { began: moveStart, done: moveEnd };
}

export function spanMoveProtocolSteps(
  action: ActionOf['moveSpan'],
  data: CommandNarrationData,
): ProtocolStep[] {
  const { began, done } = spanMoveEventsOf(action, data);
  if (began === undefined) return [];
  return stepsOf(
    data,
    ({ span, at }) => span === began.span && at >= began.at && at <= (done?.at ?? Infinity),
  );
}

export function captureJoinProtocolSteps(_: unknown, data: CommandNarrationData): ProtocolStep[] {
  const registration = firstEventSinceCommand(data, 'capture.registered');
  return [
    expectedProtocolStep(say.story.steps.registers, registration),
    ...stepsOf(data, ({ primary, secondary }) => (secondary ?? primary) === registration?.capture),
  ];
}

/** Returns a sentence if the balancer has moved the span on to another capture since; else null. */
export function spanMovedAgainText(action: Action, data: CommandNarrationData): string | null {
  if (action.do !== 'moveSpan') return null;
  const { done } = spanMoveEventsOf(action, data);
  if (!hasHappened(done, data) || data.frame.at < done.at) return null;
  const holdingCaptures = data.frame.captures.filter(({ spans }) =>
    spans.some(({ changefeed, span }) => changefeed === done.changefeed && span === done.span),
  );
  const [holder] = holdingCaptures;
  return holder === undefined || holdingCaptures.some(({ process }) => process === action.to)
    ? null
    : say.story.movedOn(processName(holder.process));
}

function stepsOf(
  data: CommandNarrationData,
  isOwn: (change: TimedEvent<'span.state-changed'>) => boolean,
): ProtocolStep[] {
  const spanData = filterNarrationRecords(data, ({ at, event }) =>
    event.kind === 'span.state-changed' ? isOwn({ ...event, at }) : event.kind === 'cdc.initialized',
  );
  return spanTakeoverProtocolSteps(spanData, 0, []);
}
