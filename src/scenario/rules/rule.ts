import type { ScenarioCommand } from '../document/document.ts';
import type { StoryId } from '../library/catalogue.ts';

/** Optional parts of the system that some protocol rules need, and most scenarios lack. */
export type OptionalSystemFeature = 'hlc' | 'relay' | 'readers' | 'redo' | 'syncpoints';

/**
 * A protocol rule that a scenario can switch on or off. With the rule off, the checks in `guards` must catch the bug that the real system
 * had. docs/protocols/README.md#sources explains the short names of sources.
 */
export interface RuleSpec {
  readonly id: string;
  /** What the rule demands, as a sentence. */
  readonly words: string;
  /** The ids of the checks that notice when the rule is broken. */
  readonly guards: readonly string[];
  readonly source: string;
  /** The library story that passes as it is and fails with the rule off; '' if there is none. */
  readonly story: StoryId | '';
  /** Another story that fails without the rule, and shows a real bug that no other story shows. */
  readonly alsoIn?: StoryId;
  /**
   * The settings that the protocol rule's example scenario needs to demonstrate the rule, written as for `--set`. They apply with the rule
   * on and off, and model a flaw that is independent of it.
   */
  readonly given?: readonly string[];
  /** The rule applies only in a scenario that has this feature. */
  readonly needs?: OptionalSystemFeature;
  /** Commands that the page's "Now break it" adds to the runs with and without the rule, so that the violation has a visible consequence. */
  readonly provoke?: readonly ScenarioCommand[];
  /**
   * The rule's default state. Most rules hold unless `rules.off` names them. A rule that the real systems lack holds only if `rules.on`
   * names it.
   */
  readonly initially: 'on' | 'off';
}

export const defineRule = (
  id: string,
  words: string,
  guards: readonly string[],
  source: string,
  story: RuleSpec['story'] = '',
): RuleSpec => ({ id, words, guards, source, story, initially: 'on' });

/** Defines a protocol rule that matters only in a system with another flaw, which the settings `given` add to the rule's scenario. */
export const ruleWithSettings = (
  given: readonly string[],
  ...entry: Parameters<typeof defineRule>
): RuleSpec => ({
  ...defineRule(...entry),
  given,
});

/** Defines a protocol rule for which switching it off breaks its example scenario only if the commands `provoke` are added too. */
export const ruleWithCommands = (
  provoke: readonly ScenarioCommand[],
  ...entry: Parameters<typeof defineRule>
): RuleSpec => ({
  ...defineRule(...entry),
  provoke,
});

/** Defines a rule that the real systems do not have, so it is off by default. */
export const offByDefaultRule = (...entry: Parameters<typeof defineRule>): RuleSpec => ({
  ...defineRule(...entry),
  initially: 'off',
});

/** Marks rules as applying only in a scenario with the given feature. */
export const rulesNeedingFeature = (
  needs: OptionalSystemFeature,
  ...rules: readonly RuleSpec[]
): RuleSpec[] => rules.map((each) => ({ ...each, needs }));
