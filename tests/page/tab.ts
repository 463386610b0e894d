import { expect, onTestFinished, vi } from 'vitest';
import type { BrowserTab } from '../../src/app/address-bar.ts';
import { createApi } from '../../src/app/api.ts';
import { createPage, type PageHost } from '../../src/app/page.ts';
import { must } from '../../src/base/assert.ts';
import { fail, type Result } from '../../src/base/result.ts';
import type { Frame } from '../../src/model/frame.ts';
import type { TimeAxisMark } from '../../src/model/series.ts';
import { writeAddress } from '../../src/scenario/link/address.ts';
import { allActionButtonVerbs } from '../../src/ui/actions/action-button-verbs.ts';
import { clickActionButton } from '../../src/ui/actions/click-action-button.ts';
import type { ActionButtonVerbId } from '../../src/ui/narration/verbs.ts';
import { scenarioFileOf } from '../../src/ui/base/scenario-file.ts';
import { BuilderSession } from '../../src/ui/builder/session.ts';
import { addressAsLesson } from '../../src/ui/share/lesson-address.ts';
import { planDemo } from '../../src/ui/share/demo-plan.ts';
import { writeDemoScript } from '../../src/ui/share/demo-script.ts';
import type { Controller } from '../../src/ui/state/controller.ts';
import { pictureOnScreen } from '../../src/ui/state/picture-on-screen.ts';
import { shownOf } from '../../src/ui/state/shown.ts';
import { crashOf, createUiStore, type UiState } from '../../src/ui/state/store.ts';
import { leaveTradeOff } from '../../src/ui/state/trade-off.ts';
import type { EngineClient } from '../../src/worker/client.ts';
import { EngineHost } from '../../src/worker/host.ts';
import type { EngineCalls } from '../../src/worker/protocol.ts';

export const FRAME_MS = 200;
const SITE = 'https://example.org/';

export type TestTab = Awaited<ReturnType<typeof openTab>>;

/** Frames reach the page unpacked. */
export function startEngine() {
  const host = new EngineHost({
    frame: (frame: Frame) => frame,
    marks: (marks: readonly TimeAxisMark[]) => marks,
  });
  return Object.assign(host, {
    close: () => undefined,
    status: 'idle' as const,
    signal: new AbortController().signal,
  });
}

/** Starts a fake worker that can fail: `crash` fails it at once, and `failLoad` at its next load. `restart` recovers it. */
function startWorker(onCrash: (error: string) => void) {
  let host = startEngine();
  let [failure, loadFailure]: (string | null)[] = [null, null];
  const crash = (error: string) => {
    failure = error;
    onCrash(error);
  };
  const own = {
    crash,
    failLoad(error: string) {
      loadFailure = error;
    },
    get status() {
      return failure === null ? 'idle' : 'failed';
    },
    restart(...args: Parameters<EngineClient['restart']>) {
      [host, failure] = [startEngine(), null];
      return host.load(...args);
    },
  };
  const call = (name: keyof EngineCalls, args: never[]) => {
    if (name === 'load' && loadFailure !== null) crash(loadFailure ?? '');
    if (name === 'load') loadFailure = null;
    if (failure === null) return Reflect.apply(host[name], host, args) as unknown;
    return ['load', 'act', 'rewrite'].includes(name)
      ? Promise.resolve(fail(failure))
      : Promise.reject(new Error(failure ?? ''));
  };
  const names = [
    ...Object.getOwnPropertyNames(EngineHost.prototype),
    ...Object.keys(host),
  ] as (keyof EngineCalls)[];
  const calls = Object.fromEntries(names.map((name) => [name, (...args: never[]) => call(name, args)]));
  return Object.defineProperties<object>(calls, Object.getOwnPropertyDescriptors(own)) as EngineClient &
    typeof own;
}

