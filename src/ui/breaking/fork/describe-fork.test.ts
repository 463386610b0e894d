import { describe, expect, test } from 'vitest';
import { testMessage, ms, parseTestTrace, testViolation } from '../../../model/fork-testing.ts';
import type { ExplanationCard, ForkExplanation, SentMessage } from '../../../model/fork.ts';
import type { StoreId } from '../../../model/ids.ts';
import { composeTs } from '../../../model/ts.ts';
import type { ScenarioCommand } from '../../../scenario/document/document.ts';
import { valueEqualityEvidence } from '../../causes/evidence-data.ts';
import type { BrokenRuleResult } from '../run-both.ts';
import { makeTestBrokenRuleResult, makeTestFork } from '../testing.ts';
import { processLaneName, formatSeconds, arrowLabel, describeFailureFork } from './describe-fork.ts';

const ts = (physical: number) => composeTs(physical, 0);
const CRASH = '- process.crashed process=store-1';
const READ = 'client-1 client.acked op=get key=a value=old';
const write = (sourceTs: number) =>
  `store-1 raw.proposed key=a value=new region=1 ts=${ts(40)} sourceTs=${sourceTs}`;
const SLOW = testMessage('raft.batch', 'store-2>store-1', 100, 600);

/** Describes the explanation made from `trace`. `first` overrides fields of its first event card. */
function description(
  trace: string,
  first: Partial<ExplanationCard> = {},
  more: Partial<ForkExplanation> = {},
  both = makeTestBrokenRuleResult(),
) {
  const cards = parseTestTrace(trace).cards.map((card, i) => (i === 0 ? { ...card, ...first } : card));
  return describeFailureFork(makeTestFork(cards, more), both);
}
const textOf = (...given: Parameters<typeof description>) => description(...given).cards[0]?.text;

test('times are in seconds, and lanes have the names that the stage shows', () => {
  expect(formatSeconds(ms(1250))).toBe('1.250 s');
  expect(['', 'store-1', 'r-store-2'].map(processLaneName)).toEqual([
    'Network',
    'Store 1',
    'Downstream store 2',
  ]);
});

describe('a card', () => {
  test('shows the fields of an event that has no sentence yet', () => {
    expect(textOf('* 10 pd-1 pd.network-slow store=3 barred=2')).toBe('pd.network-slow store=3 barred=2.');
  });

  test('is one sentence for its events, with the end of their faults', () => {
    expect(textOf(`* 10 ${CRASH}`)).toBe('Store 1 crashes.');
    expect(textOf(`* 10 ${CRASH}`, { healedAt: ms(20) })).toBe('Store 1 crashes, until 0.020 s.');
  });

  test('calls a crash a lost disk if a command lost that disk at that time', () => {
    const lost = (time: number, store: StoreId) =>
      textOf(
        `* 10 ${CRASH}`,
        {},
        {},
        makeTestBrokenRuleResult({}, [
          { at: 0, do: 'get', key: 'a' },
          { at: ms(time), do: 'loseDisk', store },
        ]),
      );
    expect([lost(10, 1), lost(10, 2), lost(9, 1)]).toEqual([
      'Store 1 loses its disk.',
      'Store 1 crashes.',
      'Store 1 crashes.',
    ]);
  });

  test("says at the rule's step what the process does wrong, and names the process unless the card just did", () => {
    const lapseOf = (...given: Parameters<typeof description>) => description(...given).cards[0]?.lapse;
    expect(lapseOf(`* 10 ${write(0)}`)).toBe('');
    expect(lapseOf(`! 10 ${write(0)}`)).toMatch(/^It keeps the old timestamps/);
    expect(lapseOf(`! 10 ${write(0)}`, { events: [] })).toMatch(/^Store 1 keeps/);
    expect(lapseOf(`! 10 ${write(0)}`, { messages: [SLOW] })).toMatch(/^Store 1 keeps/);
  });

  test('says when a write takes effect, if the next card comes before that', () => {
    const applied = (time: number) => textOf(`* 10 ${write(0)}\n* 20 ${READ}`, { appliedAt: ms(time) });
    expect(applied(30)).toContain('It takes effect at 0.030 s.');
    expect(applied(15)).not.toContain('effect');
  });

  test('names a delay only on an arrow to it, or before the step', () => {
    const DELAY = 'The message from store 2 was delayed by 500 ms.';
    const arrows = (to: number) => ({ arrows: [{ from: 0, to, messages: [SLOW] }] });
    expect(textOf(`* 600 ${write(0)}`, {}, arrows(0))).toContain(DELAY);
    expect(textOf(`! 600 ${write(0)}`, { messages: [SLOW] })).toContain(DELAY);
    expect(textOf(`* 600 ${write(0)}`, { messages: [SLOW] }, arrows(1))).not.toContain('delayed');
  });

  test('names the store that answered a read, and the capture that sent a copy', () => {
    const from = (sender: string) => ({ messages: [testMessage('any', `${sender}>x`, 9, 10)] });
    const txnRead = (keys: string) => `* 10 client-1 txn.read startTs=${ts(30)} keys=${keys} values=${keys}`;
    expect(textOf(`* 10 ${READ}`, from('store-2'))).toMatch(/The response is from store 2\.$/);
    expect(textOf(txnRead('["a"]'), from('store-2'))).toContain('response');
    expect(textOf(`* 10 ${write(ts(30))}`, from('capture-a'))).toMatch(/Capture a sent it\.$/i);
    for (const text of [
      textOf(`* 10 ${READ}`),
      textOf(txnRead('["a","b"]'), from('store-2')),
      textOf(`* 10 ${write(0)}`, from('capture-a')),
      textOf(`* 10 ${write(ts(30))}`, from('store-2')),
    ])
      expect(text).not.toMatch(/answer|sent it/);
  });

  test("names a write's Region only if another card changes a Region", () => {
    expect(textOf(`* 10 ${write(0)}`)).not.toContain('Region');
    expect(textOf(`* 10 ${write(0)}\n* 20 store-1 region.destroyed region=1`)).toContain('in Region 1');
  });
});

