import type { CaptionPicture } from '../../model/picture.ts';
import { US_PER_S } from '../../model/time.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { drawablePicture, PICTURES } from '../../scenario/pictures/catalog.ts';
import { computeRangeOfPicture } from './compute-picture.ts';
import type { Controller } from './controller.ts';
import { pictureOnScreen } from './picture-on-screen.ts';
import { brokenRuleOf } from './screen.ts';
import type { UiState } from './store.ts';
import { chooseStoryViewContents } from './story-view-contents.ts';
import { showTool } from './tools.ts';

/** Returns the picture that the open tool shows; null if a caption cannot show that tool. */
export function pictureOfTool(state: UiState): CaptionPicture | null {
  const { tool, scenario } = state;
  if (tool === 'tracks') return timelinePictureOf(state);
  return tool === 'messages' && scenario !== null && PICTURES.messages.fits(scenario)
    ? { show: 'messages' }
    : null;
}

/** Returns the Timeline as a picture, over the range to which it is zoomed, or else over the run so far. */
export function timelinePictureOf({ tracksZoom, zoom, shownNewest, changefeed }: UiState): CaptionPicture {
  const { from, to } = tracksZoom ?? zoom ?? { from: 0, to: Math.max(US_PER_S, shownNewest) };
  return {
    show: 'tracks',
    from: Math.floor(from),
    to: Math.ceil(to),
    ...(changefeed !== null && { changefeed }),
  };
}

/** Returns the picture that an author is looking at, which a new caption takes. */
export function pictureInView(state: UiState): CaptionPicture {
  const { scenario, shown: frame, screen, pairedRule, pinnedLog } = state;
  if (brokenRuleOf(screen)?.startsWith('R-') === true && pairedRule !== null)
    return { show: 'rule', rule: pairedRule };
  const picture = pictureOfTool(state) ?? pictureOnScreen(state);
  if (picture !== null || scenario === null) return picture ?? { show: 'stage' };
  const { shown, subject, changefeed } = chooseStoryViewContents(scenario, frame, state);
  if (shown === 'board') return { show: isImportedScenario(scenario) ? 'stores' : 'views' };
  const viewed = shown === 'picture' ? subject.is : shown;
  const show = viewed === 'plain' ? 'stage' : viewed;
  const { fields } = PICTURES[show];
  const hasChoice = (frame?.changefeeds.length ?? 0) > 1;
  return {
    show,
    ...(fields.includes('changefeed') && hasChoice && changefeed !== null && { changefeed }),
    ...(fields.includes('region') && pinnedLog !== null && { region: pinnedLog }),
  };
}

/** Draws a picture in place of the page's own; null returns to the page's own. */
export function choosePicture(controller: Controller, picture: CaptionPicture | null): void {
  const run = controller.store.getState().history?.present.document;
  const chosenPicture = picture === null || run === undefined ? null : drawablePicture(picture, run);
  controller.store.setState({ chosenPicture });
  controller.refresh();
  const isWanted = () => controller.store.getState().chosenPicture === chosenPicture;
  void computeRangeOfPicture(controller, chosenPicture, isWanted);
}

/** Opens Script with a picture above it, ready for a new caption. */
export function captionPicture(controller: Controller, picture: CaptionPicture): void {
  controller.pause();
  controller.store.setState({ isDockTall: false });
  showTool(controller, 'script');
  choosePicture(controller, picture);
}
