// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import type { Engine } from '../../src/engine/api.ts';
import type { Action } from '../../src/model/command.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { withOtherReplicationMode } from '../../src/scenario/document/baselines.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { PUBLISHED_DESIGN_IDS, PUBLISHED_DESIGNS } from '../../src/scenario/library/designs.ts';
import type { PublishedDesignId } from '../../src/scenario/library/designs.ts';
import { describeDesignVsBaseline } from '../../src/ui/narration/design-result.ts';
import { designComparisonColumns, designComparisonRows } from '../../src/ui/narration/design-table.ts';
import { actionButtonVerbsForDesign } from '../../src/ui/narration/design-verbs/table.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import {
  actionTargetRegion,
  actionButtonLabel,
  defaultActionButtonVerbs,
} from '../../src/ui/narration/verbs.ts';
import type { ActionButtonVerb, ActionButtonVerbId } from '../../src/ui/narration/verbs.ts';
import { baselineScenarioOf, publishedDesignOf } from '../../src/scenario/library/design-of.ts';
import type { DesignComparison } from '../../src/ui/subjects/design-comparison.ts';
import { withLightLoad } from '../light.ts';
import { measured } from '../measured.ts';

const openerOf = (design: PublishedDesignId) => storyOf(PUBLISHED_DESIGNS[design].stories[0]);

const ends = new Map<PublishedDesignId, DesignComparison>();

function atEnd(design: PublishedDesignId): DesignComparison {
  const known = ends.get(design);
  if (known !== undefined) return known;
  const story = openerOf(design);
  const own = measured(story);
  const other = baselineScenarioOf(design, story);
  const compared = { design, own, baseline: other && measured(other, own.frame.at) };
  ends.set(design, compared);
  return compared;
}

const RESULTS: readonly [PublishedDesignId, RegExp][] = [
  ['rawkv-cdc', /^With CDC, .* without, .* meets the goal of under 10%\. .*CPU costs are assumed.* 16\.5%/],
  [
    'ticdc',
    /^Lag peaked at [34]\.\d s, and was back to normal after .* with no fault, the peak is [01]\.\d s\.$/,
  ],
  ['undo', /^Undo lost the last 1\.\d s \(RPO\).* with a redo log, 0\.\d s and /],
  ['partial-checkpoints', /9\.\d s stale with a global checkpoint, and 2\.\d s with partial checkpoints\.$/],
  [
    'follower-replication',
    /^With agents, cross-AZ traffic is 2\.\d kB per write; without, [45]\.\d kB\. That saves 4\d%\.$/,
  ],
];

// Without `TEST_ALL=1`, only the design whose runs other tests of this file need anyway.
for (const [design, words] of RESULTS)
  test(`${design} ends with its result beside the baseline${design === 'partial-checkpoints' ? '' : ' @full'}`, () => {
    expect(publishedDesignOf(openerOf(design))).toBe(design);
    expect(describeDesignVsBaseline(atEnd(design))).toMatch(words);
  });

test('TiCDC’s baseline has no stopped process and no fault, but the added capture', () => {
  const actions = [
    'addCapture az=az-2',
    'pauseChangefeed changefeed=cf-1',
    'fault id=f fault=partition-az az=az-3',
    'pause process=capture-a',
    'loseDisk store=1',
    'kill process=store-2',
    'killAz az=az-3',
  ];
  const story = changedScenario(
    storyOf('capture-joins', { commands: [] }),
    actions.map((each) => `0.5s ${each}`),
  );
  const frame = engineAt(must(baselineScenarioOf('ticdc', story), 'a baseline'), US_PER_S).frame();
  expect([frame.faults, frame.processes.filter(({ health }) => health !== 'up')]).toEqual([[], []]);
  expect(frame.changefeeds).toMatchObject([{ state: 'normal' }]);
  expect(frame.captures).toHaveLength(story.cluster.captures.length + 1);
});

test('the ending of two databases counts the first failure, when they were still isolated', () => {
  const own = measured(storyOf('ckpt-two-databases'));
  const other = must(baselineScenarioOf('partial-checkpoints', own.scenario) ?? undefined, 'a baseline');
  expect(describeDesignVsBaseline({ design: 'partial-checkpoints', own, baseline: measured(other) })).toBe(
    'At the first failure, per-database checkpoints restarted two views; a global checkpoint restarted four.',
  );
});

test('a script that tries undo and then the redo log is compared with no second undo', () => {
  const own = measured(storyOf('ddl-no-way-back'));
  expect(baselineScenarioOf('undo', own.scenario)).toBeNull();
  expect(describeDesignVsBaseline({ design: 'undo', own, baseline: null })).toMatch(
    /^A redo log lost .*\(RTO\)\. Of the RTO, [^;]*$/,
  );
});

