import { must } from '../../base/assert.ts';
import type { Delivery, Outcome } from '../../model/outcome.ts';
import { describeOutcome } from '../../model/describe-outcome.ts';
import { US_PER_S } from '../../model/time.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { NO_VARIANT_CHANGES, applyVariantChanges } from '../../scenario/document/variant.ts';
import type { Engine } from '../index.ts';
import { engineOf, storyOf } from '../testing.ts';

/** Returns a story without its commands, with a length of `seconds`. Tests only. */
export function storyWithoutCommands(id: string, seconds: number): ScenarioDoc {
  return storyOf(id, { commands: [], untilUs: seconds * US_PER_S });
}

/** Returns the scenario with more commands, written as for `--do` without `at=`, and settings as for `--set`. Tests only. */
export function changedScenario(
  scenario: ScenarioDoc,
  script: readonly string[],
  set: readonly string[] = [],
): ScenarioDoc {
  const next = applyVariantChanges(scenario, {
    ...NO_VARIANT_CHANGES,
    do: script.map((line) => `at=${line}`),
    set,
  });
  if (!next.ok) throw new Error(next.error);
  return next.value;
}

/** Plays a scenario with extra commands and settings to its end, and returns the engine. Tests only. */
export function playToEnd(
  scenario: ScenarioDoc,
  script: readonly string[] = [],
  set: readonly string[] = [],
): Engine {
  const engine = engineOf(changedScenario(scenario, script, set), false);
  engine.advance(scenario.untilUs);
  if (engine.refusals.length > 0) throw new Error(`refused: ${JSON.stringify(engine.refusals)}`);
  return engine;
}

export function outcomeInEnglish(outcome: Outcome): string {
  return describeOutcome(outcome)
    .map((sentence) => formatStatement(sentence, english))
    .join(' ');
}

export function deliveryStateById({ delivery }: Outcome, id: string): Delivery {
  return must(
    delivery.find((each) => each.id === id),
    `the delivery of ${id}`,
  );
}
