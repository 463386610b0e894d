// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import type { Frame } from '../../src/model/frame.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { actionTargetRegion, defaultActionButtonVerbs } from '../../src/ui/narration/verbs.ts';
import type { ActionButtonVerbId } from '../../src/ui/narration/verbs.ts';
import { remainingRepairButtons, repairButtonsForCommand } from '../../src/ui/narration/repairs.ts';
import { withLightLoad } from '../light.ts';
import { quickButtons } from '../offers.ts';

const FIRST = storyOf('a-store-dies', { commands: [] });

function actionOf(frame: Frame, verb: ActionButtonVerbId) {
  return defaultActionButtonVerbs(frame, actionTargetRegion(frame, null, null), null, undefined).find(
    ({ id }) => id === verb,
  )?.action;
}

test.each(['kill process=store-1', 'pause process=capture-b', 'fault id=f fault=slow-disk process=store-3'])(
  'a run that ends just after “%s” says so',
  (action) => {
    const story = { ...FIRST, untilUs: 3 * US_PER_S };
    const { plain } = narrateRun(engineAt(changedScenario(story, [`2.9s ${action}`]), story.untilUs), story);
    expect(plain).toContain('ended too soon');
    expect(plain).not.toMatch(/no significant effect|writes were unaffected\./i);
  },
);

test('a click is not blamed for the cost of an earlier one, which is named while it lasts', () => {
  const clicks = ['3s continueRun', '3s kill process=capture-b', '4.6s splitRegion region=4'];
  const engine = engineAt(changedScenario(FIRST, clicks), 5 * US_PER_S);
  expect(narrateRun(engine, FIRST).plain).toMatch(/^You split Region 4 in two\. .*: capture B is down\.$/);
  engine.advance(9 * US_PER_S);
  expect(narrateRun(engine, FIRST).plain).toMatch(/^You split Region 4 in two\. (?!.*(lag|behind))/);
});

test('Kill capture takes a capture that has work', () => {
  const frame = engineAt(storyOf('mq-consumer'), 2 * US_PER_S).frame();
  const busy = frame.captures.filter(({ spans }) => spans.length > 0);
  expect([actionOf(frame, 'kill')]).toEqual(busy.map(({ process }) => ({ do: 'kill', process })));
});

test('no Split that is offered is refused for want of keys', () => {
  const engine = engineAt(FIRST, 10 * US_PER_S);
  for (let i = 0; i < 12; i++) {
    expect(engine.act(must(actionOf(engine.frame(), 'split'), 'a split')).ok).toBe(true);
    engine.advance(engine.at + 200_000);
  }
  expect(engine.frame().regions.filter(({ cluster }) => cluster === 'upstream')).toHaveLength(18);
});

const ALONE = { keeps: 'nothing', continues: 'always' } as const;

test.each([
  ['kill process=store-3', 'restart process=store-3', 'Restart store 3'],
  ['pause process=pd-1', 'resume process=pd-1', 'Resume pd-1'],
  ['killAz az=az-3', 'restartAz az=az-3', 'Power on AZ 3'],
  ['fault id=f fault=stall-disk process=store-2', 'heal id=f', 'Heal: the disk on store 2 is stalled'],
  ['pauseChangefeed changefeed=cf-1', 'resumeChangefeed changefeed=cf-1', 'Resume changefeed cf-1'],
  ['evictLeader store=2', 'evictLeader store=2 state=off', 'Stop evicting leaders from store 2'],
])('after “%s” and a click, a button replaces the script’s “%s”', (fault, repair, label) => {
  const story = changedScenario(FIRST, [`0.5s ${fault}`, `1.2s ${repair}`]);
  const engine = engineAt(story, US_PER_S);
  const left = () => remainingRepairButtons(engine.frame(), engine.doc.commands, story);
  expect(left()).toEqual([]);
  performClickedAction(engine, { do: 'kill', process: 'capture-b' }, ALONE);
  engine.advance(1.5 * US_PER_S);
  expect(left().map(({ words }) => words)).toEqual([label]);
  const { action } = must(left()[0], 'a repair');
  expect(story.commands[1]).toMatchObject(action);
  expect(performClickedAction(engine, action, ALONE).ok).toBe(true);
  engine.advance(2 * US_PER_S);
  expect(left()).toEqual([]);
});

test('a view that the script has slowed in two clusters gets one button', () => {
  const story = storyOf('ckpt-global-vs-partial');
  const engine = engineAt(story, 3.1 * US_PER_S);
  const left = () => remainingRepairButtons(engine.frame(), engine.doc.commands, story);
  performClickedAction(engine, { do: 'sql', text: 'SELECT * FROM alike' }, ALONE);
  expect(left()).toMatchObject([{ words: 'Restore the speed of alike' }]);
  performClickedAction(engine, must(left()[0], 'a repair').action, ALONE);
  expect(left()).toEqual([]);
});

