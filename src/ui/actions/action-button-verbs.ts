import { ok } from '../../base/result.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { storyFeaturesOf } from '../../scenario/library/staging.ts';
import { refTo } from '../base/refs.ts';
import { clientActionButtonVerb } from '../narration/client-verb.ts';
import { RECOVERY_DELAY_US } from '../narration/design-verbs/recovery.ts';
import { actionButtonVerbsForDesign } from '../narration/design-verbs/table.ts';
import type { CommandEpisode } from '../narration/episode.ts';
import type { ActionHighlights } from '../narration/highlights.ts';
import { narrate } from '../narration/narrate.ts';
import { actionTargetRegion, actionButtonLabel, defaultActionButtonVerbs } from '../narration/verbs.ts';
import type { ActionButtonVerb, ActionButtonVerbId } from '../narration/verbs.ts';
import { say } from '../strings/index.ts';
import { applyClickedActions } from '../state/apply-click.ts';
import { designOfShownScenario } from '../state/story-view-contents.ts';
import type { Controller } from '../state/controller.ts';
import type { UiState } from '../state/store.ts';
import { txnActionVerbs } from '../narration/txn-verbs.ts';

/** A split, a merge or a leader transfer completes within this time, unless something is wrong. */
const UNDER_WAY_US = 200_000;
const SEEK_STEP_US = 10_000;

/**
 * True if the user's latest command in this group names a Region and may still be under way. A change of a Region takes milliseconds, but
 * slow motion stretches that to seconds.
 */
export function isRegionChanging(episode: CommandEpisode | null, now: number): boolean {
  const last = episode?.isMine === true ? episode.commands.at(-1) : undefined;
  return last !== undefined && 'region' in last && now - last.at < UNDER_WAY_US;
}

/**
 * Returns the four actions that have their own button (verbs), and those of the More menu: default buttons that the story's design has
 * displaced, and the transaction and client actions.
 */
export function actionButtonVerbsByPlace(
  state: UiState,
  transfer: ActionHighlights['transfer'],
  willWait = false,
): { readonly shown: readonly ActionButtonVerb[]; readonly more: readonly ActionButtonVerb[] } {
  const { scenario, frame, selection, lastRegion, changefeed } = state;
  if (scenario === null || frame === null) return { shown: [], more: [] };
  const targetRegion = actionTargetRegion(frame, selection, lastRegion);
  // A click waits for a merge that is under way, and then finds the chosen Region gone. So the buttons name the Region that absorbs it.
  const last = willWait ? state.episode?.commands.at(-1) : undefined;
  const candidate = last?.do === 'mergeRegion' && last.region === targetRegion?.id ? last.target : undefined;
  const region = frame.regions.find(({ id }) => id === candidate) ?? targetRegion;
  const defaultVerbs = defaultActionButtonVerbs(frame, region, selection, transfer, willWait);
  const shown = actionButtonVerbsForDesign(designOfShownScenario(state), {
    scenario,
    frame,
    selection,
    changefeed,
    region,
    usual: defaultVerbs,
  });
  const overflowVerbs = defaultVerbs.filter((verb) => shown.every(({ id }) => id !== verb.id));
  return {
    shown,
    more: [
      ...overflowVerbs,
      ...txnActionVerbs(scenario, state.commands, frame, region),
      ...clientActionVerbs(state),
    ],
  };
}

export function clientActionVerbs({
  scenario,
  commands,
  frame,
  selection,
  lastRegion,
}: UiState): readonly ActionButtonVerb[] {
  if (scenario === null || frame === null || isImportedScenario(scenario)) return [];
  return [
    clientActionButtonVerb(scenario, commands, frame, actionTargetRegion(frame, selection, lastRegion)),
  ];
}

export function allActionButtonVerbs(state: UiState): readonly ActionButtonVerb[] {
  const { shown, more } = actionButtonVerbsByPlace(
    state,
    narrate(state, state.frame, state.cursor).highlights.transfer,
  );
  return [...shown, ...more];
}

