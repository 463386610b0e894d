import { fail, ok, type Result } from '../../base/result.ts';
import { documentDifferences } from '../../scenario/document/differences.ts';
import type { CaptionSpec } from '../../scenario/document/document.ts';
import { fetchOriginalScenario } from '../state/original.ts';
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
 * Applies an edit to the run's title, summary and captions. Captions are written for all of the run's commands, so no command counts as a
 * user's click afterwards.
 */
export async function editStoryText(
  { controller }: Author,
  edit: (texts: ScenarioTexts) => Result<ScenarioTexts>,
): Promise<Result<unknown>> {
  const editResult = await controller.edit(async (present, state) => {
    const editableDoc = { ...present.document, beats: editableCaptionsOf(state) };
    const editedTexts = edit(editableDoc);
    if (!editedTexts.ok) return editedTexts;
    const { title, shows, beats } = editedTexts.value;
    const next = withScenarioTexts(editableDoc, {
      title,
      shows,
      beats: moveCaptionsBeforeUserActions(beats, present),
    });
    if (!next.ok) return next;
    // The story's captions that no longer fit the run are not listed, so the user has not asked to remove them.
    const names = documentDifferences(editableDoc, next.value).map(({ path }) => path);
    return ok({ document: next.value, original: await fetchOriginalScenario(next.value), names });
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
