import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { RequestQueue } from './request-queue.ts';

const later = <T>(value: T, ms = 0): Promise<T> =>
  new Promise((resolve) => setTimeout(() => resolve(value), ms));
const ignore = (): void => undefined;

describe('Turns', () => {
  it('runs one operation after another, in the order in which they were asked for', async () => {
    const heard: string[] = [];
    const turns = new RequestQueue(ignore, ignore);
    const slow = turns.take(async () => {
      heard.push('slow begins');
      heard.push(await later('slow ends'));
      return 'slow';
    });
    const quick = turns.take(() => {
      heard.push('quick begins');
      return Promise.resolve('quick');
    });
    expect(turns).toHaveLength(2);
    expect(await Promise.all([slow, quick])).toEqual(['slow', 'quick']);
    expect(heard).toEqual(['slow begins', 'slow ends', 'quick begins']);
    expect(turns).toHaveLength(0);
  });

  it('tells of a crash, answers null, and goes on', async () => {
    const crashes: unknown[] = [];
    const turns = new RequestQueue((error) => crashes.push(error), ignore);
    const broken = new Error('the engine is gone');
    expect(await turns.take(() => Promise.reject(broken))).toBeNull();
    expect(crashes).toEqual([broken]);
    expect(await turns.take(() => later(3))).toBe(3);
  });

  it('is settled without the requests that come later', async () => {
    const turns = new RequestQueue(ignore, ignore);
    void turns.take(() => later('first'));
    const settled = turns.settled();
    void turns.take(() => later('second'));
    await settled;
    expect(turns).toHaveLength(1);
  });
});

describe('an engine that is at work for long', () => {
  beforeEach(() => {
    vi.useFakeTimers();
  });
  afterEach(() => {
    vi.useRealTimers();
  });

  it('is told of once, until all that were asked for are over', async () => {
    const heard: boolean[] = [];
    const turns = new RequestQueue(ignore, (isWorking) => heard.push(isWorking));
    const first = turns.take(() => later('slow', 300));
    const second = turns.take(() => later('slow', 300));
    await vi.advanceTimersByTimeAsync(350);
    await first;
    expect(heard).toEqual([]);
    await vi.advanceTimersByTimeAsync(100);
    expect(heard).toEqual([true]);
    await vi.advanceTimersByTimeAsync(200);
    await second;
    expect(heard).toEqual([true, false]);
    const quick = turns.take(() => later('quick', 10));
    await vi.advanceTimersByTimeAsync(1_000);
    await quick;
    expect(heard.slice(2)).not.toContain(true);
  });
});
