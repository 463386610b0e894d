// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { LEARNING_PATHS, scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import {
  buildRaftBasicsScene,
  type RaftBasicsSceneInput,
  type RaftBasicsScene,
} from '../../src/ui/scene/scene.ts';
import { runToEndWithoutRule } from '../../src/ui/scene/without-rule.ts';
import { writeProgressAt } from '../../src/ui/scene/writes.ts';
import { writeSlowMotion } from '../../src/ui/narration/slow-motion.ts';
import { createLesson, timedLessonStopsOf } from '../../src/ui/state/lesson.ts';
import { traceKindsFor } from '../../src/ui/subjects/trace-kinds.ts';
import { fetchTraceRecords } from '../../src/ui/subjects/subject.ts';
import { Trace } from './answers/oracle.ts';
import { startEngine } from './broken.ts';

const STORY = must(libraryDoc('one-write'), 'a story');

/** Plays a run forward, and keeps its whole trace. */
function player(run: ScenarioDoc) {
  const [engine, trace] = [engineOf(run), new Trace()];
  engine.observe({ onRecord: (record) => trace.add(record) });
  const kinds = traceKindsFor({ is: 'log', region: 1, line: null });
  const momentAt = async (now: SimTime): Promise<RaftBasicsSceneInput> => {
    engine.advance(now);
    const records = await fetchTraceRecords(
      (filter) => Promise.resolve(engine.trace(filter)),
      now,
      kinds,
      null,
    );
    return { frame: engine.frame(), records, commands: run.commands, now };
  };
  return { trace, momentAt };
}

function stopOf(id: string) {
  const index = LEARNING_PATHS.basics.findIndex(({ stops }) => stops.some((stop) => stop.id === id));
  const run = must(scenarioOfLesson({ design: 'basics', step: index + 1 }), 'a run');
  const lesson = createLesson(run, LEARNING_PATHS.basics[index]?.stops);
  const stop = must(
    timedLessonStopsOf(lesson).find((each) => each.id === id),
    'a stop',
  );
  return { run, stop, showsElection: lesson.stops[0]?.picture?.show === 'election' };
}

/** `3>1` has arrived, `3~1` is on its way, and an `x` marks a receiver that is down. */
function arrowsOf({ exchange }: RaftBasicsScene): string[] {
  return (exchange?.messages ?? []).map(
    ({ from, to, share, isLost }) => `${from}${share < 1 ? '~' : '>'}${to}${isLost ? 'x' : ''}`,
  );
}

const copiesOf = ({ puts }: RaftBasicsScene) =>
  puts.at(-1)?.copies.map((copy) => (copy?.isFresh === true ? 'fresh' : (copy?.state ?? '-')));

test.each([
  [500_100, '- - -', 0, false],
  [501_600, 'disk - -', 1, false],
  [1_300_000, 'disk disk memory', 2, true],
  [2_300_000, 'memory disk disk', 2, true],
  [3_300_000, 'disk memory memory', 1, false],
  [3_450_000, 'disk lost lost', 1, false],
  [5_000_000, 'ignored disk disk', 2, true],
])('at %i µs the scene has the newest write as “%s”', async (at, states, counted, isAnswered) => {
  const { records } = await player(STORY).momentAt(at);
  const put = must(writeProgressAt(records, STORY.commands, [1, 2, 3], at).at(-1), 'a write');
  expect(put.copies.map((copy) => copy?.state ?? '-').join(' ')).toBe(states);
  expect(put.copies.filter((copy) => typeof copy?.savedUs === 'number')).toHaveLength(counted);
  expect([put.isCommitted, put.answeredUs !== null]).toEqual([isAnswered, isAnswered]);
  // The slow motion lasts until a healthy write is answered.
  const slow = writeSlowMotion(STORY.commands).find(({ from }) => from === put.at);
  if (at < 3_000_000) expect(slow?.to).toBeGreaterThan(put.at + (put.answeredUs ?? 0));
});

