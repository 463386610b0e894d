import { expect, test } from 'vitest';
import { ms } from '../../model/fork-testing.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { valueEqualityEvidence } from '../causes/evidence-data.ts';
import { stripMarkup } from '../narration/markup.ts';
import { failureHeadline } from './headline.ts';
import { makeTestBrokenRuleResult, makeTestFork } from './testing.ts';

const headline = (...given: Parameters<typeof makeTestBrokenRuleResult>) =>
  stripMarkup(failureHeadline(makeTestBrokenRuleResult(...given), null));

test('the headline blames the rule, unless there is none or the run fails with it too', () => {
  expect(headline()).toMatch(/^Without the rule, .*read/);
  expect(headline({ rule: null })).toMatch(/^In this run, .*read/);
  expect(
    stripMarkup(failureHeadline(makeTestBrokenRuleResult(), makeTestFork([], { ending: 'harmed' }))),
  ).toBe('This run fails with the rule, too.');
});

test('it counts the wrong rows, and gives a wrong sum beside the right one', () => {
  expect(
    headline({ receipt: { form: 'rows', claim: 'at-rest', differing: 3, rows: [], holds: false } }),
  ).toContain('3 keys are wrong');
  const sums = (value: number) =>
    valueEqualityEvidence({ label: 'upstreamSum', at: 0, value: 100 }, { label: 'copiedSum', at: 0, value });
  expect(headline({ receipt: sums(90) })).toContain('the total is 90 instead of 100');
  expect(headline({ receipt: sums(100) })).toBe(headline());
});

test('lost writes are blamed on the disks that were lost before the last recovery', () => {
  const lose = (store: number) => ({ at: 0, do: 'loseDisk', store });
  const recover = (time: number) => ({ at: ms(time), do: 'removeFailedStores' });
  const commands = [
    lose(1),
    recover(1),
    lose(1),
    lose(2),
    recover(2),
    lose(3),
    recover(2000),
  ] as ScenarioCommand[];
  expect(headline({ lostWrites: 5 }, commands)).toContain(
    'loses 5 acknowledged writes, after 2 stores have lost their disks',
  );
});
