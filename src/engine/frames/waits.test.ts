// @module-tag long

import { expect, test } from 'vitest';
import type { Frame } from '../../model/frame.ts';
import { engineAt, engineOf, FULL_CLUSTER_SCENARIO, storyOf } from '../testing.ts';

const MS = 1_000;

function frameAt(id: string, ms: number): Frame {
  const engine = engineOf(storyOf(id), false);
  engine.advance(ms * MS);
  return engine.frame();
}

test('a healthy cluster waits for nothing, also while it starts', () => {
  const engine = engineOf(FULL_CLUSTER_SCENARIO, false);
  for (let at = 0; at < 3_000 * MS; at += at < 20 * MS ? MS : 37 * MS) {
    engine.advance(at);
    const { timers, rounds } = engine.frame();
    expect([...timers, ...rounds], `at ${at}`).toEqual([]);
  }
});

test.each([
  [
    'forgotten-lease',
    5_600,
    ['lease store-1 347', 'election store-2 673', 'election store-3 648', 'vote-ban store-3 520'],
  ],
  ['lost-lease', 4_800, ['session etcd-1 203', 'session capture-b 203']],
  ['half-committed', 4_500, ['lock store-1 1100', 'lock store-2 1100']],
])('the timers of %s at %i ms', (id, ms, expected) => {
  const sentences = frameAt(id, ms).timers.map(
    ({ what, owner, leftUs }) => `${what} ${owner} ${Math.round(leftUs / MS)}`,
  );
  expect(sentences).toEqual(expected);
});

test('the shortest election timer runs out at the moment that it names', () => {
  const engine = engineAt(storyOf('a-store-dies'), 4_500 * MS);
  const endsAt = engine.at + Math.min(...engine.frame().timers.map(({ leftUs }) => leftUs));
  engine.advance(endsAt - 1);
  expect(engine.frame().rounds).toEqual([]);
  engine.advance(endsAt);
  expect(engine.frame().rounds).toMatchObject([{ what: 'pre-vote', region: 6, asker: 1, ended: null }]);
  engine.advance(endsAt + 10 * MS);
  expect(engine.frame().rounds).toMatchObject([{ what: 'vote', region: 6, term: 7, ended: { isWon: true } }]);
});

// A question mark means that the asking replica has not received that answer.
test.each([
  ['incomplete-log', 3_200, 'vote at 3: 1 log?, 2 log, 3 yes'],
  ['lonely-candidate', 6_000, 'pre-vote at 3: 3 yes'],
  ['forgotten-lease', 4_500, 'pre-vote at 2: 2 yes, 3 hears-leader?'],
  ['forgotten-lease', 5_600, 'pre-vote at 2: 2 yes, 3 vote-ban?'],
  ['deposed-reader', 8_300, 'read at 1: 1 yes'],
  ['stuck-quorum', 6_000, 'check-leader at 1: 1 yes, 2 epoch, 4 yes'],
  ['ack-before-disk', 3_300, 'commit at 1: 1 yes'],
  ['old-term-entry', 6_300, 'commit at 1: 1 yes, 2 yes'],
  ['merge-rollback-minority', 4_200, 'rollback at 2: 2 yes'],
])('%s at %i ms counts %s', (id, ms, expected) => {
  const sentences = frameAt(id, ms).rounds.map(({ what, asker, answers }) => {
    const each = answers.map(
      ({ store, refusal, isCounted }) => `${store} ${refusal ?? 'yes'}${isCounted ? '' : '?'}`,
    );
    return `${what} at ${asker}: ${each.join(', ')}`;
  });
  expect(sentences).toContain(expected);
});

test.each([
  ['incomplete-log', 3_200],
  ['stuck-quorum', 6_000],
  ['half-committed', 4_500],
])('a seek in %s gives the rows of a straight run', (id, ms) => {
  const engine = engineAt(storyOf(id), 8_000 * MS);
  engine.seek(ms * MS);
  const { timers, rounds } = frameAt(id, ms);
  expect(engine.frame()).toMatchObject({ timers, rounds });
});

test('a replica that has not applied a split shows its own range', () => {
  const engine = engineAt(FULL_CLUSTER_SCENARIO, 1_000 * MS);
  const before = engine.frame().regions.find(({ id }) => id === 1);
  engine.act({ do: 'kill', process: 'store-3' });
  engine.act({ do: 'splitRegion', region: 1, key: 'c' });
  engine.advance(1_500 * MS);
  const behind = engine.frame().peers.filter(({ own }) => own !== undefined);
  expect(behind).toMatchObject([
    { store: 3, own: { startKey: before?.startKey, endKey: before?.endKey, version: before?.version } },
  ]);
});

test('a vote that is refused is marked among the delivered messages', () => {
  const refused = engineAt(storyOf('incomplete-log'), 3_200 * MS)
    .delivered(3_000 * MS, 1)
    .filter((row) => row.refused);
  expect(refused).toMatchObject([{ from: 'store-2', to: 'store-3', label: 'vote reply' }]);
});