test('the table calls data lost only once undo has begun', () => {
  const lostAt = (seconds: number) => {
    const own = measured(openerOf('undo'), seconds * US_PER_S);
    return designComparisonRows('undo', designComparisonColumns({ design: 'undo', own, baseline: null }))[0];
  };
  expect([lostAt(7), lostAt(9)]).toEqual([
    { id: 'atRiskMs', name: 'Would lose (RPO)', cells: ['1.9 s'] },
    { id: 'atRiskMs', name: 'Data lost (RPO)', cells: ['1.9 s'] },
  ]);
});

test('the table of views leads with partial checkpoints', () => {
  expect(designComparisonColumns(atEnd('partial-checkpoints')).map(({ id }) => id)).toEqual([
    'view',
    'global',
  ]);
});

test('the ending of follower replication agrees with the bytes that the network counted @full', () => {
  const { own, baseline } = atEnd('follower-replication');
  const sent = (scenario: ScenarioDoc) => engineAt(scenario, own.frame.at).report().traffic.crossAzBytes;
  const share = sent(own.scenario) / sent(must(baseline ?? undefined, 'a baseline').scenario);
  expect(
    Number(own.summary.figures.crossZoneBytes) / Number(baseline?.summary.figures.crossZoneBytes),
  ).toBeCloseTo(share, 1);
});

function verbsAt(engine: Engine): readonly ActionButtonVerb[] {
  const [scenario, frame] = [engine.doc, engine.frame()];
  const region = actionTargetRegion(frame, null, null);
  const usual = defaultActionButtonVerbs(frame, region, null, undefined);
  return actionButtonVerbsForDesign(publishedDesignOf(scenario), {
    scenario,
    frame,
    selection: null,
    region,
    usual,
  });
}

/** False if the verb is not possible now. */
function press(engine: Engine, id: ActionButtonVerbId): boolean {
  const verb = must(
    verbsAt(engine).find((each) => each.id === id),
    `the verb ${id}`,
  );
  if (verb.action === null) return false;
  for (const action of [verb.action, ...(verb.also ?? [])])
    expect(performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' })).toEqual({
      ok: true,
      value: null,
    });
  return true;
}

const VERBS: Readonly<Record<PublishedDesignId, readonly ActionButtonVerbId[]>> = {
  'rawkv-cdc': ['split', 'merge', 'move', 'kill'],
  ticdc: ['add-capture', 'move-span', 'kill', 'kill-owner'],
  undo: ['disaster', 'roll-back', 'roll-forward', 'flashback'],
  'partial-checkpoints': ['slow-view', 'fail-view', 'kill-node', 'query'],
  'follower-replication': ['move', 'kill-agent', 'cut-agent', 'split'],
};

describe.each(PUBLISHED_DESIGN_IDS)('%s', (design) => {
  test('has its verbs in a scenario of that kind, too', () => {
    const mine = { ...openerOf(design), id: 'mine', beats: [] };
    expect(verbsAt(engineAt(mine, US_PER_S)).map(({ id }) => id)).toEqual(VERBS[design]);
  });

  test('refuses no verb that it offers, pressed twice and in the wrong order', () => {
    const engine = engineAt(openerOf(design), 2.5 * US_PER_S);
    let pressed = 0;
    for (const id of VERBS[design].toReversed().flatMap((each) => [each, each])) {
      pressed += Number(press(engine, id));
      engine.advance(engine.at + 0.3 * US_PER_S);
    }
    expect(pressed).toBeGreaterThan(0);
    expect(engine.frame().outcome.safety.violated).toEqual([]);
  });
});

test.each<[PublishedDesignId, ActionButtonVerbId, RegExp]>([
  [
    'partial-checkpoints',
    'fail-view',
    /global checkpoint restarted four views; partial checkpoints restarted one/,
  ],
  [
    'partial-checkpoints',
    'slow-view',
    /global checkpoint blocks three other views; partial checkpoints block none/,
  ],
  ['follower-replication', 'kill-agent', /^You killed store \d\. Cross-AZ traffic/],
  ['follower-replication', 'cut-agent', /Cross-AZ traffic/],
  ['ticdc', 'add-capture', /Lag did not increase: it peaked at [01]\.\d s/],
])('in %s, the answer to %s leads with the quantity of the chart @full', (design, id, words) => {
  const story = openerOf(design);
  const engine = engineAt(story, 2.5 * US_PER_S);
  expect(press(engine, id)).toBe(true);
  engine.advance(engine.at + 9 * US_PER_S);
  expect(narrateRun(engine, story).plain).toMatch(words);
});

test('the restarts after a failed view are told at once', () => {
  const story = openerOf('partial-checkpoints');
  const engine = engineAt(story, 2.5 * US_PER_S);
  expect(press(engine, 'fail-view')).toBe(true);
  engine.advance(engine.at + 0.3 * US_PER_S);
  expect(narrateRun(engine, story).plain).toMatch(/restarted four views; partial checkpoints restarted one/);
});

test('traffic that rose by a tenth is not said to have stayed', () => {
  const story = { ...openerOf('follower-replication'), commands: [] };
  const engine = engineAt(story, US_PER_S);
  for (const id of ['split', 'split', 'move'] as const) {
    expect(press(engine, id)).toBe(true);
    engine.advance(engine.at + 2 * US_PER_S);
  }
  expect(narrateRun(engine, story).plain).toMatch(
    /barely changed: (2\.9|3\.\d)\skB per write, compared with 2\.7\skB/,
  );
});

