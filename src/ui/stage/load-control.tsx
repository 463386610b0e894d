import { ChevronDown } from 'lucide-react';
import type { LoadRow } from '../../model/frame.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import { say } from '../strings/index.ts';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import { PopoverButton } from '../widgets/popover-button.tsx';
import type { StageLayout } from './layout.ts';
import { rectStyle } from './stage-button.tsx';

const LoadCard = lazyWithPrefetch(async () => (await import('./load-card.tsx')).LoadCard);

const CHEVRON_PX = 11;

/** Returns the control's texts. A phone has room only for the rate, and × 1 goes without saying. */
function labelsOf({ times, writesPerS }: LoadRow, isCompact: boolean) {
  const factor = isCompact || times <= 1 ? '' : `${say.load.factor(times)} ·`;
  return { factor, rate: `${writesPerS}/s`, hasChevron: factor === '' && !isCompact };
}

/** Returns the place of the load's control, at the end of the client's label. Its width changes only with the number of digits. */
export function loadControlBox({ client, isCompact, unit }: StageLayout, load: LoadRow): Rect {
  const { factor, rate, hasChevron } = labelsOf(load, isCompact);
  const text = `${factor} ${rate.padStart(4, '0').replaceAll(/\d/g, '0')}`.trim();
  const w =
    textWidth(text, labelFont(12, unit, 600, 11)) + (isCompact ? 4 : 10) + (hasChevron ? CHEVRON_PX : 0);
  const nameEnd = 7 + textWidth(say.story.stage.client, labelFont(15, unit, 600, 12));
  return rect(Math.max(nameEnd, client.x - w - 2), client.y + 1, w, client.h - 2);
}

/** The button beside Client, which shows the rate of writes and opens the choice of the load. */
export function LoadControl({ layout, load }: { layout: StageLayout; load: LoadRow }) {
  const { factor, rate, hasChevron } = labelsOf(load, layout.isCompact);
  const name = say.load.name(say.load.factor(load.times), say.load.reached(load.writesPerS));
  return (
    <PopoverButton
      card={(place) => <LoadCard {...place} />}
      className="stage-load"
      data-spot=""
      data-load={load.times}
      tabIndex={-1}
      aria-label={name}
      title={name}
      style={rectStyle(loadControlBox(layout, load))}
    >
      {factor !== '' && <b className="font-semibold">{factor}</b>}
      {rate}
      {hasChevron && <ChevronDown size={CHEVRON_PX} aria-hidden="true" />}
    </PopoverButton>
  );
}