test('a repair that the script makes just after a click is told', () => {
  const story = changedScenario(FIRST, ['0.5s kill process=store-3', '1.2s restart process=store-3']);
  const engine = engineAt(changedScenario(story, ['1s kill process=store-1']), 1.5 * US_PER_S);
  expect(narrateRun(engine, story).plain).toMatch(/^Store 3 is back/);
});

test.each(['Restart store 3', 'Cancel the operator'])('“%s” ends the wait of a merge', (words) => {
  const engine = engineAt(
    changedScenario(FIRST, ['2s kill process=store-3', '5s splitRegion region=4', '6s mergeRegion region=4']),
    7 * US_PER_S,
  );
  const waiting = () => engine.frame().outcome.notCarriedOut.find(({ state }) => state === 'waiting');
  const ways = repairButtonsForCommand(
    must(waiting(), 'a merge that waits'),
    engine.doc.commands,
    engine.frame(),
  );
  expect(
    engine.act(
      must(
        ways.find((way) => way.words === words),
        words,
      ).action,
    ).ok,
  ).toBe(true);
  engine.advance(10 * US_PER_S);
  expect(waiting()).toBeUndefined();
  expect(actionOf(engine.frame(), 'move')).not.toBeNull();
});

test.each([
  ['a-store-dies', 'changefeed:cf-1'],
  ['mq-consumer', 'process:kafka-1'],
  ['sql-sink', 'process:mysql-1'],
  ['storage-sink', 'process:s3'],
] as const)('slowing the target of %s shows in its lag, and can be reversed', (id, ref) => {
  const story = withLightLoad(storyOf(id, { commands: [] }), 10);
  const engine = engineAt(story, 3 * US_PER_S);
  const take = (label: string) =>
    engine.act(
      must(
        quickButtons(engine, ref).find((each) => each.label === label),
        label,
      ).action,
    ).ok;
  expect(take('Slow down')).toBe(true);
  engine.advance(7 * US_PER_S);
  const { with: own, without } = must(narrateRun(engine, story).experiment, 'an experiment').pair;
  expect(own.lags[0]?.worstUs).toBeGreaterThan((without.lags[0]?.worstUs ?? Infinity) + 400_000);
  expect([take('Speed up'), engine.frame().faults]).toEqual([true, []]);
});

test('a killed client is named once', () => {
  const { plain } = narrateRun(
    engineAt(changedScenario(FIRST, ['2s kill process=client-1']), 4 * US_PER_S),
    FIRST,
  );
  expect(plain).toBe('You killed client-1. No writes are being sent.');
});

test('views that fell behind are told with their worst age', () => {
  const story = storyOf('ckpt-slow-view', { commands: [] });
  const clicks = ['3s continueRun', '3s fault id=f fault=slow-disk process=mv-s3 addUs=1s'];
  const engine = engineAt(changedScenario(story, clicks), 13 * US_PER_S);
  const { plain } = narrateRun(engine, story);
  expect(plain).toMatch(/views fell behind: \w+ became [34]\.\d s stale instead of [12]\.\d s\./);
});

test.each([
  ['partition-az az=az-2', 'isolated AZ 2', 'reconnected AZ 2'],
  ['cut-link from=az:az-1 to=az:az-2', 'partitioned AZ 1 from AZ 2', 'healed the link between AZ 1 and AZ 2'],
  [
    'slow-disk process=r-store-101',
    'slowed the disk of the downstream store',
    'repaired the disk of the downstream store',
  ],
])('the fault %s and its end have verbs of their own', (fault, begun, ended) => {
  const clicks = [`2s fault id=f fault=${fault}`, '2.5s heal id=f'];
  const engine = engineAt(changedScenario(FIRST, clicks), 2.1 * US_PER_S);
  expect(narrateRun(engine, FIRST).plain).toContain(`You ${begun}.`);
  engine.advance(3 * US_PER_S);
  expect(narrateRun(engine, FIRST).plain).toContain(`${ended}.`);
});

test('the checkpoint’s jump and pause after a merge are not told as a cost', () => {
  const story = withTimers(FIRST, 'real');
  const engine = engineAt(changedScenario(story, ['12.2s mergeRegion region=4 target=5']), 16 * US_PER_S);
  expect(narrateRun(engine, story).plain).toMatch(/^You merged Region 4 into 5\. (?!.*(lag|behind|stuck))/);
  expect(engine.frame().outcome.result).toBe('ok');
});
