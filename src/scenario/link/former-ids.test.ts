import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { parseWithIdUpgrade } from '../document/parse.ts';
import { upgradeViewpointIds } from './former-ids.ts';
import { NO_VIEWPOINT, type Viewpoint } from './viewpoint.ts';

/** A pasted cluster as 0.10.0 saved it, with stores and Regions named by position. Store 4 is the second store, and the fourth is 7. */
const { parsed, ids } = parseWithIdUpgrade({
  v: 2,
  id: 'imported',
  cluster: {
    stores: [1, 4, 5, 7].map((realId, i) => ({ az: `az-${1 + (i % 3)}`, realId })),
    splitKeys: ['m'],
    regions: [20, 30].map((realId) => ({ realId, voters: [1, 2, 3], leader: 1 })),
  },
  commands: [
    { at: '1s', do: 'kill', process: 'store-2' },
    { at: '2s', do: 'transferLeader', region: 1, store: 3 },
    { at: '3s', do: 'fault', id: 'f', fault: 'cut-link', with: { from: 'store-1', to: 'store-3' } },
    { at: '4s', do: 'removeFailedStores', stores: '2' },
  ],
});

const upgraded = (view: Partial<Viewpoint>) =>
  upgradeViewpointIds(
    { ...NO_VIEWPOINT, ...view },
    must(ids, 'an upgrade'),
    must(parsed.ok ? parsed.value : null, 'a document'),
  );

test.each([
  ['commands.0.process=store-3,store-4', 'commands.0.process=store-5,store-7'],
  ['commands.process=store-3,pd-1', 'commands.process=store-5,pd-1'],
  ['commands[1].region=1,2', 'commands[1].region=20,30'],
  ['commands.1.store=2,3', 'commands.1.store=4,5'],
  ['commands.2.with.to=store-2,store-4', 'commands.2.with.to=store-4,store-7'],
  ['commands.3.stores=3,4', 'commands.3.stores=5,7'],
  ['cluster.regions.1.leader=2,3', 'cluster.regions.1.leader=4,5'],
  ['cluster.regions.0.voters=[1,2,3],[2,3,4]', 'cluster.regions.0.voters=[1,4,5],[4,5,7]'],
  ['commands.1.at=2,3', 'commands.1.at=2,3'],
  ['cluster.replicas=2,3', 'cluster.replicas=2,3'],
])('a trade-off over %s means the same stores and Regions', (former, now) => {
  expect(upgraded({ vary: `--over ${former}` }).vary).toBe(`--over ${now}`);
});

test('so do its shown point, its baseline, a compared run and reclassified commands', () => {
  const flags = (store: number) =>
    `--set 'commands=[{"at":"1s","do":"evictLeader","store":${store}}]' --set commands.0.process=store-${store} --do 'at=5s kill process=store-${store}'`;
  const view = upgraded({
    vary: '--over commands.0.process=store-3,store-4 --against "--set commands.1.store=2"',
    point: 'own:store-4',
    versus: flags(3),
    tries: {
      at: 0,
      after: 0,
      timers: 'real',
      kept: [],
      toggled: [{ at: 1, do: 'kill', process: 'store-2' }],
    },
  });
  expect(view).toMatchObject({
    vary: "--over commands.0.process=store-5,store-7 --against '--set commands.1.store=4'",
    point: 'own:store-7',
    versus: flags(5),
    tries: { toggled: [{ process: 'store-4' }] },
  });
});
