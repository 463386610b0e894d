// @module-tag long

import { afterEach, describe, expect, test } from 'vitest';
import { LocalWorker } from '../../tests/local-worker.ts';
import { asRegionId } from '../model/ids.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import type { Frame } from '../model/frame.ts';
import type { TimeAxisMark } from '../model/series.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { createEngineClient, createEnginePool } from './client.ts';
import type { EngineClient } from './client.ts';
import { FramePacker } from './frame-packer.ts';
import type { FramePacket, PackedTimelineMarks } from './frame-packet.ts';
import { EngineHost } from './host.ts';
import type { FrameEncoder } from './host.ts';
import type { EngineCalls } from './protocol.ts';

const S = 1_000_000;
const KILL = { do: 'kill', process: 'store-3' } as const;

function story(): ScenarioDoc {
  const scenario = libraryDoc('first-light');
  if (scenario === null) throw new Error('no story');
  return scenario;
}

const WHOLE: FrameEncoder<Frame, readonly TimeAxisMark[]> = {
  frame: (frame) => frame,
  marks: (marks) => marks,
};
const workers: LocalWorker[] = [];
const crashes: string[] = [];

function startWorker(host: object = new EngineHost(new FramePacker())): LocalWorker {
  const worker = new LocalWorker(host);
  workers.push(worker);
  return worker;
}

function client(host?: () => object): EngineClient {
  return createEngineClient({
    startWorker: () => startWorker(host?.()),
    onCrash: (error) => crashes.push(error),
  });
}

afterEach(() => {
  for (const worker of workers.splice(0)) worker.terminate();
  crashes.length = 0;
});

