// @module-tag long

import { expect, test } from 'vitest';
import { storyOf } from '../../src/engine/testing.ts';
import { triesComparison } from '../../src/headless/tries.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { parseTry } from '../../src/scenario/actions/parse-try.ts';
import { incidentOn, type IncidentName } from './incidents.ts';

/** Compares the remedies `texts` for an incident. `order` lists each remedy's name and whether it recovers, best first. */

async function ranked(name: IncidentName, ...texts: string[]) {
  const { scenario, at } = incidentOn(name);
  const tries = texts.map((text) => orThrow(parseTry(text, at)));
  const { report } = orThrow(await triesComparison({ scenario, at, tries, until: null, base: null }));
  return { ...report, order: report.tries.map((each) => [each.name, each.recoveredAfterMs !== null]) };
}

test('removing the changefeed or the load is no recovery, and an outage counts against a quicker one', async () => {
  const texts = [
    'kill process=store-3',
    'removeChangefeed changefeed=cf-1',
    'setLoad times=0',
    'kill process=capture-b',
  ];
  const { order, tries, verdict } = await ranked('cut link', ...texts);
  expect(order.slice(0, 3)).toEqual([
    [texts[3], true],
    [texts[0], true],
    ['Do nothing', false],
  ]);
  expect(order.slice(3).map(([, recovers]) => recovers)).toEqual([false, false]);
  expect(tries[1]?.recoveredAfterMs).toBeLessThan(tries[0]?.recoveredAfterMs ?? 0);
  expect(verdict).toMatch(/^“kill process=capture-b” is best: .* Side effects: capture-b stays down\./);
});

test('a slow disk is not usual, although the lag looks so', async () => {
  expect((await ranked('slow disk', 'evictLeader store=2')).order).toEqual([
    ['evictLeader store=2', true],
    ['Do nothing', false],
  ]);
});

test('a dead store has not recovered before its lag has had time to grow, and a restart beats waiting only in its replicas', async () => {
  const { tries, verdict } = await ranked('dead store', 'restart process=store-2', 'deleteStore store=2');
  expect(tries[0]?.name).toBe('restart process=store-2');
  expect(tries[1]).toMatchObject({
    name: 'Do nothing',
    wholeAfterMs: null,
    recoveredAfterMs: expect.toSatisfy((ms: number) => ms > 1_000) as unknown,
  });
  expect(verdict).toMatch(
    /^For writes and lag, no mitigation beats waiting.* With “restart.* still under-replicated/,
  );
  expect(tries.at(-1)?.notCarriedOut).toMatch(/would leave 2 stores/);
});

test('a sink that follows with a growing backlog has not recovered', async () => {
  const { order } = await ranked('slow sink', 'addCapture az=az-1', 'splitSpans changefeed=cf-1');
  expect(order).toEqual([
    ['splitSpans changefeed=cf-1', true],
    ['Do nothing', false],
    ['addCapture az=az-1', false],
  ]);
});

test('a bulk load before the trouble does not count as the usual rate', async () => {
  const { tries } = await ranked('starved scan', 'pauseChangefeed changefeed=cf-new');
  expect(tries[0]?.recoveredAfterMs).toBeLessThan(2_000);
  expect(tries[0]?.prices).toEqual([{ is: 'stopped', changefeed: 'cf-new' }]);
});

test('an earlier repair wins when nothing else differs', async () => {
  const at = 4_000_000;
  const tries = [orThrow(parseTry('pdConfig name=max-store-down-time value=1s', at))];
  const { config } = storyOf('store-lost');
  const scenario = storyOf('store-lost', {
    config: { ...config, pd: { ...config.pd, maxStoreDownUs: 5_500_000 } },
  });
  const plan = { scenario, at, tries, until: 8_000_000, base: null };
  const { report, columns } = orThrow(await triesComparison(plan));
  expect(columns).toContain('Time to full replication');
  expect(report.best).toBe(1);
  // Store 3 died at 1.5 s, so PD declares it down at 7 s. With a limit of 1 s, the repair waits only for the leaders' reports at 5 s.
  expect(report.tries.map(({ wholeAfterMs }) => Math.floor((wholeAfterMs ?? Infinity) / 750))).toEqual([
    1, 4,
  ]);
  expect(report.verdict).toMatch(
    /With “pdConfig.*”, all Regions are fully replicated after .* max-store-down-time is set to 1s/,
  );
});
