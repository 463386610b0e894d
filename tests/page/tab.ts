import { expect, onTestFinished, vi } from 'vitest';
import { AddressBar, type BrowserTab } from '../../src/app/address-bar.ts';
import { RunOpener } from '../../src/app/opener.ts';
import { must } from '../../src/base/assert.ts';
import type { Result } from '../../src/base/result.ts';
import type { Frame } from '../../src/model/frame.ts';
import type { TimeAxisMark } from '../../src/model/series.ts';
import { writeAddress } from '../../src/scenario/link/address.ts';
import { scenarioFileOf } from '../../src/ui/base/scenario-file.ts';
import { BuilderSession } from '../../src/ui/builder/session.ts';
import { addressAsLesson } from '../../src/ui/share/lesson-address.ts';
import { Controller } from '../../src/ui/state/controller.ts';
import { lessonIfOpen, timedLessonStopsOf } from '../../src/ui/state/lesson.ts';
import { openTradeOffPlot } from '../../src/ui/state/open-trade-off.ts';
import { linkToShown, shownOf } from '../../src/ui/state/shown.ts';
import { createUiStore, type UiState } from '../../src/ui/state/store.ts';
import { leaveTradeOff } from '../../src/ui/state/trade-off.ts';
import { EngineHost } from '../../src/worker/host.ts';

export const FRAME_MS = 200;
const SITE = 'https://example.org/';

export type TestTab = Awaited<ReturnType<typeof openTab>>;

/** Frames reach the page unpacked. */
function startEngine() {
  const host = new EngineHost({
    frame: (frame: Frame) => frame,
    marks: (marks: readonly TimeAxisMark[]) => marks,
  });
  return Object.assign(host, { close: () => undefined });
}

export function valueOf<T>(result: Result<T, unknown>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

/** A browser tab's history and storage, which outlast a reload. `earlier` is where Back would lead, the nearest last. */
export class TestBrowser {
  readonly entries: { href: string; state: unknown }[];
  index = 0;
  private readonly stored = new Map<string, string>();

  constructor(link: string) {
    this.entries = [{ href: new URL(link, SITE).href, state: null }];
  }

  get location(): { href: string; state: unknown } {
    return must(this.entries[this.index], 'an entry');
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
    setItem: (key: string, value: string) => this.stored.set(key, value),
    removeItem: (key: string) => this.stored.delete(key),
  };
}

/** Does what the panes do for the page's state. Returns a function that gives the builder's session while its screen is shown. */
function standInForPanes(page: ConstructorParameters<typeof BuilderSession>[0]) {
  const { store } = page;
  // The builder's screen has a session for as long as it is shown.
  let builder: { readonly session: BuilderSession; stop?: () => void } | null = null;
  store.subscribe(({ screen }) => {
    const isShown = screen.kind === 'builder' && screen.from !== 'address';
    if (isShown === (builder !== null)) return;
    builder?.stop?.();
    builder = isShown ? { session: new BuilderSession(page) } : null;
    if (builder !== null) builder.stop = builder.session.start();
  });
  // A lesson's stop may wait for a pane that compares two runs, which this page lacks.
  store.subscribe((state) => {
    const lesson = lessonIfOpen(state);
    const stop = lesson === null ? undefined : timedLessonStopsOf(lesson)[lesson.index];
    const rule = stop?.pairOf ?? stop?.without;
    if (rule !== undefined && state.pairedRule !== rule) store.setState({ pairedRule: rule });
  });
  return () => builder?.session ?? null;
}

/**
 * The page without its panes, wired as in `app/main.tsx`: on a real engine, and with a clock that the test steps. It opens a link in a new
 * tab, or loads in a tab that had the page before.
 */
export async function openTab(link: string | TestBrowser, initial: Partial<UiState> = {}) {
  const browser = typeof link === 'string' ? new TestBrowser(link) : link;
  vi.stubGlobal('sessionStorage', browser.sessionStorage);
  // The page is on no published site.
  vi.stubGlobal('document', { querySelector: () => null });
  vi.stubGlobal('navigator', { hardwareConcurrency: 1 });
  let now = 0;
  let onFrame: (() => void) | null = null;
  const [store, engine] = [createUiStore(initial), startEngine()];
  const crashed = (error: unknown) => expect.soft(error).toBeNull();
  const controller = new Controller({
    store,
    engine,
    startSpareEngine: startEngine,
    crashed,
    host: {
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
    },
  });
  const page = {
    store,
    engine,
    controller,
    crashed,
    startSpareEngine: startEngine,
    startJobWorker: startEngine,
  };
  const isEmbedded = store.getState().embed !== null;
  const linkOf = () => linkToShown(engine, store.getState());
  const address = new AddressBar(store, linkOf, isEmbedded, browser);
  const opener = new RunOpener(store, controller, address, isEmbedded, (viewpoint) =>
    openTradeOffPlot(page, viewpoint),
  );
  onTestFinished(() => {
    controller.run.close();
    leaveTradeOff(store);
    vi.unstubAllGlobals();
  });
  if (!isEmbedded) address.follow();
  const builder = standInForPanes(page);
  const settled = async () => {
    await builder()?.settled();
    await controller.idle();
  };
  const openAddress = async () => {
    await address.open((visit) => opener.openAddress(visit));
    await settled();
  };
  await openAddress();
  return {
    ...page,
    opener,
    address,
    browser,
    settled,
    builder: () => must(builder(), 'the builder'),
    undo: () => controller.undo(),
    redo: () => controller.redo(),
    /** Returns the address once the page has stopped writing it. */
    addressAtRest: async () => {
      await address.flush();
      return address.href;
    },
    /** Returns the document that Share saves; null if it offers none. */
    savedFile: async () => {
      const document = shownOf(store.getState())?.run?.document;
      return document === undefined ? null : (JSON.parse(scenarioFileOf(document)[1]) as unknown);
    },
    /** Presses the browser's Back (−1) or Forward (1). */
    go: (by: -1 | 1) => {
      browser.index += by;
      return openAddress();
    },
    /** Ends the page as a reload does. `openTab(browser)` then loads it again. */
    unload: () => {
      vi.stubGlobal('sessionStorage', browser.sessionStorage);
      address.saveVisits();
      // A real page's timers and pending writes end with it.
      void address.open(() => new Promise(() => undefined));
      controller.run.close();
    },
    get state() {
      return store.getState();
    },
    link: async () => valueOf(await controller.recorded.then(linkOf)),
    lessonLink: async () => valueOf(await writeAddress(await addressAsLesson(page))),
    frame: async () => {
      now += FRAME_MS;
      onFrame?.();
      await controller.idle();
    },
  };
}
