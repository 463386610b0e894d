import { createRoot } from 'react-dom/client';
import { must } from '../base/assert.ts';
import { ok } from '../base/result.ts';
import type { Result } from '../base/result.ts';
import { samePlain } from '../base/same.ts';
import { NO_VIEWPOINT } from '../scenario/link/viewpoint.ts';
import type { Look } from '../scenario/link/viewpoint.ts';
import { AppShell } from '../ui/shell/app-shell.tsx';
import { copyText } from '../ui/base/clipboard.ts';
import { Controller } from '../ui/state/controller.ts';
import { storedLayout } from '../ui/state/layout.ts';
import { firstLook, storeLook, withLook } from '../ui/state/look.ts';
import { openBuilder } from '../ui/state/navigate.ts';
import { applyLanguage, applyTheme, makeLink } from '../ui/state/page.ts';
import type { Page } from '../ui/state/page.ts';
import { RUN, withHunt } from '../ui/state/screen.ts';
import { createUiStore } from '../ui/state/store.ts';
import { isStage } from '../ui/state/panes.ts';
import type { EmbedPane, StageId } from '../ui/state/panes.ts';
import { say, storedLanguage, tell, tellStory } from '../ui/strings/index.ts';
import {
  prefersReducedMotion,
  resolveTheme,
  storedChoice,
  watchReducedMotion,
  watchSystemTheme,
} from '../ui/theme/theme.ts';
import '../ui/theme/tokens.css';
import { defaultRun, fresh, readAddress, readFile, warningOf } from './address.ts';
import type { Opened } from './address.ts';
import { createApi } from './api.ts';
import { watchDrops } from './drops.ts';
import { embedOptions, listenToParent } from './embed.ts';
import { startEngine } from './engine.ts';
import { keptRun, reloadWith, troubleOf } from './troubles.ts';

const OFFLINE_DELAY_MS = 2_000;

