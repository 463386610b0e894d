import type { EntityRef } from '../../model/inspection.ts';
import type { CaptionPicture, PictureId, PicturePane } from '../../model/picture.ts';
import type { CaptionSpec, ScenarioDoc } from '../document/document.ts';
import type { StageView } from '../library/staging.ts';
import { storyDiagramIdOf } from '../library/subject-of.ts';
import { drawablePicture, panesOfPicture, PICTURES, withPane } from './catalog.ts';

/** Where the things that one kind of reference names are drawn. */
interface Place {
  readonly refs: RegExp;
  /** The pictures that always draw them. */
  readonly pictures?: readonly PictureId[];
  /** The panes that draw them, the preferred one first. */
  readonly panes?: readonly PicturePane[];
}

/** The first match counts. The first of a place's pictures is brought for a caption, unless the cluster diagram has a pane for it. */
const PLACES: readonly Place[] = [
  { refs: /^(stage:(chart|lag)$|chart:)/, panes: ['chart'] },
  { refs: /^(stage:tide$|tide:)/, pictures: ['tide', 'stage'] },
  { refs: /^stage:regions$/, panes: ['regions'] },
  { refs: /^region:/, pictures: ['tracks'], panes: ['region-list', 'regions'] },
  { refs: /^list:regions$/, panes: ['region-list'] },
  {
    refs: /^(store:|process:store-)/,
    pictures: ['clocks', 'log', 'relay', 'writes', 'election', 'messages', 'tracks', 'rule', 'stores'],
    panes: ['cluster'],
  },
  { refs: /^process:(pd|client)-/, pictures: ['messages'], panes: ['cluster'] },
  { refs: /^(stage:zones$|az:|link:|message:|peer:)/, panes: ['cluster'] },
  {
    refs: /^(capture:|process:capture-)/,
    pictures: ['spans', 'sink', 'gate', 'accounts', 'messages', 'tracks'],
    panes: ['capture-list', 'sink'],
  },
  { refs: /^table:/, pictures: ['spans'], panes: ['sink'] },
  { refs: /^changefeed:/, pictures: ['tracks'], panes: ['sink'] },
  { refs: /^track:/, pictures: ['tracks'] },
  { refs: /^(process|subscription):/, panes: ['sink'] },
  { refs: /^txn:/, pictures: ['stage'] },
  { refs: /^entry:/, pictures: ['log', 'stage', 'cluster', 'rule'] },
  { refs: /^log:/, pictures: ['log', 'rule'] },
  { refs: /^(clocks?|version):/, pictures: ['clocks', 'rule'] },
  { refs: /^copies:/, pictures: ['copies'] },
  { refs: /^sorter:/, pictures: ['sorter'] },
  { refs: /^(sink|lag):/, pictures: ['sink', 'rule'] },
  { refs: /^spans:/, pictures: ['spans', 'rule'] },
  { refs: /^accounts:/, pictures: ['accounts', 'rule'] },
  { refs: /^(histories|inverse):/, pictures: ['histories', 'rule'] },
  { refs: /^view:/, pictures: ['views', 'tracks'] },
  { refs: /^(card|epochs|logged|waits|node|sql):/, pictures: ['views'] },
  { refs: /^(role|relay|ribbons?):/, pictures: ['relay', 'rule'] },
  { refs: /^write:/, pictures: ['writes', 'election'] },
  { refs: /^run:receipt$/, pictures: ['rule'] },
];

function placeOf(points: EntityRef | undefined): Place | undefined {
  return PLACES.find(({ refs }) => refs.test(points ?? ''));
}

/** True if a picture can be shown without an author's choice of a rule or a range. */
function canBeBrought(show: PictureId, scenario: ScenarioDoc): boolean {
  return PICTURES[show].required === undefined && PICTURES[show].fits(scenario);
}

/** True if a picture draws what a caption points at. A reference of an unknown kind is given the benefit of the doubt. */
export function pictureShows(picture: CaptionPicture, points: EntityRef | undefined): boolean {
  const place = placeOf(points);
  return (
    place === undefined ||
    place.pictures?.includes(picture.show) === true ||
    place.panes?.some((pane) => panesOfPicture(picture).includes(pane)) === true
  );
}

/**
 * Returns a picture that draws what a caption points at: `picture` itself, `picture` with one more pane, or another one. Returns `picture`
 * if the run has no such picture.
 */
export function pictureShowing(
  points: EntityRef | undefined,
  picture: CaptionPicture,
  scenario: ScenarioDoc,
): CaptionPicture {
  if (pictureShows(picture, points)) return picture;
  const { pictures = [], panes = [] } = placeOf(points) ?? {};
  const pane = panes.find((each) => PICTURES[picture.show].panes.includes(each));
  if (pane !== undefined) return withPane(picture, pane, true);
  const stagePane = panes.find((each) => PICTURES.stage.panes.includes(each));
  if (stagePane !== undefined) return withPane({ show: 'stage' }, stagePane, true);
  const [show] = pictures;
  return show !== undefined && canBeBrought(show, scenario) ? { show } : picture;
}

/**
 * Returns the picture of each of a lesson's captions, which are in the order in which they appear. Null stands for the view that the
 * scenario opens with, `view`, which is shown until a caption chooses a picture. A caption that chooses none keeps the last one chosen,
 * unless that does not draw what it points at.
 */
export function picturesOfCaptions(
  captions: readonly CaptionSpec[],
  scenario: ScenarioDoc,
  view: StageView,
): (CaptionPicture | null)[] {
  let chosen: CaptionPicture | null = null;
  return captions.map(({ picture, points }) => {
    if (picture !== undefined) {
      chosen = drawablePicture(picture, scenario);
      return chosen;
    }
    return chosen === null
      ? pictureBesideView(points, scenario, view)
      : pictureShowing(points, chosen, scenario);
  });
}

/** Returns the picture that a caption's target needs in place of the scenario's own view; null if that view will do. */
function pictureBesideView(
  points: EntityRef | undefined,
  scenario: ScenarioDoc,
  view: StageView,
): CaptionPicture | null {
  const [show] = placeOf(points)?.pictures ?? [];
  if (show === undefined || pictureShows({ show: 'stage' }, points)) return null;
  const isInView = view === 'own' ? storyDiagramIdOf(scenario) === show : view === show;
  return isInView || !canBeBrought(show, scenario) ? null : { show };
}

/** Why a caption will not look as its author wrote it. */
export type PictureProblem = 'unavailable' | 'target-not-shown';

/** Returns what is wrong with a caption whose lesson shows `shown` for it, or null. */
export function pictureProblemOf(
  { picture, points }: Pick<CaptionSpec, 'picture' | 'points'>,
  shown: CaptionPicture | null,
  scenario: ScenarioDoc,
): PictureProblem | null {
  if (picture !== undefined && !PICTURES[picture.show].fits(scenario)) return 'unavailable';
  const { pictures, panes } = placeOf(points) ?? {};
  const isShown =
    shown === null
      ? panes !== undefined || (pictures?.some((id) => canBeBrought(id, scenario)) ?? true)
      : pictureShows(shown, points) || isRevealedInDiagram(shown, panes);
  return isShown ? null : 'target-not-shown';
}

/** True if the cluster diagram adds one of `panes` by itself while a caption points into it. */
function isRevealedInDiagram({ show }: CaptionPicture, panes: readonly PicturePane[] = []): boolean {
  const isPlain = ['stage', 'cluster', 'tide'].includes(show);
  return panes.some((pane) => PICTURES[show].panes.includes(pane) && (isPlain || pane === 'chart'));
}
