import type { ActionOf } from '../../model/command.ts';
import type { LostMessageRecovery } from '../../model/experiment.ts';
import { processName } from '../base/server-name.ts';
import { say } from '../strings/index.ts';
import {
  expectedProtocolStep,
  protocolStepIfFound,
  type CommandNarrationData,
  type ProtocolStep,
} from './command-data.ts';
import { processLink } from './names.ts';
import { clusterRecoveryProtocolSteps } from './outage-steps.ts';

type Tampering = ActionOf['dropMessage' | 'delayMessage'];

/** Describes the drop or delay of a message, as the predicate of a sentence; null unless it is a Raft message. */
export function describeMessageFault(action: Tampering, data: CommandNarrationData): string | null {
  const outcome = outcomeOf(data);
  if (outcome === null) return null;
  const name = say.arrow.name(outcome.label, processLink(outcome.from), processLink(outcome.to));
  return action.do === 'dropMessage' ? say.arrow.dropped(name) : say.arrow.delayed(name, action.byUs);
}

export function messageFaultProtocolSteps(action: Tampering, data: CommandNarrationData): ProtocolStep[] {
  const outcome = outcomeOf(data);
  if (outcome === null) return clusterRecoveryProtocolSteps(data);
  const { steps } = say.arrow;
  return [
    expectedProtocolStep(action.do === 'dropMessage' ? steps.dropped : steps.delayed, data),
    ...protocolStepIfFound(steps.rejects(processName(outcome.to)), { at: outcome.rejectedAt }),
    ...(outcome.end === null ? [] : [expectedProtocolStep(steps[outcome.end.how], outcome.end)]),
  ];
}

/** Describes what Raft has done so far about a dropped or delayed message; null after any other action. */
export function messageRecoveryText(data: CommandNarrationData): string | null {
  const outcome = outcomeOf(data);
  if (outcome === null) return null;
  const { end, at } = outcome;
  if (end !== null && end.at <= data.now) return say.arrow.ends[end.how](processName(end.by), end.at - at);
  return data.now >= (data.experiment?.closedAt ?? Infinity) ? say.arrow.open : '';
}

function outcomeOf({ at, experiment }: CommandNarrationData): LostMessageRecovery | null {
  return experiment?.message?.at === at ? experiment.message : null;
}
