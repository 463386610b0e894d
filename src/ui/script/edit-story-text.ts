import { hash32 } from '../../base/hash.ts';
import { ok, type Result } from '../../base/result.ts';
import type { SimTime } from '../../model/time.ts';
import { captionTimeOf } from '../../scenario/document/captions.ts';
import type { CaptionSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import {
  moveCaptionsBeforeUserActions,
  editableCaptionsOf,
  withScenarioTexts,
  insertCaption,
  type ScenarioTexts,
} from '../state/authoring.ts';
import type { Page } from '../state/page.ts';
import { getDraftText, setDraftText } from './use-draft.ts';

type Author = Pick<Page, 'controller' | 'engine' | 'store'>;

/** Captions that were removed together, with their moments if those were known. */
type Removal = readonly { readonly beat: CaptionSpec; readonly at: SimTime | null }[];

/** A function that edits the run's title, summary and captions, and may also change the list of removals that can be undone. */
type Edit = (
  telling: ScenarioTexts,
  removals: readonly Removal[],
) => Result<ScenarioTexts & { readonly removals?: readonly Removal[] }>;

/**
 * Returns the storage key for a scenario's removed captions, which are kept with the drafts to survive a reload. Many lessons share a
 * story's id, so the key also hashes the title, the remaining captions, and the Raft tick on which the removed times depend.
 */
export function removedCaptionsKey({ id, title, beats, config }: ScenarioDoc): string {
  return `${id}/removed/${hash32(JSON.stringify([title, config.raft.tickUs, beats.map(({ caption }) => caption)]))}`;
}

const removalsOf = (scenario: ScenarioDoc) =>
  JSON.parse(getDraftText(removedCaptionsKey(scenario)) ?? '[]') as Removal[];

/**
 * Applies an edit to the run's title, summary and captions. Captions are written for all of the run's commands, so no command counts as a
 * user's click afterwards.
 */
export function editStoryText({ controller, engine, store }: Author, edit: Edit): Promise<Result<unknown>> {
  return controller.retell(async () => {
    const open = await engine.document();
    const state = store.getState();
    const edited = edit(
      { title: open.title, shows: open.shows, beats: editableCaptionsOf(state) },
      removalsOf(open),
    );
    if (!edited.ok) return edited;
    const { removals = removalsOf(open), ...telling } = edited.value;
    const next = withScenarioTexts(open, {
      ...telling,
      beats: moveCaptionsBeforeUserActions(telling.beats, state),
    });
    if (!next.ok) return next;
    setDraftText(removedCaptionsKey(open), null);
    // Keep any removed captions that are already stored under the new key. Two lessons whose captions were all removed share a key, and
    // neither may lose its own.
    const all = [...removalsOf(next.value), ...removals];
    if (all.length > 0) setDraftText(removedCaptionsKey(next.value), JSON.stringify(all));
    return next;
  });
}

export function removeCaptions(
  page: Author,
  isMeant: (beat: CaptionSpec) => boolean,
): Promise<Result<unknown>> {
  return editStoryText(page, ({ beats, ...rest }, earlier) => {
    const { marks } = page.store.getState();
    const removal = beats.filter(isMeant).map((beat) => ({ beat, at: captionTimeOf(beat, marks) }));
    const removals = removal.length === 0 ? earlier : [...earlier, removal];
    return ok({ ...rest, beats: beats.filter((beat) => !isMeant(beat)), removals });
  });
}

export function undoCaptionRemoval(page: Author): Promise<Result<unknown>> {
  return editStoryText(page, (telling, removals) => {
    const { marks } = page.store.getState();
    const beats = (removals.at(-1) ?? []).reduce(
      (all, { beat, at }) => insertCaption(all, beat, at ?? Infinity, marks),
      telling.beats,
    );
    return ok({ ...telling, beats, removals: removals.slice(0, -1) });
  });
}
