import { expect, it } from 'vitest';
import { brokenRuleOf, screenHidesRun, RUN_SCREEN, withBrokenRule, withHunt, withoutHunt } from './screen.ts';
import type { Screen } from './screen.ts';

const STEP: Screen = { kind: 'path', design: 'undo', step: 2, brokenRule: null };
const BUILDER: Screen = { kind: 'builder', from: 'open-run' };

it.each([RUN_SCREEN, STEP])('mending a broken rule returns to the $kind', (screen) => {
  const broken = withBrokenRule(withBrokenRule(screen, 'R-SORT'), 'R-FLUSH-LEADER');
  expect(brokenRuleOf(broken)).toBe('R-FLUSH-LEADER');
  expect(withBrokenRule(broken, null)).toEqual(screen);
});

it('mending leaves a screen without a broken rule as it is', () => {
  expect(withBrokenRule(BUILDER, null)).toBe(BUILDER);
});

it.each([RUN_SCREEN, STEP, BUILDER, withBrokenRule(RUN_SCREEN, 'R-SORT')])(
  'leaving a hunt returns to the $kind behind it, also after a second hunt',
  (screen) => {
    const hunting = withHunt(withHunt(screen, { rule: 'R-SORT' }), { rule: 'R-FLUSH-LEADER' });
    expect(screenHidesRun(hunting)).toBe(true);
    expect(withoutHunt(hunting)).toBe(screen);
  },
);
