import type { ScenarioCommand } from '../document/document.ts';
import type { StoryId } from '../library/catalogue.ts';

/** Parts of the system that most scenarios lack. */
export type Feature = 'hlc' | 'relay' | 'readers' | 'redo' | 'syncpoints';

/**
 * A protocol rule that a scenario can switch. With one off, the checks named here must catch what the real systems
 * suffered. docs/protocols/README.md#sources explains the short names of sources.
 */
export interface RuleSpec {
  readonly id: string;
  /** What the rule demands, as a sentence. */
  readonly words: string;
  /** Ids of the checks that notice when it is broken. */
  readonly guards: readonly string[];
  readonly source: string;
  /** Library story that shows it, '' when there is none: it runs well as it is, and breaks with the rule off. */
  readonly story: StoryId | '';
  /** A further story that breaks without it, and shows a real bug that no other story shows. */
  readonly alsoIn?: StoryId;
  /** Settings with which the story shows it, as for `--set`: what they stand for is wrong whether the rule holds or not. */
  readonly given?: readonly string[];
  /** The rule applies only in a scenario that has this feature. */
  readonly needs?: Feature;
  /** Commands that Now break it adds to both runs of the story, so that somebody is harmed by what broke. */
  readonly provoke?: readonly ScenarioCommand[];
  /** Most rules hold unless `rules.off` names them. A rule that the real systems lack holds only where `rules.on` does. */
  readonly initially: 'on' | 'off';
}

export const rule = (
  id: string,
  words: string,
  guards: readonly string[],
  source: string,
  story: RuleSpec['story'] = '',
): RuleSpec => ({ id, words, guards, source, story, initially: 'on' });

/** A rule that matters only in a system with a fault of its own: the story shows it with these settings. */
export const remedy = (given: readonly string[], ...entry: Parameters<typeof rule>): RuleSpec => ({
  ...rule(...entry),
  given,
});

/** A rule whose story harms nobody until these commands are added. */
export const provoked = (
  provoke: readonly ScenarioCommand[],
  ...entry: Parameters<typeof rule>
): RuleSpec => ({
  ...rule(...entry),
  provoke,
});

/** A rule that the real systems do not have. */
export const extraRule = (...entry: Parameters<typeof rule>): RuleSpec => ({
  ...rule(...entry),
  initially: 'off',
});

/** Rules that apply only with a feature. */
export const needing = (needs: Feature, ...rules: readonly RuleSpec[]): RuleSpec[] =>
  rules.map((each) => ({ ...each, needs }));
