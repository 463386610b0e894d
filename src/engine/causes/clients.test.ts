import { describe, expect, test } from 'vitest';
import type { GapCause } from '../../model/outcome.ts';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import { readerActor } from '../reads/readers.ts';
import { clientActor } from '../servers/clients.ts';
import { storeActor } from '../servers/stores.ts';
import { readClientWaitCause, slowRequests, writeWaitCauses } from './clients.ts';
import type { CauseSearchContext } from './search-context.ts';
import {
  overrideMethodResult,
  formatCause,
  NO_CHANGEFEED,
  scriptRunnerFor,
  tinyScenario,
} from './testing.ts';
import type { TestScript } from './testing.ts';

const after = scriptRunnerFor(tinyScenario(NO_CHANGEFEED), S);
const [PUT_A, PUT_Z] = ['put key=a value=v', 'put key=z value=v'];
const STALL = 'stall-lane process=store-1 lane=storage';

describe('writes', () => {
  const waitsIn = (ctx: CauseSearchContext) =>
    writeWaitCauses(ctx).map(({ regions, cause, refused }) => [
      regions,
      formatCause(cause),
      ...(refused ? ['refused'] : []),
    ]);
  const waitsAfter = (...script: TestScript) => waitsIn(after(...script));

  test('wait in a Region without a leader, whether or not anybody writes to it', () => {
    expect(waitsAfter('kill process=store-3')).toEqual([]);
    expect(waitsAfter('kill process=store-2')).toEqual([[[2], 'leader 2 > down store-2 (election)']]);
  });

  test('with the same root are one wait', () => {
    expect(waitsAfter('kill process=store-2', 'kill process=store-3', PUT_Z, 100 * MS)).toEqual([
      [[1, 2], 'majority 1 > down store-2, store-3 (restart)'],
    ]);
  });

  test('that meet a stop wait as soon as distance no longer explains their time', () => {
    expect(waitsAfter(STALL, PUT_A, PUT_Z, 40 * MS)).toEqual([]);
    expect(waitsAfter(STALL, PUT_A, PUT_Z, 60 * MS)).toEqual([
      [[1], 'region 1 > worker-stalled store-1 storage (heal)'],
    ]);
  });

  test('that are only slowed wait after 250 ms, and if more than ordinary work is in the way', () => {
    const slowed = (addMs: number, us: number, isUnserved = false) => {
      const ctx = after(`slow-link from=client-1 to=store-1 addUs=${addMs}ms`);
      const thread = { request: 1, invokedAtUs: ctx.world.now - us };
      const call = { on: 'region', key: '', pd: 'pd-1', store: 'store-1', region: 1, sentAt: 0 };
      Object.assign(clientActor(ctx.world.process('client-1')), {
        busyThreads: () => [{ thread }],
        awaited: () => [call],
      });
      Object.assign(ctx.run.watch.service, { isUnserved: () => isUnserved });
      return writeWaitCauses(ctx).length;
    };
    expect([
      slowed(30, 240 * MS),
      slowed(30, 260 * MS),
      slowed(20, 260 * MS),
      slowed(20, 60 * MS, true),
    ]).toEqual([0, 1, 0, 1]);
  });

  test('of a client that is down wait only if it has work left', () => {
    const busy = scriptRunnerFor(
      tinyScenario(NO_CHANGEFEED, { workload: [{ kind: 'mixed', id: 'w', threads: 1, thinkUs: '1s' }] }),
      S,
    );
    expect(waitsAfter('pause process=client-1')).toEqual([]);
    expect(waitsIn(busy('pause process=client-1'))).toEqual([[[], 'paused client-1 (resume)']]);
  });

  test('are refused while their leader is out of timestamps', () => {
    const refusing = (isOutOfTimestamps: boolean, ...script: TestScript) => {
      const ctx = after(...script);
      Object.assign(ctx.run.watch.service, { refusals: [{ key: '', cluster: 'upstream', from: 0 }] });
      overrideMethodResult(storeActor(ctx.world.process('store-1')), 'waits', { isOutOfTimestamps });
      return waitsIn(ctx);
    };
    expect(refusing(false, 'kill process=pd-1')).toEqual([]);
    expect(refusing(true, 'kill process=pd-1')).toEqual([[[1], 'pd > down pd-1 (restart)', 'refused']]);
    expect(refusing(true)).toEqual([[[1], 'finding-pd store-1 (step)', 'refused']]);
    expect(refusing(true, 'kill process=store-1')).toEqual([[[1], 'leader 1 > down store-1 (election)']]);
  });

  test('in a Region with a known outage wait for what hinders its leader, unless that is little', () => {
    const inOutage = (addMs: number) => {
      const ctx = after('kill process=store-3', `slow-disk process=store-2 addUs=${addMs}ms`);
      Object.defineProperty(ctx.run.watch.service.outages, 'gaps', { value: [{ regions: [1], from: 0 }] });
      return waitsIn(ctx);
    };
    expect([inOutage(20), inOutage(30)]).toEqual([
      [],
      [[[1], 'majority 1 > disk-slow store-2 30000 (heal-delay)']],
    ]);
  });

  test.each<[GapCause, string]>([
    ['switchover', 'switchover (step)'],
    ['disaster', 'disaster (recovery)'],
  ])('have one cause during a %s', (cause, words) => {
    const ctx = after('kill process=store-1');
    Object.defineProperty(ctx.run.watch.service, 'recoveryGap', { value: { cause, from: 0 } });
    expect(waitsIn(ctx)).toEqual([[[], words]]);
  });
});

