import { describe, expect, it } from 'vitest';
import { setCommands } from './command-edits.ts';
import { applyClickedAction } from './apply-click.ts';
import { loadedTestPage, flushPromises, TEST_RUN_END_US } from './testing.ts';

describe('Controller', () => {
  it('a pause while a run is being built takes back the wish to play it', async () => {
    const { controller, store, scenario } = await loadedTestPage();
    const loading = controller.load(scenario, { at: null, selection: null, play: true });
    controller.pause();
    await loading;
    expect(store.getState().playing).toBe(false);
    await controller.load(scenario, { at: null, selection: null, play: true });
    expect(store.getState().playing).toBe(true);
  });

  it.each([false, true])('a click continues an ended run, unless a pause follows it: %s', async (pauses) => {
    const { controller, store, engine } = await loadedTestPage();
    engine.end = 5_000;
    await controller.seek(engine.end);
    expect(controller.atEnd()).toBe(true);
    engine.end = TEST_RUN_END_US;
    const acting = applyClickedAction(controller, { do: 'kill', process: 'capture-a' });
    if (pauses) controller.pause();
    await acting;
    expect(store.getState().playing).toBe(!pauses);
  });

  it('does not keep a script waiting for ever while a run plays that keeps the engine busy', async () => {
    const { controller, host, engine } = await loadedTestPage();
    engine.advance = () => new Promise(() => undefined);
    controller.play(100);
    await host.frame(20);
    let isIdle = false;
    void controller.idle().then(() => (isIdle = true));
    await host.frame(20);
    expect(isIdle).toBe(false);
    await host.frame(1_000);
    await expect.poll(() => isIdle).toBe(true);
  });

  it('says once that the sender of a link saw another run', async () => {
    const { controller, host, store, engine, scenario } = await loadedTestPage();
    controller.play(1);
    await host.frame(20);
    expect(store.getState().linkNote).toBeNull();
    engine.differsFrom = 3_200_000;
    await host.frame(20);
    expect(store.getState().linkNote).toBe(3_200_000);
    store.setState({ linkNote: null });
    await host.frame(20);
    expect(store.getState().linkNote).toBeNull();
    engine.differsFrom = null;
    await controller.load(scenario, {
      at: null,
      selection: null,
      origin: { linkFingerprint: null, mayDiffer: true },
    });
    expect(store.getState().linkNote).toBe('may-differ');
  });

  it('moves the cursor by elapsed time times the rate', async () => {
    const { controller, host, store } = await loadedTestPage();
    controller.play(0.5);
    await host.frame(20);
    expect(store.getState().cursor).toBe(10_000);
    await host.frame(20);
    expect(store.getState().cursor).toBe(20_000);
  });

  it('asks the engine for nothing while the frame still holds', async () => {
    const { controller, host, store, engine } = await loadedTestPage();
    controller.play(0.01);
    // The playhead waits until the next caption has been looked for.
    await host.frame(20);
    engine.calls = [];
    await host.frame(20);
    await host.frame(20);
    expect(store.getState().cursor).toBe(400);
    expect(engine.calls).toEqual([]);
    await host.frame(80);
    expect(engine.calls).toEqual(['advance 1200']);
  });

  it('never has two advances in flight', async () => {
    const { controller, host, engine } = await loadedTestPage();
    controller.play(1);
    for (let i = 0; i < 20; i++) await host.frame(16);
    expect(engine.advancingMost).toBe(1);
    expect(engine.calls.length).toBeGreaterThan(10);
  });

  it('draws on while an answer is late, but only a little ahead, and not after a pause', async () => {
    const { controller, host, store, engine } = await loadedTestPage();
    controller.play(1);
    await host.frame(20);
    const { promise: lateness, resolve: answer } = Promise.withResolvers<void>();
    const advance = engine.advance.bind(engine);
    engine.advance = (until) => lateness.then(() => advance(until));
    const drawn = [];
    for (let i = 0; i < 5; i++) {
      await host.frame(20);
      drawn.push(store.getState().drawnAt);
    }
    expect(drawn).toEqual([null, 40_000, 60_000, 70_000, 70_000]);
    expect(store.getState().cursor).toBe(20_000);
    answer();
    await flushPromises();
    await host.frame(20);
    expect(store.getState().cursor).toBe(140_000);
    controller.pause();
    expect(store.getState().drawnAt).toBeNull();
  });

  it('requests no frame while paused', async () => {
    const { controller, host } = await loadedTestPage();
    expect(host.requests).toBe(0);
    controller.play(1);
    await host.frame(16);
    controller.pause();
    expect(host.waiting).toBeNull();
    const before = host.requests;
    await host.frame(500);
    expect(host.requests).toBe(before);
  });

  it('does not leap after the page was hidden', async () => {
    const { controller, host, store } = await loadedTestPage();
    controller.play(1);
    await host.frame(60_000);
    expect(store.getState().cursor).toBeLessThanOrEqual(100_000);
  });

  it('pauses at the end and plays again from the start', async () => {
    const { controller, host, store, engine } = await loadedTestPage();
    engine.end = 50_000;
    controller.play(1);
    for (let i = 0; i < 8; i++) await host.frame(16);
    expect(store.getState().playing).toBe(false);
    expect(controller.atEnd()).toBe(true);
    controller.toggle();
    await flushPromises();
    expect(engine.calls).toContain('seek 0');
    expect(store.getState().playing).toBe(true);
  });

  it('keeps only the newest of many wishes to seek', async () => {
    const { controller, engine, store } = await loadedTestPage();
    engine.calls = [];
    await Promise.all([1, 2, 3, 4, 5].map((second) => controller.seek(second * 1_000_000)));
    expect(engine.calls.length).toBeLessThan(5);
    expect(engine.calls.at(-1)).toBe('seek 5000000');
    expect(store.getState().cursor).toBe(5_000_000);
  });

  it('keeps seeks inside the run', async () => {
    const { controller, store } = await loadedTestPage();
    await controller.seek(-5);
    expect(store.getState().cursor).toBe(0);
    await controller.seek(9e12);
    expect(store.getState().cursor).toBe(TEST_RUN_END_US);
  });

  it('says a refusal in one line and changes nothing', async () => {
    const { controller, engine, store } = await loadedTestPage();
    engine.refuse = 'Region 6 has no neighbour to its right';
    const before = store.getState().frame;
    const done = await controller.act({ do: 'mergeRegion', region: 6 });
    expect(done).toEqual({ ok: false, error: engine.refuse });
    expect(store.getState().frame).toBe(before);
    expect(store.getState().toasts.map((toast) => toast.text)).toEqual([engine.refuse]);
  });

  it('takes back an edit that the engine refuses, and says why', async () => {
    const { controller, engine, store } = await loadedTestPage();
    const { history } = store.getState();
    Object.assign(engine, { rewrite: () => Promise.resolve({ ok: false, error: 'too many commands' }) });
    const done = await setCommands(controller, [{ at: 0, do: 'resignOwner' }]);
    expect([done.ok, store.getState().history]).toEqual([false, history]);
    expect(store.getState().toasts.map(({ text }) => text)).toEqual(['too many commands']);
  });

  it('shows React a new frame at most ten times a second while playing', async () => {
    const { controller, host, store } = await loadedTestPage();
    const shown = new Set<unknown>();
    store.subscribe((state) => shown.add(state.shown));
    controller.play(1);
    for (let i = 0; i < 60; i++) await host.frame(16);
    expect(shown.size).toBeGreaterThan(4);
    expect(shown.size).toBeLessThanOrEqual(12);
  });

  it('tells what a thing is when the engine has no page for it', async () => {
    const { controller, store } = await loadedTestPage();
    controller.select('az:az-2');
    await expect
      .poll(() => store.getState().inspection, { timeout: 30_000 })
      .toMatchObject({ ref: 'az:az-2', title: 'AZ 2' });
  });

  it('reports an engine that throws as a crash', async () => {
    const { controller, engine, crashes } = await loadedTestPage();
    engine.step = () => Promise.reject(new Error('missing peer'));
    await controller.step('event');
    expect(crashes).toHaveLength(1);
  });
});

