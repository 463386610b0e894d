import { fail, ok, type Result } from '../base/result.ts';
import { JobQueue } from '../jobs/job-queue.ts';
import { RELEASE_NAME } from '../model/release.ts';
import { NO_VIEWPOINT } from '../scenario/link/viewpoint.ts';
import { isLocalLink } from '../ui/base/local-link.ts';
import { copyText } from '../ui/base/clipboard.ts';
import { Controller } from '../ui/state/controller.ts';
import { openTradeOffPlot } from '../ui/state/open-trade-off.ts';
import type { PageEnvironment } from '../ui/state/page-environment.ts';
import { applyLanguage, applyTheme, type Page } from '../ui/state/page.ts';
import { linkToShown } from '../ui/state/shown.ts';
import type { UiStore } from '../ui/state/store.ts';
import { say } from '../ui/strings/index.ts';
import type { EngineClient } from '../worker/client.ts';
import { readScenarioFile, runToOpenFromScenario } from './address.ts';
import type { BrowserTab } from './address-bar.ts';
import { RunOpener } from './opener.ts';
import type { PublishedSite } from './site.ts';

/** The browser services that the page needs. Tests pass fakes. */
export interface PageHost extends Pick<Page, 'startSpareEngine'> {
  readonly store: UiStore;
  readonly tab: BrowserTab;
  readonly environment: PageEnvironment;
  readonly isEmbedded: boolean;
  readonly site: PublishedSite | null;
  /** The page's URL without its fragment, for links. */
  readonly baseUrl: string;
  readonly startEngine: (onCrash: (error: string) => void) => EngineClient;
  readonly openDatabase: (
    engine: Page['engine'],
    ...args: Parameters<Page['openDatabase']>
  ) => ReturnType<Page['openDatabase']>;
}

/** Creates the page's store, controller and run opener, without any React components. */
export function createPage(host: PageHost): { readonly page: Page; readonly opener: RunOpener } {
  const { store, startEngine, startSpareEngine, isEmbedded, site, baseUrl } = host;
  const crashed = (error: unknown) => opener.fail(error);
  const engine = startEngine(crashed);
  const controller = Controller.create({ engine, store, startSpareEngine, host: host.environment, crashed });
  const opener: RunOpener = new RunOpener({
    ...host,
    engine,
    controller,
    vary: (viewpoint) => openTradeOffPlot(page, viewpoint),
  });
  const withBase = (fragment: Result<string>) => (fragment.ok ? ok(baseUrl + fragment.value) : fragment);
  const page: Page = {
    store,
    controller,
    engine,
    startSpareEngine,
    crashed,
    startJobQueue: (owner) => new JobQueue(startSpareEngine, jobWorkerCount(host.environment.cores()), owner),
    cores: () => host.environment.cores(),
    openDatabase: (process) => host.openDatabase(engine, process),
    openStory: (id) => void opener.openStory(id),
    explainScreen: () => void opener.explainScreen(),
    openFragment: (fragment) => void opener.openAddress(fragment),
    openStep: (place, stop) => void opener.openStep(place, stop),
    link: (turn = controller) =>
      turn.recorded.then(() => linkToShown(engine, store.getState())).then(withBase),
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
      if (!link.ok) return controller.toast('problem', link.error);
      if (!('kind' in linkOrTarget)) await opener.address.remember();
      if (await copyResult)
        controller.toast('info', isLocalLink(link.value) ? say.header.copiedLocal : say.header.copied);
      else controller.toast('problem', `${say.errors.clipboard} ${link.value}`);
    },
    openInNewest() {
      if (site !== null) window.open(site.newestAddress(), isEmbedded ? '_blank' : '_self', 'noopener');
    },
    async openDocument(scenario, viewpoint = NO_VIEWPOINT, play = false) {
      await opener.open('new', {
        ...runToOpenFromScenario(scenario, viewpoint),
        play: play || viewpoint.at === null,
      });
    },
    async openFile(file) {
      const run = await readScenarioFile(file);
      if (run.ok) await opener.open('new', run.value);
      return run;
    },
    async oneFile(making) {
      const link = await making;
      if (!link.ok) return link;
      try {
        const { bundleAsOneFile } = await import('./one-file/one-file.ts');
        return ok(await bundleAsOneFile(link.value, document.title, site?.folderOf(RELEASE_NAME) ?? './'));
      } catch (error) {
        return fail(error instanceof Error ? error.message : String(error));
      }
    },
    setTheme: (next) => applyTheme(store, next, true),
    setLanguage: (language) => applyLanguage(store, language, true),
    restart: () => void opener.restart(),
  };
  return { page, opener };
}

const JOB_WORKERS_MAX = 4;

/** Returns how many workers a queue of jobs may use. One core is left to the page. */
function jobWorkerCount(cores: number): number {
  return Math.max(1, Math.min(JOB_WORKERS_MAX, cores - 1));
}
