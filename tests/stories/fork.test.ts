// @module-tag long

import { expect, test } from 'vitest';
import { EVENT_KINDS_BY_RULE } from '../../src/engine/fork/rule-events.ts';
import { storyVariantOf } from '../../src/engine/recovery/testing.ts';
import { RULES_GUARDED_BY_CHECKS } from '../../src/scenario/rules/index.ts';
import { forkEn } from '../../src/ui/strings/en/fork/index.ts';
import { forkZh } from '../../src/ui/strings/zh/fork/index.ts';
import { bothOf, forkOf } from './broken.ts';

/** `broken-rules.test.ts` has the forks of the rules' own stories. */

test('a visitor’s own run has a step, also for a rule without a story', async () => {
  const rule = 'R-REDO-ALL-SPANS';
  const own = storyVariantOf('dr-redo', ['at=1.5s kill process=capture-a'], ['untilUs=6s']);
  const { cards, ending } = await forkOf(await bothOf(rule, own));
  expect(ending).toBe('clean');
  expect(cards.map(({ isStep, events }) => (isStep ? 'step' : events[0]?.kind))).toEqual(
    expect.arrayContaining(['process.crashed', 'txn.commit-proposed', 'step']),
  );
});

test('every guarded rule has its clause in both languages, and concerns name only rules', () => {
  const ids = RULES_GUARDED_BY_CHECKS.map(({ id }) => id).sort();
  for (const { lapses } of [forkEn, forkZh])
    expect(
      Object.keys(lapses).sort(),
      'add one clause for each rule to ui/strings/{en,zh}/fork/lapses.ts',
    ).toEqual(ids);
  expect(ids).toEqual(expect.arrayContaining(Object.keys(EVENT_KINDS_BY_RULE)));
});
