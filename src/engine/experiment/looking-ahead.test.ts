import { expect, test } from 'vitest';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { withTimers } from '../../scenario/document/with-timers.ts';
import { commandAt, engineCoreAdvancedTo, NO_CHANGEFEED, tinyScenario } from '../causes/testing.ts';

/** Tests of the small queries that a copy of the run answers by running ahead. */

const IDLE = tinyScenario(NO_CHANGEFEED);

/** Returns the scenario with `lines` as commands at 100 ms, 200 ms and so on. */
function scripted(scenario: ScenarioDoc, ...lines: string[]): ScenarioDoc {
  return { ...scenario, commands: lines.map((line, i) => commandAt((i + 1) * 100 * MS, line)) };
}

test('the write that is followed is the first put after the moment that reaches the Region', () => {
  const lines = [
    'put key=a value=v',
    'delete key=b',
    'put key=z value=v',
    'put key=c value=v',
    'put key=d value=v',
  ];
  const follower = engineCoreAdvancedTo(
    scripted(withTimers(tinyScenario(), 'watchable'), ...lines),
    0,
  ).followWrite(150 * MS, 1);
  expect([follower.advance(1), follower.followed]).toEqual([false, null]);
  while (!follower.advance(200));
  expect(follower.followed).toMatchObject({
    write: { key: 'c', at: 400 * MS, outcome: 'acked' },
    region: 1,
    checkpointedAt: expect.any(Number),
  });
});

test('without a put nothing is followed', () => {
  const follower = engineCoreAdvancedTo(IDLE, 0).followWrite(0, 1);
  expect([follower.advance(Infinity), follower.followed]).toEqual([true, null]);
});

test('a merge freezes its source Region, and no other', () => {
  const engine = engineCoreAdvancedTo(
    { ...scripted(IDLE, 'mergeRegion region=1'), untilUs: 3 * S },
    100 * MS,
  );
  const [source, target] = [engine.freezesAt(1), engine.freezesAt(2)];
  const frozen: number[] = [];
  engine.observe({
    onRecord: ({ at, event }) => {
      if (event.kind === 'region.merge-prepared') frozen.push(at);
    },
  });
  engine.advance(3 * S);
  expect([source, target]).toEqual([frozen[0], null]);
});

test('a merge that begins later than an election timeout is not waited for', () => {
  const scenario = withTimers(IDLE, 'watchable');
  const timeoutUs = scenario.config.raft.electionTicks * scenario.config.raft.tickUs;
  const isFound = (at: number) =>
    engineCoreAdvancedTo({ ...scenario, commands: [commandAt(at, 'mergeRegion region=1')] }, 0).freezesAt(
      1,
    ) !== null;
  expect([isFound(timeoutUs / 2), isFound(timeoutUs + 100 * MS)]).toEqual([true, false]);
});

test('captions are known as far as the copy has come, and for good once all have come', () => {
  const beats = [{ id: 'b', caption: '', on: { kind: 'process.paused', nth: 1 } }] as const;
  const finder = engineCoreAdvancedTo(
    { ...IDLE, commands: [commandAt(500 * MS, 'pause process=store-3')], beats },
    0,
  ).findCaptions();
  expect(finder.advance(0, 200 * MS, Infinity)).toEqual({ at: [null], reached: 200 * MS });
  expect(finder.advance(0, 100 * MS, Infinity).reached).toBe(200 * MS);
  // After a seek, a new copy begins at the playhead.
  expect(finder.advance(400 * MS, 0, Infinity).reached).toBe(400 * MS - 1);
  expect(finder.advance(400 * MS, S, Infinity)).toEqual({ at: [500 * MS], reached: Infinity });
});
