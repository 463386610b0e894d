import { US_PER_S } from '../../model/time.ts';
import { headlessEndTime, isContinueRunCommand } from '../document/continuation.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { proposedValues, type VariableField } from './fields.ts';
import type { VaryRequest } from './request.ts';

/**
 * By default, each run of a trade-off on a long story ends about this long after the last command. Such stories continue uneventfully for
 * minutes, which would only make the user wait.
 */
const AFTER_SCRIPT_US = 15 * US_PER_S;

/** Returns the trade-off that the page proposes for a field. */
export function proposedRequest(scenario: ScenarioDoc, field: VariableField): VaryRequest {
  const until = Math.ceil((scenario.commands.at(-1)?.at ?? 0) / US_PER_S) * US_PER_S + AFTER_SCRIPT_US;
  const canShortenRun =
    !scenario.stopWhenDrained &&
    until < headlessEndTime(scenario, null) &&
    !scenario.commands.some(isContinueRunCommand);
  return {
    over: [`${field.path}=${proposedValues(scenario, field).join(', ')}`],
    ...(canShortenRun && { until }),
  };
}
