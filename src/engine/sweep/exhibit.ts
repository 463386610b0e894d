import { AssertionError } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { tellOutcome } from '../../model/tell-outcome.ts';
import { english } from '../../model/words/index.ts';
import { put } from '../../model/words/statement.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { createEngine } from '../engine.ts';

/** Simulated time between two looks at what is violated: short against any story, long against the looking. */
const LOOK_EVERY_US = 100_000;

/** What is said in place of a check when a rule that is off breaks the simulator itself. */
const BROKEN = 'assertion';

/** What a run came to. */
export interface Shown {
  /** Ids of the checks that it violated, each once, in the order of time. */
  readonly violated: readonly string[];
  /** Its outcome in English, if that is `degraded`. */
  readonly trouble: string | null;
}

/** The run ends soon after one of `wanted` is violated, else with the document. Fails when the cluster cannot be built. */
export function exhibitRun(scenario: ScenarioDoc, wanted: readonly string[] = []): Result<Shown> {
  const built = createEngine(scenario, { history: false });
  if (!built.ok) return built;
  const engine = built.value;
  const found = new Set<string>();
  const look = () => {
    for (const { check } of engine.violations) found.add(check);
  };
  try {
    for (let at = 0; at < scenario.untilUs && !engine.ended && !wanted.some((check) => found.has(check));) {
      at = Math.min(scenario.untilUs, at + LOOK_EVERY_US);
      engine.advance(at);
      look();
    }
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error;
    look();
    return ok({ violated: [...found, BROKEN], trouble: null });
  }
  const { outcome } = engine.report();
  const sentences =
    outcome.result === 'degraded' ? tellOutcome(outcome).map((each) => put(each, english)) : null;
  return ok({ violated: [...found], trouble: sentences?.join(' ') ?? null });
}
