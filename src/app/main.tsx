import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { must } from '../base/assert.ts';
import { ok } from '../base/result.ts';
import type { Result } from '../base/result.ts';
import { samePlain } from '../base/same.ts';
import { RELEASE } from '../model/release.ts';
import type { Address } from '../scenario/link/address.ts';
import { NO_VIEWPOINT } from '../scenario/link/viewpoint.ts';
import { AppShell } from '../ui/shell/app-shell.tsx';
import { copyText } from '../ui/base/clipboard.ts';
import { BaselineTracker } from '../ui/state/baseline.ts';
import { Controller } from '../ui/state/controller.ts';
import { storedDockHeight } from '../ui/state/dock-height.ts';
import { openBuilder, openHunt } from '../ui/state/navigate.ts';
import { clicksOf } from '../ui/state/original.ts';
import { applyLanguage, applyTheme, makeLink } from '../ui/state/page.ts';
import type { Page } from '../ui/state/page.ts';
import { RUN, withHunt } from '../ui/state/screen.ts';
import type { Screen } from '../ui/state/screen.ts';
import { createUiStore, INITIAL } from '../ui/state/store.ts';
import type { UiState } from '../ui/state/store.ts';
import type { EmbedView } from '../ui/state/tools.ts';
import { partOfView, toolOfLink, toolOfView, withTool } from '../ui/state/tools.ts';
import { say, storedLanguage, tell, tellStory } from '../ui/strings/index.ts';
import {
  prefersReducedMotion,
  resolveTheme,
  storedChoice,
  watchReducedMotion,
  watchSystemTheme,
} from '../ui/theme/theme.ts';
import '../ui/theme/tokens.css';
import { defaultRun, firstScreen, fresh, openedAt, readFile, releaseAt, warningOf } from './address.ts';
import type { Opened } from './address.ts';
import { createApi } from './api.ts';
import { watchDrops } from './drops.ts';
import { embedOptions, listenToParent } from './embed.ts';
import { startEngine } from './engine.ts';
import { AddressBar, fragmentFor } from './history.ts';
import { noteSender } from './sender.ts';
import { Site } from './site.ts';
import { keptRelease, keptRun, reloadWith, resumed, troubleOf } from './troubles.ts';

const OFFLINE_DELAY_MS = 2_000;