function verbIn(state: UiState, id: ActionButtonVerbId): ActionButtonVerb | undefined {
  return allActionButtonVerbs(state).find((verb) => verb.id === id);
}

/** True if the story's load is too light to show what Split and Move leader cost without an extra write. */
export function storyNeedsTestWrite({ scenario }: Pick<UiState, 'scenario'>): boolean {
  return storyFeaturesOf(scenario).needsTestWrite === true;
}

/**
 * Runs the action of an action button (verb), or shows why it cannot run. If the action was only possible earlier, the run is rewound
 * first. If it is too early, the run goes on first.
 */
export async function runActionButtonVerb(controller: Controller, id: ActionButtonVerbId): Promise<void> {
  const verb = verbIn(controller.store.getState(), id);
  const wayBack = verb?.action === null ? verb.wayBack : undefined;
  if (wayBack === undefined && strideOf(verb) === undefined) {
    await takeHere(controller, id);
    return;
  }
  const { store } = controller.run;
  controller.pause();
  if (wayBack !== undefined) await controller.seek(wayBack.to);
  const stride = () => (store.signal.aborted ? undefined : strideOf(verbIn(store.getState(), id)));
  const gesture = {};
  // The run cannot reach its first recovery point while the disaster that came too early lies ahead.
  if (wayBack !== undefined && stride() !== undefined)
    await controller.edit(({ document }) => {
      const commands = document.commands.filter(({ at }) => at <= wayBack.to);
      return ok({ document: { ...document, commands }, names: ['commands'], gesture });
    });
  const from = store.getState().cursor;
  for (let strideUs = stride(); strideUs !== undefined; strideUs = stride()) {
    const previousCursor = store.getState().cursor;
    await controller.seekBy(strideUs);
    if (store.getState().cursor <= previousCursor) break;
  }
  if (store.signal.aborted) return;
  const { cursor } = store.getState();
  await takeHere(controller, id, gesture);
  // A button that only goes forward has said so in its label.
  if (wayBack !== undefined)
    controller.toast('info', say.story.verbs.wentBack[cursor > from ? 'early' : wayBack.why](cursor));
}

function strideOf(verb: ActionButtonVerb | undefined): number | undefined {
  return verb?.action === null ? undefined : verb?.strideUs;
}

/**
 * Runs a button's action at the time shown. A quick second click skips the slow motion of the first, and acts as soon as the first action
 * is done.
 */
async function takeHere(controller: Controller, id: ActionButtonVerbId, gesture?: object): Promise<void> {
  const { store } = controller.run;
  const { frame, selection, lastRegion } = store.getState();
  if (frame === null) return;
  // Remember the chosen Region: after a split or a merge another Region is in the middle, but the user still means this one.
  store.setState({ lastRegion: actionTargetRegion(frame, selection, lastRegion) ?? null });
  let verb = verbIn(store.getState(), id);
  for (
    let at = store.getState().cursor;
    verb?.action === null && isRegionChanging(store.getState().episode, at);
    at += SEEK_STEP_US
  ) {
    await controller.seek(at + SEEK_STEP_US);
    if (store.signal.aborted) return;
    verb = verbIn(store.getState(), id);
  }
  if (verb === undefined) return;
  const { action } = verb;
  if (action === null) {
    controller.toast('info', say.story.verbs.cannot(actionButtonLabel(verb), verb.why));
    return;
  }
  const { commands, cursor } = store.getState();
  const latestCommand = commands.findLast(({ at }) => at <= cursor + RECOVERY_DELAY_US);
  if (action.do === 'recover' && latestCommand?.do === 'disaster' && latestCommand.at === cursor)
    await controller.seekBy(RECOVERY_DELAY_US);
  if (store.signal.aborted) return;
  // Record the click now, so that the story's sentence mentions it at once, however busy the worker is.
  store.setState({ clicked: action });
  if (id === 'transfer' && action.do === 'txnBegin')
    controller.select(refTo.txn({ name: action.txn, startTs: 0 }));
  await applyClickedActions(controller, action, verb.also, storyNeedsTestWrite(store.getState()), gesture);
  if (store.getState().clicked === action) store.setState({ clicked: null });
}