describe('slow requests', () => {
  const slowIn = (ctx: CauseSearchContext) => slowRequests(ctx.world.process('client-1'), ctx);

  test('are listed oldest first', () => {
    expect(slowIn(after(STALL, PUT_A, 'put key=b value=v', 100 * MS, 'put key=c value=v'))).toMatchObject([
      { since: S + 2 * MS, isOfWorkload: false },
      { since: S + 3 * MS },
    ]);
  });

  test('are catching up if all their calls are recent, and nothing is in the way', () => {
    const withCalls = (...agesMs: number[]) => {
      const ctx = after();
      const calls = agesMs.map((ms) => ({ on: 'pd', member: 'pd-1', sentAt: S - ms * MS }));
      const busyThreads = () => [{ thread: { invokedAtUs: 0 } }];
      Object.assign(clientActor(ctx.world.process('client-1')), { busyThreads, awaited: () => calls });
      return slowIn(ctx).map(({ found }) => formatCause(found));
    };
    expect([withCalls(10, 40), withCalls(10, 60), withCalls()]).toEqual([
      ['retrying client-1 (step)'],
      [null],
      [null],
    ]);
  });
});

describe('a reader', () => {
  const workload = [
    { kind: 'bank', id: 'bank', threads: 1, accounts: 2, thinkUs: '5s' },
    { kind: 'reads', id: 'r', az: 'az-3', threads: 1, replicaRead: 'leader', thinkUs: '50ms' },
  ];
  const reading = scriptRunnerFor(tinyScenario({ ...NO_CHANGEFEED, splitKeys: [] }, { workload }), S);
  const causeAfter = (...script: TestScript) => {
    const ctx = reading(...script);
    return formatCause(readClientWaitCause(ctx.world.process('reader-r'), ctx));
  };

  test('has no cause while it is answered', () => {
    expect(causeAfter()).toBeNull();
  });

  test.each<[ClientFailure, string]>([
    [['failure.no-timestamp'], 'pd > down pd-1 (restart)'],
    [['failure.no-replica'], 'read-fails failure.no-replica (retry)'],
  ])('whose reads fail at once names the failure, or PD if it needs that: %j', (failure, cause) => {
    const ctx = reading('kill process=pd-1');
    const process = ctx.world.process('reader-r');
    Object.defineProperties(readerActor(process), {
      busyThreads: { value: () => [] },
      recent: { value: { ended: [{ trouble: failure }] } },
      tally: { value: { outageSinceUs: 0 } },
    });
    expect(formatCause(readClientWaitCause(process, ctx))).toBe(cause);
  });

  test('is its own cause while it is stopped', () => {
    expect(causeAfter('pause process=reader-r')).toBe('paused reader-r (resume)');
  });

  test('names a stop at once, and a delay after 250 ms without an answer', () => {
    const SLOW = 'slow-link from=reader-r to=store-1 addUs=1s';
    expect(causeAfter('cut-link from=reader-r to=store-1', 170 * MS)).toBe(
      'region 1 > link-cut reader-r store-1 (heal)',
    );
    expect(causeAfter(SLOW, 170 * MS)).toBeNull();
    expect(causeAfter(SLOW, 400 * MS)).toBe('region 1 > link-slow reader-r store-1 1000000 (heal-delay)');
  });
});