const S = 1_000_000;

describe('a change of mind', () => {
  it('a pause takes back the wish to play again from the start', async () => {
    const { controller, engine, host, store } = await loadedTestPage();
    engine.end = 50_000;
    controller.play(1);
    for (let i = 0; i < 8; i++) await host.frame(16);
    controller.toggle();
    controller.pause();
    await flushPromises();
    expect(engine.calls).toContain('seek 0');
    expect(store.getState().playing).toBe(false);
    await controller.seek(50_000);
    controller.toggle();
    controller.toggle();
    await flushPromises();
    expect(store.getState().playing).toBe(false);
  });

  it('a link reports its progress with every portion, and draws the run only on arrival', async () => {
    const { controller, engine, store, scenario } = await loadedTestPage();
    engine.portion = S;
    const [progress, drawn] = [new Set<number | undefined>(), new Set<number | undefined>()];
    store.subscribe(({ pendingSeek, frame }) => {
      progress.add(pendingSeek?.at);
      drawn.add(frame?.at);
    });
    await controller.load(scenario, { at: 4 * S, selection: null });
    // The first chunk of the seek is the worker's head start, while the page mounts.
    expect(progress).toEqual(new Set([undefined, 0, 2 * S, 3 * S]));
    // The page draws the previous run, then nothing, then the new run at its target.
    expect([...drawn]).toEqual([0, undefined, 4 * S]);
    expect(store.getState().pendingSeek).toBeNull();
  });

  it('a seek beyond what is computed goes in portions, and a newer wish ends it', async () => {
    const { controller, engine, store } = await loadedTestPage();
    engine.portion = S;
    await controller.seek(3 * S);
    expect(store.getState().cursor).toBe(3 * S);
    expect(engine.calls.slice(-3)).toEqual(['seek 3000000', 'advance 3000000', 'advance 3000000']);
    const far = controller.seek(100 * S);
    await Promise.resolve();
    await controller.seek(S);
    await far;
    expect(store.getState().cursor).toBe(S);
    const again = controller.seek(100 * S);
    controller.pause();
    await again;
    expect(store.getState().cursor).toBeLessThan(10 * S);
  });
});

