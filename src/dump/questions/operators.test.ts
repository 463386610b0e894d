import { expect, test } from 'vitest';
import { clusterFromTexts, logLine } from '../testing.ts';
import { withoutFalse } from './fact.ts';
import { pdOperatorFacts } from './operators.ts';

const lineOf =
  (step: string, region: number) =>
  (event: string, second: number, reason = ''): string =>
    logLine(
      event === 'add' ? 'add operator' : `operator ${event}`,
      {
        operator: `by-hand (kind:admin, region:${region}(3, 5), currentStep:0, steps:[0:{${step}}])`,
        'additional-info': JSON.stringify({ 'cancel-reason': reason }),
      },
      `18:00:0${second}`,
    );
const move = lineOf('transfer leader from store 1 to store 2', 5);
const source = lineOf('merge region 7 into region 8', 7);
const target = lineOf('merge region 7 into region 8', 8);
const begun = (second: number) => source('add', second) + target('add', second);
const RELATED = 'related merge region';
const FAILED = source('canceled', 2, RELATED) + target('canceled', 2, 'epoch not match');

test.each([
  ['a cancelled operator', [move('add', 1), move('canceled', 2)], ['operator.given-up']],
  ['one that is added again', [move('add', 1), move('canceled', 2), move('add', 3)], ['operator.running']],
  ['a retry after a timeout', [move('timeout', 2), move('add', 3)], ['operator.running', 'operator.timeout']],
  [
    'a finished merge',
    [begun(1), source('canceled', 2, RELATED), target('finish', 2)],
    ['operator.finished'],
  ],
  ['one without the source’s ending', [begun(1), target('finish', 2)], ['operator.finished']],
  ['one without the target’s ending', [begun(1), source('canceled', 2, RELATED)], ['merge.source-ended']],
  ['a merge whose target failed', [begun(1), FAILED], ['operator.given-up']],
  ['a merge whose source failed', [begun(1), source('canceled', 2, 'stale status')], ['operator.given-up']],
  ['a merge that timed out', [source('timeout', 2), target('canceled', 2, RELATED)], ['operator.timeout']],
  ['a merge that is tried again', [begun(1), FAILED, begun(3)], ['merge.operator']],
])('%s, pasted in either order', (_, texts, said) => {
  for (const pasted of [texts, texts.toReversed()])
    expect(
      withoutFalse(pdOperatorFacts(clusterFromTexts(...pasted)))
        .map(({ says }) => says[0])
        .sort(),
    ).toEqual(said);
});
