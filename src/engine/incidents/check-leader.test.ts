// @module-tag long

import { describe, expect, test } from 'vitest';
import { replayIncident } from './testing.ts';

describe('a Region without a majority for CheckLeader, on production timers', () => {
  /** Store 1 leads both Regions. Region 1 is on stores 1, 2 and 3, Region 2 on 1, 4 and 5. */
  const run = (script: readonly string[], seconds = 9) => {
    const { engine, all } = replayIncident({
      seconds,
      script,
      realClocks: true,
      cluster: {
        stores: [1, 2, 3, 2, 3].map((n) => ({ az: `az-${n}` })),
        splitKeys: ['m'],
        regions: [
          { voters: [1, 2, 3], leader: 1 },
          { voters: [1, 4, 5], leader: 1 },
        ],
        captures: [{ az: 'az-1' }],
        recovery: { az: 'az-3' },
        changefeeds: [{ id: 'cf-1' }],
      },
      workload: [
        { kind: 'ranges', id: 'load', threads: 1, thinkUs: '100ms', ranges: [{ from: 'a', puts: 1 }] },
      ],
    });
    const published = all('cdc.resolved', 2).filter(({ regions }) => regions.includes(1));
    const longestGap = Math.max(...published.map(({ s }, i) => s - (published[i - 1]?.s ?? s)));
    expect(engine.violations).toEqual([]);
    return { all, published, longestGap };
  };

  test('does not delay the others where the stores are down, since the calls fail', () => {
    const { published, longestGap } = run(['2.5s kill process=store-4', '2.5s kill process=store-5']);
    expect(published).toHaveLength(7);
    expect(longestGap).toBeLessThan(1.1);
  });

  test('nor where every store has answered, but refuses', () => {
    const { all, published, longestGap } = run([
      '2.2s fault id=a fault=stall-lane process=store-4 lane=apply',
      '2.2s fault id=b fault=stall-lane process=store-5 lane=apply',
      '2.5s splitRegion region=2 key=t',
    ]);
    expect(all('quorum.answered').map(({ reason }) => reason)).toContain('epoch');
    expect(published).toHaveLength(7);
    expect(longestGap).toBeLessThan(1.1);
  });

  test('delays them by the time-out where the stores are frozen, which is no violation', () => {
    expect(run(['2.5s pause process=store-4', '2.5s pause process=store-5']).longestGap).toBeCloseTo(6, 1);
  });

  // The CheckLeader round begins at 3 s, one second after the previous one.
  test.each([
    [4.4, 2.4],
    [8.5, 4],
  ])('delays them until a cut heals at %d s, or its connection breaks', (healedAt, gap) => {
    const script = [4, 5].flatMap((n) => [
      `2.9s fault id=n${n} fault=cut-link from=store-1 to=store-${n}`,
      `${healedAt}s heal id=n${n}`,
    ]);
    expect(run(script).longestGap).toBeCloseTo(gap, 1);
  });
});
