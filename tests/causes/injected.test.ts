// @module-tag long

import { afterAll, describe, expect, test } from 'vitest';
import { currentWaitsOf } from '../../src/model/cause.ts';
import { partOf } from '../matrix.ts';
import { fault, injectionsOf, SETUP_IDS, stop } from './cases.ts';
import { wrongIn } from './judge.ts';
import { framesOf } from './play.ts';
import type { WaiterWithCause } from '../../src/model/cause.ts';
import type { Injection, SetupId } from './cases.ts';

const CASES = SETUP_IDS.flatMap((setup) => injectionsOf(setup).map((injection) => ({ setup, injection })));

describe.each([
  ['watchable', 7],
  ['real', 23],
] as const)('on %s timers', (timers, nth) => {
  const samples = { known: 0, unknown: 0 };

  test.each(partOf(SETUP_IDS))('nothing is late in a healthy run: %s', (setup) => {
    const frames = framesOf(setup, timers, []);
    expect(frames.flatMap(({ outcome }) => currentWaitsOf(outcome))).toEqual([]);
    expect(
      frames.flatMap(({ reads }) => reads?.replicas ?? []).filter(({ cause }) => cause !== null),
    ).toEqual([]);
    expect(frames.at(-1)?.outcome.service.answered).toBeGreaterThan(50);
  });

  test.each(
    partOf(CASES, 2 * nth).map(({ setup, injection }) => [setup, injection.action, injection] as const),
  )('the cause is the fault or its recovery: %s, %s', (setup, _, injection) => {
    const frames = framesOf(setup, timers, [injection]);
    expect(wrongIn(frames, timers, [injection])).toEqual([]);
    for (const { cause } of frames.flatMap(({ outcome }) => currentWaitsOf(outcome)))
      samples[cause.end === 'unknown' ? 'unknown' : 'known']++;
  });

  afterAll(() => {
    if (19 * samples.unknown > samples.known)
      throw new Error(`more than one cause of twenty is not known: ${JSON.stringify(samples)}`);
  });
});

describe('with two faults', () => {
  test.each([
    ['raw', stop('kill', 'capture-b'), stop('kill', 'pd-3')],
    ['raw', stop('kill', 'r-store-101'), fault('stall-disk process=store-3')],
    ['raw', stop('kill', 'store-2'), fault('slow-link from=az:az-1 to=az:az-3 addUs=10ms')],
    ['raw', fault('stall-lane process=store-1 lane=cdc'), fault('cut-link from=store-2 to=store-3', 'g')],
    ['raw', stop('pause', 'pd-1'), fault('clock-skew process=store-1 offsetUs=5s')],
    ['tables', stop('kill', 'mysql-1'), fault('cut-link from=client-1 to=capture-a')],
    [
      'tables',
      fault('slow-disk process=mysql-1 addUs=800ms'),
      fault('stall-lane process=store-1 lane=scan', 'g'),
    ],
    ['views', stop('pause', 'mv-s3'), stop('kill', 'consumer-bank')],
    ['readers', stop('kill', 'store-3'), stop('pause', 'pd-2')],
  ] as const)('the harmless one is not blamed: %s, case %#', (setup, injection, harmless) => {
    const frames = framesOf(setup, 'watchable', [injection, harmless]);
    expect(wrongIn(frames, 'watchable', [injection])).toEqual([]);
    expect(wrongIn(frames, 'watchable', [harmless]).join()).toContain('names a bystander');
  });

  test.each([
    ['raw', stop('kill', 'capture-a'), stop('kill', 'capture-b')],
    ['raw', stop('kill', 'store-1'), stop('pause', 'store-2')],
    ['raw', stop('kill', 'pd-1'), stop('kill', 'pd-2')],
    ['raw', stop('kill', 'store-1'), fault('stall-disk process=store-2')],
    ['raw', stop('kill', 'store-1'), fault('stall-lane process=store-2 lane=check-leader')],
    ['raw', stop('kill', 'capture-b'), fault('stall-lane process=store-3 lane=scan')],
    ['tables', stop('kill', 'capture-a'), fault('target-error process=mysql-1')],
    ['views', stop('kill', 'store-1'), stop('kill', 'kafka-1')],
  ] as const)('one that matters is named: %s, case %#', (setup, first, second) => {
    const injections = [first, second];
    expect(wrongIn(framesOf(setup, 'watchable', injections), 'watchable', injections)).toEqual([]);
  });
});

describe('with a request during the fault', () => {
  /** The causes of each kind of waiter, some seconds after the request. */
  function waitsAfter(setup: SetupId, injection: Injection, request: string) {
    return framesOf(setup, 'watchable', [injection], [request], 8_900)
      .filter(({ outcome: { atMs } }) => atMs > 8_000)
      .flatMap(({ outcome }) => currentWaitsOf(outcome));
  }
  const rootsOf = (waits: readonly WaiterWithCause[], waiter: string) => [
    ...new Set(waits.filter(({ what }) => what.join().includes(waiter)).map(({ cause }) => cause.who.join())),
  ];
  const SLOW = {
    action: 'slowView view=rich rowUs=2s',
    repair: 'slowView view=rich rowUs=50us',
    victims: ['mv-compute-2'],
  };

  test.each([
    ['FLUSH', stop('kill', 'mv-compute-2')],
    ['FLUSH', SLOW],
    ['DROP MATERIALIZED VIEW rich', fault('stall-disk process=mv-meta')],
  ])('a statement names what holds it: %s, case %#', (text, injection) => {
    expect(rootsOf(waitsAfter('views', injection, `sql text="${text}"`), 'waiter.command')).toEqual(
      injection.victims,
    );
  });

  test('an idle new view names what holds its upstream', () => {
    const waits = waitsAfter(
      'views',
      SLOW,
      'sql text="CREATE MATERIALIZED VIEW poor AS SELECT id FROM accounts"',
    );
    expect(rootsOf(waits, 'poor')).toEqual(SLOW.victims);
    expect(Math.max(...waits.map(({ cause }) => cause.sinceMs))).toBeLessThan(5_100);
  });

  test('a stalled scan holds the move that needs it, and not the changefeed', () => {
    const waits = waitsAfter(
      'tables',
      fault('stall-lane process=store-1 lane=scan'),
      'moveSpan changefeed=cf key=t1_r0 to=capture-b',
    );
    expect([rootsOf(waits, 'waiter.command'), rootsOf(waits, 'waiter.changefeed')]).toEqual([
      ['store-1'],
      [],
    ]);
  });
});