describe('the calls to the engine', () => {
  test('loads, advances, seeks, steps, acts and answers through a message port', async () => {
    const engine = client();
    const loaded = await engine.load(story());
    expect(loaded).toMatchObject({
      ok: true,
      value: { frame: { at: 0, run: 'running' } },
    });
    let moved = await engine.advance(2 * S, 10_000);
    expect(moved.frame.at).toBe(2 * S);
    const { fingerprint } = moved.frame;
    moved = await engine.seek(S, 10_000);
    expect(moved).toMatchObject({ frame: { at: S }, newest: 2 * S });
    moved = await engine.step('event');
    expect(moved.frame.at).toBeGreaterThanOrEqual(S);
    moved = await engine.seek(2 * S, 10_000);
    expect(moved.frame.fingerprint).toBe(fingerprint);
    const done = await engine.act({ do: 'splitRegion', region: 2, key: 'g' });
    expect(done.ok).toBe(true);
    expect(await engine.act({ do: 'splitRegion', region: asRegionId(99) })).toEqual({
      ok: false,
      error: ['no.but-one-of', ['no.region', 99], expect.stringMatching(/^1, 2/)],
    });
    expect((await engine.document()).commands[0]).toEqual({
      at: 2 * S,
      do: 'splitRegion',
      region: 2,
      key: 'g',
    });
    expect((await engine.inspect('region:1'))?.title).toBe('Region 1');
    expect((await engine.series(0, 2 * S, 10)).t).toBeInstanceOf(Float64Array);
    const log = await engine.trace({
      before: 2 * S,
      limit: 3,
      kinds: null,
      region: null,
      process: null,
      text: '',
    });
    expect(log.records).toHaveLength(3);
    expect((await engine.report()).simMs).toBe(2_000);
    engine.close();
  });

  test('a budget stops in the middle, and going on ends at the same fingerprint', async () => {
    const engine = client();
    await engine.load(story());
    let calls = 0;
    let moved = await engine.advance(2 * S, 0);
    expect(moved.frame.at).toBeLessThan(2 * S);
    while (moved.frame.at < 2 * S) {
      moved = await engine.advance(2 * S, 1);
      calls++;
    }
    expect(calls).toBeGreaterThan(3);
    const whole = new EngineHost(WHOLE);
    await whole.load(story());
    expect(moved.frame.fingerprint).toBe((await whole.advance(2 * S, 10_000)).frame.fingerprint);
    engine.close();
  });

  test.each<[string, (host: EngineCalls, place: number) => Promise<boolean>]>([
    [
      'message flows',
      async (host, place) => {
        const from = place * S + 1;
        const spec = { action: KILL, from, steps: [{ at: from + S }] };
        return (await host.flow(spec, 0)).done;
      },
    ],
    [
      'experiments',
      async (host, place) => {
        const state = await host.experiment(
          { commands: [place], horizonUs: S },
          (place + 1) * S,
          Infinity,
          0,
        );
        return state?.closedAt !== null;
      },
    ],
  ])('two %s that take turns need no more time slices than each does alone', async (_, slice) => {
    const slicesOf = async (places: readonly number[], limit: number) => {
      const host = new EngineHost(WHOLE);
      const commands = [
        { ...KILL, at: S },
        { do: 'restart', process: KILL.process, at: 2 * S },
      ] as const;
      await host.load({ ...story(), commands });
      await host.advance(3 * S, Infinity);
      let [open, slices] = [places, 0];
      for (; open.length > 0 && slices <= limit; slices++) {
        const isDone = await Promise.all(open.map((place) => slice(host, place)));
        open = open.filter((_place, i) => !isDone[i]);
      }
      return slices;
    };
    const alone = [await slicesOf([0], Infinity), await slicesOf([1], Infinity)];
    expect(Math.min(...alone)).toBeGreaterThan(1);
    expect(await slicesOf([0, 1], Math.max(...alone))).toBe(Math.max(...alone));
  });

  test('a far seek keeps fewer keyframes on its way, and the run stays the same', async () => {
    const [sought, played] = [new EngineHost(WHOLE), new EngineHost(WHOLE)];
    for (const host of [sought, played]) await host.load(story());
    const arrived = await sought.seek(10 * S, Infinity);
    await played.advance(5 * S, Infinity);
    expect(arrived.frame).toEqual((await played.advance(10 * S, Infinity)).frame);
    const [sparse, dense] = [new Set<number>(), new Set<number>()];
    for (let at = 5 * S; at > 0; at -= S / 2) {
      const [a, b] = [await sought.seek(at, Infinity), await played.seek(at, Infinity)];
      expect(a.frame).toEqual(b.frame);
      sparse.add(a.keyframeAt);
      dense.add(b.keyframeAt);
    }
    expect(sparse.size).toBeLessThan(dense.size);
  });

  test('judges and measures a run from its first moment', async () => {
    const engine = client();
    await engine.load(story());
    const moved = await engine.advance(1_000, 10_000);
    expect(moved.frame.checks).not.toEqual([]);
    expect((await engine.series(0, 1_000, 10)).t).toBeInstanceOf(Float64Array);
    engine.close();
  });

  test('tells from when on the run is another one than the sender of its link saw', async () => {
    const engine = client();
    await engine.load({ ...story(), seed: 8 });
    await engine.seek(S, 10_000);
    const fingerprint = await engine.linkFingerprint(S);
    expect(fingerprint.steps).toBe(10);
    for (const [seed, differs] of [
      [8, false],
      [9, true],
    ] as const) {
      await engine.load({ ...story(), seed }, fingerprint);
      expect((await engine.advance(0, 10_000)).differsFrom).toBeNull();
      const { differsFrom } = await engine.advance(S, 10_000);
      expect(differsFrom !== null).toBe(differs);
    }
    await engine.load({ ...story(), seed: 9 });
    expect((await engine.advance(S, 10_000)).differsFrom).toBeNull();
    engine.close();
  });

  test('runs until something happens, and with other commands, in portions', async () => {
    const engine = client();
    await engine.load({ ...story(), commands: [] });
    let met = await engine.runUntil({ on: 'leader', region: 2 }, 0);
    expect(met.met).toBeNull();
    while (met.met === null && met.frame.at < 2 * S)
      met = await engine.runUntil({ on: 'leader', region: 2 }, 5);
    expect(met.met).toContain('leader');
    const far = await engine.seek(S, 0);
    expect(far.frame.at).toBeLessThan(S);
    await engine.seek(S, 10_000);
    const changed = await engine.rewrite([{ at: S / 2, do: 'kill', process: 'store-3' }]);
    expect(changed).toMatchObject({ ok: true, value: { newest: S / 2 - 1, commands: [{ at: S / 2 }] } });
    expect(await engine.rewrite([{ at: -1, do: 'resignOwner' }])).toMatchObject({ ok: false });
    expect((await engine.document()).commands).toHaveLength(1);
    engine.close();
  });

  test('a document that cannot be built is a failure, not a crash', async () => {
    const engine = client();
    const scenario = story();
    const bad = { ...scenario, cluster: { ...scenario.cluster, replicas: 9 } };
    expect(await engine.load(bad)).toMatchObject({ ok: false, error: expect.stringContaining('replicas') });
    expect(crashes).toEqual([]);
    expect((await engine.load(scenario)).ok).toBe(true);
    engine.close();
  });
});

