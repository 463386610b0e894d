import { expect, test } from 'vitest';
import { runToOpenFromUrl } from '../../src/app/address.ts';
import { must } from '../../src/base/assert.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { KNOWN_BUGS, reportUrl } from '../../src/scenario/library/known-bugs.ts';
import { storySearch } from '../../src/scenario/library/search.ts';
import { ruleHolds } from '../../src/scenario/rules/index.ts';
import { isScenarioForRule } from '../../src/scenario/rules/with-and-without.ts';
import { topicFilters } from '../../src/ui/course/gallery/filters.ts';
import { nextRealBug, bugHref, REAL_BUGS, realBugOf } from '../../src/ui/state/real-bugs.ts';
import { bugsEn } from '../../src/ui/strings/en/bugs.ts';
import { valueOf } from './tab.ts';

test('the gallery lists every known bug, in the order of Next bug', () => {
  const list = topicFilters(storySearch()('')).find(({ isBugs }) => isBugs);
  const listed = list?.stories.map(({ id }) => id) ?? [];
  expect(listed.toSorted()).toEqual(KNOWN_BUGS.flatMap(({ stories }) => stories).sort());
  expect(REAL_BUGS.map((bug) => nextRealBug(bug).story)).toEqual([...listed.slice(1), listed[0]]);
});

test('every report has a URL', () => {
  for (const report of REAL_BUGS.flatMap(({ reports }) => reports))
    expect(reportUrl(report)).toMatch(/^https:\/\/github\.com\/[\w-]+\/\w+\/issues\/\d+$/);
  expect(reportUrl('tiflow#9440')).toBe('https://github.com/pingcap/tiflow/issues/9440');
});

test('a bug opens on its broken run, and its story has the fix', async () => {
  for (const bug of REAL_BUGS) {
    const { scenario, viewpoint } = valueOf(await runToOpenFromUrl(bugHref(bug)));
    expect([scenario.id, viewpoint.brokenRule]).toEqual([bug.story, bug.rule?.id]);
    expect(bug.rule === null || ruleHolds(scenario.rules, bug.rule.id), bug.story).toBe(true);
  }
});

test('a bug may share its rule with another story', () => {
  const { story, rule } = must(realBugOf('h2-flush-too-late'), 'the bug');
  expect(rule?.id).toBe('R-SYNC-GATE');
  expect(isScenarioForRule(must(rule, 'its rule'), must(libraryDoc(story), 'its story'))).toBe(true);
});

test('the bugs without a rule come last, and only they say why they have no broken run', () => {
  const explained = Object.keys(bugsEn.noRule).sort();
  const without = REAL_BUGS.filter(({ rule }) => rule === null);
  expect(without.map(({ story }) => story).sort()).toEqual(explained);
  expect(REAL_BUGS.slice(-without.length)).toEqual(without);
});
