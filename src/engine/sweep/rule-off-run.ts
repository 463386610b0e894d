import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { describeOutcome } from '../../model/describe-outcome.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { createEngine } from '../engine.ts';

/** The simulated time between two checks for violations: short compared with any story, but long enough to cost little. */
const LOOK_EVERY_US = 100_000;

/** The id reported instead of a check's when turning a rule off breaks the simulator itself. */
const ASSERTION_CHECK_ID = 'assertion';

/** The result of a run that demonstrates what goes wrong with a protocol rule switched off. */
export interface RuleOffRunResult {
  /** The ids of the violated checks, each once, in order of time. */
  readonly violated: readonly string[];
  /** The run's outcome in English if it is `degraded`; otherwise null. */
  readonly problem: string | null;
}

/** Plays a scenario until soon after one of the checks `wanted` is violated, or else to its end. Fails if the cluster cannot be built. */
export function playUntilViolation(
  scenario: ScenarioDoc,
  wanted: readonly string[] = [],
): Result<RuleOffRunResult> {
  const engineResult = createEngine(scenario, { history: false });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  const violatedChecks = new Set<string>();
  const collectViolations = () => {
    for (const { check } of engine.violations) violatedChecks.add(check);
  };
  try {
    for (
      let at = 0;
      at < scenario.untilUs && !engine.ended && !wanted.some((check) => violatedChecks.has(check));
    ) {
      at = Math.min(scenario.untilUs, at + LOOK_EVERY_US);
      engine.advance(at);
      collectViolations();
    }
  } catch {
    collectViolations();
    return ok({ violated: [...violatedChecks, ASSERTION_CHECK_ID], problem: null });
  }
  const { outcome } = engine.report();
  const sentences =
    outcome.result === 'degraded'
      ? describeOutcome(outcome).map((each) => formatStatement(each, english))
      : null;
  return ok({ violated: [...violatedChecks], problem: sentences?.join(' ') ?? null });
}