test('the lease of a killed owner runs out before the next owner is elected', () => {
  const story = withLightLoad(openerOf('ticdc'), 5);
  const engine = engineAt(story, 2.5 * US_PER_S);
  expect(press(engine, 'kill-owner')).toBe(true);
  engine.advance(engine.at + 9 * US_PER_S);
  const steps = narrateRun(engine, story).steps.map(({ words }) => words);
  expect(steps.join(', ')).toMatch(/its lease expires, capture . is the owner/);
});

test('the restarts of views on a dead node are no steps of a query', () => {
  const story = openerOf('partial-checkpoints');
  const engine = engineAt(story, 2.5 * US_PER_S);
  for (const id of ['kill-node', 'query'] as const) {
    expect(press(engine, id)).toBe(true);
    engine.advance(engine.at + (id === 'query' ? 3 : 0) * US_PER_S);
  }
  expect(narrateRun(engine, story).steps.map(({ words }) => words)).toEqual(['sent', 'acknowledged']);
});

test('the views of a dead node are set apart, so that the others tell the designs apart', () => {
  const engine = engineAt({ ...openerOf('partial-checkpoints'), commands: [] }, 5 * US_PER_S);
  expect(press(engine, 'kill-node')).toBe(true);
  const { streams } = measured(engine.doc, 12 * US_PER_S).summary;
  const ageOf = (id: string) => streams.find((each) => each.id === id)?.figures.othersAgeMs;
  expect(ageOf('global')).toBeGreaterThan(7_000);
  expect(ageOf('partial')).toBeLessThan(3_000);
});

test('steps and sentences name a compute node as its button does', () => {
  const story = openerOf('partial-checkpoints');
  const engine = engineAt(story, 2.5 * US_PER_S);
  expect(press(engine, 'kill-node')).toBe(true);
  engine.advance(engine.at + US_PER_S);
  expect(narrateRun(engine, story).steps[0]?.words).toBe('node 2 crashes');
  engine.advance(engine.at + 6 * US_PER_S);
  expect(press(engine, 'query')).toBe(true);
  engine.advance(engine.at + US_PER_S);
  expect(narrateRun(engine, story).plain).toMatch(/node 2 of “global” is down/);
});

/** What a button says a while after some actions. */
function buttonAfter(story: ScenarioDoc, id: ActionButtonVerbId, ...actions: Action[]): string {
  const commands = actions.map((action) => ({ ...action, at: 2 * US_PER_S }));
  const engine = engineAt({ ...story, commands }, 6 * US_PER_S);
  const verb = must(
    verbsAt(engine).find((each) => each.id === id),
    `the verb ${id}`,
  );
  return `${actionButtonLabel(verb)}: ${verb.action === null ? verb.why : verb.target}`;
}

test('a verb calls no store an agent that is none', () => {
  const story = withLightLoad(openerOf('follower-replication'), 10);
  expect(buttonAfter(story, 'kill-agent')).toBe('Kill agent: store 2');
  expect(buttonAfter(story, 'kill-agent', { do: 'kill', process: 'store-1' })).toBe('Restart store: 1');
  expect(buttonAfter(withOtherReplicationMode(story), 'kill-agent')).toBe('Kill agent: no agent');
});

test.each<[string, Action[]]>([
  ['one capture', []],
  ['changefeed paused', [{ do: 'pauseChangefeed', changefeed: 'cf-1' }]],
  ['no changefeed', [{ do: 'removeChangefeed', changefeed: 'cf-1' }]],
])('Move table gives the reason “%s”', (why, actions) => {
  expect(buttonAfter(openerOf('ticdc'), 'move-span', ...actions)).toBe(`Move table: ${why}`);
});

test('with the only capture dead, no step waits for captures to follow a split', () => {
  const story = withLightLoad(openerOf('rawkv-cdc'), 50);
  const engine = engineAt(story, 2 * US_PER_S);
  for (const id of ['kill', 'split'] as const) {
    expect(press(engine, id)).toBe(true);
    engine.advance(engine.at + 1.5 * US_PER_S);
  }
  expect(narrateRun(engine, story).steps.at(-1)?.words).toBe('it accepts writes');
});

test('the goal for overhead is not called met while writes hang', () => {
  const commands = ['store-1', 'store-2'].map((process) => ({ at: US_PER_S, do: 'kill', process }) as const);
  const story = { ...openerOf('rawkv-cdc'), commands };
  const other = must(baselineScenarioOf('rawkv-cdc', story), 'a baseline');
  const [own, baseline] = [measured(story, 2 * US_PER_S), measured(other, 2 * US_PER_S)];
  expect(own.summary.figures.waitingWrites).toBeGreaterThan(0);
  expect(describeDesignVsBaseline({ design: 'rawkv-cdc', own, baseline })).toBeNull();
});
