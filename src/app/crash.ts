import { RELEASE_NAME } from '../model/release.ts';
import { nonDefaultDisplayChoices } from '../scenario/link/display-choices.ts';
import { clicksOf } from '../ui/state/original.ts';
import type { Page } from '../ui/state/page.ts';
import type { UiStore } from '../ui/state/store.ts';
import type { EngineClient } from '../worker/client.ts';
import { defaultRunToOpen, runToOpenFromScenario } from './address.ts';
import type { AddressBar } from './address-bar.ts';
import type { RunOpener } from './opener.ts';
import { reloadWithRun, crashKindOf } from './crash-reload.ts';

/** Stops the run and shows the first failure, with a link under `base` that reproduces it. */
export async function showCrash(error: unknown, page: Page, base: string): Promise<void> {
  const { store, controller } = page;
  if (store.getState().crash !== null) return;
  controller.stop();
  const { scenario, keyframeAt } = store.getState();
  const text = error instanceof Error ? error.message : String(error);
  const crash = {
    kind: crashKindOf(text),
    error: text,
    link: scenario === null ? base : `${base}#/${scenario.id}?r=${RELEASE_NAME}`,
    keyframeAt,
  };
  store.setState({ phase: 'crashed', crash, pendingSeek: null });
  // The link's encoder may be what could not be fetched. The short link above then stays.
  const link = await page.link().catch(() => null);
  if (link?.ok === true) store.setState({ crash: { ...crash, link: link.value } });
}

/**
 * Recovers from a crash: starts a new worker and reopens the run at the newest keyframe before the crash. Reloads the page instead if a
 * module could not be fetched or the worker does not start.
 */
export async function restartAfterCrash(
  engine: EngineClient,
  store: UiStore,
  opener: RunOpener,
  address: AddressBar,
): Promise<void> {
  const state = store.getState();
  const { cursor, crash, selection } = state;
  const workToRestore = state.history && {
    scenario: state.history.present.document,
    clicks: clicksOf(state.history.present),
  };
  const workToKeep = opener.isAddressLoaded ? workToRestore : null;
  const { scenario, clicks } = workToRestore ?? { scenario: defaultRunToOpen().scenario, clicks: [] };
  // A browser does not retry a module whose fetch has failed, so the page must be reloaded.
  if (crash?.kind === 'unfetched' || !(await engine.restart(scenario)).ok) {
    reloadWithRun(
      workToKeep && { ...workToKeep, at: Math.floor(cursor), ...nonDefaultDisplayChoices(state) },
    );
    return;
  }
  const run = { ...runToOpenFromScenario(scenario), history: state.history ?? undefined };
  const viewpoint = { at: crash?.keyframeAt ?? 0, selection: null, clicks };
  store.setState({ crash: null });
  // After a crash from a bug in Raftide, do not restore the screen, selection and display choices: one of them may have caused the crash.
  if (crash?.kind === 'bug') await opener.open({ ...run, viewpoint });
  else
    await address.open((visit) =>
      opener.openAddress(
        workToKeep && visit,
        workToKeep && { ...run, viewpoint: { ...viewpoint, selection, ...nonDefaultDisplayChoices(state) } },
      ),
    );
}
