// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';

test('the agent’s lesson stops on the real messages, whose ranges agree with the replicas’ logs', () => {
  const run = must(scenarioOfLesson({ design: 'follower-replication', step: 2 }), 'a step');
  const engine = engineOf(run, true);
  const stopAt = (id: string) => {
    const { on } = must(
      run.beats.find((beat) => beat.id === id),
      id,
    );
    engine.advance('at' in on ? on.at : 0);
    const { replication, peers } = engine.frame();
    const lastOf = (store: number) =>
      must(
        peers.find((peer) => peer.store === store),
        'a replica',
      ).last;
    const { zones, messages, reads } = must(replication?.relaying, 'the relaying');
    return { zones, reads, lastOf, to: (store: number) => messages.filter(({ to }) => to === store) };
  };
  expect(stopAt('table').zones.map(({ stores }) => stores)).toEqual([
    [1, 4],
    [2, 5],
    [3, 6],
  ]);

  const broadcast = stopAt('broadcast');
  const entry = { first: broadcast.lastOf(2) + 1, last: broadcast.lastOf(1) };
  expect(broadcast.to(2)).toContainEqual({
    from: 1,
    to: 2,
    isBroadcast: true,
    ...entry,
    ranges: [{ store: 5, ...entry }],
  });
  expect(stopAt('append').to(5)).toMatchObject([{ from: 2, isBroadcast: false, ...entry }]);

  const behind = stopAt('behind');
  const first = behind.lastOf(5) + 1;
  expect(behind.to(2).flatMap(({ ranges }) => ranges)).toMatchObject([{ store: 5, first }]);
  expect(stopAt('disk').reads).toMatchObject([{ store: 2, first }]);
  expect(stopAt('caught-up').to(5)).toMatchObject([{ from: 2, first }]);
});
