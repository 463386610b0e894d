import { useRef } from 'react';
import type { EntityRef } from '../../model/inspection.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import { clamp } from '../base/geometry.ts';
import { trackOfRef } from '../base/refs.ts';
import { useUi } from '../state/context.ts';
import { TracksPicture } from '../tracks/tracks-picture.tsx';
import { useSize } from '../widgets/canvas-layer.tsx';

/** The size that the Timeline is laid out in before it is enlarged. It has room for about seven tracks. */
const LAID_OUT_PX = { w: 800, h: 300 };
/** The height that each chosen track needs, and that of the axis, the headings and the legend, before scaling. */
const NEEDED_PX = { track: 32, frame: 110 };
const SCALE_MAX = 2.4;

/** A range of the Timeline as a caption's picture, as large as fits. The track that the caption points at is never left out. */
export function TimelinePicture({
  picture,
  points,
}: {
  picture: CaptionPicture;
  points: EntityRef | undefined;
}) {
  const box = useRef<HTMLDivElement>(null);
  const { w, h } = useSize(box);
  const { from = 0, to = 0, changefeed, tracks } = picture;
  // The picture starts afresh once its range is computed, so that a recording waits for the complete tracks.
  const isComputed = useUi(({ newest, untilUs }) => newest >= Math.min(to, untilUs));
  const neededH = tracks === undefined ? LAID_OUT_PX.h : NEEDED_PX.frame + NEEDED_PX.track * tracks.length;
  return (
    <div ref={box} className="timeline-picture">
      <TracksPicture
        key={String(isComputed)}
        range={{ from, to }}
        changefeed={changefeed}
        only={tracks}
        highlighted={points === undefined ? [] : [trackOfRef(points)]}
        scale={clamp(Math.min(w / LAID_OUT_PX.w, h / neededH), 1, SCALE_MAX)}
      />
    </div>
  );
}
