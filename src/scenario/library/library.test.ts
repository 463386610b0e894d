import { describe, expect, test } from 'vitest';
import type { ScenarioDoc } from '../document/document.ts';
import { libraryDoc, libraryList } from './index.ts';

const stories = libraryList().map((entry) => [entry.id, libraryDoc(entry.id) as ScenarioDoc] as const);

test('the ids that links rely on are there, first-light first', () => {
  expect(stories[0]?.[0]).toBe('first-light');
  const ids = stories.map(([id]) => id);
  expect(new Set(ids).size).toBe(ids.length);
  for (const id of [
    'first-light',
    'resolved-ts',
    'rawkv-case-1',
    'rawkv-case-2-between',
    'rawkv-case-2-after',
    'rawkv-case-3-1-split',
    'rawkv-case-3-2-merge',
    'rawkv-case-3-3-transfer',
  ])
    expect(ids).toContain(id);
  expect(libraryDoc('no-such-story')).toBeNull();
});

describe.each(stories)('%s', (_, scenario) => {
  test('says what it shows', () => {
    expect(scenario.title.length).toBeGreaterThan(5);
    expect(scenario.shows.length).toBeGreaterThan(40);
  });

  test('keeps the ratios that the protocols depend on', () => {
    const { raft, causalTs, ticdc } = scenario.config;
    expect(raft.leaderLeaseUs).toBe(raft.tickUs * raft.electionTicks * 0.9);
    // A story may switch the safe interval off, to show what the stores do by themselves.
    if (ticdc.safeIntervalUs > 0) expect(ticdc.safeIntervalUs).toBeGreaterThanOrEqual(causalTs.allocAheadUs);
    expect(ticdc.sessionTtlUs).toBeGreaterThanOrEqual(10 * ticdc.ownerTickUs);
  });

  test('has captions in the order of their moments', () => {
    const moments = scenario.beats.flatMap((beat) => ('at' in beat.on ? [beat.on.at] : []));
    expect(moments).toEqual([...moments].sort((a, b) => a - b));
    expect(scenario.beats.length).toBeGreaterThan(2);
  });
});

describe('the matrix', () => {
  const matrix = stories.filter(([id]) => id.startsWith('rawkv-case-')).map(([, scenario]) => scenario);

  test('puts every key twice with one counter workload and ends when all has arrived', () => {
    for (const scenario of matrix) {
      expect(scenario.workload.map((entry) => entry.kind)).toEqual(['counter']);
      expect(scenario.stopWhenDrained).toBe(true);
      expect(scenario.cluster.captures).toHaveLength(1);
      expect(scenario.cluster.recovery).toMatchObject({ stores: 1, replicas: 1 });
      expect(scenario.cluster.changefeeds).toHaveLength(1);
    }
  });

  test('has one store in cases 1 and 2 and three in case 3', () => {
    for (const scenario of matrix) {
      const wide = scenario.id.startsWith('rawkv-case-3');
      expect([scenario.cluster.stores.length, scenario.cluster.replicas]).toEqual(wide ? [3, 3] : [1, 1]);
      expect(scenario.churn.length > 0).toBe(wide);
    }
  });

  test('creates the changefeed at the right moment whatever the size', () => {
    const after = Object.fromEntries(
      matrix.map((scenario) => [scenario.id, scenario.cluster.changefeeds[0]?.after]),
    );
    expect(after).toMatchObject({
      'rawkv-case-1': undefined,
      'rawkv-case-2-between': 'first-puts',
      'rawkv-case-2-after': 'workload',
    });
    const between = libraryDoc('rawkv-case-2-between') as ScenarioDoc;
    const [workload] = between.workload;
    const [changefeed] = between.cluster.changefeeds;
    expect(workload?.kind === 'counter' ? workload.pauseBetweenUs : 0).toBeGreaterThan(
      changefeed?.atUs ?? Infinity,
    );
  });

  test('churns for longer than any load lasts', () => {
    for (const scenario of matrix)
      for (const churn of scenario.churn)
        expect(churn.everyUs * churn.count).toBeGreaterThan(scenario.untilUs / 2);
  });
});
