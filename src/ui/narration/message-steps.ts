import type { ActionOf } from '../../model/command.ts';
import type { LostMessageRecovery } from '../../model/experiment.ts';
import { say } from '../strings/index.ts';
import {
  expectedProtocolStep,
  protocolStepIfFound,
  type CommandNarrationData,
  type ProtocolStep,
} from './command-data.ts';
import { markUpEntityNames } from './markup.ts';
import { clusterRecoveryProtocolSteps } from './outage-steps.ts';

type Tampering = ActionOf['dropMessage' | 'delayMessage'];

/** Describes the drop or delay of a message, as the predicate of a sentence; null unless it is a Raft message. */
export function describeMessageFault(action: Tampering, evidence: CommandNarrationData): string | null {
  const fate = fateOf(evidence);
  if (fate === null) return null;
  const name = markUpEntityNames(
    say.arrow.name(fate.label, say.story.process(fate.from), say.story.process(fate.to)),
  );
  return action.do === 'dropMessage' ? say.arrow.dropped(name) : say.arrow.delayed(name, action.byUs);
}

export function messageFaultProtocolSteps(action: Tampering, evidence: CommandNarrationData): ProtocolStep[] {
  const fate = fateOf(evidence);
  if (fate === null) return clusterRecoveryProtocolSteps(evidence);
  const { steps } = say.arrow;
  return [
    expectedProtocolStep(action.do === 'dropMessage' ? steps.dropped : steps.delayed, evidence),
    ...protocolStepIfFound(steps.rejects(say.story.process(fate.to)), { at: fate.rejectedAt }),
    ...(fate.end === null ? [] : [expectedProtocolStep(steps[fate.end.how], fate.end)]),
  ];
}

/** Describes what Raft has done so far about a dropped or delayed message; null after any other action. */
export function messageRecoveryText(evidence: CommandNarrationData): string | null {
  const fate = fateOf(evidence);
  if (fate === null) return null;
  const { end, at } = fate;
  if (end !== null && end.at <= evidence.now)
    return say.arrow.ends[end.how](say.story.process(end.by), end.at - at);
  return evidence.now >= (evidence.experiment?.closedAt ?? Infinity) ? say.arrow.open : '';
}

function fateOf({ at, experiment }: CommandNarrationData): LostMessageRecovery | null {
  return experiment?.message?.at === at ? experiment.message : null;
}
