import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { must } from '../base/assert.ts';
import { ok } from '../base/result.ts';
import type { Result } from '../base/result.ts';
import { RELEASE_NAME } from '../model/release.ts';
import { NO_VIEWPOINT } from '../scenario/link/viewpoint.ts';
import { AppShell } from '../ui/shell/app-shell.tsx';
import { copyText } from '../ui/base/clipboard.ts';
import { BROWSER_PAGE_ENVIRONMENT } from '../ui/state/page-environment.ts';
import { Controller } from '../ui/state/controller.ts';
import { storedDockHeight } from '../ui/state/dock-height.ts';
import { storedLetterShortcutsOn } from '../ui/state/letter-keys.ts';
import { applyLanguage, applyTheme } from '../ui/state/page.ts';
import { linkToShown } from '../ui/state/shown.ts';
import type { Page } from '../ui/state/page.ts';
import { createUiStore, INITIAL_UI_STATE } from '../ui/state/store.ts';
import type { UiState } from '../ui/state/store.ts';
import { stageViewOf, type EmbedView, toolOfView, stateWithToolOpen } from '../ui/state/tools.ts';
import { openTradeOffPlot } from '../ui/state/open-trade-off.ts';
import { leaveTradeOff } from '../ui/state/trade-off.ts';
import { say, storedLanguage } from '../ui/strings/index.ts';
import {
  prefersReducedMotion,
  resolveTheme,
  storedThemeChoice,
  watchReducedMotion,
  watchSystemTheme,
} from '../ui/theme/theme.ts';
import '../ui/theme/tokens.css';
import {
  guessInitialScreen,
  runToOpenFromScenario,
  readScenarioFile,
  releaseNamedInLink,
} from './address.ts';
import { createApi } from './api.ts';
import { restartAfterCrash, showCrash } from './crash.ts';
import { watchFileDrops } from './file-drops.ts';
import { embedOptions, listenToParent } from './embed.ts';
import { startEngine, startSpareEngine } from './engine.ts';
import { AddressBar } from './address-bar.ts';
import { RunOpener } from './opener.ts';
import { PublishedSite } from './site.ts';
import { savedRunRelease, takeSavedRun, crashKindOf } from './crash-reload.ts';
import { pageTitleOf } from '../ui/state/title.ts';

/* Composition root of the page: worker, store, controller, panes and `window.raftide`, each made once. */

const OFFLINE_DELAY_MS = 2_000;

const embedSettings = embedOptions(location.search);
const site = PublishedSite.find();
// Links lead to the full page, even when this one is embedded. A site's root redirects each link to its release.
const baseUrl = site?.root ?? location.href.replace(embedSettings === null ? /#.*$/ : /[?#].*$/, '');
const store = createUiStore();
const engine = startEngine((error) => void crashed(error));
const controller = new Controller({
  engine,
  store,
  startSpareEngine,
  host: BROWSER_PAGE_ENVIRONMENT,
  crashed: (error) => void crashed(error),
});

const address = new AddressBar(
  store,
  () => linkToShown(engine, store.getState()),
  embedSettings !== null,
  window,
);
const opener = new RunOpener(store, controller, address, embedSettings !== null, (viewpoint) =>
  openTradeOffPlot(page, viewpoint),
);
const root = createRoot(must(document.getElementById('root'), 'the root element'));
let isStarted = false;

const page: Page = {
  store,
  controller,
  engine,
  startSpareEngine,
  startJobWorker: () => startEngine(() => undefined),
  openDatabase: async (process) => (await import('./database.ts')).openSqliteFor(engine, process),
  openStory: (id) => void opener.openStory(id),
  explainScreen: () => void opener.explainScreen(),
  openFragment: (fragment) => void opener.openFragment(fragment),
  openStep: (place, stop) => void opener.openStep(place, stop),
  link: () => controller.recorded.then(() => linkToShown(engine, store.getState())).then(withBase),
  // The encoder is loaded on demand, together with the story library.
  linkTo: async (wanted) =>
    withBase(await (await import('../scenario/link/address.ts')).writeAddress(wanted)),
  async copyLink(wanted) {
    const linkOrTarget = wanted ?? page.link();
    const pendingLink = 'kind' in linkOrTarget ? page.linkTo(linkOrTarget) : linkOrTarget;
    const copyResult = copyText(
      pendingLink.then((made) => (made.ok ? made.value : Promise.reject(new Error(made.error)))),
    );
    const link = await pendingLink;
    if (!link.ok) {
      controller.toast('problem', link.error);
      return;
    }
    if (!('kind' in linkOrTarget)) await address.remember();
    if (await copyResult)
      controller.toast('info', isLocal(link.value) ? say.header.copiedLocal : say.header.copied);
    else controller.toast('problem', `${say.errors.clipboard} ${link.value}`);
  },
  openInNewest() {
    if (site !== null)
      window.open(site.newestAddress(), embedSettings === null ? '_self' : '_blank', 'noopener');
  },
  async openDocument(scenario, viewpoint = NO_VIEWPOINT, play = false) {
    await opener.openAnother({
      ...runToOpenFromScenario(scenario),
      viewpoint,
      play: play || viewpoint.at === null,
    });
  },
  async openFile(file) {
    const run = await readScenarioFile(file);
    if (!run.ok) return run;
    await opener.openAnother(run.value);
    return { ok: true, value: true };
  },
  async oneFile(making) {
    const link = await making;
    if (!link.ok) return link;
    try {
      const { bundleAsOneFile } = await import('./one-file/one-file.ts');
      return {
        ok: true,
        value: await bundleAsOneFile(link.value, document.title, site?.folderOf(RELEASE_NAME) ?? './'),
      };
    } catch (error) {
      return { ok: false, error: error instanceof Error ? error.message : String(error) };
    }
  },
  setTheme: (next) => applyTheme(store, next, true),
  setLanguage: (language) => applyLanguage(store, language, true),
  restart: () => void restartAfterCrash(engine, store, opener, address),
  crashed: (error) => void crashed(error),
};

function isLocal(link: string): boolean {
  const { protocol, hostname } = new URL(link);
  return protocol === 'file:' || /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1\])$/.test(hostname);
}

