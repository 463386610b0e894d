import { expect, onTestFinished, vi } from 'vitest';
import { AddressBar } from '../../src/app/address-bar.ts';
import { RunOpener } from '../../src/app/opener.ts';
import type { Result } from '../../src/base/result.ts';
import type { Frame } from '../../src/model/frame.ts';
import type { TimeAxisMark } from '../../src/model/series.ts';
import { writeAddress } from '../../src/scenario/link/address.ts';
import { addressAsLesson } from '../../src/ui/share/lesson-address.ts';
import { Controller } from '../../src/ui/state/controller.ts';
import { openTradeOffPlot } from '../../src/ui/state/open-trade-off.ts';
import { linkForCopyButton, makeLink } from '../../src/ui/state/page.ts';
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

/** A browser's address and history. `earlier` is where Back would lead, the nearest last. */
function browserAt(link: string) {
  const location = { href: new URL(link, SITE).href };
  const earlier: string[] = [];
  const history = {
    state: null as unknown,
    replaceState(state: unknown, _title: string, href: string) {
      history.state = state;
      location.href = new URL(href, SITE).href;
    },
    pushState(state: unknown, title: string, href: string) {
      earlier.push(location.href);
      history.replaceState(state, title, href);
    },
  };
  return { location, history, earlier };
}

/** The page without its panes, wired as in `app/main.tsx`: on a real engine, and with a clock that the test steps. */
export async function openTab(link: string, initial: Partial<UiState> = {}) {
  // The page is on no published site.
  vi.stubGlobal('document', { querySelector: () => null });
  vi.stubGlobal('navigator', { hardwareConcurrency: 1 });
  let now = 0;
  let onFrame: (() => void) | null = null;
  const [store, engine, browser] = [createUiStore(initial), startEngine(), browserAt(link)];
  const controller = new Controller({
    store,
    engine,
    startSpareEngine: startEngine,
    crashed: (error) => expect.soft(error).toBeNull(),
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
  const page = { store, engine, controller, startJobWorker: startEngine };
  const isEmbedded = store.getState().embed !== null;
  const address = new AddressBar(store, (more) => makeLink(engine, store, more), isEmbedded, browser);
  const opener = new RunOpener(store, controller, address, isEmbedded, (viewpoint) =>
    openTradeOffPlot(page, viewpoint),
  );
  onTestFinished(() => {
    controller.run.close();
    leaveTradeOff(store);
    vi.unstubAllGlobals();
  });
  if (!isEmbedded) address.follow();
  await address.open(() => opener.openAddress());
  await controller.idle();
  return {
    ...page,
    opener,
    address,
    earlier: browser.earlier,
    get state() {
      return store.getState();
    },
    link: async () => valueOf(await linkForCopyButton(page)),
    lessonLink: async () => valueOf(await writeAddress(await addressAsLesson(page))),
    frame: async () => {
      now += FRAME_MS;
      onFrame?.();
      await controller.idle();
    },
  };
}
