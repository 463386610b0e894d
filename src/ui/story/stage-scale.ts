import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Size } from '../base/geometry.ts';
import { layoutStage, type StageContentOptions } from '../stage/layout.ts';
import type { StoryViewContents } from '../state/story-view-contents.ts';
import type { DisplayMode } from '../widgets/use-display-mode.ts';

const SCALES = [1.8, 1.6, 1.4, 1.25, 1.1];
/** The least width of the labels on the left and of each Region's column, and the least height of the watermarks, before scaling. */
const LEAST_PX = { labels: 230, column: 125, tide: 110 };

/**
 * Returns the factor by which a chosen picture enlarges the cluster diagram: its own `scale`, or else the largest at which no row is lost.
 * It depends on the initial cluster only, so that the diagram keeps its size while the run plays.
 */
export function stageScaleOf(
  { cluster }: ScenarioDoc,
  { picture, shown, hidden }: StoryViewContents,
  content: StageContentOptions,
  size: Size,
  { isPhone, unit }: Pick<DisplayMode, 'isPhone' | 'unit'>,
): number {
  if (picture === null || isPhone) return 1;
  if (picture.scale !== undefined) return picture.scale;
  // Without the servers, the layout already fills the space.
  if (shown !== 'plain' || hidden.has('cluster') || !hidden.has('chart')) return 1;
  const leastW = LEAST_PX.labels + LEAST_PX.column * (cluster.splitKeys.length + 1);
  const rows = { zones: cluster.azs, stores: cluster.stores };
  const fits = (scaled: number) => {
    const { height, tide } = layoutStage(rows, size, false, scaled, { ...content, shrinks: false });
    return height <= size.h && (tide === null || tide.h >= LEAST_PX.tide * scaled);
  };
  return SCALES.find((scale) => leastW * unit * scale <= size.w && fits(unit * scale)) ?? 1;
}
