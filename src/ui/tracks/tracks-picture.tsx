import { useMemo, useRef } from 'react';
import type { TimeRange } from '../../model/range.ts';
import type { TrackId } from '../../model/tracks.ts';
import { refOfTrack } from '../base/refs.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import { useUi } from '../state/context.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { columnsFor, TracksDrawing, useTracksLayout } from './drawing.tsx';
import { useTracks } from './use-tracks.ts';
import { tracksStrings } from './words.ts';

/** The room that a lesson's ring takes around what it highlights. */
const RING_PX = 6;

interface Props {
  readonly range: TimeRange;
  /** The changefeed whose view of the Regions is drawn; by default the one that the page shows. */
  readonly changefeed?: string | undefined;
  readonly highlighted?: readonly TrackId[];
  /** The tracks to draw; by default as many as fit. The list must keep its identity while it is unchanged. */
  readonly only?: readonly TrackId[] | undefined;
  /** How many times as large as in the tool everything is drawn. */
  readonly scale?: number;
}

/** A range of the Timeline as a picture that fills its parent. It takes no input, and leaves out the quietest tracks if not all fit. */
export function TracksPicture({ range: { from, to }, highlighted = [], only, scale = 1, ...given }: Props) {
  const box = useRef<HTMLElement>(null);
  const size = useSize(box);
  const changefeed = useUi((state) => given.changefeed ?? state.changefeed);
  const [width, height, ids] = [size.w / scale, size.h / scale, highlighted.join(' ')];
  const columns = columnsFor(width);
  const { tracks, isCurrent } = useTracks(
    useMemo(
      () =>
        columns === 0
          ? null
          : { from, to, columns, changefeed, pinned: [...ids.split(' '), ...(only ?? [])] },
      [from, to, columns, changefeed, ids, only],
    ),
  );
  const layout = useTracksLayout(
    tracks,
    useMemo(
      () => ({
        width,
        height,
        overflow: 'omit' as const,
        range: { from, to },
        highlighted: ids.split(' '),
        only,
      }),
      [width, height, from, to, ids, only],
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
      {!isCurrent && <span hidden data-screen-loading="" />}
      {/* These mark the tracks' names, so that a caption can point at them. */}
      {layout?.rows.map(({ id, y, h }) => (
        <span
          key={id}
          className="absolute left-1.5"
          data-parts={refOfTrack(id)}
          style={{
            top: scale * (layout.head.height + y) + RING_PX,
            width: scale * layout.plot.x - 14,
            height: Math.max(1, scale * h - 2 * RING_PX),
          }}
        />
      ))}
    </figure>
  );
}