/** Composition root of the page: worker, store, controller, panes and `window.raftide`, each made once. */
const embedded = embedOptions(location.search);
// Links lead to the whole page, also from inside another one.
const base = location.href.replace(embedded === null ? /#.*$/ : /[?#].*$/, '');
const choice = embedded?.theme ?? storedChoice();
const store = createUiStore({
  ...(embedded === null ? {} : { embed: embedded.pane, stage: stageOf(embedded.pane) }),
  themeChoice: choice,
  theme: resolveTheme(choice),
  reducedMotion: prefersReducedMotion(),
  layout: storedLayout(),
  look: startingLook(),
});
const engine = startEngine((error) => void crashed(error));
const controller = new Controller(engine, store, undefined, (error) => void crashed(error));

const page: Page = {
  store,
  controller,
  engine,
  startSpareEngine: () => startEngine(() => undefined),
  startHuntWorker: () => startEngine(() => undefined),
  openDatabase: async (process) => (await import('./database.ts')).openServer(engine, process),
  openStory: (id) => void openStory(id),
  link: () => makeLink(engine, store, base),
  async copyLink(fragment) {
    const given = fragment ?? chapterFragment();
    const link = given === null ? await page.link() : withBase(given);
    if (!link.ok) {
      controller.toast('problem', link.error);
      return;
    }
    rememberAddress(link.value);
    if (await copyText(link.value)) controller.toast('info', say.header.copied);
    else controller.toast('problem', `${say.errors.clipboard} ${link.value}`);
  },
  async rememberRun() {
    const link = await page.link();
    if (link.ok) rememberAddress(link.value);
  },
  async openDocument(scenario, viewpoint = NO_VIEWPOINT, play = false) {
    store.setState({ banner: '', dialog: null });
    await open({ ...fresh(scenario), viewpoint, play });
  },
  async openFile(file) {
    const run = await readFile(file);
    if (!run.ok) return run;
    store.setState({ banner: '', dialog: null });
    await open(run.value);
    return { ok: true, value: true };
  },
  async oneFile() {
    const link = await page.link();
    if (!link.ok) return link;
    try {
      const { oneFile } = await import('./one-file/one-file.ts');
      return { ok: true, value: await oneFile(link.value, document.title) };
    } catch (error) {
      return { ok: false, error: error instanceof Error ? error.message : String(error) };
    }
  },
  setLook(look) {
    store.setState({ look });
    storeLook(look);
    controller.refresh();
  },
  setTheme: (next) => applyTheme(store, next, true),
  setLanguage: (language) => applyLanguage(store, language, true),
  restart: () => void restart(),
  crashed: (error) => void crashed(error),
};

/** A chapter in which nothing was done is shared as the chapter, not as its run. */
function chapterFragment(): Result<string> | null {
  const { screen, commands, scenario, look } = store.getState();
  if (screen.kind !== 'chapter' || look !== 'story') return null;
  return samePlain(commands, scenario?.commands) ? ok(`#/course/${screen.number}`) : null;
}

function withBase(fragment: Result<string>): Result<string> {
  return fragment.ok ? ok(`${base}${fragment.value}`) : fragment;
}

function startingLook(): Look {
  if (embedded === null) return firstLook(location.hash);
  return embedded.pane === 'story' ? 'story' : 'instruments';
}

/** The tide and the chart are drawn beside the stage; the others are the stage. */
function stageOf(pane: EmbedPane): StageId {
  return isStage(pane) ? pane : 'map';
}

/** The address shows the copied link without opening it again. */
function rememberAddress(link: string): void {
  history.replaceState(null, '', link);
}

async function open(run: Opened): Promise<void> {
  // A link with a moment shows that moment; a story begins to play.
  const play = run.viewpoint.at === null || run.play === true;
  store.setState({
    screen: run.huntWithout === undefined ? RUN : withHunt(RUN, { rule: run.huntWithout }),
    holdAt: null,
    huntLeft: null,
    ...(run.chapter === undefined ? {} : { dialog: null }),
  });
  const loaded = await controller.load(run.scenario, { ...run.viewpoint, play }, run.origin);
  if (!loaded.ok) {
    // A crash is said by itself.
    if (store.getState().crash === null) store.setState({ banner: tell(loaded.error) });
    return;
  }
  // A chapter starts its story itself, once it holds the playhead at its question.
  if (run.chapter === 0) store.setState({ dialog: 'stories' });
  else if (run.chapter !== undefined)
    store.setState({ screen: { kind: 'chapter', number: run.chapter, brokenRule: null } });
  if (run.isNew === true) openBuilder(store, 'open-run');
  const { versus } = run.viewpoint;
  if (versus !== undefined) store.setState({ compared: versus, dialog: 'compare' });
  document.title = say.app.pageTitle(tellStory(run.scenario.id, store.getState().title));
  const warning = warningOf(run);
  if (warning !== '') store.setState({ banner: warning });
  if (run.droppedSecrets !== undefined) {
    // The address bar may still show the link with the secret, ready to be passed on.
    const link = await page.link();
    rememberAddress(link.ok ? link.value : '#');
  }
}

async function openStory(id: string): Promise<void> {
  const { libraryDoc } = await import('../scenario/library/index.ts');
  const scenario = libraryDoc(id);
  if (scenario === null) return;
  history.pushState(null, '', `${base}${withLook(`#/${id}`, store.getState().look)}`);
  store.setState({ banner: '' });
  await open(fresh(scenario));
}

async function openAddress(): Promise<void> {
  const run = await readAddress(location.href);
  if (run.ok) {
    // An embed shows the pane that its host asked for.
    const look = embedded === null ? run.value.viewpoint.look : undefined;
    store.setState({ banner: '', ...(look === undefined ? {} : { look }) });
    await open(run.value);
    return;
  }
  await open(defaultRun());
  store.setState({ banner: say.errors.badLink(run.error) });
}

/** A fresh worker with the run as it last stood, at the newest keyframe before the crash. */
async function restart(): Promise<void> {
  const { scenario, commands, cursor, crash, selection } = store.getState();
  const reload = () => reloadWith(scenario === null ? null : { ...scenario, commands }, Math.floor(cursor));
  // A browser does not fetch a module again that has failed once.
  if (crash?.trouble === 'unfetched') {
    reload();
    return;
  }
  const loaded = await engine.restart();
  if (!loaded.ok) {
    reload();
    return;
  }
  store.setState({ crash: null });
  await open({
    ...fresh(await engine.document().catch(() => scenario ?? defaultRun().scenario)),
    // What was selected may be what crashed, and would do so again.
    viewpoint: { at: crash?.keyframeAt ?? 0, selection: crash?.trouble === 'bug' ? null : selection },
  });
}

async function crashed(error: unknown): Promise<void> {
  if (store.getState().crash !== null) return;
  controller.pause();
  const { scenario, keyframeAt } = store.getState();
  const text = error instanceof Error ? error.message : String(error);
  const crash = {
    trouble: troubleOf(text),
    error: text,
    link: scenario === null ? base : `${base}#/${scenario.id}`,
    keyframeAt,
  };
  store.setState({ phase: 'crashed', crash });
  // The worker may be gone; what it last knew cannot be asked any more.
  const link = await page.link().catch(() => null);
  if (link?.ok === true) store.setState({ crash: { ...crash, link: link.value } });
}

applyTheme(store, choice, false);
watchSystemTheme(() => applyTheme(store, store.getState().themeChoice, false));
watchReducedMotion((reducedMotion) => store.setState({ reducedMotion }));
// The address keeps up with the look, so that a reload or a copy of the address bar opens the same one.
store.subscribe(({ look }, before) => {
  if (look !== before.look && location.hash.length > 2) rememberAddress(withLook(location.hash, look));
});
window.addEventListener('hashchange', () => void openAddress());
window.addEventListener('unhandledrejection', (event) => {
  if (troubleOf(String(event.reason)) !== 'unfetched') return;
  event.preventDefault();
  void crashed(event.reason);
});

const ready = applyLanguage(store, storedLanguage(), false)
  .then(keptRun)
  .then((kept) => (kept === null ? openAddress() : open(kept)))
  .catch(crashed)
  .then((): true => true);
// The skeleton in index.html outlines the first story, so it stays until that plays. Anything else draws itself at once.
const removeSkeleton = () => document.getElementById('skeleton')?.remove();
if ('firstStory' in document.documentElement.dataset) void ready.then(removeSkeleton);
else removeSkeleton();
window.raftide = createApi(page, ready);
if (embedded !== null) listenToParent(window.raftide, store);
watchDrops(page);
// Installed, the page opens without a network; while developing, nothing may be kept.
if (import.meta.env.PROD && embedded === null && 'serviceWorker' in navigator)
  // Its install fetches every file of the build, which must not compete with the first run.
  void ready
    .then(() => new Promise((resolve) => setTimeout(resolve, OFFLINE_DELAY_MS)))
    .then(() => navigator.serviceWorker.register('./sw.js'))
    .catch(() => undefined);
createRoot(must(document.getElementById('root'), 'the root element')).render(<AppShell page={page} />);
