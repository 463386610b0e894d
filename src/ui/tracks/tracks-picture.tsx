import { useMemo, useRef } from 'react';
import type { TimeRange } from '../../model/range.ts';
import type { TrackId } from '../../model/tracks.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import { useUi } from '../state/context.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { columnsFor, TracksDrawing, useTracksLayout } from './drawing.tsx';
import { useTracks } from './use-tracks.ts';
import { tracksStrings } from './words.ts';

interface Props {
  readonly range: TimeRange;
  readonly highlighted?: readonly TrackId[];
  /** How many times as large as in the tool everything is drawn. */
  readonly scale?: number;
}

/** A range of the Timeline as a picture that fills its parent. It takes no input, and leaves out the quietest tracks if not all fit. */
export function TracksPicture({ range: { from, to }, highlighted = [], scale = 1 }: Props) {
  const box = useRef<HTMLElement>(null);
  const size = useSize(box);
  const changefeed = useUi((state) => state.changefeed);
  const [width, height, ids] = [size.w / scale, size.h / scale, highlighted.join(' ')];
  const columns = columnsFor(width);
  const { tracks, isCurrent } = useTracks(
    useMemo(
      () => (columns === 0 ? null : { from, to, columns, changefeed, pinned: ids.split(' ') }),
      [from, to, columns, changefeed, ids],
    ),
  );
  const layout = useTracksLayout(
    tracks,
    useMemo(
      () => ({ width, height, overflow: 'omit' as const, range: { from, to }, highlighted: ids.split(' ') }),
      [width, height, from, to, ids],
    ),
  );
  return (
    <figure
      ref={box}
      className="tracks-picture"
      aria-label={tracksStrings().picture(formatTimeRange({ from, to }))}
      aria-busy={!isCurrent}
      data-view="tracks-picture"
    >
      {layout !== null && <TracksDrawing layout={layout} size={size} scale={scale} />}
    </figure>
  );
}
