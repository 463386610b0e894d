import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { IntentQueue } from './intent-queue.ts';
import type { IntentOptions } from './intent.ts';

const later = <T>(value: T, ms = 0): Promise<T> =>
  new Promise((resolve) => setTimeout(() => resolve(value), ms));

function testQueue() {
  const seen = { playing: false, crashes: [] as unknown[], working: [] as boolean[] };
  const queue = new IntentQueue({
    crashed: (error) => seen.crashes.push(error),
    setWorking: (isWorking) => seen.working.push(isWorking),
    isPlaying: () => seen.playing,
    setPlaying: (playing) => (seen.playing = playing),
  });
  const add = (options: IntentOptions = {}) => queue.add(options, () => later(null)).intent;
  return { queue, seen, add };
}

describe('the order of intents', () => {
  it('begins an intent when the one before it is over, including steps that it did not await', async () => {
    const { queue } = testQueue();
    const log: string[] = [];
    const first = queue.add({}, async (intent) => {
      for (const ms of [5, 0])
        void queue.addStep(intent, async () => log.push(await later(`${ms} ms step`, ms)));
      return 'first';
    });
    const second = queue.add({}, async () => log.push('second'));
    expect(await Promise.all([first.result, second.result])).toEqual(['first', 3]);
    expect(log).toEqual(['5 ms step', '0 ms step', 'second']);
    expect(queue.isEmpty).toBe(true);
  });

  it('reports a crash, resolves to null, and goes on', async () => {
    const { queue, seen } = testQueue();
    const error = new Error('the engine is gone');
    expect(await queue.add({}, () => Promise.reject(error)).result).toBeNull();
    expect(seen.crashes).toEqual([error]);
    expect(await queue.add({}, () => later(3)).result).toBe(3);
  });

  it.each(['recorded', 'settled'] as const)(
    'resolves `%s` between the earlier intents and the later ones',
    async (name) => {
      const { queue } = testQueue();
      const log: string[] = [];
      queue.add({}, async () => log.push(await later('earlier')));
      void queue[name].then(() => log.push('read'));
      await queue.add({}, async () => log.push('later')).result;
      expect(log).toEqual(['earlier', 'read', 'later']);
    },
  );

  it.each([
    [{ isSeek: true }, false, 'absolute', true],
    [{ isSeek: true }, false, 'relative', false],
    [{ isSeek: true }, true, 'relative', true],
    [{}, false, 'absolute', false],
    [{}, true, 'absolute', true],
  ] as const)(
    '%j, in its last step: %s, is overtaken by a seek that is %s: %s',
    (options, isLast, overtakes, expected) => {
      const { add } = testQueue();
      const first = add(options);
      first.isInLastStep = isLast;
      expect(first.isOvertaken).toBe(false);
      add({ overtakes });
      expect(first.isOvertaken).toBe(expected);
    },
  );

  it('stops only a seek on which no later intent depends', () => {
    const { queue, add } = testQueue();
    const intents = [add({ isSeek: true }), add()];
    queue.stopLastSeek();
    intents.push(add({ isSeek: true }));
    queue.stopLastSeek();
    expect(intents.map(({ isStopped }) => isStopped)).toEqual([false, false, true]);
  });

  it('keeps an endless search going for a script’s later calls, but not for a click behind them', () => {
    const { add } = testQueue();
    const search = add();
    add({ isScripted: true });
    add({ isScripted: true, overtakes: 'absolute' });
    expect(search.hasImpatientSuccessor).toBe(false);
    add();
    expect(search.hasImpatientSuccessor).toBe(true);
  });
});

describe('playback', () => {
  it('follows the latest intent, whatever an earlier one decides in its turn', () => {
    const { queue, seen, add } = testQueue();
    const first = add({ playing: true });
    expect(seen.playing).toBe(true);
    add({ playing: false });
    queue.prefer(first, true);
    expect(seen.playing).toBe(false);
  });

  it('stays paused if every click that asked to play is refused', async () => {
    const { queue, seen } = testQueue();
    const refused = () =>
      queue.add({ playing: true }, async (intent) => queue.prefer(intent, undefined)).result;
    const [first, second] = [refused(), refused()];
    await Promise.all([first, second]);
    expect(seen.playing).toBe(false);
  });

  it('plays on if only the later of two clicks is refused', async () => {
    const { queue, seen, add } = testQueue();
    add({ playing: true });
    await queue.add({ playing: true }, async (intent) => queue.prefer(intent, undefined)).result;
    expect(seen.playing).toBe(true);
  });

  it('holds a pause against the intents before it, but not against those after it', () => {
    const { queue, seen, add } = testQueue();
    const before = add({ playing: true });
    queue.overrule(false);
    queue.prefer(before, true);
    expect(seen.playing).toBe(false);
    add({ playing: true });
    expect(seen.playing).toBe(true);
  });
});

it('reports a busy engine once, until its last request is over', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { queue, seen } = testQueue();
  const [endFirst, endSecond] = [queue.countRequest(), queue.countRequest()];
  vi.advanceTimersByTime(350);
  endFirst();
  expect(seen.working).toEqual([]);
  vi.advanceTimersByTime(100);
  endSecond();
  expect(seen.working).toEqual([true, false]);
  queue.countRequest()();
  vi.advanceTimersByTime(1_000);
  expect(seen.working).toEqual([true, false, false]);
});
