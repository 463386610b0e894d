// @module-tag long

import { afterEach, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineOf as checkedEngineOf, storyOf } from '../../src/engine/testing.ts';
import type { Frame } from '../../src/model/frame.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { withOtherRecoveryMethod } from '../../src/scenario/document/baselines.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { baselineScenarioOf } from '../../src/scenario/library/design-of.ts';
import { scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import { withAndWithoutActionRows } from '../../src/ui/narration/with-and-without-table.ts';
import {
  designComparisonColumns,
  comparisonSideName,
  designComparisonRows,
} from '../../src/ui/narration/design-table.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { layoutSorter } from '../../src/ui/pictures/layout-sorter.ts';
import { keyAxisOf } from '../../src/ui/stage/key-axis.ts';
import { caveatTitle } from '../../src/ui/state/outcome-labels.ts';
import { say, loadLanguage, namesOf } from '../../src/ui/strings/index.ts';
import { replicationRoutePictureAt } from '../../src/ui/subjects/replication-route.ts';
import { tellerOf } from '../narration/teller.ts';
import { cellsOf } from '../stories/cells.ts';
import { engineOf, measured, verbClicks } from './moment.ts';
import { recordsOf } from './recount.ts';
import { wrongCells } from './rows.ts';

/** Clicks after which a step or a label once said more than had been measured. */

const FIRST = storyOf('a-store-dies');

function runOf(story: ScenarioDoc, seconds: number, ...clicks: string[]) {
  const engine = engineOf(story);
  for (const { at, ...action } of changedScenario({ ...story, commands: [] }, clicks).commands) {
    engine.advance(at, Infinity, true);
    performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' });
  }
  engine.advance(Math.round(seconds * US_PER_S), Infinity, true);
  return engine;
}

/** Those that lie ahead are in brackets. */
function stepsOf(story: ScenarioDoc, seconds: number, ...clicks: string[]): string {
  const engine = runOf(story, seconds, ...clicks);
  return narrateRun(engine, story)
    .steps.map(({ words, at }) => ((at ?? Infinity) <= engine.at ? words : `(${words})`))
    .join(', ');
}

afterEach(() => loadLanguage('en'));

test('a click does not borrow the steps of an earlier one', () => {
  expect(stepsOf(FIRST, 3.36, '1.61s kill process=store-3', '2.73s restart process=store-3')).toBe('');
  expect(stepsOf(FIRST, 6, '2.75s kill process=capture-b', '4.46s pause process=pd-3')).toBe(
    'pd-3 is paused',
  );
  expect(stepsOf(FIRST, 3.2, '2s killAz az=az-1', '2.64s pause process=store-3')).toBe('store 3 is paused');
});

test('the last of several clicks keeps its own steps', () => {
  // The owner's write to the paused member of PD times out, so capture A resigns and is elected again.
  expect(stepsOf(FIRST, 4.5, '1.5s pause process=pd-3', '2s kill process=capture-b')).toMatch(
    /^capture B crashes, its lease expires, capture A is the owner, capture A scans/,
  );
  expect(stepsOf(FIRST, 3.6, '1.5s kill process=capture-b', '2s kill process=store-3')).toMatch(
    /^store 3 crashes, store \d times out/,
  );
});

test('in a split vote a follower has already timed out', () => {
  expect(stepsOf(storyOf('rts-before-init'), 12.592513, '11702513us killAz az=az-1')).toMatch(
    /store \d times out, /,
  );
});

test('nothing is promised without etcd, or of a stopped view', () => {
  expect(
    stepsOf(
      storyOf('capture-joins'),
      3.7,
      '2s killAz az=az-1',
      '2.3s restart process=pd-1',
      '3.2s addCapture az=az-1',
    ),
  ).toBe('');
  expect(
    stepsOf(storyOf('ckpt-retention'), 11.34, '10.69s slowView view=audit.total rowUs=200ms'),
  ).not.toContain('(');
});

test('a shift is told as all pairs measured it', () => {
  const engine = runOf(FIRST, 7, '3.93s transferLeader region=4 store=2');
  expect(narrateRun(engine, FIRST).plain).toMatch(/now take 0\.[345] ms longer/);
});

test('the mean is of all writes up to the playhead', () => {
  const engine = runOf(FIRST, 5, '2s transferLeader region=4 store=3');
  const { experiment, stepsFrom: from } = narrateRun(engine, FIRST, 0, Infinity);
  const { name, cells } = must(withAndWithoutActionRows(must(experiment, 'an experiment'), null)[0], 'a row');
  expect(name).toBe('Mean write');
  const { doc, at: to } = engine;
  expect(
    wrongCells([[name, cells[0]]], { doc, records: recordsOf(doc, to), from, to, waitsUs: Infinity }),
  ).toEqual([]);
});

function litRows(story: ScenarioDoc, seconds: number, ...clicks: string[]): string[] {
  const { experiment } = narrateRun(runOf(story, seconds, ...clicks), story, 0, Infinity);
  return withAndWithoutActionRows(must(experiment, 'an experiment'), null).flatMap(({ name, isLit }) =>
    isLit ? name : [],
  );
}

test('retries light only their own row', () => {
  expect(litRows(storyOf('ycsb-a'), 4, '2s splitRegion region=1')).toEqual(['Retried writes']);
});

test('a wait of seconds against its absence is lit before the experiment is decided', () => {
  expect(litRows(FIRST, 3.5, '2s kill process=store-1')).toEqual(['Slowest write', 'Stalled writes']);
});

test('a cut-off leader is not said to be gone', () => {
  const engine = runOf(FIRST, 2.4, '2s fault id=f fault=partition-az az=az-2');
  expect(engine.frame().regions.filter(({ leader }) => leader === 2)).not.toEqual([]);
  expect(narrateRun(engine, FIRST).plain).not.toContain('no leader');
});

test('nothing flows into a zone that is cut off, or is billed for it', () => {
  const story = storyOf('fr-vs-leader');
  const billOf = (frame: Frame) => frame.replication?.usdPerMonth ?? NaN;
  const engine = runOf(story, 2, '2s fault id=f fault=partition-az az=az-2');
  const before = engine.frame();
  const inside = before.stores.flatMap(({ id, az }) => (az === 'az-2' ? id : []));
  engine.advance(2.2 * US_PER_S, Infinity, true);
  expect(
    replicationRoutePictureAt(engine.frame()).copies.filter(
      ({ to, isPaid }) => isPaid && inside.includes(to),
    ),
  ).toEqual([]);
  engine.advance(3.5 * US_PER_S, Infinity, true);
  const frame = engine.frame();
  expect(frame.replication?.copies.filter(({ to }) => inside.includes(to))).toEqual([]);
  expect(billOf(frame) / billOf(before)).toBeCloseTo(0.5, 1);
});

test('slowness that outlasts the experiment is told', () => {
  const engine = runOf(
    FIRST,
    11.28,
    '1.5s fault id=f fault=slow-disk process=store-2 io=all',
    '2.34s pause process=store-3',
  );
  expect(narrateRun(engine, FIRST, 0, Infinity).plain).toContain('Later writes were slow too.');
});

test('views that were already down count as restarted', () => {
  const design = 'partial-checkpoints';
  const story = storyOf('ckpt-view-fails');
  const engine = runOf(
    { ...story, commands: story.commands.filter((each) => each.do !== 'failActor') },
    6.65,
  );
  for (const action of must(
    verbClicks(engine).find(([first]) => first?.do === 'kill'),
    'Kill node',
  ))
    performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' });
  const other = baselineScenarioOf(design, engine.doc);
  const measure = (doc: ScenarioDoc) => measured(doc, engine.at, 7_570_000);
  const [row] = designComparisonRows(
    design,
    designComparisonColumns({ design, own: measure(engine.doc), baseline: other && measure(other) }),
  );
  expect(row).toEqual({ name: 'Views restarted', cells: ['3 of 3', '3 of 3'] });
});

test('a disaster’s moment does not read as its loss, and a baseline says that it lacks the redo log', () => {
  const { doc, at } = runOf(storyOf('dr-store-outage'), 6.5, '5.78s disaster', '6.12s recover way=flashback');
  const [own, baseline] = [
    measured(doc, 0, at),
    measured(must(withOtherRecoveryMethod(doc), 'a baseline'), 0, at),
  ];
  expect(
    designComparisonColumns({ design: 'undo', own, baseline }).map((side) =>
      comparisonSideName(side, 'short'),
    ),
  ).toEqual(['flashback', 'undo, no log']);
  expect(own.frame.caveats.map((each) => caveatTitle(each, namesOf(own.frame))).join()).toMatch(
    /· at 5\.780\ss/,
  );
});

test.each(['en', 'zh'] as const)(
  'figures that print alike are not set against each other: %s',
  async (language) => {
    await loadLanguage(language);
    const [{ effects }, { results }] = [say.story, say.designs];
    const [a, b] = [77_010_000, 77_020_000];
    const sides = ['a', 'b'].map((name) => ({ name, count: 77 }));
    for (const words of [
      say.designs.effects.restarted(sides),
      say.designs.effects.heldBack(sides),
      effects.waited(77, 1_000, 77),
      effects.failed(77, 77),
      effects.caughtUp(a, b),
      results.overhead(a, b, true),
      results.lag(a, null, b),
      results.medianAtRisk(a, b),
      results.traffic(a, b, 0),
      results.ages(
        [a, b].map((us) => ({ name: '', us })),
        false,
      ),
    ])
      expect(words.match(/77/g), words).toHaveLength(1);
  },
);

test('a violation that the run had before a click is not told as its result', () => {
  const story = must(scenarioOfLesson({ design: 'ticdc', step: 3 }), 'a step');
  const { doc, at: now } = runOf(story, 6.35, '4.46s kill process=store-2', '5.01s pause process=pd-1');
  const engine = checkedEngineOf(doc);
  engine.advance(now);
  expect(engine.marks().some(({ kind, at }) => kind === 'violation' && at > 4_460_000)).toBe(true);
  expect(narrateRun(engine, story).plain).toMatch(/An invariant was violated earlier\.$/);
});

test('no Region of the sorter is the lowest while one without a stream holds the watermark', () => {
  const story = must(scenarioOfLesson({ design: 'ticdc', step: 3 }), 'a step');
  const box = { x: 200, y: 0, w: 700, h: 300 };
  const lowestIn = (engine: ReturnType<typeof runOf>) => {
    const axis = keyAxisOf(engine.frame().regions, { firstKeys: [], splitKeys: [] }, box, 1);
    const { columns } = layoutSorter(engine.sorter('cf-1', ''), box, axis, box, true);
    return columns.map(({ isLowest }) => isLowest);
  };
  expect(lowestIn(runOf(story, 4.4))).toEqual([false, true, false]);
  expect(lowestIn(runOf(story, 5.2, '4.46s kill process=store-2'))).toEqual([false, false]);
});

test('views that commit together with a slow one are not said to go on', () => {
  expect(stepsOf(storyOf('ckpt-whole-way'), 9, '3s slowView view=total rowUs=150ms')).toMatch(
    /barriers queue in front of it$/,
  );
});

test('the worst age names the view that it leaves out', () => {
  const design = 'partial-checkpoints';
  const own = measured(must(scenarioOfLesson({ design, step: 5 }), 'a step'), 0, 4 * US_PER_S);
  expect(
    designComparisonRows(design, designComparisonColumns({ design, own, baseline: null }))[1]?.name,
  ).toBe('Peak age except alike');
});

test('a former leader’s copies are not counted beside the new one’s', () => {
  const engine = runOf(storyOf('fr-three-az-learners'), 1.9, '1.5s transferLeader region=1 store=3');
  const paid = replicationRoutePictureAt(engine.frame()).copies.filter(({ isPaid }) => isPaid);
  expect(paid.map(({ from, to }) => `${from}>${to}`).sort()).toEqual(['3>1', '3>2']);
});

test('the traffic without a click is not told as the traffic before it', () => {
  expect(say.designs.effects.trafficChanged(1, 3_700, 3_100)).toMatch(
    /was 3\.1.kB per write, and would have been 3\.7/,
  );
});

test('a candidate that has voted for the winner no longer shows its own pre-vote', () => {
  const cells = cellsOf(runOf(FIRST, 15.02, '13.36s pause process=store-2').frame());
  expect(cells['5@3']).toContain('voted for store 1');
});

test('a paused PD leader blocks no verb once another member leads', () => {
  const clicks = verbClicks(runOf(FIRST, 9, '2s pause process=pd-1'));
  expect(clicks.flat().map((action) => action.do)).toContain('splitRegion');
});

test('without agents, every follower has one ribbon after the leader has moved', () => {
  const story = must(baselineScenarioOf('follower-replication', storyOf('fr-vs-leader')), 'a baseline');
  const engine = runOf(story, 1.9, '1.5s transferLeader region=1 store=3');
  expect(
    replicationRoutePictureAt(engine.frame())
      .copies.map(({ to }) => to)
      .sort((a, b) => a - b),
  ).toEqual([1, 2, 4, 5, 6]);
});

test('a client that the script has killed does not hide what a click did', () => {
  const story = storyOf('stuck-lock');
  const engine = runOf(story, 7.82, '4.99s killAz az=az-2', '6.17s splitRegion region=2');
  expect(narrateRun(engine, story).plain).toMatch(/^You split Region 2 in two\. .*capture A is down\./);
});

test('“caught up” waits for a target that lacks a change below the checkpoint', () => {
  const { doc } = runOf(FIRST, 8.4, '7.92s transferLeader region=4 store=3', '8.32s kill process=capture-b');
  const engine = checkedEngineOf(doc);
  const tell = tellerOf(engine, FIRST);
  const lastStepAt = (at: number) => {
    engine.advance(at);
    return tell().steps.at(-1);
  };
  expect(lastStepAt(11_760_000)).toMatchObject({ words: 'caught up', at: null });
  expect(lastStepAt(13_000_000)).toMatchObject({ words: 'caught up', at: expect.any(Number) });
});

test('the leader of another Region is not drawn as a follower that sends copies', () => {
  const { copies } = replicationRoutePictureAt(runOf(storyOf('fr-trouble'), 3).frame());
  expect(copies.map(({ from, to }) => `${from}>${to}`).sort()).toEqual(['1>2', '1>3', '1>5', '3>4', '3>6']);
});
