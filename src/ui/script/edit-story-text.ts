import { isDeepEqual } from '../../base/deep-equal.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { captionTimeOf, isAddedCaption, newCaptionId } from '../../scenario/document/captions.ts';
import type { CaptionSpec } from '../../scenario/document/document.ts';
import type { Page } from '../state/page.ts';
import { tell, namesOf } from '../strings/index.ts';
import {
  moveCaptionsBeforeUserActions,
  editableCaptionsOf,
  hiddenCaptionsOf,
  withScenarioTexts,
  type ScenarioTexts,
} from './authoring.ts';

type Author = Pick<Page, 'controller'>;

/**
 * Applies an edit to the run's title, summary and captions. The edited captions count as written for the user's commands up to the last
 * caption, so only later commands get generated narration.
 */
export async function editStoryText(
  { controller }: Author,
  edit: (texts: ScenarioTexts) => Result<ScenarioTexts>,
): Promise<Result<unknown>> {
  const editResult = await controller.edit((present, state) => {
    const { document, clicks } = present;
    const listedCaptions = editableCaptionsOf(state);
    const editedTexts = edit({ ...document, beats: listedCaptions });
    if (!editedTexts.ok) return editedTexts;
    const { title, shows, beats: editedCaptions } = editedTexts.value;
    const keepsCaptions = isDeepEqual(editedCaptions, listedCaptions);
    const beats = keepsCaptions ? document.beats : moveCaptionsBeforeUserActions(editedCaptions, present);
    const next = withScenarioTexts(document, { title, shows, beats });
    if (!next.ok) return next;
    const lastAt = Math.max(...beats.map((beat) => captionTimeOf(beat, state.marks) ?? Infinity));
    const captioned = clicks.filter((index) => (document.commands[index]?.at ?? 0) <= lastAt);
    // A library story's hidden captions are not in the editor, and this edit drops them. Count them, so that the page can tell the user.
    const unlisted = hiddenCaptionsOf(state).filter((beat) => !listedCaptions.includes(beat));
    const named = [...document.beats, ...beats].filter((beat) => !unlisted.includes(beat));
    const names = ['title', 'shows', ...named.map(({ id }) => `beats.${id}`)];
    return ok({ document: next.value, authorship: keepsCaptions ? present : { clicks, captioned }, names });
  });
  return editResult.ok ? editResult : fail(tell(editResult.error, namesOf(null)));
}

/** Shows the captions that a change to the run has hidden, by marking them as written for the run's present commands. */
export function showHiddenCaptions({ controller }: Author): Promise<unknown> {
  return controller.edit(({ document, clicks }, state) => {
    const hiddenIds = new Set(hiddenCaptionsOf(state).map(({ id }) => id));
    const beats = [...document.beats];
    for (const [index, beat] of document.beats.entries())
      if (hiddenIds.has(beat.id) && !isAddedCaption(beat))
        beats[index] = { ...beat, id: newCaptionId(beats) };
    return ok({
      document: { ...document, beats },
      authorship: { clicks, captioned: clicks },
      names: ['beats'],
    });
  });
}

export function removeCaptions(
  page: Author,
  isMeant: (beat: CaptionSpec) => boolean,
): Promise<Result<unknown>> {
  return editStoryText(page, (texts) =>
    ok({ ...texts, beats: texts.beats.filter((beat) => !isMeant(beat)) }),
  );
}