describe('running until something happens', () => {
  it('goes on in portions until it does, and says by what', async () => {
    const { controller, engine, store } = await loadedTestPage();
    engine.metAt = 12_000;
    const met = controller.runUntil({ on: 'violation' });
    await Promise.resolve();
    expect(store.getState().waiting).toEqual({ on: 'violation' });
    expect(await met).toEqual({ ok: true, value: 'it happened' });
    expect(store.getState()).toMatchObject({ waiting: null, playing: false, cursor: 15_000 });
  });

  it('ends with the run, on a pause, and when something else is wished', async () => {
    const { controller, engine, store } = await loadedTestPage();
    engine.end = 20_000;
    expect(await controller.runUntil({ on: 'violation' })).toMatchObject({ ok: false });
    expect(store.getState().waiting).toBeNull();
    engine.end = TEST_RUN_END_US;
    for (const other of [
      () => controller.pause(),
      () => controller.toggle(),
      () => void controller.seek(0),
    ]) {
      const met = controller.runUntil({ on: 'violation' });
      other();
      expect(await met).toMatchObject({ ok: false });
      expect(store.getState().waiting).toBeNull();
    }
  });

  it('hears what comes with the last moment of a run, though a portion of work ended in it', async () => {
    const { controller, engine } = await loadedTestPage();
    engine.end = Infinity;
    engine.at = TEST_RUN_END_US;
    engine.metAt = TEST_RUN_END_US + 10_000;
    expect(await controller.runUntil({ on: 'violation' })).toEqual({ ok: true, value: 'it happened' });
  });

  it('steps to the next thing of the selection, and says when there is none', async () => {
    const { controller, engine, store } = await loadedTestPage();
    await controller.step('selection');
    expect(store.getState().toasts).toHaveLength(1);
    controller.select('region:1');
    engine.metAt = 1;
    await controller.step('selection');
    expect(engine.calls).toContain('until thing');
  });
});
