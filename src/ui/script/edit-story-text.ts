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
  const done = await controller.edit(async (present, state) => {
    const listed = { ...present.document, beats: editableCaptionsOf(state) };
    const edited = edit(listed);
    if (!edited.ok) return edited;
    const { title, shows, beats } = edited.value;
    const next = withScenarioTexts(listed, {
      title,
      shows,
      beats: moveCaptionsBeforeUserActions(beats, present),
    });
    if (!next.ok) return next;
    // The story's captions that no longer fit the run are not listed, so the user has not asked to remove them.
    const names = documentDifferences(listed, next.value).map(({ path }) => path);
    return ok({ document: next.value, original: await fetchOriginalScenario(next.value), names });
  });
  return done.ok ? done : fail(tell(done.error));
}

export function removeCaptions(
  page: Author,
  isMeant: (beat: CaptionSpec) => boolean,
): Promise<Result<unknown>> {
  return editStoryText(page, (texts) =>
    ok({ ...texts, beats: texts.beats.filter((beat) => !isMeant(beat)) }),
  );
}
