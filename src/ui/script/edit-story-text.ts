import { isDeepEqual } from '../../base/deep-equal.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { captionTimeOf } from '../../scenario/document/captions.ts';
import type { CaptionSpec } from '../../scenario/document/document.ts';
import type { Page } from '../state/page.ts';
import { tell } from '../strings/index.ts';
import {
  moveCaptionsBeforeUserActions,
  editableCaptionsOf,
  withScenarioTexts,
  type ScenarioTexts,
} from './authoring.ts';

type Author = Pick<Page, 'controller'>;

/**
 * Applies an edit to the run's title, summary and captions. No command changes its author. Edited captions are written for all clicks up to
 * the last caption; later clicks are still narrated.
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
    // A story's captions that no longer fit the run are not listed, so they go without a notice.
    const names = ['title', 'shows', 'beats'];
    return ok({ document: next.value, authorship: keepsCaptions ? present : { clicks, captioned }, names });
  });
  return editResult.ok ? editResult : fail(tell(editResult.error));
}

export function removeCaptions(
  page: Author,
  isMeant: (beat: CaptionSpec) => boolean,
): Promise<Result<unknown>> {
  return editStoryText(page, (texts) =>
    ok({ ...texts, beats: texts.beats.filter((beat) => !isMeant(beat)) }),
  );
}
