import { must } from '../../base/assert.ts';
import { ms, testViolation } from '../../model/fork-testing.ts';
import type { ExplanationCard, ForkExplanation } from '../../model/fork.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { RULES_GUARDED_BY_CHECKS } from '../../scenario/rules/index.ts';
import type { LabelledBar, LabelledRaceHistory, LabelledMark } from './fork/history/labels.ts';
import type { BrokenRuleResult } from './run-both.ts';

/** Builders of failure explanations for tests. All times are given in ms. */

const STALE_READ = testViolation(1000, 'linearizability.read', 'a', 'client-1', 'old', 0);

export function makeTestFork(
  cards: readonly ExplanationCard[],
  more: Partial<ForkExplanation> = {},
): ForkExplanation {
  const neededCommands = { all: [], commands: [], isProved: true };
  return {
    cards,
    arrows: [],
    needs: neededCommands,
    history: null,
    origin: STALE_READ,
    instead: [],
    ending: 'clean',
    ...more,
  };
}

export function makeTestBrokenRuleResult(
  more: Partial<BrokenRuleResult> = {},
  commands: readonly ScenarioCommand[] = [],
): BrokenRuleResult {
  return {
    scenario: { ...must(libraryDoc('one-write'), 'the story'), commands },
    rule: must(
      RULES_GUARDED_BY_CHECKS.find(({ id }) => id === 'R-FLUSH-LEADER'),
      'the rule',
    ),
    searched: { tried: [], untried: 0 },
    violation: STALE_READ,
    guarantee: '',
    violations: [],
    crashes: [],
    lostWrites: 0,
    receipt: null,
    receiptAt: ms(2000),
    halves: null,
    ...more,
  };
}

export function makeTestBar(
  lane: string,
  from: number,
  to: number | null,
  more: Partial<LabelledBar> = {},
): LabelledBar {
  return {
    lane,
    from: ms(from),
    to: to === null ? null : ms(to),
    look: 'role',
    label: '',
    places: [],
    ...more,
  };
}

/**
 * Returns a race diagram for tests: steps at 100, 200 and 300 ms on the lanes `store-1`, `store-2` and `store-1`, with the violation at the
 * last step.
 */
export function makeTestRaceHistory(more: Partial<LabelledRaceHistory> = {}): LabelledRaceHistory {
  const lanes = ['store-1', 'store-2'].map((id) => ({ id, name: id }));
  const moments = [0, 1, 2].map((card) => ({
    at: ms(100 * (card + 1)),
    process: `store-${1 + (card % 2)}`,
    isStep: card === 1,
  }));
  return { lanes, moments, end: ms(300), bars: [], marks: [], flights: [], overlaps: [], saved: [], ...more };
}

/** Returns the event mark for one of the three steps of `makeTestRaceHistory`. */
export function makeTestMark(card: number, more: Partial<LabelledMark> = {}): LabelledMark {
  const { at, process } = must(makeTestRaceHistory().moments[card], 'a step');
  return { lane: process, at, card, look: 'event', label: '', bar: null, ...more };
}