function withBase(fragment: Result<string>): Result<string> {
  return fragment.ok ? ok(`${baseUrl}${fragment.value}`) : fragment;
}

function initialState(): Partial<UiState> {
  const choice = embedSettings?.theme ?? storedThemeChoice();
  return {
    ...(embedSettings === null
      ? { screen: guessInitialScreen(location.hash) }
      : embedState(embedSettings.pane)),
    themeChoice: choice,
    theme: resolveTheme(choice),
    reducedMotion: prefersReducedMotion(),
    dockPx: storedDockHeight(),
    hasLetterKeys: storedLetterShortcutsOn(),
  };
}

function embedState(view: EmbedView): Partial<UiState> {
  return { embed: view, stageView: stageViewOf(view), ...stateWithToolOpen(toolOfView(view)) };
}

/**
 * On a published site, redirects to the release that saved the run before a reload, or else to the one that made the link. Resolves only if
 * there is no redirect.
 */
async function forward(): Promise<void> {
  // If the link decoder cannot be fetched, the error is reported later, when the link is opened.
  await site?.forward(savedRunRelease() ?? (await releaseNamedInLink(location.hash).catch(() => undefined)));
}

function crashed(error: unknown): Promise<void> {
  return showCrash(error, page, baseUrl);
}

/** Mounts the panes, and opens what the address names. */
function start(): Promise<true> {
  isStarted = true;
  const opened = address
    .open(async (visit) => {
      store.setState({ ...INITIAL_UI_STATE, ...initialState() });
      applyTheme(store, store.getState().themeChoice, false);
      await applyLanguage(store, storedLanguage(), false);
      await releaseRedirect;
      await opener.openAddress(visit, await takeSavedRun());
    })
    .catch(crashed)
    .then((): true => true);
  window.raftide = createApi(page, opened, opener);
  root.render(<AppShell page={page} />);
  return opened;
}

/**
 * Unmounts the page, so that the next address starts it again. For browser tests, which share one document and its warm worker
 * (`e2e/fixtures.ts`).
 */
function reset(): void {
  isStarted = false;
  controller.run.close();
  leaveTradeOff(store);
  flushSync(() => root.render(null));
  Reflect.deleteProperty(window, 'raftide');
  // The state is cleared, or the next load of this address would resume the former test's visit.
  const resetUiState = () => Promise.resolve(store.setState({ ...INITIAL_UI_STATE }));
  void address.open(resetUiState, location.pathname + location.search);
}

watchSystemTheme(() => applyTheme(store, store.getState().themeChoice, false));
watchReducedMotion((reducedMotion) => store.setState({ reducedMotion }));
store.subscribe((state, before) => {
  if (state.scenario !== before.scenario) document.title = say.app.pageTitle(pageTitleOf(state));
});
if (embedSettings === null) {
  address.follow();
  window.addEventListener('blur', () => void address.flush());
}
window.addEventListener(
  'hashchange',
  () => void (isStarted ? address.open((visit) => forward().then(() => opener.openAddress(visit))) : start()),
);
window.addEventListener('pagehide', () => address.saveVisits());
window.addEventListener('raftide:reset', reset);
window.addEventListener('unhandledrejection', (event) => {
  if (crashKindOf(String(event.reason)) !== 'unfetched') return;
  event.preventDefault();
  void crashed(event.reason);
});

const releaseRedirect = forward();
const ready = start();
void site?.newerRelease().then((newerRelease) => store.setState({ newerRelease }));
// The loading skeleton in index.html shows the default story's outline, so keep it until that story plays. For any other page, remove it at
// once.
const removeSkeleton = () => document.getElementById('skeleton')?.remove();
if ('firstStory' in document.documentElement.dataset) void ready.then(removeSkeleton);
else removeSkeleton();
if (embedSettings !== null) listenToParent(window.raftide, store, releaseRedirect);
watchFileDrops(page);
// The service worker lets the page open offline. It is off in development, where nothing may be cached. A site has only one, at its root.
if (
  import.meta.env.PROD &&
  embedSettings === null &&
  site?.isKeptPage !== true &&
  'serviceWorker' in navigator
)
  // Registration is delayed: installing the service worker fetches every file of the build, which must not compete with the first run.
  void ready
    .then(() => new Promise((resolve) => setTimeout(resolve, OFFLINE_DELAY_MS)))
    .then(() => navigator.serviceWorker.register('./sw.js'))
    .catch(() => undefined);