export function valueOf<T>(result: Result<T, unknown>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

/** A browser tab's history and storage, which outlast a reload. `earlier` is where Back would lead, the nearest last. */
export class TestBrowser {
  readonly entries: { href: string; state: unknown }[];
  index = 0;
  /** How many characters the storage has room for, as in Chromium. */
  quota = 5 * 1_048_576;
  /** The storage keys whose writes fail as over quota, whatever their size. */
  isFullFor: RegExp | null = null;
  reloads = 0;
  private readonly stored = new Map<string, string>();

  constructor(link: string) {
    this.entries = [{ href: new URL(link, SITE).href, state: null }];
  }

  get location() {
    return { ...must(this.entries[this.index], 'an entry'), reload: () => this.reloads++ };
  }

  get earlier(): string[] {
    return this.entries.slice(0, this.index).map(({ href }) => href);
  }

  get history(): BrowserTab['history'] {
    const replaceState = (state: unknown, _title: string, href: string) => {
      this.entries[this.index] = { href: new URL(href, SITE).href, state };
    };
    const pushState = (state: unknown, title: string, href: string) => {
      this.entries.length = ++this.index;
      replaceState(state, title, href);
    };
    return { state: this.location.state, replaceState, pushState };
  }

  readonly sessionStorage = {
    getItem: (key: string) => this.stored.get(key) ?? null,
    setItem: (key: string, value: string) => {
      const others = [...this.stored].flatMap(([name, text]) => (name === key ? [] : text));
      if (others.join('').length + value.length > this.quota || this.isFullFor?.test(key) === true)
        throw new Error('QuotaExceededError');
      this.stored.set(key, value);
    },
    removeItem: (key: string) => this.stored.delete(key),
  };
}

/** Does what the panes do for the page's state. Returns a function that gives the builder's session while its screen is shown. */
function standInForPanes(page: ConstructorParameters<typeof BuilderSession>[0]) {
  const { store } = page;
  // The builder's screen has a session for as long as it is shown.
  let builder: { readonly session: BuilderSession; stop?: () => void } | null = null;
  store.subscribe((state) => {
    const { screen, history } = state;
    const isShown =
      screen.kind === 'builder' && screen.from !== 'address' && history !== null && !crashOf(state);
    if (isShown === (builder !== null)) return;
    builder?.stop?.();
    builder = isShown ? { session: new BuilderSession(page) } : null;
    if (builder !== null) builder.stop = builder.session.start();
  });
  // A lesson's stop may wait for a pane that compares two runs, which this page lacks.
  store.subscribe((state) => {
    const rule = pictureOnScreen(state)?.rule;
    if (rule !== undefined && state.pairedRule !== rule) store.setState({ pairedRule: rule });
  });
  return () => builder?.session ?? null;
}

/** Returns a page's clock, which advances by one animation frame at each `step`. */
function steppedClock() {
  let now = 0;
  let onFrame: (() => void) | null = null;
  const environment: PageHost['environment'] = {
    cores: () => 2,
    now: () => now,
    isHeld: () => true,
    requestFrame(callback) {
      onFrame = callback;
      return 1;
    },
    cancelFrame() {
      onFrame = null;
    },
  };
  const step = () => {
    now += FRAME_MS;
    onFrame?.();
  };
  return { environment, step };
}

/** Clicks an action button as it reads now. */
function clickButton(controller: Controller, id: ActionButtonVerbId): Promise<void> {
  const button = allActionButtonVerbs(controller.store.getState()).find((verb) => verb.id === id);
  return clickActionButton(controller, must(button, `the button ${id}`));
}

/** Fails the test on any crash of the page that the test did not inject itself. */
function expectNoCrash(state: UiState): void {
  const crash = crashOf(state);
  if (crash !== null) expect.soft(crash.error).toMatch(/planted|ended without a word/);
}

/**
 * The page without its panes, on a real engine, and with a clock that the test steps. It opens a link in a new
 * tab, or loads in a tab that had the page before. `engines` replace the fake workers.
 */
export async function openTab(
  link: string | TestBrowser,
  initial: Partial<UiState> = {},
  engines?: Pick<PageHost, 'startEngine' | 'startSpareEngine'>,
) {
  const browser = typeof link === 'string' ? new TestBrowser(link) : link;
  vi.stubGlobal('sessionStorage', browser.sessionStorage);
  // The page is on no published site.
  vi.stubGlobal('document', { querySelector: () => null });
  vi.stubGlobal('navigator', { hardwareConcurrency: 1 });
  const clock = steppedClock();
  const store = createUiStore(initial);
  const worker = startWorker((error) => page.crashed(error));
  const { page, opener } = createPage({
    store,
    tab: browser,
    site: null,
    baseUrl: '',
    startSpareEngine: startEngine,
    isEmbedded: store.getState().embed !== null,
    startEngine: () => worker,
    ...engines,
    openDatabase: () => Promise.reject(new Error('this page has no SQLite')),
    environment: clock.environment,
  });
  const { controller } = page;
  const { address } = opener;
  store.subscribe(expectNoCrash);
  onTestFinished(() => {
    controller.run.close();
    leaveTradeOff(store);
    vi.unstubAllGlobals();
  });
  const builder = standInForPanes(page);
  const settled = async () => {
    await builder()?.settled();
    await controller.idle();
  };
  const openAddress = async () => {
    await opener.openAddress();
    await settled();
  };
  await openAddress();
  return {
    ...page,
    opener,
    worker,
    address,
    browser,
    settled,
    builder: () => must(builder(), 'the builder'),
    click: (id: ActionButtonVerbId) => clickButton(controller, id),
    /** The page's `window.raftide`. */
    script: createApi(page, Promise.resolve(true), opener),
    undo: () => controller.undo(),
    redo: () => controller.redo(),
    /** Returns the address once the page has stopped writing it. */
    addressAtRest: async () => {
      await address.flush();
      return address.href;
    },
    /** Returns the document that Share saves; null if it offers none. */
    savedFile: async () => {
      const run = shownOf(store.getState())?.run;
      return run ? (JSON.parse(scenarioFileOf(run)[1]) as object) : null;
    },
    /** Presses the browser's Back (−1) or Forward (1). */
    go: (by: -1 | 1) => {
      browser.index += by;
      return openAddress();
    },
    /** Returns the Playwright script that Share shows; null if it offers none. */
    demoScript: async () => {
      const run = shownOf(store.getState())?.run;
      return run ? writeDemoScript(await planDemo(startEngine(), run, 'light')) : null;
    },
    /**
     * Unloads the page as a reload does. Returns false if the page would have asked for confirmation. `openTab(browser)` loads it again.
     */
    unload: () => {
      vi.stubGlobal('sessionStorage', browser.sessionStorage);
      const isKept = opener.save();
      // A real page's timers and pending writes end with it.
      opener.leaveFor('same');
      return isKept;
    },
    get state() {
      return store.getState();
    },
    linkOrError: () => page.link(),
    link: async () => valueOf(await page.link()),
    lessonLink: async () => valueOf(await writeAddress(await addressAsLesson(page))),
    frame: async () => {
      clock.step();
      await controller.idle();
    },
  };
}