describe('a worker that fails', () => {
  test('rejects what was under way, says so once, keeps the document, and comes back on restart', async () => {
    const engine = client();
    await engine.load(story());
    await engine.advance(S, 10_000);
    await engine.act({ do: 'kill', process: 'store-3' });
    const [worker] = workers;
    const underWay = engine.advance(2 * S, 10_000);
    worker?.break('replay differs at record 7\n  at stack');
    await expect(underWay).rejects.toThrow('replay differs at record 7');
    await expect(engine.report()).rejects.toThrow('replay differs');
    expect(await engine.act({ do: 'resignOwner' })).toMatchObject({
      ok: false,
      error: 'replay differs at record 7',
    });
    expect(crashes).toEqual(['replay differs at record 7']);
    // The new worker answers about the run even if the call does not wait for the restart.
    const again = engine.restart({ ...story(), commands: [{ at: S, do: 'kill', process: 'store-3' }] });
    const moved = await engine.advance(2 * S, 10_000);
    expect((await again).ok).toBe(true);
    expect(worker?.terminated).toBe(true);
    expect(moved.frame.stores.find((store) => store.id === 3)?.health).toBe('down');
    engine.close();
    await expect(engine.report()).rejects.toThrow('closed');
  });

  test('an exception inside the engine is a crash with its message', async () => {
    class Broken extends EngineHost<FramePacket, PackedTimelineMarks> {
      override seek(): Promise<never> {
        return Promise.reject(new Error('replay differs from the recorded run'));
      }
    }
    const engine = client(() => new Broken(new FramePacker()));
    await engine.load(story());
    await expect(engine.seek(5, 10)).rejects.toThrow('replay differs from the recorded run');
    expect(crashes).toEqual(['replay differs from the recorded run']);
    // Only the last worker that threw stays alive, for the console.
    await engine.restart(story());
    expect(workers.map(({ terminated }) => terminated)).toEqual([false, false]);
    await expect(engine.seek(5, 10)).rejects.toThrow('replay differs from the recorded run');
    engine.close();
    expect(workers.map(({ terminated }) => terminated)).toEqual([true, false]);
  });
});

describe('a prepared run', () => {
  test('is loaded at its moment, and goes on like one that was not prepared', async () => {
    const [host, plain] = [new EngineHost(WHOLE), new EngineHost(WHOLE)];
    await host.load({ ...story(), seed: 9 });
    expect(await host.prepare(story(), [], S / 2, 0)).toMatchObject({ done: false });
    expect(await host.prepare(story(), [], S / 2, Infinity)).toMatchObject({ done: true });
    expect(await host.document()).toMatchObject({ seed: 9 });
    expect(await host.load(story(), null, [], S / 2)).toMatchObject({ value: { frame: { at: S / 2 } } });
    await plain.load(story());
    expect((await host.seek(S, Infinity)).frame).toEqual((await plain.seek(S, Infinity)).frame);
  });

  test('is not taken for another document or moment', async () => {
    for (const [scenario, at] of [
      [{ ...story(), seed: 9 }, 1_000],
      [story(), 10],
    ] as const) {
      const host = new EngineHost(WHOLE);
      await host.prepare(story(), [], 1_000, Infinity);
      expect(await host.load(scenario, null, [], at)).toMatchObject({ value: { frame: { at: 0 } } });
    }
  });
});

describe('spare engines', () => {
  const { signal } = new AbortController();
  const alive = () => workers.map(({ terminated }) => !terminated);

  test('share one worker in turn, with the same results, and out of reach of the last borrower', async () => {
    const { lend } = createEnginePool(startWorker);
    const owner = new AbortController();
    const first = lend(owner.signal);
    await first.load(story());
    const cold = await first.seek(S / 2, Infinity);
    owner.abort();
    const second = lend(signal);
    await second.load(story());
    await expect(first.seek(S, Infinity)).rejects.toThrow('aborted');
    first.close();
    expect(await second.seek(S / 2, Infinity)).toEqual(cold);
    expect(alive()).toEqual([true]);
  });

  test('rest two at a time, without their runs', async () => {
    const { lend } = createEnginePool(startWorker);
    for (const spare of [lend(signal), lend(signal), lend(signal)]) {
      await spare.load(story());
      spare.close();
    }
    expect(alive()).toEqual([true, true, false]);
    await expect(lend(signal).report()).rejects.toThrow('loaded scenario');
  });

  test('are not lent again if they are busy or have crashed, even at rest', async () => {
    const { lend } = createEnginePool(startWorker);
    const spares = [lend(signal), lend(signal), lend(signal)] as const;
    const loading = spares[0].load(story());
    workers[1]?.break('on loan');
    for (const spare of spares) spare.close();
    workers[2]?.break('at rest');
    expect(await loading).toMatchObject({ ok: false });
    expect(await lend(signal).load(story())).toMatchObject({ ok: true });
    expect(alive()).toEqual([false, false, false, true]);
  });
});