describe('a stop draws what its sentence says', () => {
  // prettier-ignore
  test.each([
    ['heartbeats', 'leader follower follower', 'disk disk disk', 'heartbeat', '1>2 1>3', 'running yes yes yes'],
    ['timer', 'down follower follower', '- - -', undefined, '', 'disks none none none'],
    ['request', 'down follower candidate', '- - -', 'vote', '3~1x 3~2', 'votes none none yes'],
    ['elected', 'down follower leader', 'missing disk disk', 'vote', '3>1x 3>2 2>3', 'votes none yes yes'],
    ['returned', 'follower follower leader', 'fresh disk disk', { key: 'a', value: '2' }, '3>1', 'disks yes yes yes'],
    ['kill-stores', 'follower follower leader', 'disk disk disk', 'heartbeat', '3>1 3>2', 'running yes yes yes'],
    ['behind', 'leader follower follower', 'disk disk missing', { key: 'a', value: 'second' }, '1~3', 'disks yes yes none'],
    ['refused', 'follower follower candidate', 'disk disk missing', 'vote', '3>1 1~3 3>2 2>3', 'votes no no yes'],
  ])('%s', async (id, roles, copies, says, arrows, count) => {
    const { run, stop } = stopOf(id);
    const scene = buildRaftBasicsScene(await player(run).momentAt(stop.at), true);
    expect(scene.stores.map(({ role }) => role).join(' ')).toBe(roles);
    expect(copiesOf(scene)?.join(' ')).toBe(copies);
    expect(scene.exchange?.says).toEqual(says);
    expect(arrowsOf(scene).join(' ')).toBe(arrows);
    expect([scene.count.of, ...scene.count.dots].join(' ')).toBe(count);
    expect(scene.staleRead).toBeNull();
  });

  test.each([
    ['disk-rule', 'ignored lost lost', '3', ''],
    ['vote-rule', 'ignored ignored missing', 'first', '3>1 1>3 3>2 2>3'],
  ])('%s', async (id, copies, found, arrows) => {
    const { run, stop, showsElection } = stopOf(id);
    const end = await runToEndWithoutRule(startEngine(), run, must(stop.picture?.rule, 'a rule'), stop.at);
    const scene = buildRaftBasicsScene(end, showsElection);
    expect(scene.puts.at(-1)?.answeredUs).toBeGreaterThan(0);
    expect(copiesOf(scene)?.join(' ')).toBe(copies);
    expect(scene.staleRead).toEqual({ key: 'a', value: found });
    expect(arrowsOf(scene).join(' ')).toBe(arrows);
    // With the rule, the same read finds the write.
    expect(buildRaftBasicsScene(await player(run).momentAt(run.untilUs), showsElection).staleRead).toBeNull();
  });
});

test('the shortest timer runs out when it said, and its store asks for votes', async () => {
  const { run, stop } = stopOf('timer');
  const { trace, momentAt } = player(run);
  const { stores } = buildRaftBasicsScene(await momentAt(stop.at), true);
  const [, second = 0, third = 0] = stores.map(({ timer }) => timer?.overdue?.leftUs);
  expect(third).toBeLessThan(second);
  expect(buildRaftBasicsScene(await momentAt(stopOf('request').stop.at), true).stores[2]?.timer?.share).toBe(
    0,
  );
  const asked = trace.all('raft.role-changed').find(({ at }) => at > stop.at);
  expect(asked).toMatchObject({ store: 3, at: stop.at + third });
});

test.each([
  ['request', ['3~1x', '3~2']],
  ['elected', ['2~3']],
  ['returned', ['3~1']],
  ['refused', ['3~1', '3~2', '2~3']],
])('on the way to %s, messages travel in slow motion', async (id, wanted) => {
  const { run, stop } = stopOf(id);
  const { from, to } = must(stop.slowMotion, 'slow motion');
  const { momentAt } = player(run);
  const seen: string[] = [];
  for (let at = from; at < to; at += 100)
    seen.push(...arrowsOf(buildRaftBasicsScene(await momentAt(at), true)));
  expect(seen).toEqual(expect.arrayContaining(wanted));
});

test('whichever stores die and return, every role, vote and refusal is in the trace', async () => {
  const { run, stop } = stopOf('kill-stores');
  const presses = [
    'kill 3',
    'kill 1',
    'kill 2',
    'restart 3',
    'restart 1',
    'restart 2',
    'kill 1',
    'restart 1',
  ];
  const commands = presses.map((press, nth) => ({
    at: stop.at + nth * 2_500_000,
    do: press.startsWith('kill') ? ('kill' as const) : ('restart' as const),
    process: `store-${press.at(-1)}`,
  }));
  const untilUs = stop.at + presses.length * 2_500_000;
  const { trace, momentAt } = player({ ...run, untilUs, commands: [...run.commands, ...commands] });
  const tallies = new Set<string>();
  for (let at = stop.at; at < untilUs; at += 100_000) {
    const scene = buildRaftBasicsScene(await momentAt(at), true);
    const { stores, exchange, count } = scene;
    expect(stores.map(({ role }) => role !== 'down')).toEqual(
      [1, 2, 3].map((id) => trace.isUp(`store-${id}`)),
    );
    expect(stores.find(({ role }) => role === 'leader')?.id).toBe(trace.leaderOf(1));
    expect(copiesOf(scene)).toEqual(['disk', 'disk', 'disk']);
    if (exchange?.says !== 'vote') continue;
    tallies.add(
      count.dots
        .filter((dot) => dot !== 'none')
        .sort()
        .join(),
    );
    for (const { store, refusal, at: decidedAt } of exchange.answers.filter(
      (each) => each.store !== exchange.speaker,
    ))
      expect(trace.all('quorum.answered')).toContainEqual(
        expect.objectContaining({ asker: exchange.speaker, store, reason: refusal, at: decidedAt }),
      );
  }
  expect([...tallies]).toEqual(expect.arrayContaining(['yes', 'yes,yes']));
});
