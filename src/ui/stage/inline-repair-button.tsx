import type { Action } from '../../model/command.ts';
import type { Rect, Size } from '../base/geometry.ts';
import { acceptsActions } from '../base/playable.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import { applyClickedAction } from '../state/apply-click.ts';
import { usePage } from '../state/context.ts';
import type { StageRowProps } from './stage-button.tsx';

/** Returns the size of a repair button, with the font, padding and border that `.stage-mend` gives it. */
export function repairButtonSize(words: string, unit: number): Size {
  const font = labelFont(12.5, unit, 600);
  return { w: textWidth(words, font) + 1.6 * font.px + 2, h: 1.9 * font.px };
}

/** A repair button, placed on the broken element of the cluster diagram. It is as wide as its label. */
export function InlineRepairButton({
  words,
  name,
  target,
  action,
  box,
  frame,
}: Pick<StageRowProps, 'frame'> & {
  target: string;
  words: string;
  name: string;
  action: Action;
  box: Rect;
}) {
  const { controller } = usePage();
  return (
    <button
      type="button"
      className="stage-mend"
      style={{ left: box.x, top: box.y + box.h / 2, height: `min(${box.h}px, 1.9em)` }}
      aria-label={name}
      disabled={!acceptsActions(frame)}
      onClick={({ currentTarget }) => {
        // Ending the fault removes this button, so move the focus to the part of the cluster that had the fault.
        currentTarget.parentElement
          ?.querySelector<HTMLElement>(`[data-ref="${target}"]`)
          ?.focus({ preventScroll: true });
        void applyClickedAction(controller, action);
      }}
    >
      {words}
    </button>
  );
}
