// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { reduceToLayout, customTimersOf } from '../../src/scenario/layouts/layout.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { refTo } from '../../src/ui/base/refs.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { say } from '../../src/ui/strings/index.ts';
import { quickButtons } from '../offers.ts';
import { engineOf } from './moment.ts';

/** A story at a moment, with clicks in place of the rest of its script. */
function momentOf(id: string, seconds: number, first: string, ...clicks: string[]) {
  const story = storyOf(id);
  const from = Number.parseFloat(first);
  const commands = story.commands.filter(({ at }) => at < from * US_PER_S);
  const engine = engineOf(
    changedScenario({ ...story, commands }, [`${from}s continueRun`, first, ...clicks]),
  );
  engine.advance(seconds * US_PER_S, Infinity, true);
  return { engine, frame: engine.frame(), tell: () => narrateRun(engine, story) };
}

test('a checkpoint that is still at the start is as old as the run, in the bar, the chart and the table', () => {
  const { engine, frame } = momentOf('ddl-lost-alter', 5.5, '1.03s kill process=pd-1');
  expect(frame.outcome.delivery[0]?.lagMs).toBe(5_500);
  expect(engine.summary(0, engine.at).figures).toMatchObject({ lagMs: 5_500, worstLagMs: 5_500 });
  expect(engine.journal(0, engine.at).lags[0]?.points[0]).toEqual({ at: 0, us: 0 });
});

test('the wait for the first checkpoint is no peak of the lag', () => {
  const engine = engineOf(storyOf('ckpt-global-vs-partial'));
  engine.advance(12 * US_PER_S);
  const { lagPeak, figures } = engine.summary(0, engine.at);
  expect(lagPeak).toBeNull();
  expect(figures.worstLagMs).toBeLessThan(1_000);
});

test('an outage does not begin before the kill', () => {
  const { frame } = momentOf('a-store-dies', 13, '11.53s kill process=store-2');
  const starts = frame.outcome.service.gaps.flatMap(({ fromMs }) => (fromMs > 11_000 ? fromMs : []));
  expect(starts[0]).toBeGreaterThan(11_525);
});

test('without a syncpoint undo has no figure, and a lost store offers no restart', () => {
  const { engine } = momentOf('dr-undo', 2, '1.6s disaster');
  expect(engine.summary(0, engine.at).figures).toMatchObject({ atRiskMs: null, rpoMs: null });
  expect(quickButtons(engine, refTo.store(3)).map(({ action }) => action.do)).not.toContain('restart');
});

test('learners have no vote, and a bill does not outlive the writes', () => {
  const { engine, tell } = momentOf('fr-vs-leader', 0.5, '0.5s kill process=store-1');
  while (engine.frame().regions[0]?.leader === 0) engine.advance(engine.at + 100_000);
  expect(tell().plain).toContain('got two of three votes');
  expect(momentOf('fr-vs-leader', 2, '0.5s kill process=client-1').frame.replication).toBeNull();
});

test('a move does not borrow the steps of an earlier death', () => {
  const { steps } = momentOf(
    'capture-joins',
    12,
    '8.39s moveSpan changefeed=cf-1 key=t1_r0 to=capture-c',
  ).tell();
  expect(steps.map(({ words }) => words)).not.toContain(say.story.steps.leaseRunsOut);
});

test('without PD no step promises that the writes go on', () => {
  const { steps } = momentOf('slow-capture', 2.4, '2s killAz az=az-1').tell();
  expect(steps.map(({ words }) => words)).not.toContain(say.story.steps.writesGoOn);
});

test('a transfer that hangs is listed, and keeps its cause when PD gives up', () => {
  const { frame } = momentOf('old-term-entry', 8, '4.96s transferLeader region=1 store=2');
  expect(frame.outcome.notCarriedOut.map(({ atMs }) => atMs)).toContain(4_960);
  expect(momentOf('hlc-transfer', 9.82, '3.2s transferLeader region=2 store=1').tell().plain).toMatch(
    /PD gave up: timed out, because there is a network partition between /,
  );
});

test('downstream has the name that the stage gives it, and a speed is no odd fraction', () => {
  expect(momentOf('a-store-dies', 2.2, '2s pause process=r-store-101').tell().plain).toMatch(
    /^You paused the downstream store\./,
  );
  expect([0.3, 0.25].map(say.story.transport.at)).toEqual(['0.3× speed', '¼ speed']);
});

test('a layout names the timers that are not production’s', () => {
  const timersWith = (...set: string[]) => {
    const layout = reduceToLayout(changedScenario(withTimers(storyOf('first-light'), 'real'), [], set));
    return customTimersOf(must(layout.ok ? layout.value : null, 'a layout'));
  };
  expect(timersWith()).toEqual([]);
  expect(timersWith('config.raft.tickUs=100ms', 'config.raft.leaderLeaseUs=900ms')[0]).toMatch(
    /^config\.raft\.tickUs=100/,
  );
});

test('a transfer by the script is not told as an election after a click', () => {
  const story = changedScenario(storyOf('a-store-dies', { commands: [] }), [
    '2.3s transferLeader region=4 store=2',
  ]);
  const engine = engineOf(changedScenario(story, ['2s kill process=capture-b']));
  engine.advance(2.5 * US_PER_S);
  expect(narrateRun(engine, story).plain).toBe(
    'You killed capture B. Its spans are stalled until its lease expires.',
  );
});
