// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { US_PER_S } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { engineOf } from '../testing.ts';

function storyAt(id: string, seconds: number) {
  const engine = engineOf(must(libraryDoc(id), 'the story'), true);
  const at = (s: number) => {
    engine.seek(s * US_PER_S);
    const { readers, replicas } = must(engine.frame().reads, 'reads');
    const histories = engine.journal(0, engine.at).readers ?? [];
    return {
      reader: (name: string) =>
        must(
          readers.find((row) => row.id === name),
          name,
        ),
      history: (name: string) =>
        must(
          histories.find((row) => row.id === name),
          name,
        ),
      replica: (region: number, store: number) =>
        must(
          replicas.find((row) => row.region === region && row.store === store),
          'a replica',
        ),
      replicas,
    };
  };
  return { engine, at, ...at(seconds) };
}

test('a healthy run has the way of each read, and nothing holds a safe ts', () => {
  const { reader, history, replicas } = storyAt('reads-three-ways', 8);
  expect(['leader', 'nearest', 'stale'].map((id) => reader(id).ended.at(-1))).toMatchObject([
    { way: 'lease', store: 1, region: 1, trouble: null },
    { way: 'follower', store: 3, region: 2, trouble: null },
    { way: 'stale', store: 3, region: 3, trouble: null },
  ]);
  expect(replicas.filter(({ heldBy }) => heldBy !== null)).toEqual([]);
  const bill = (id: string) => history(id).rates?.usdPerMonth ?? NaN;
  expect(bill('leader')).toBeGreaterThan(20 * bill('nearest'));
  expect(history('leader').silences).toEqual([]);
});

describe('a zone that is cut off', () => {
  const story = storyAt('reads-zone-cut', 0);

  test('has readers that wait, and replicas without word from their leaders', () => {
    const { reader, replica, history } = story.at(8.6);
    expect(reader('leader').open).toMatchObject({ stampedAt: null, until: null });
    expect(reader('leader').silentSince).toSatisfy(
      (at: number) => at > 5.8 * US_PER_S && at < 6.3 * US_PER_S,
    );
    expect(history('leader').rates?.answeredPerS).toBe(0);
    expect([replica(1, 1).heldBy, replica(1, 3).heldBy]).toEqual([null, ['held.no-word-from-leader']]);
    expect(history('stale').safeAges.at(-1)?.us).toBeGreaterThan(3 * US_PER_S);
  });

  test('falls back to the leaders until it has applied what it missed', () => {
    const { reader, replica } = story.at(14.2);
    expect(replica(1, 3).heldBy?.[0]).toBe('held.index-not-applied');
    expect(reader('stale').ended.at(-1)).toMatchObject({ refusedBy: 3, store: 1, way: 'lease' });
    expect(
      story.engine
        .inspect('peer:1@3')
        ?.facts.map(({ value }) => value)
        .join(),
    ).toContain('the apply worker on store-3 is stalled');
  });

  test('keeps its silences, and forgets them with the future that had them', () => {
    const [silence] = story.at(15.5).history('leader').silences;
    expect((silence?.to ?? 0) - (silence?.from ?? 0)).toBeGreaterThan(6 * US_PER_S);
    story.at(6.05);
    expect(story.engine.act({ do: 'heal', id: 'cut' }).ok).toBe(true);
    const { silences, reads } = story.at(11).history('leader');
    expect(silences.filter(({ from, to }) => to - from > 3 * US_PER_S)).toEqual([]);
    expect(reads.filter(({ at }) => at > 10 * US_PER_S).length).toBeGreaterThan(3);
  });
});

test('a follower is held by the lock that holds its leader, in that Region only', () => {
  const { replica } = storyAt('reads-lock-holds-safe-ts', 4.9);
  expect(replica(2, 3).heldBy).toMatchObject({ 0: 'held.transaction-lock', 2: 't1_r1' });
  expect(replica(1, 3).heldBy).toBeNull();
});

test('reads that fail count as silence, however fast they end', () => {
  const { reader } = storyAt('reads-too-old', 8);
  const { silentSince, ended, gcSafePoint } = reader('far');
  expect(silentSince).toBeLessThan(6.3 * US_PER_S);
  expect(ended.at(-1)?.trouble?.[0]).toBe('failure.gc-too-early');
  expect(gcSafePoint).not.toBe(TS_ZERO);
});
