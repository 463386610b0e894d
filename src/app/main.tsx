import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { must } from '../base/assert.ts';
import { AppShell } from '../ui/shell/app-shell.tsx';
import { BROWSER_PAGE_ENVIRONMENT } from '../ui/state/page-environment.ts';
import { storedDockHeight } from '../ui/state/dock-height.ts';
import { storedLetterShortcutsOn } from '../ui/state/letter-keys.ts';
import { applyLanguage, applyTheme } from '../ui/state/page.ts';
import { createUiStore, INITIAL_UI_STATE } from '../ui/state/store.ts';
import type { UiState } from '../ui/state/store.ts';
import { stageViewOf, type EmbedView, toolOfView, stateWithToolOpen } from '../ui/state/tools.ts';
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
import { guessInitialScreen, releaseNamedInLink } from './address.ts';
import { createApi } from './api.ts';
import { watchFileDrops } from './file-drops.ts';
import { embedOptions, listenToParent } from './embed.ts';
import { startEngine, startSpareEngine } from './engine.ts';
import { crashKindOf } from './opener.ts';
import { createPage } from './page.ts';
import { keepEntryThroughReload } from './reloaded-entry.ts';
import { PublishedSite } from './site.ts';
import { pageTitleOf } from '../ui/state/title.ts';

/* Starts the page in a browser: gives `createPage` its workers and its tab, mounts the panes, and listens to the window. */

const OFFLINE_DELAY_MS = 2_000;

const embedSettings = embedOptions(location.search);
const site = PublishedSite.find();
// Links lead to the full page, even when this one is embedded. A site's root redirects each link to its release.
const baseUrl = site?.root ?? location.href.replace(embedSettings === null ? /#.*$/ : /[?#].*$/, '');
const store = createUiStore();
keepEntryThroughReload();
const { page, opener } = createPage({
  store,
  site,
  baseUrl,
  startEngine,
  startSpareEngine,
  tab: window,
  environment: BROWSER_PAGE_ENVIRONMENT,
  isEmbedded: embedSettings !== null,
  openDatabase: async (...args) => (await import('./database.ts')).openSqliteFor(...args),
});
const root = createRoot(must(document.getElementById('root'), 'the root element'));
let isStarted = false;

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

/** On a published site, redirects to the release that made the link. Resolves only if there is no redirect. */
async function forward(): Promise<void> {
  // If the link decoder cannot be fetched, the error is reported later, when the link is opened.
  await site?.forward(await releaseNamedInLink(location.hash).catch(() => undefined));
}

/** Mounts the panes, and opens what the address names. */
function start(): Promise<true> {
  isStarted = true;
  store.setState({ ...INITIAL_UI_STATE, ...initialState() });
  applyTheme(store, store.getState().themeChoice, false);
  const opened = opener
    .openAddress(null, Promise.all([applyLanguage(store, storedLanguage(), false), releaseRedirect]))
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
  opener.leaveFor({ fragment: location.pathname + location.search });
  leaveTradeOff(store);
  flushSync(() => root.render(null));
  Reflect.deleteProperty(window, 'raftide');
}

watchSystemTheme(() => applyTheme(store, store.getState().themeChoice, false));
watchReducedMotion((reducedMotion) => store.setState({ reducedMotion }));
store.subscribe((state, before) => {
  if (state.scenario !== before.scenario) document.title = say.app.pageTitle(pageTitleOf(state));
});
if (embedSettings === null) window.addEventListener('blur', () => void opener.address.flush());
window.addEventListener('hashchange', () => void (isStarted ? opener.openAddress(null, forward()) : start()));
window.addEventListener('pagehide', () => opener.save());
window.addEventListener('beforeunload', (event) => {
  if (opener.save()) return;
  event.preventDefault();
  store.setState({ banner: say.errors.notKept });
});
window.addEventListener('raftide:reset', reset);
window.addEventListener('unhandledrejection', (event) => {
  if (crashKindOf(String(event.reason)) !== 'unfetched') return;
  event.preventDefault();
  page.crashed(event.reason);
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
