import { expect, it } from 'vitest';
import {
  brokenRuleOf,
  screenHidesRun,
  RUN_SCREEN,
  withBrokenRuleScreen,
  withHuntScreen,
  withoutHuntScreen,
} from './screen.ts';
import type { Screen } from './screen.ts';

const STEP: Screen = { kind: 'path', design: 'undo', step: 2, brokenRule: null };
const BUILDER: Screen = { kind: 'builder', from: 'open-run', moment: 0 };

it.each([RUN_SCREEN, STEP])('mending a broken rule returns to the $kind', (screen) => {
  const broken = withBrokenRuleScreen(withBrokenRuleScreen(screen, 'R-SORT'), 'R-FLUSH-LEADER');
  expect(brokenRuleOf(broken)).toBe('R-FLUSH-LEADER');
  expect(withBrokenRuleScreen(broken, null)).toEqual(screen);
});

it('mending leaves a screen without a broken rule as it is', () => {
  expect(withBrokenRuleScreen(BUILDER, null)).toBe(BUILDER);
});

it.each([RUN_SCREEN, STEP, BUILDER, withBrokenRuleScreen(RUN_SCREEN, 'R-SORT')])(
  'leaving a hunt returns to the $kind behind it, also after a second hunt',
  (screen) => {
    const hunting = withHuntScreen(withHuntScreen(screen, { rule: 'R-SORT' }), { rule: 'R-FLUSH-LEADER' });
    expect(screenHidesRun(hunting)).toBe(true);
    expect(withoutHuntScreen(hunting)).toBe(screen);
  },
);
