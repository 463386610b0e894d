import { expect, test } from 'vitest';
import { changedScenario } from '../outcome/testing.ts';
import { engineAt, storyOf } from '../testing.ts';

const S = 1_000_000;

function tracksAfter(commands: string[], to: number) {
  const scenario = changedScenario(storyOf('a-store-dies', { commands: [] }), commands, []);
  return engineAt(scenario, to).tracks({ from: 0, to, columns: 500 });
}

test('a dead store blocks all the Regions whose leader it had, and a dead PD member is shown with the others', () => {
  const { lags, servers } = tracksAfter(['2s kill process=store-3', '4.9s kill process=pd-2'], 5 * S);
  expect(lags[0]?.holds[0]).toMatchObject({ says: ['cause.down', 'store-3'], regions: [3, 6] });
  expect(servers.filter(({ kind }) => kind === 'pd').map(({ process }) => process)).toEqual([
    'pd-1',
    'pd-2',
    'pd-3',
  ]);
});

test('a stuck lock blocks the other Regions on its store, and the lag is abnormal only once it has risen', () => {
  const [lag] = engineAt(storyOf('one-lock-holds-all'), 5 * S).tracks({
    from: 0,
    to: 5 * S,
    columns: 500,
  }).lags;
  expect(lag?.holds[0]).toMatchObject({ blocked: expect.arrayContaining(['via.lock']), regions: [1, 4] });
  // The write is stuck from 2.2 s, but the checkpoint advances until about 2.8 s.
  expect(lag?.holds[0]?.from).toBeLessThan(2.3 * S);
  expect(lag?.spikes[0]?.from).toBeGreaterThan(2.7 * S);
});