describe('in the sentences', () => {
  const { names } = description(
    '',
    {},
    { origin: testViolation(0, 'checkpoint-soundness.lacks', 'cf', ts(50), 'b', ts(40)) },
  );

  test('transactions are numbered as they appear, and introduced once', () => {
    expect([30, 20, 30, 20].map((start) => names.txn(ts(start)))).toEqual([
      'transaction T1',
      'transaction T2',
      'T1',
      'T2',
    ]);
  });

  test('a batch of timestamps is shown by its first, unless the violation names its last', () => {
    expect([names.granted(composeTs(30, 9), 4), names.granted(ts(50), 1)]).toEqual([
      names.ts(composeTs(30, 6)),
      names.ts(ts(50)),
    ]);
  });

  test('a batch of rows is shown by the harmed one', () => {
    expect(names.rows(['a', 'b'], ['1', '2'])).toBe(names.rows(['b'], ['2']));
    const change = (keys: string[], ...tss: number[]) => names.change({ keys, tss: tss.map(ts) } as never);
    expect(change(['b', 'a', 'b'], 30, 40, 40)).toEqual(change(['b'], 40));
  });
});

test('two needed commands are named, and further ones and all requests are folded', () => {
  const kill = (time: number): ScenarioCommand => ({ at: ms(time), do: 'kill', process: 'store-1' });
  const commands: ScenarioCommand[] = [
    { at: ms(1), do: 'get', key: 'store-1' },
    kill(2),
    kill(3),
    kill(4),
    kill(5),
  ];
  const { named, folded } = description(
    '',
    {},
    { needs: { all: [], commands: [0, 2, 3, 4], isProved: true } },
    makeTestBrokenRuleResult({}, commands),
  ).needs;
  expect(named).toEqual([expect.stringMatching(/store 1 \(0.003 s\)$/), expect.stringContaining('0.004 s')]);
  expect(folded).toEqual([
    expect.stringMatching(/store-1.* \(0.001 s\)$/),
    expect.stringContaining('0.005 s'),
  ]);
});

describe('after the first violation comes the total', () => {
  const later = (more: Partial<BrokenRuleResult>) =>
    description('', {}, {}, makeTestBrokenRuleResult(more)).later;
  const ROWS = { form: 'rows', claim: 'at-rest', differing: 3, rows: [], holds: false } as const;

  test('of wrong rows or of a wrong sum, or else a later violation of another kind', () => {
    expect(later({ receipt: ROWS })).toBe('In total, by 2.000 s: 3 keys differ between the clusters.');
    const sum = (label: 'sum' | 'copiedSum') =>
      valueEqualityEvidence({ label: 'upstreamSum', at: 0, value: 100 }, { label, at: 0, value: 90 });
    expect(later({ receipt: sum('copiedSum') })).toContain('add up to 90 downstream, not 100');
    expect(later({ violation: testViolation(1500, 'linearizability.swapped', 'a') })).toContain(
      'A swap of key a',
    );
    expect([later({}), later({ receipt: sum('sum') }), later({ receipt: { ...ROWS, holds: true } })]).toEqual(
      [null, null, null],
    );
  });

  test('with the crashes between them', () => {
    const crashes = [500, 1500].map((time, i) => ({ at: ms(time), process: `store-${i + 1}` }));
    expect(later({ receipt: ROWS, crashes })).toMatch(/^Then store 2 crashes\. In total/);
  });
});

test.each<[string, SentMessage[]]>([
  ['message', [testMessage('raw.get', 'a>b', 0, 1)]],
  ['reply', [testMessage('raw.get-response', 'a>b', 0, 1)]],
  ['resolved ts', [testMessage('cdc.resolved', 'a>b', 0, 1)]],
  ['via store 1 · delayed by 700 ms', [SLOW, testMessage('any', 'store-1>c', 600, 800)]],
])('an arrow is labelled "%s"', (label, messages) => {
  expect(arrowLabel({ from: 0, to: 1, messages })).toBe(label);
});
