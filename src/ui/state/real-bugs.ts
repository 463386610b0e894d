import { CATALOGUE } from '../../scenario/library/catalogue.ts';
import type { StoryId } from '../../scenario/library/catalogue.ts';
import { bugsOf } from '../../scenario/library/known-bugs.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import { safetyRuleOfStory } from './rules.ts';

/** A story that is based on a public bug report. */
export interface RealBug {
  readonly story: StoryId;
  readonly reports: readonly string[];
  /** The safety rule without which the story shows the bug; null if it has none. */
  readonly rule: RuleSpec | null;
}

/** The stories of real bugs, in the order in which the gallery lists them. Those that show their bug when a rule is switched off come first. */
export const REAL_BUGS: readonly RealBug[] = CATALOGUE.flatMap(({ id }) => {
  const reports = bugsOf(id).flatMap((bug) => bug.reports);
  return reports.length === 0 ? [] : [{ story: id, reports, rule: safetyRuleOfStory(id) }];
}).toSorted((a, b) => Number(a.rule === null) - Number(b.rule === null));

export function realBugOf(story: string | undefined): RealBug | null {
  return REAL_BUGS.find((bug) => bug.story === story) ?? null;
}

/** Returns the story's real bug if switching `rule` off shows it; else null. A story may also be about other rules. */
export function bugShownBy(story: string | undefined, rule: string): RealBug | null {
  const bug = realBugOf(story);
  return bug?.rule?.id === rule ? bug : null;
}

/** Returns the next real bug, wrapping from the last to the first. */
export function nextRealBug(bug: RealBug): RealBug {
  return REAL_BUGS[(REAL_BUGS.indexOf(bug) + 1) % REAL_BUGS.length] ?? bug;
}

/** Returns the address of a bug's run with its rule switched off, or of its story if the bug has no rule. */
export function bugHref({ story, rule }: RealBug): string {
  return rule === null ? `#/${story}` : `#/${story}?break=${rule.id}`;
}
