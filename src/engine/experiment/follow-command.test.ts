import { describe, expect, test } from 'vitest';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import { composeTs } from '../../model/ts.ts';
import { commandAt, engineCoreAdvancedTo, NO_CHANGEFEED, tinyScenario } from '../causes/testing.ts';
import { fakeTraceRecord, stub } from '../journal/testing.ts';
import type { PartialEvent } from '../journal/testing.ts';
import type { Run } from '../run/run.ts';
import { UserWriteTracker } from './follow-command.ts';

describe('a put of the key k at 10 µs', () => {
  const TS = composeTs(5, 0);
  const INVOKED = { kind: 'client.invoked', client: 'client-1', op: 'put', key: 'k', request: 7 } as const;
  const STAMPED = { kind: 'raw.stamped', request: 7, store: 1, ts: TS } as const;
  const ACKED = { kind: 'client.acked', request: 7 } as const;
  const CHECKPOINT = { kind: 'changefeed.checkpoint', changefeed: 'cf', checkpoint: TS } as const;

  /** Returns the followed write after `events`, which happen a microsecond apart, starting at `from`. */
  function followed(events: readonly PartialEvent[], changefeeds = ['cf'], from = 10) {
    const run = { world: { now: 99 }, schedule: { askedAt: new Map(changefeeds.map((id) => [id, 0])) } };
    const watcher = new UserWriteTracker(stub<Run>(run), { at: 10, op: 'put', key: 'k' });
    for (const [i, event] of events.entries()) watcher.note(fakeTraceRecord(from + i, event));
    return watcher.followed;
  }

  test('ends under the checkpoint, or with its answer where there is no changefeed', () => {
    const steps = [INVOKED, STAMPED, ACKED, CHECKPOINT, STAMPED];
    expect(followed(steps)).toMatchObject({
      attempts: [{ stampedAt: 11, answeredAt: 12 }],
      failedAt: null,
      endedAt: 13,
    });
    expect(followed(steps, []).endedAt).toBe(12);
  });

  test('has an attempt for each timestamp', () => {
    expect(followed([INVOKED, STAMPED, { ...STAMPED, store: 2 }, ACKED]).attempts).toMatchObject([
      { store: 1, answeredAt: null },
      { store: 2, answeredAt: 13 },
    ]);
  });

  test.each(['client.failed', 'client.unknown'] as const)('ends with its own %s', (kind) => {
    expect(followed([INVOKED, { kind, request: 8 }, { kind, request: 7 }])).toMatchObject({
      failedAt: 12,
      endedAt: 12,
    });
  });

  test.each([{ client: 'client-2' }, { op: 'delete' }, { key: 'other' }] as const)(
    'is not a request with %j',
    (other) => {
      expect(followed([{ ...INVOKED, ...other }, STAMPED]).attempts).toEqual([]);
    },
  );

  test('is the first such request from its moment on', () => {
    const events = [{ ...INVOKED, request: 6 }, INVOKED, { ...INVOKED, request: 8 }, STAMPED];
    expect(followed(events, ['cf'], 9).attempts).toHaveLength(1);
  });
});

describe('a copy that runs ahead', () => {
  const write = { at: 200 * MS, op: 'put', key: 'a' } as const;
  function followerOf(...script: string[]) {
    const commands = [...script, 'put key=a value=v'].map((line) => commandAt(write.at, line));
    return engineCoreAdvancedTo({ ...tinyScenario(NO_CHANGEFEED), commands, untilUs: S }, 0).followCommand(
      write,
    );
  }

  test('advances in slices, and no further once the write has ended', () => {
    const follower = followerOf();
    expect([follower.advance(300 * MS, 1), follower.advance(300 * MS, Infinity)]).toEqual([false, true]);
    follower.advance(400 * MS, Infinity);
    const { attempts, endedAt, reached } = follower.followed;
    expect([endedAt, reached]).toEqual([attempts[0]?.answeredAt, 300 * MS]);
  });

  test('gives a write up only at the end of the run', () => {
    const follower = followerOf('pause process=store-1');
    const endedBy = (until: number) => [follower.advance(until, Infinity), follower.followed.endedAt];
    expect([endedBy(300 * MS), endedBy(2 * S)]).toEqual([
      [true, null],
      [true, S],
    ]);
  });
});
