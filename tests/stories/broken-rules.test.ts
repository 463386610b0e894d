// @module-tag long

import { writeFileSync } from 'node:fs';
import { env } from 'node:process';
import { afterEach, describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { ForkExplanation } from '../../src/model/fork.ts';
import type { DifferenceWithRuleOn } from '../../src/model/race-diagram.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { RULES_WITH_FAILING_STORY } from '../../src/scenario/rules/index.ts';
import { misorderedValuesIn } from '../../src/ui/breaking/fork/misordered.ts';
import { describeFailureFork } from '../../src/ui/breaking/fork/describe-fork.ts';
import type { BrokenRuleResult } from '../../src/ui/breaking/run-both.ts';
import { evaluateEvidenceQuery } from '../../src/ui/causes/evidence-query.ts';
import type { EvidenceQuery } from '../../src/ui/causes/evidence-query.ts';
import { loadLanguage } from '../../src/ui/strings/index.ts';
import { TEST_ALL } from '../matrix.ts';
import { bothOf, explanationOf, forkOf, startEngine, violatedWith } from './broken.ts';
import { RECORDED } from './cards.ts';
import { expectNamedToFail, expectStepToDecide, expectTrueCards } from './fork-judge.ts';
import { falseDifferencesIn, falsehoodsIn } from './history-judge.ts';
import { badLabelsIn } from './history-labels.ts';
import { RACES } from './races.ts';
import { expectViolationDescribed } from './receipt-judge.ts';

/** Each rule is broken once, in its own story, and every test of that run reads the one result. */

/** `engine/sweep/exhibits.test.ts` breaks every rule in every run. */
const SAMPLE = [
  // Tests below name these, so they are computed anyway.
  'R-CHECK-LEADER',
  'R-FLUSH-LEADER',
  'R-KEEP-OBSERVING',
  'R-LEASE-SUSPECT-EARLY',
  'R-LOCKS-TRANSFER',
  'R-PREVOTE',
  'R-READ-CTX-UNIQUE',
  'R-READ-EPOCH-RECHECK',
  'R-REDISPATCH-FROM-CKPT',
  'R-RTS-HONOUR-DISCARD',
  'R-TSO-CLEAR',
  'R-VOTE-AFTER-PERSIST',
  'R-VOTE-LOG-CHECK',
  // With those, these use the witnesses that most others share.
  'R-LOCK-BEFORE-TS',
  'R-NO-EARLY-VOTE',
  'R-STREAM-ALIGN',
  // The remaining subsystems and forms of receipt.
  'R-DDL-BY-TS',
  'R-KEY-AFFINITY',
  'R-SAFE-TS-INDEX',
  'R-SYNCPOINT-KEEP',
  'R-TXN-PRIMARY-FIRST',
];

const results = new Map<string, Promise<{ both: BrokenRuleResult; fork: ForkExplanation }>>();

function explained(rule: string) {
  const result = results.get(rule) ?? bothOf(rule).then(async (both) => ({ both, fork: await forkOf(both) }));
  results.set(rule, result);
  return result;
}

async function raceOf(rule: string) {
  const { both, fork } = await explained(rule);
  return { both, fork, history: must(fork.history, 'a history') };
}

afterEach(() => loadLanguage('en'));

test('the sample, the races and the records name only rules that have a story', () => {
  expect(RULES_WITH_FAILING_STORY.map(({ id }) => id)).toEqual(
    expect.arrayContaining([...SAMPLE, ...RACES, ...RECORDED.map(({ rule }) => rule)]),
  );
});

describe.each(
  RULES_WITH_FAILING_STORY.filter(({ id }) => TEST_ALL || SAMPLE.includes(id)).map(
    (rule) => [rule.id, rule] as const,
  ),
)('without %s', { timeout: 120_000 }, (id, rule) => {
  test('the receipt and the headline describe the violation', async () => {
    expectViolationDescribed(rule, (await explained(id)).both);
  });

  test('each card is in its run, in the order shown, and in plain words', async () => {
    const { both, fork } = await explained(id);
    await expectTrueCards(id, both, fork);
  });

  test('the named commands, with the healings of their faults, make the same failure', async () => {
    const { both, fork } = await explained(id);
    expectNamedToFail(both, fork);
  });

  // To record another rule, add an empty file of its name and set `TEST_ALL=1`. Read whatever `UPDATE_GOLDEN=1` changes: the records judge nothing else.
  const record = RECORDED.find((each) => each.rule === id);
  if (record !== undefined)
    test('the violation is explained as recorded', async () => {
      const { both, fork } = await explained(id);
      const text = `${[fork.origin.says[0], ...explanationOf(both, fork)].join('\n')}\n`;
      if (env['UPDATE_GOLDEN'] === '1') writeFileSync(record.file, text);
      else expect(text).toBe(record.text);
    });

  if (RACES.includes(id))
    test('every bar and arrow is in its run, every difference is in the run with the rule, and no label covers another', async () => {
      const { both, fork, history } = await raceOf(id);
      expect(history.bars.length).toBeGreaterThan(0);
      expect(falsehoodsIn(both.scenario, history, fork.origin.at)).toEqual([]);
      expect(falseDifferencesIn(both.scenario, id, fork, history)).toEqual([]);
      expect(await badLabelsIn(both, fork)).toEqual([]);
    });
});

// A flag of the store, of its CDC endpoint and of the Raft core, a setting of the core, and a rule that is off by default.
test.each(['R-FLUSH-LEADER', 'R-KEEP-OBSERVING', 'R-VOTE-LOG-CHECK', 'R-PREVOTE', 'R-RTS-HONOUR-DISCARD'])(
  '%s prevents the harm from its step on, and no longer just after it',
  async (rule) => {
    const { both, fork } = await explained(rule);
    expectStepToDecide(rule, both, fork);
  },
);

test('a receipt shows the harm at its full size', async () => {
  const { both } = await explained('R-REDISPATCH-FROM-CKPT');
  expect(both.receipt).toMatchObject({ form: 'rows', claim: 'at-rest', differing: 28 });
});

test('a receipt to which nothing has answered is neither right nor wrong', async () => {
  const engine = startEngine();
  await engine.load(must(libraryDoc('txn-bank'), 'the story'), null, []);
  const { frame } = await engine.seek(0, Infinity);
  const questions: EvidenceQuery[] = [
    { is: 'read', key: 'a', client: 'client-1', since: 0, written: null },
    { is: 'swap', key: 'a', at: 0 },
    { is: 'sum', at: 0 },
    { is: 'copied-sum' },
    { is: 'rows', claim: { is: 'at-rest' }, keys: [] },
    { is: 'view', stream: 'orders', view: 'totals', epoch: 1 },
    { is: 'promise', says: (await explained('R-TSO-CLEAR')).both.violation.says, at: 0 },
  ];
  expect(questions.map((each) => evaluateEvidenceQuery(each, frame, [])?.holds)).toEqual(
    questions.map(() => null),
  );
});

test('a stale leader is told from the cut to the checkpoint, with the two timestamps marked', async () => {
  const { both, fork } = await explained('R-CHECK-LEADER');
  expect(fork.cards.map(({ process, events }) => `${process} ${events[0]?.kind ?? 'step'}`)).toEqual([
    'store-1 fault.began',
    'store-3 raft.role-changed',
    'store-3 raw.proposed',
    'store-1 step',
    'store-1 cdc.resolved',
    'capture-a changefeed.checkpoint',
  ]);
  expect(misorderedValuesIn(fork)?.join()).toMatch(/^3,298#202,3,498#1$/);
  expect(describeFailureFork(fork, both).later).toContain('48 keys differ');
});

test.each(['R-READ-EPOCH-RECHECK', 'R-VOTE-AFTER-PERSIST'])(
  'what %s names is enough, and each command of it is needed',
  async (id) => {
    const { both, fork } = await explained(id);
    const { origin, needs } = fork;
    const all = [...both.scenario.commands.keys()];
    expect(needs.isProved).toBe(true);
    expect(needs.commands.length).toBeGreaterThan(1);
    // A later command can keep the run from ending, and one that undoes nothing is no valid document.
    for (const place of needs.commands.filter((i) => both.scenario.commands[i]?.do !== 'fault'))
      expect(
        violatedWith(
          both.scenario,
          all.filter((i) => i !== place),
        ),
        `without command ${place}`,
      ).not.toContain(origin.check);
  },
);

test('the judge notices a bar that is moved, and an arrow from another sender', async () => {
  const { both, fork, history } = await raceOf('R-READ-CTX-UNIQUE');
  const judge = (change: Partial<typeof history>) =>
    falsehoodsIn(both.scenario, { ...history, flights: [], bars: [], ...change }, fork.origin.at);
  for (const bar of history.bars) {
    const other = bar.lane === 'store-3' ? 'store-1' : 'store-3';
    expect(judge({ bars: [{ ...bar, lane: other }] }), `${bar.state} on ${other}`).not.toEqual([]);
    expect(judge({ bars: [{ ...bar, from: bar.from + 7 }] }), `${bar.state} later`).not.toEqual([]);
    const to = bar.to === null ? fork.origin.at - 7 : null;
    expect(judge({ bars: [{ ...bar, to }] }), `${bar.state} ends otherwise`).not.toEqual([]);
  }
  for (const flight of history.flights)
    expect(judge({ flights: [{ ...flight, from: 'pd-1' }] })).not.toEqual([]);
}, 120_000);

test('the judge notices a false claim about the run with the rule', async () => {
  const { both, fork, history } = await raceOf('R-LEASE-SUSPECT-EARLY');
  const lease = history.bars.findIndex(({ state }) => state === 'lease');
  const [event] = must(fork.cards.at(-1), 'the last card').events;
  const differences: DifferenceWithRuleOn[] = [
    { is: 'end', bar: lease, at: fork.origin.at - 7 },
    { is: 'event', lane: 'client-1', at: fork.origin.at, event: must(event, 'the stale read') },
    {
      is: 'no-event',
      card: fork.cards.findIndex(({ events }) => events[0]?.kind === 'region.merge-committed'),
    },
  ];
  expect(
    falseDifferencesIn(both.scenario, 'R-LEASE-SUSPECT-EARLY', fork, { ...history, differences }),
  ).toEqual(differences);
});

test('a late reply restores the lease of a leader that was replaced', async () => {
  const { history } = await raceOf('R-READ-CTX-UNIQUE');
  const reply = must(
    history.flights.find(({ at, sentAt }) => at - sentAt > 3_000_000),
    'the late reply',
  );
  expect(history.bars).toContainEqual(
    expect.objectContaining({
      state: 'lease',
      lane: reply.to,
      from: expect.closeTo(reply.at, -3) as number,
      to: null,
    }),
  );
  expect(history.overlaps.map(({ bars }) => bars.map((i) => history.bars[i]?.lane))).toEqual([
    ['store-1', 'store-2'],
  ]);
});

test('with the rule, a lease ends when its leader starts a merge', async () => {
  const { history } = await raceOf('R-LEASE-SUSPECT-EARLY');
  const bar = history.bars.findIndex(({ state }) => state === 'lease');
  expect(history.bars[bar]).toMatchObject({ lane: 'store-1', to: null });
  // The merge begins at 2.2 s.
  expect(history.differences).toContainEqual({ is: 'end', bar, at: expect.closeTo(2_230_000, -5) as number });
});
