import type { Action } from '../../model/command.ts';
import { typedActionText } from '../../model/actions/raw.ts';
import { rewindTargetOf } from '../base/playable.ts';
import { clientActionButtonVerb } from '../narration/client-verb.ts';
import { actionTargetRegion, actionButtonLabel } from '../narration/verbs.ts';
import { applyActionKeepingScript } from '../state/apply-click.ts';
import type { Controller } from '../state/controller.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';

/**
 * Sends the console example's lines one by one, and runs until each is answered. If the run cannot continue, it first seeks back, as an
 * action button does. A refusal ends the example, and so does any user action on the run.
 */
export async function runConsoleExample(controller: Controller): Promise<void> {
  const { playing } = controller.store.getState();
  await controller.intend((turn) => sendExample(turn, playing), { isSeek: true, playing: false });
}

async function sendExample(controller: Controller, playsAfterward: boolean): Promise<void> {
  const { store } = controller.run;
  const { frame } = store.getState();
  const wayBack = frame === null ? null : rewindTargetOf(frame);
  if (wayBack !== null) {
    await controller.seek(wayBack.to);
    if (controller.isInterrupted) return;
    controller.toast('info', say.story.verbs.wentBack[wayBack.why](wayBack.to));
  }
  const lines = linesOf(store.getState());
  if (typeof lines === 'string') return controller.toast('info', lines);
  for (const line of lines) {
    if (controller.isInterrupted || !(await applyActionKeepingScript(controller, line)).ok) return;
    if (!(await controller.runUntil({ on: 'log', words: `${typedActionText(line)} →` })).ok) return;
  }
  if (playsAfterward) controller.play();
}

/**
 * Returns the console example's actions: a transfer in a bank workload, otherwise a put, a get and, if a follower is up, the same get at
 * that follower, which refuses it. A string says why there is no example.
 */
function linesOf({ scenario, commands, frame, selection, lastRegion }: UiState): readonly Action[] | string {
  if (scenario === null || frame === null) return [];
  const region = actionTargetRegion(frame, selection, lastRegion);
  const verb = clientActionButtonVerb(scenario, commands, frame, region);
  if (verb.action === null) return say.story.verbs.cannot(actionButtonLabel(verb), verb.why);
  const { action, also = [] } = verb;
  if (action.do !== 'put') return [action, ...also];
  const getAction = { do: 'get', key: action.key } as const;
  const follower = frame.stores.find(
    ({ id, process }) =>
      region?.stores.includes(id) === true &&
      id !== region.leader &&
      frame.processes.some((each) => each.id === process && each.health === 'up'),
  );
  return [action, getAction, ...(follower === undefined ? [] : [{ ...getAction, store: follower.id }])];
}
