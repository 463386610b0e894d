import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { timersText } from '../../model/timers.ts';
import { libraryDoc, libraryList } from '../library/index.ts';
import { decodeLink, encodeLink } from '../link/codec.ts';
import { storyShowsRule } from '../rules/index.ts';
import type { ScenarioDoc } from './document.ts';
import { LIMITS } from './limits.ts';
import { parseScenario } from './parse.ts';
import { omitDefaults } from './omit-defaults.ts';
import { timersInUseOf, timersReport } from './timers.ts';
import type { VariantChanges } from './variant.ts';
import { NO_VARIANT_CHANGES, applyVariantChanges } from './variant.ts';
import { scaleTimeToTimers, withTimers } from './with-timers.ts';
import { STORY_PRODUCTION_CONFIG } from '../library/story.ts';

const storyOf = (id: string) => must(libraryDoc(id), id);
const STORIES = libraryList().map(({ id }) => storyOf(id));
const FIRST = storyOf('a-store-dies');

function changed(scenario: ScenarioDoc, changes: Partial<VariantChanges>): ScenarioDoc {
  const result = applyVariantChanges(scenario, { ...NO_VARIANT_CHANGES, ...changes });
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

const reread = (scenario: ScenarioDoc) => parseScenario(omitDefaults(scenario));

test('production timers bring the real settings and a script ten times as long', () => {
  const real = withTimers(FIRST, 'real');
  expect(real.config).toEqual(STORY_PRODUCTION_CONFIG);
  expect(real.commands.map(({ at }) => at)).toEqual([37.5 * US_PER_S, 70 * US_PER_S]);
  expect(real).toMatchObject({ untilUs: 1_200 * US_PER_S, rate: 2.5, cluster: FIRST.cluster });
  expect(real.workload).toEqual([{ ...FIRST.workload[0], endAtUs: 1_100 * US_PER_S }]);
  expect(scaleTimeToTimers(FIRST, 'real', 4_600_000)).toBe(46 * US_PER_S);
  expect(scaleTimeToTimers(real, 'watchable', 46 * US_PER_S)).toBe(4_600_000);
});

test('every story is a valid document on production timers, and comes back as it was', () => {
  for (const story of STORIES) {
    const real = withTimers(story, 'real');
    expect(timersInUseOf(story).timers, story.id).toBe('watchable');
    expect(timersInUseOf(real).timers, story.id).toBe('real');
    expect(reread(real), story.id).toEqual({ ok: true, value: real });
    expect(withTimers(real, 'watchable'), story.id).toStrictEqual(story);
  }
});

test('a link carries a stretched story', async () => {
  const real = withTimers(storyOf('first-light'), 'real');
  const link = await encodeLink(real);
  expect(link.ok && (await decodeLink(link.value))).toMatchObject({ ok: true, value: { doc: real } });
});

test('the timers that a scenario has change nothing', () => {
  expect(withTimers(FIRST, 'watchable')).toBe(FIRST);
  expect(scaleTimeToTimers(FIRST, 'watchable', 5)).toBe(5);
});

test('an imported cluster keeps its own timers', () => {
  const regions = [{ voters: [1, 2, 3], leader: 1, mib: 1, keys: 1, realId: 7 }] as const;
  const imported = { ...FIRST, cluster: { ...FIRST.cluster, splitKeys: [], regions } };
  expect(timersInUseOf(imported).canSwitch).toBe(false);
  expect(withTimers(imported, 'real')).toBe(imported);
  expect(scaleTimeToTimers(imported, 'real', 5)).toBe(5);
});

test('a store’s own limits are scaled as the limit of all stores is', () => {
  const own = changed(FIRST, { set: ['cluster.stores[0].limits={"removePeer":7}'] });
  expect(withTimers(own, 'real').cluster.stores[0]?.limits).toEqual({ removePeer: 0.7 });
});

test('a timer of the scenario’s own is stretched and counted, and a latency is neither', () => {
  const own = changed(FIRST, {
    set: ['config.raft.tickUs=200ms', 'config.pd.storeLimitPerMinute=600', 'config.net.crossAzUs=20ms'],
  });
  const real = withTimers(own, 'real');
  expect(real.config).toMatchObject({
    raft: { tickUs: 2 * US_PER_S },
    pd: { storeLimitPerMinute: 60 },
    net: { crossAzUs: 20 * US_PER_MS },
  });
  expect(timersInUseOf(real).changes).toEqual(['config.raft.tickUs', 'config.pd.storeLimitPerMinute']);
  expect([FIRST, own, real].map((each) => timersText(timersReport(each)))).toEqual([
    'shortened',
    'shortened, with 2 changes',
    'production, with 2 changes',
  ]);
});

test.each([
  ['fault id=f fault=slow-disk process=store-1 addUs=300ms', { with: { addUs: 3 * US_PER_S } }],
  ['fault id=f fault=clock-skew process=pd-1 offsetUs=-2s', { with: { offsetUs: -20 * US_PER_S } }],
  ['delayMessage message=7 byUs=50ms', { message: 7, byUs: 500 * US_PER_MS }],
  ['rollingRestart downUs=1h', { downUs: LIMITS.untilUs }],
  ['put key=a value=b ttl=2s', { ttl: 20 }],
  ['createChangefeed changefeed=late startTs=500ms', { startTs: 5 * US_PER_S }],
  ['createChangefeed changefeed=late startTs=beginning', { startTs: 'beginning' }],
  ['pdConfig name=max-store-down-time value=1500ms', { value: '15s' }],
  ['storeConfig name=cdc.min-ts-interval value=100ms', { value: '500ms' }],
  ['storeConfig name=cdc.sink-memory-quota value=1MB', { value: '1MB' }],
  ['pdConfig name=max-replicas value=5', { value: '5' }],
])('the durations in `%s` are stretched', (action, fields) => {
  const real = withTimers(changed({ ...FIRST, commands: [] }, { do: [`at=1s ${action}`] }), 'real');
  expect(real.commands).toMatchObject([{ at: 10 * US_PER_S, ...fields }]);
  expect(reread(real).ok).toBe(true);
});

test('nothing is stretched beyond its limit', () => {
  const long = changed(FIRST, { set: ['untilUs=30m', 'rate=500'], do: ['at=20m kill process=store-1'] });
  const real = withTimers(long, 'real');
  expect(real).toMatchObject({ untilUs: LIMITS.untilUs, rate: LIMITS.rate });
  expect(real.commands.at(-1)?.at).toBe(LIMITS.untilUs);
  expect(reread(real).ok).toBe(true);
});

test('shrinking keeps a document valid, and gives an end to a load that had one', () => {
  const tight = changed(withTimers(FIRST, 'real'), {
    set: [
      'config.raft.tickUs=1000004us',
      'config.raft.leaderLeaseUs=10000039us',
      'config.client.backoffCapUs=2ms',
      'workload.endAtUs=1us',
    ],
  });
  const fast = withTimers(tight, 'watchable');
  expect(reread(fast)).toEqual({ ok: true, value: fast });
  expect(fast.workload).toMatchObject([{ endAtUs: 1 }]);
});

test('the stories of rules stage a race', () => {
  expect(['h1-transfer-without-flush', 'a-store-dies', ''].map(storyShowsRule)).toEqual([true, false, false]);
});
