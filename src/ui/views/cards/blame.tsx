import type { ChangefeedRow, Frame } from '../../../model/frame.ts';
import { age } from '../../format.ts';
import type { Rect } from '../../scene/geometry.ts';
import { tell } from '../../strings/index.ts';
import { say } from '../../strings/later.ts';
import { place } from './card.tsx';

export function Blame({ frame, box, feed }: { frame: Frame; box: Rect; feed: ChangefeedRow | undefined }) {
  if (frame.captures.length === 0) return null;
  const sentence = sentenceOf(feed);
  return (
    <div className="absolute flex flex-col justify-center gap-[2px] overflow-hidden" style={place(box)}>
      <p className="chart-voice truncate text-[15px] leading-[20px] text-ink">{sentence}</p>
      {feed !== undefined && feed.heldBy.length > 1 && (
        <p className="truncate text-2xs text-ink-3" title={feed.heldBy.map(tell).join(' → ')}>
          {say.lane.checkpoint}
          {feed.heldBy.map((part, index) => (
            <span key={`${index}/${part[0]}`}>
              <span aria-hidden="true"> → </span>
              {tell(part)}
            </span>
          ))}
        </p>
      )}
    </div>
  );
}

/**
 * Something always comes last, also in a healthy changefeed. It is to blame only when the lag is more
 * than the second between two resolved ts, the scan before and the way downstream take.
 */
const USUAL_LAG_US = 2_000_000;

/** The innermost cause; the whole chain stands below. */
function sentenceOf(feed: ChangefeedRow | undefined): string {
  if (feed === undefined) return say.lane.noCapture;
  const { heldBy, checkpointLagUs } = feed;
  const cause = heldBy.at(-1);
  if (checkpointLagUs !== null && (cause === undefined || checkpointLagUs < USUAL_LAG_US))
    return say.lane.calm(age(checkpointLagUs / 1_000));
  if (cause === undefined) return say.lane.noCheckpoint;
  return heldBy.length === 1 ? say.lane.alone(tell(cause)) : say.lane.holds(tell(cause));
}
