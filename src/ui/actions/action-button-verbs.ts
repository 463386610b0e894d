import { isDeepEqual } from '../../base/deep-equal.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { storyFeaturesOf } from '../../scenario/library/staging.ts';
import { clientActionButtonVerb } from '../narration/client-verb.ts';
import { actionButtonVerbsForDesign } from '../narration/design-verbs/table.ts';
import type { CommandEpisode } from '../narration/episode.ts';
import type { ActionHighlights } from '../narration/highlights.ts';
import { narrate } from '../narration/narrate.ts';
import { actionTargetRegion, defaultActionButtonVerbs } from '../narration/verbs.ts';
import type { ActionButtonVerb } from '../narration/verbs.ts';
import { designOfShownScenario } from '../state/story-view-contents.ts';
import type { UiState } from '../state/store.ts';
import { txnActionVerbs } from '../narration/txn-verbs.ts';

/** A split, a merge or a leader transfer completes within this time, unless something is wrong. */
const UNDER_WAY_US = 200_000;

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

/**
 * Returns the button that the user has `seen`, as it is now. It keeps its target for as long as selecting that target would give the same
 * action, so that a click does what the label said. `verbsIn` returns the buttons of a state.
 */
export function verbKeepingTarget(
  seen: ActionButtonVerb,
  state: UiState,
  verbsIn: (state: UiState) => readonly ActionButtonVerb[] = allActionButtonVerbs,
): ActionButtonVerb | undefined {
  const verbWith = (selection: UiState['selection']) =>
    verbsIn({ ...state, selection }).find(({ id }) => id === seen.id);
  const hasSameAction = (verb?: ActionButtonVerb) => isDeepEqual(verb?.action, seen.action);
  const current = verbWith(state.selection);
  return hasSameAction(current) ? current : (seen.about.map(verbWith).find(hasSameAction) ?? current);
}

/** True if the story's load is too light to show what Split and Move leader cost without an extra write. */
export function storyNeedsTestWrite({ scenario }: Pick<UiState, 'scenario'>): boolean {
  return storyFeaturesOf(scenario).needsTestWrite === true;
}
