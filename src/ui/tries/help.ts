import { isImportedScenario } from '../../scenario/document/imported.ts';
import { openTriesOf, type OpenTries } from '../../scenario/document/kept-tries.ts';
import { keepsCommandsAhead, runExtensionModeOf } from '../state/continuation.ts';
import type { Page } from '../state/page.ts';
import { showTool } from '../state/tools.ts';
import { addTries, setTries } from '../state/tries.ts';
import { momentOf } from '../state/viewpoint.ts';
import { triesStrings } from './rows.ts';
import { TriesRunner } from './runner.ts';

export function openTriesOn({ store }: Pick<Page, 'store'>): OpenTries | null {
  const { history } = store.getState();
  return history?.tries === undefined ? null : openTriesOf(history.present, history.tries);
}

/** Fills the tries with the remedies for the moment shown. The run goes on as after a click, so that the script does not do the repair. */
export async function askWhatWouldHelp(page: Page): Promise<void> {
  const { controller, store, engine } = page;
  controller.pause();
  await controller.settled();
  const state = store.getState();
  const former = openTriesOn(page);
  if (former?.tries.at !== momentOf(state)) {
    const [refusal] = await engine.impossible([{ do: 'continueRun' }]);
    if (refusal === null && runExtensionModeOf(state) === 'always')
      await controller.act({ do: 'continueRun' }, { keeps: 'everything', continues: 'always' });
    const endsScript = !isImportedScenario(state.scenario) && !keepsCommandsAhead(state);
    if (!(await setTries(controller, { at: controller.run.moment, kept: [] }, endsScript)).ok) return;
    if (former !== null && former.all.length > 0) controller.toast('info', triesStrings().replaced);
  }
  showTool(controller, 'tries');
  if ((await addRemedies(page)) === 0) controller.toast('info', triesStrings().noRemedy);
}

/** Goes on after Cancel, with the search for remedies if that was cancelled too. */
export async function playTheRest(page: Page, { request }: OpenTries): Promise<void> {
  const runner = TriesRunner.of(page);
  await (runner.wantsRemedies ? addRemedies(page) : runner.play(request));
}

/** Adds the remedies for the tries' fork, and returns how many there are; null if the tries were cancelled or changed meanwhile. */
export async function addRemedies(page: Page): Promise<number | null> {
  const open = openTriesOn(page);
  const runner = TriesRunner.of(page);
  runner.wantsRemedies = true;
  const report = open && (await runner.play(open.request));
  if (report === null) return null;
  runner.wantsRemedies = false;
  await addTries(page.controller, report.remedies);
  return report.remedies.length;
}
