import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { Rng } from '../base/rng.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { validate } from '../scenario/document/validate.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { RULES } from '../scenario/rules/index.ts';
import { canRulesApplyToScenario } from './features.ts';
import { commandKindOf } from './job.ts';
import { trialSourcesFor } from './sources.ts';
import type { HuntPlan } from './state.ts';
import { TrialPlanner } from './trials.ts';
import { varyScenarioRandomly, withOneIncident } from './vary.ts';

const PLAN: Omit<HuntPlan, 'off'> = {
  scenario: null,
  goal: { on: 'violation' },
  seed: 0,
  from: 0,
  budget: 1,
  futures: false,
  harm: false,
};
const NEEDY = RULES.filter(({ needs }) => needs !== undefined);
const story = (id: string): ScenarioDoc => must(libraryDoc(id), id);
const seeds = Array.from({ length: 200 }, (_, seed) => seed);

test('the story of a rule has the feature that the rule needs', () => {
  const shown = NEEDY.filter((rule) => rule.story !== '');
  expect(
    shown.filter((rule) => !canRulesApplyToScenario([rule], story(rule.story))).map(({ id }) => id),
  ).toEqual([]);
  expect(
    NEEDY.filter((rule) => canRulesApplyToScenario([rule], story('first-light'))).map(({ id }) => id),
  ).toEqual([]);
});

test.each([...new Map(NEEDY.map((rule) => [rule.needs, rule]))])(
  'every trial for a rule that needs %s has it',
  (_, rule) => {
    const trials = TrialPlanner.of({ ...PLAN, off: [rule.id] });
    if (!trials.ok) throw new Error(trials.error);
    const scenarios = seeds.slice(0, 40).map((trial) => trials.value.next(trial).job.scenario);
    expect(scenarios.filter(({ id }) => id.startsWith('drawn-')).length).toBeGreaterThan(0);
    expect(
      scenarios.filter((scenario) => !canRulesApplyToScenario([rule], scenario)).map(({ id }) => id),
    ).toEqual([]);
  },
);

test.each([
  [
    'first-light',
    ['stall-lane', 'slow-link', 'cut-link', 'pause', 'kill', 'addStore', 'batchPut', 'moveSpan'],
  ],
  ['ddl-every-kind', ['ddl', 'resignOwner']],
  ['txn-bank', ['txnBegin', 'txnUpdate', 'txnCommit', 'txnRollback']],
  ['reads-three-ways', ['setReads', 'removePeer']],
])('incidents in the cluster of %s are valid, and use what it has', (id, kinds) => {
  const trials = seeds.map((seed) => withOneIncident(story(id), Rng.fromSeed(seed)));
  // No trial may have the example scenario's own commands, as it would if an invalid variation had been discarded.
  expect(trials.filter(({ commands }) => commands === story(id).commands)).toHaveLength(0);
  expect(trials.flatMap(({ commands }) => commands.map(commandKindOf))).toEqual(
    expect.arrayContaining(kinds),
  );
});

test('a varied script may have another operation in place of its own', () => {
  const varied = seeds.map((seed) =>
    varyScenarioRandomly(story('hlc-merge'), [story('hlc-merge')], Rng.fromSeed(seed)),
  );
  expect(varied.map(validate).filter((problem) => problem !== null)).toEqual([]);
  const kinds = varied.map(({ commands }) => commands.map(commandKindOf).join());
  expect(kinds).toContain('slow-link,put,splitRegion,transferLeader,put,get');
});

test('a hunt without a rule plans valid races beside its drawn scenarios, and one with a rule has none', () => {
  const planned = (off: readonly string[]) => {
    const trials = TrialPlanner.of({ ...PLAN, off });
    if (!trials.ok) throw new Error(trials.error);
    return seeds.map((trial) => trials.value.next(trial).job.scenario);
  };
  const isRace = ({ id }: ScenarioDoc) => id === 'drawn-race';
  const all = planned([]);
  expect(all.filter(isRace).length).toBeGreaterThan(50);
  expect(all.filter((scenario) => !isRace(scenario)).length).toBeGreaterThan(50);
  expect(all.filter(isRace).flatMap((scenario) => validate(scenario) ?? [])).toEqual([]);
  expect(planned(['R-FLUSH-MERGE']).filter(isRace)).toEqual([]);
});

test('a hunt starts from no story that fails by its settings alone', () => {
  const stories = RULES.flatMap((rule) => trialSourcesFor([rule])).flatMap((source) =>
    source.use === 'script' ? source.scenario : [],
  );
  expect(stories.map(({ id }) => id)).toContain('first-light');
  expect(stories.filter(({ config: { raft } }) => !raft.checkQuorum || !raft.preVote)).toEqual([]);
});
