import { hasWriteFailed } from '../../model/journal.ts';
import type { WriteRow } from '../../model/journal.ts';
import { formatDuration, formatTimeToMs } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import { keyInSentence } from '../base/short-text.ts';
import { latencySampleOfWrite } from '../chart/latency.ts';
import type { ChartTooltip } from '../chart/tooltip.ts';
import { say } from '../strings/index.ts';

/** A tooltip is shown below its point unless the chart has fewer than this many pixels there. */
const TOOLTIP_HEIGHT_PX = 54;

/** Returns the tooltip text for a write's dot. */
export function writeTooltipText(write: WriteRow, now: SimTime): string {
  const words = say.range.write;
  const durationParts = [
    formatDuration(latencySampleOfWrite(write, now).value),
    words[outcomeOf(write, now)],
    write.attempts === undefined ? '' : words.attempts(write.attempts),
    `${write.op} ${keyInSentence(write.key)}`,
  ];
  return `${durationParts.filter((part) => part !== '').join(' · ')}\n${words.sent(formatTimeToMs(write.at), write.retries)}`;
}

function outcomeOf(write: WriteRow, now: SimTime) {
  if (write.until === null || write.until > now) return 'waiting';
  if (write.isAborted === true) return 'aborted';
  if (write.outcome === 'unknown') return 'unknown';
  return hasWriteFailed(write) ? 'failed' : 'answered';
}

/** A ring around the value under the pointer, and its tooltip, which stays inside `box`. */
export function ChartValueTooltip({ readout: { x, y, words }, box }: { readout: ChartTooltip; box: Rect }) {
  const isBelow = y + TOOLTIP_HEIGHT_PX < box.y + box.h;
  const translate = `${(-100 * (x - box.x)) / box.w}% ${isBelow ? '12px' : 'calc(-100% - 12px)'}`;
  return (
    <>
      <span className="chart-ring" style={{ left: x, top: y }} />
      <span role="tooltip" className="chart-command" style={{ left: x, top: y, maxWidth: box.w, translate }}>
        {words}
      </span>
    </>
  );
}
