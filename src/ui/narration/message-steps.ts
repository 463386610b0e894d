import type { ActionOf } from '../../model/command.ts';
import type { MessageRecovery } from '../../model/experiment.ts';
import { say } from '../strings/index.ts';
import { expectedStep, stepIfFound, type CommandEvidence, type ProtocolStep } from './evidence.ts';
import { markUpEntityNames } from './markup.ts';
import { clusterRecoverySteps } from './outage-steps.ts';

type Tampering = ActionOf['dropMessage' | 'delayMessage'];

/** Describes the drop or delay of a message, as the predicate of a sentence; null unless it is a Raft message. */
export function describeMessageFault(action: Tampering, evidence: CommandEvidence): string | null {
  const fate = fateOf(evidence);
  if (fate === null) return null;
  const name = markUpEntityNames(
    say.arrow.name(fate.label, say.story.process(fate.from), say.story.process(fate.to)),
  );
  return action.do === 'dropMessage' ? say.arrow.dropped(name) : say.arrow.delayed(name, action.byUs);
}

export function messageFaultSteps(action: Tampering, evidence: CommandEvidence): ProtocolStep[] {
  const fate = fateOf(evidence);
  if (fate === null) return clusterRecoverySteps(evidence);
  const { steps } = say.arrow;
  return [
    expectedStep(action.do === 'dropMessage' ? steps.dropped : steps.delayed, evidence),
    ...stepIfFound(steps.rejects(say.story.process(fate.to)), { at: fate.rejectedAt }),
    ...(fate.end === null ? [] : [expectedStep(steps[fate.end.how], fate.end)]),
  ];
}

/** Describes what Raft has done so far about a dropped or delayed message; null after any other action. */
export function messageRecoveryText(evidence: CommandEvidence): string | null {
  const fate = fateOf(evidence);
  if (fate === null) return null;
  const { end, at } = fate;
  if (end !== null && end.at <= evidence.now)
    return say.arrow.ends[end.how](say.story.process(end.by), end.at - at);
  return evidence.now >= (evidence.experiment?.closedAt ?? Infinity) ? say.arrow.open : '';
}

function fateOf({ at, experiment }: CommandEvidence): MessageRecovery | null {
  return experiment?.message?.at === at ? experiment.message : null;
}
