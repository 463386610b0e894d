import type { SearchScope } from '../../model/tries.ts';
import { isBetweenFlaps } from '../../scenario/actions/inverse.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { openTriesOf, type OpenTries } from '../../scenario/document/kept-tries.ts';
import { keepsCommandsAhead, runExtensionModeOf } from '../state/continuation.ts';
import type { Controller } from '../state/controller.ts';
import type { Page } from '../state/page.ts';
import { showTool } from '../state/tools.ts';
import { setTries } from '../state/tries.ts';
import { momentOf } from '../state/viewpoint.ts';
import { triesStrings } from './rows.ts';
import { TriesRunner } from './runner.ts';

export function openTriesOn({ store }: Pick<Page, 'store'>): OpenTries | null {
  const { history } = store.getState();
  return history?.tries === undefined ? null : openTriesOf(history.present, history.tries);
}

/**
 * Searches for remedies at the moment shown. As after a user's action, the story's later commands are dropped, or they would repair the
 * fault themselves. They stay between two occurrences of a flapping fault, since the next occurrence is the trouble.
 */
export async function askWhatWouldHelp(page: Page): Promise<void> {
  const branch = (turn: Controller) => branchAtPlayhead({ ...page, controller: turn });
  if ((await page.controller.intend(branch, { playing: false })) === true) await addRemedies(page, 'likely');
}

/** Opens the comparison of remedies, which diverge at the playhead. Returns false if that was refused. */
async function branchAtPlayhead(page: Page): Promise<boolean> {
  const { controller, store, engine } = page;
  const state = store.getState();
  const former = openTriesOn(page);
  if (former?.tries.at !== momentOf(state)) {
    const [refusal] = await engine.impossible([{ do: 'continueRun' }]);
    if (refusal === null && runExtensionModeOf(state) === 'always')
      await controller.act({ do: 'continueRun' }, { keeps: 'everything', continues: 'always' });
    const endsScript =
      !isImportedScenario(state.scenario) &&
      !keepsCommandsAhead(state) &&
      !isBetweenFlaps(state.commands, momentOf(state));
    if (!(await setTries(controller, { at: controller.run.moment, kept: [] }, endsScript)).ok) return false;
    if (former !== null && former.all.length > 0) controller.toast('info', triesStrings().replaced);
  }
  showTool(controller, 'tries');
  return true;
}

/** Searches for remedies at the moment from which remedies are compared, and adds the best ones to the comparison. */
export async function addRemedies(page: Page, scope: SearchScope): Promise<void> {
  const open = openTriesOn(page);
  if (open !== null) await TriesRunner.of(page).play(open.request, scope);
}

/** Simulates the remedies in the page's comparison. A pending search for more remedies runs too, even if it was cancelled before. */
export async function playTries(page: Page): Promise<void> {
  const open = openTriesOn(page);
  if (open !== null) await TriesRunner.of(page).play(open.request);
}
