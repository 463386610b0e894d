// @module-tag long

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { withAndWithoutRule } from '../../src/scenario/rules/with-and-without.ts';
import { runWithAndWithoutRule } from '../../src/ui/breaking/run-both.ts';
import { ruleById } from '../../src/ui/state/rules.ts';
import { withLightLoad } from '../light.ts';
import { drawsOf } from '../matrix.ts';
import { bothOf, explanationOf, forkOf, startEngine, violatedWith } from './broken.ts';

/** Why did my run break? Here nobody names the rule, and no story's id gives it away. */

function own(story: ScenarioDoc, off: readonly string[], script: readonly string[] = []): ScenarioDoc {
  const rules = off.reduce((all, id) => withRuleSwitched(all, id, false), story.rules);
  return { ...changedScenario(story, script), id: 'mine', beats: [], rules };
}

async function why(scenario: ScenarioDoc) {
  const both = await bothOf(null, scenario);
  const fork = await forkOf(both);
  return { both, fork, rule: both.rule?.id ?? null, lines: explanationOf(both, fork) };
}

test('a harmless fault does not replace the partition', async () => {
  const slow = '2.8s fault id=x fault=slow-disk process=store-1 addUs=1000';
  const { rule, lines } = await why(
    own(withLightLoad(storyOf('stale-leader'), 30), ['R-CHECK-LEADER'], [slow]),
  );
  expect(rule).toBe('R-CHECK-LEADER');
  expect(lines[1]).toContain('Store 1 is partitioned from store 2');
  expect(lines.join('\n')).not.toContain('fsync');
});

test('a flaw of the real system is explained by the rule that it lacks', async () => {
  const { rule, fork } = await why(own(storyOf('merge-resolved-ts'), ['R-RTS-HONOUR-DISCARD']));
  expect([rule, fork.ending]).toEqual(['R-RTS-HONOUR-DISCARD', 'clean']);
});

test('of two rules, the one behind the first violation is shown with its own harm', async () => {
  const scenario = own(withLightLoad(storyOf('lost-lease'), 15), ['R-SUICIDE', 'R-CKPT-MIN']);
  const { both, rule, fork, lines } = await why(scenario);
  expect(both.searched.tried, 'no rule that is off by default goes first').toEqual([rule]);
  const all = [...scenario.commands.keys()];
  const [first] = violatedWith(scenario, all);
  const mended = violatedWith(
    { ...scenario, rules: withRuleSwitched(scenario.rules, rule ?? '', true) },
    all,
  );
  expect(mended).not.toContain(first);
  expect(mended).not.toContain(fork.origin.check);
  expect(fork.ending).toBe('spared');
  const other = await bothOf('R-CKPT-MIN', scenario);
  expect([...lines, ...explanationOf(other, await forkOf(other))].join('\n')).not.toMatch(
    /former owner|with the rule, too/,
  );
}, 120_000);

test('lying disks have no rule, but their commands and their harm', async () => {
  const lies = [2, 3].map((store) => `0.5s fault id=l${store} fault=lying-disk process=store-${store}`);
  const scenario = own(withLightLoad(storyOf('ack-before-disk'), 30), [], lies);
  const { rule, lines, both } = await why(scenario);
  expect([rule, both.searched.untried]).toEqual([null, 0]);
  expect(lines[0]).toMatch(/^In this run, /);
  expect(lines.join('\n')).toMatch(/disk on store.[23] acknowledges writes that it has not persisted/);
  // Asked about a rule that is not to blame, it does not say that nothing broke.
  expect(await runWithAndWithoutRule(startEngine, ruleById('R-SORT'), scenario)).toMatchObject({
    value: { violation: { check: both.violation.check } },
  });
}, 120_000);

test('an unsafe recovery is told by the writes that it loses, and lost disks are called that', async () => {
  const scenario = own(
    storyOf('one-write', { commands: [], untilUs: 5_600_000 }),
    [],
    [
      '0.5s kill process=store-1',
      '2.5s put key=a value=1',
      '2.6s loseDisk store=2',
      '2.6s loseDisk store=3',
      '2.6s restart process=store-1',
      '4.6s removeFailedStores stores="2,3"',
      '5.5s get key=a',
    ],
  );
  const { lines } = await why(scenario);
  expect(lines[0]).toBe(
    'In this run, an unsafe recovery loses 1 acknowledged write, after 2 stores have lost their disks.',
  );
  expect(lines).toContain('2.600 s Store 2 loses its disk; store 3 loses its disk.');
  expect(lines.at(-1)).toContain('The read of key a returns nothing');
});

test('where several stores lack a rule, the step is that of the store in the harm', async () => {
  const scenario = own(storyOf('first-light', { commands: [], untilUs: 2_000_000 }), ['R-FLUSH-LEADER']);
  const { fork, lines } = await why(scenario);
  const store = /the log of store (\d+)/.exec(lines.at(-1) ?? '')?.[1];
  expect(fork.cards.map(({ process, isStep }) => [process, isStep])).toEqual([
    [`store-${store}`, true],
    [`store-${store}`, false],
  ]);
  expect(fork.ending).toBe('later');
});

test('a violation without a headline of its own names its guarantee', async () => {
  const { lines } = await why(own(storyOf('hot-region', { untilUs: 2_000_000 }), ['R-LOCK-BEFORE-TS']));
  expect(lines[0]).toMatch(/^Without the rule, this invariant is violated: [A-Z]\w* .{12,}\.$/);
});

const QUICK = [
  'R-NO-EARLY-VOTE',
  'R-READ-CTX-UNIQUE',
  'R-READ-EPOCH-RECHECK',
  'R-CAS-ONCE',
  'R-FLUSH-LEADER',
  'R-TSO-CLEAR',
  'R-VOTE-LOG-CHECK',
  'R-CHECK-QUORUM',
  'R-FIFO-ENDPOINT',
];
/** No run of those stories consults them. */
const UNRELATED = ['R-STREAM-ALIGN', 'R-DDL-ONCE', 'R-TXN-DEADLOCK', 'R-REDO-FIRST'];

const DISTRACTIONS = await fc.sample(
  fc.tuple(fc.constantFrom(...UNRELATED), fc.integer({ min: 2, max: 9 })),
  {
    seed: 132,
    numRuns: drawsOf(QUICK.length),
  },
);

test.each(DISTRACTIONS.map(([other, tenths], i) => ({ rule: QUICK[i] ?? '', other, share: tenths / 10 })))(
  '$rule is explained the same with a harmless fault, and $other off',
  async ({ rule: id, other, share }) => {
    const rule = must(ruleById(id), 'the rule');
    const sides = withAndWithoutRule(rule, storyOf(rule.story));
    if (!sides.ok) throw new Error(sides.error);
    const plain = await why(own(sides.value.broken, []));
    const { cards, origin } = plain.fork;
    const { at = origin.at, process = 'store-1' } =
      cards.findLast((card) => card.process.startsWith('store-')) ?? {};
    // It is the newest fault on a store that is involved, and changes no timing.
    const stall = `${Math.floor((at * (9 + share)) / 10)}us fault id=x fault=stall-lane process=${process} lane=apply region=99`;
    const noisy = await why(own(sides.value.broken, [other], [stall]));
    expect([plain.rule, noisy.rule]).toEqual([id, id]);
    expect(noisy.lines).toEqual(plain.lines);
  },
  120_000,
);