/** Composition root of the page: worker, store, controller, panes and `window.raftide`, each made once. */
const embedded = embedOptions(location.search);
const site = Site.find();
// Links lead to the whole page, also from inside another one. A site's root forwards them to their release.
const base = site?.root ?? location.href.replace(embedded === null ? /#.*$/ : /[?#].*$/, '');
const store = createUiStore();
const engine = startEngine((error) => void crashed(error));
const controller = new Controller(engine, store, undefined, (error) => void crashed(error));

const address = new AddressBar(store, (more) => makeLink(engine, store, '', more));
const root = createRoot(must(document.getElementById('root'), 'the root element'));
let isStarted = false;
/** False while the address names a run that has not been loaded. The store then has the former one. */
let isAddressLoaded = false;

const page: Page = {
  store,
  controller,
  engine,
  startSpareEngine: () => startEngine(() => undefined),
  startJobWorker: () => startEngine(() => undefined),
  openDatabase: async (process) => (await import('./database.ts')).openServer(engine, process),
  openStory: (id) => void openStory(id),
  link: () => makeLink(engine, store, base),
  async copyLink(wanted) {
    const given = wanted ?? chapterAddress();
    const link = given === null ? await page.link() : withBase(await fragmentFor(given));
    if (!link.ok) {
      controller.toast('problem', link.error);
      return;
    }
    if (given === null) await address.remember();
    if (await copyText(link.value)) controller.toast('info', say.header.copied);
    else controller.toast('problem', `${say.errors.clipboard} ${link.value}`);
  },
  openInNewest() {
    if (site !== null) window.open(site.newestAddress(), embedded === null ? '_self' : '_blank', 'noopener');
  },
  async openDocument(scenario, viewpoint = NO_VIEWPOINT, play = false) {
    await openAnother({ ...fresh(scenario), viewpoint, play });
  },
  async openFile(file) {
    const run = await readFile(file);
    if (!run.ok) return run;
    await openAnother(run.value);
    return { ok: true, value: true };
  },
  async oneFile() {
    const link = await page.link();
    if (!link.ok) return link;
    try {
      const { oneFile } = await import('./one-file/one-file.ts');
      return { ok: true, value: await oneFile(link.value, document.title, site?.folderOf(RELEASE) ?? './') };
    } catch (error) {
      return { ok: false, error: error instanceof Error ? error.message : String(error) };
    }
  },
  setTheme: (next) => applyTheme(store, next, true),
  setLanguage: (language) => applyLanguage(store, language, true),
  restart: () => void restart(),
  crashed: (error) => void crashed(error),
};

const baseline = new BaselineTracker(page);
store.subscribe(() => baseline.follow());

/** A chapter in which nothing was done is shared as the chapter, not as its run. */
function chapterAddress(): Address | null {
  const { screen, commands, scenario, tool } = store.getState();
  if (screen.kind !== 'chapter' || tool !== null) return null;
  return samePlain(commands, scenario?.commands) ? { kind: 'chapter', number: screen.number } : null;
}

function withBase(fragment: Result<string>): Result<string> {
  return fragment.ok ? ok(`${base}${fragment.value}`) : fragment;
}

function initialState(): Partial<UiState> {
  const choice = embedded?.theme ?? storedChoice();
  return {
    ...(embedded === null ? { screen: firstScreen(location.hash) } : embedState(embedded.pane)),
    themeChoice: choice,
    theme: resolveTheme(choice),
    reducedMotion: prefersReducedMotion(),
    dockPx: storedDockHeight(),
  };
}

function embedState(view: EmbedView): Partial<UiState> {
  return { embed: view, showsPlainStage: partOfView(view) !== null, ...withTool(toolOfView(view)) };
}

function screenOf({ hunt, layouts, chapter, viewpoint }: Opened): Screen {
  if (layouts !== undefined) return { kind: 'layouts', request: layouts };
  if (hunt !== undefined) return withHunt(RUN, hunt);
  if (chapter === 0) return { kind: 'course' };
  return viewpoint.opens === 'edit' ? { kind: 'builder', from: 'address' } : RUN;
}

async function open(run: Opened): Promise<void> {
  const { scenario, viewpoint, chapter } = run;
  // A link with a moment shows that moment; a story begins to play.
  const play = viewpoint.at === null || run.play === true;
  const screen = screenOf(run);
  store.setState({
    screen,
    holdAt: null,
    huntLeft: null,
    ...(chapter === undefined || chapter === 0 ? {} : { dialog: null }),
  });
  void noteSender(store, run);
  const loaded = await controller.load(scenario, { ...viewpoint, play }, run.origin);
  isAddressLoaded ||= store.getState().crash === null;
  if (!loaded.ok) {
    // A crash is said by itself.
    if (store.getState().crash === null) store.setState({ banner: tell(loaded.error), screen: RUN });
    return;
  }
  // The visitor may have gone elsewhere while the run was computed.
  if (store.getState().screen === screen && store.getState().scenario === scenario) enter(run);
  const warning = warningOf(run);
  if (warning !== '') store.setState({ banner: warning });
  // The address bar may still show the link with the secret, ready to be passed on.
  if (run.droppedSecrets !== undefined) {
    history.replaceState(null, '', '#');
    await address.remember();
  }
}

/** These screens begin with a run that stands at its moment. A chapter plays it itself, up to its question. */
function enter({ scenario, viewpoint: { opens }, chapter = 0 }: Opened): void {
  if (chapter > 0) store.setState({ screen: { kind: 'chapter', number: chapter, brokenRule: null } });
  else if (opens === 'edit') openBuilder(store, 'open-run');
  else if (opens === 'hunt') openHunt(store, { scenario });
}

/** Opens a run that no address has named. An embed must not add to the history of its host. */
async function openAnother(run: Opened, fragment: string | null = null): Promise<void> {
  if (fragment !== null && embedded === null) isAddressLoaded = false;
  const opening = () => {
    store.setState({ banner: '', dialog: null, compared: '' });
    return open(run);
  };
  await address.open(opening, embedded === null ? (fragment ?? location.href) : null);
  if (fragment === null) await address.remember();
}

async function openStory(id: string): Promise<void> {
  const { libraryDoc } = await import('../scenario/library/index.ts');
  const scenario = libraryDoc(id);
  const { tool } = store.getState();
  if (scenario !== null)
    await openAnother(fresh(scenario), tool === null ? `#/${id}` : `#/${id}?tool=${tool}`);
}

/** On a site, hands the address over to the release that made it. Resolves only if this page stays. */
async function forward(): Promise<void> {
  // If the reader cannot be fetched, opening the address says so.
  await site?.forward(keptRelease() ?? (await releaseAt(location.hash).catch(() => undefined)));
}

/** Opens what the address names; after a failure, with the run that was `kept`. */
async function openAddress(kept: Opened | null = null): Promise<void> {
  const { href } = location;
  isAddressLoaded = kept !== null;
  const named = await openedAt(href);
  const run = kept === null ? named : ok(named.ok ? resumed(kept, named.value) : kept);
  // Back was pressed again meanwhile.
  if (href !== location.href) return;
  if (!run.ok) {
    await open(defaultRun());
    store.setState({ banner: say.errors.badLink(run.error) });
    return;
  }
  const { viewpoint, chapter } = run.value;
  store.setState(({ lastTool }) => ({
    banner: '',
    // The course's list is shown while the address is read, and closing it would leave that screen.
    dialog: chapter === 0 ? 'stories' : null,
    compared: viewpoint.versus ?? '',
    // An embed shows what its host asked for.
    ...(embedded === null ? withTool(toolOfLink(viewpoint, lastTool)) : {}),
  }));
  await open(run.value);
}

/** A fresh worker with the screen and the run as they last stood, at the newest keyframe before the crash. */
async function restart(): Promise<void> {
  const state = store.getState();
  const { commands, cursor, crash, selection } = state;
  const scenario = isAddressLoaded && state.scenario !== null ? { ...state.scenario, commands } : null;
  // A browser does not fetch a module again that has failed once.
  if (crash?.trouble === 'unfetched' || !(await engine.restart()).ok) {
    reloadWith(scenario && { scenario, at: Math.floor(cursor), ...clicksOf(state) });
    return;
  }
  const run = fresh(await engine.document().catch(() => scenario ?? defaultRun().scenario));
  const viewpoint = {
    at: crash?.keyframeAt ?? 0,
    selection,
    ...clicksOf({ ...state, commands: run.scenario.commands }),
  };
  store.setState({ crash: null });
  // The screen or the selection may be what crashed, and would do so again.
  if (crash?.trouble === 'bug') await open({ ...run, viewpoint: { ...viewpoint, selection: null } });
  else await address.open(() => openAddress(scenario && { ...run, viewpoint }));
}

async function crashed(error: unknown): Promise<void> {
  if (store.getState().crash !== null) return;
  controller.pause();
  const { scenario, keyframeAt } = store.getState();
  const text = error instanceof Error ? error.message : String(error);
  const crash = {
    trouble: troubleOf(text),
    error: text,
    link: scenario === null ? base : `${base}#/${scenario.id}?r=${RELEASE}`,
    keyframeAt,
  };
  store.setState({ phase: 'crashed', crash });
  // The worker may be gone; what it last knew cannot be asked any more.
  const link = await page.link().catch(() => null);
  if (link?.ok === true) store.setState({ crash: { ...crash, link: link.value } });
}

/** Mounts the panes, and opens what the address names. */
function start(): Promise<true> {
  isStarted = true;
  const opened = address
    .open(async () => {
      store.setState({ ...INITIAL, ...initialState() });
      applyTheme(store, store.getState().themeChoice, false);
      await applyLanguage(store, storedLanguage(), false);
      await staying;
      await openAddress(await keptRun());
    })
    .catch(crashed)
    .then((): true => true);
  window.raftide = createApi(page, opened, address);
  root.render(<AppShell page={page} />);
  return opened;
}

/** Browser tests share one document and its warm worker (`e2e/fixtures.ts`). After this, the next address starts the page again. */
function reset(): void {
  isStarted = false;
  flushSync(() => root.render(null));
  Reflect.deleteProperty(window, 'raftide');
  void address.open(() => Promise.resolve(), location.pathname + location.search);
}

watchSystemTheme(() => applyTheme(store, store.getState().themeChoice, false));
watchReducedMotion((reducedMotion) => store.setState({ reducedMotion }));
store.subscribe(({ scenario, title }, before) => {
  if (scenario !== before.scenario) document.title = say.app.pageTitle(tellStory(scenario?.id, title));
});
if (embedded === null) address.follow();
window.addEventListener(
  'hashchange',
  () => void (isStarted ? address.open(() => forward().then(() => openAddress())) : start()),
);
window.addEventListener('raftide:reset', reset);
window.addEventListener('unhandledrejection', (event) => {
  if (troubleOf(String(event.reason)) !== 'unfetched') return;
  event.preventDefault();
  void crashed(event.reason);
});

const staying = forward();
const ready = start();
void site?.newerRelease().then((newerRelease) => store.setState({ newerRelease }));
// The skeleton in index.html outlines the first story, so it stays until that plays. Anything else draws itself at once.
const removeSkeleton = () => document.getElementById('skeleton')?.remove();
if ('firstStory' in document.documentElement.dataset) void ready.then(removeSkeleton);
else removeSkeleton();
if (embedded !== null) listenToParent(window.raftide, store, staying);
watchDrops(page);
// Installed, the page opens without a network; while developing, nothing may be kept. A site has one service worker, at its root.
if (import.meta.env.PROD && embedded === null && site?.isKeptPage !== true && 'serviceWorker' in navigator)
  // Its install fetches every file of the build, which must not compete with the first run.
  void ready
    .then(() => new Promise((resolve) => setTimeout(resolve, OFFLINE_DELAY_MS)))
    .then(() => navigator.serviceWorker.register('./sw.js'))
    .catch(() => undefined);
