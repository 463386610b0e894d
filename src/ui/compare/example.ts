import { isDeepEqual } from '../../base/deep-equal.ts';
import { type SimTime, US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { type VariantChanges, NO_VARIANT_CHANGES } from '../../scenario/document/variant.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { storyFeaturesOf } from '../../scenario/library/staging.ts';
import {
  RULES_WITH_FAILING_STORY,
  ruleHolds,
  type RuleSpec,
  withRuleSwitched,
} from '../../scenario/rules/index.ts';
import { say } from '../strings/index.ts';

/**
 * How much slower the example makes each fsync. A run without a workload has few writes, mostly delayed by its script, so it needs a larger
 * slowdown to show an effect.
 */
const SLOWER_BY_MS = { withLoad: 20, withoutLoad: 500 };

/** The simulated length of the slow-disk example. A slower disk shows its effect at once, and the user has to wait for six runs. */
const RUN_LENGTH_US = 6 * US_PER_S;

export interface ExampleVariant {
  readonly question: string;
  readonly changes: VariantChanges;
  readonly until: SimTime;
}

/**
 * Returns a suggested variant to compare with this run: the other way of locking in the story about that, the safety rule of its story
 * toggled if that alone changes the result, or else slower disks.
 */
export function exampleVariantFor(scenario: ScenarioDoc): ExampleVariant {
  const words = say.compare.example;
  if (storyFeaturesOf(scenario).comparesFairLocking) {
    const nextFairLocking = !scenario.config.txn.fairLocking;
    const changes = { ...NO_VARIANT_CHANGES, set: [`config.txn.fairLocking=${nextFairLocking}`] };
    return { question: words.fairLocking(nextFairLocking), changes, until: scenario.untilUs };
  }
  const rule = RULES_WITH_FAILING_STORY.find((each) => decides(each, scenario));
  if (rule !== undefined) {
    const ruleChange = ruleHolds(scenario.rules, rule.id) ? 'off' : 'on';
    const changes = { ...NO_VARIANT_CHANGES, [ruleChange]: [rule.id] };
    return { question: words[ruleChange](rule.id), changes, until: scenario.untilUs };
  }
  const extraFsyncMs = SLOWER_BY_MS[scenario.workload.length > 0 ? 'withLoad' : 'withoutLoad'];
  const configChanges = [`config.disk.fsyncUs=${scenario.config.disk.fsyncUs + extraFsyncMs * US_PER_MS}`];
  // On production timers the load or the script may begin only after that length.
  const startTimes = [
    ...scenario.workload.map(({ startAtUs }) => startAtUs),
    ...scenario.commands.map(({ at }) => at),
  ];
  const busyUntil = startTimes.length === 0 ? 0 : Math.min(...startTimes) + RUN_LENGTH_US / 2;
  return {
    question: words.slowDisks(extraFsyncMs),
    changes: { ...NO_VARIANT_CHANGES, set: configChanges },
    until: Math.min(scenario.untilUs, Math.max(RUN_LENGTH_US, busyUntil)),
  };
}

/**
 * True if toggling a safety rule is enough to change the run's result. The scenario must be the rule's own story, unedited, since any edit
 * may change the timing that exposes the bug. The rule must also need no extra setting or command.
 */
function decides({ id, story, given, provoke }: RuleSpec, scenario: ScenarioDoc): boolean {
  if (story !== scenario.id || given !== undefined || provoke !== undefined) return false;
  const withIt = (run: ScenarioDoc) => ({ ...run, rules: withRuleSwitched(run.rules, id, true) });
  const original = libraryDoc(story);
  return original !== null && isDeepEqual(withIt(scenario), withIt(original));
}
