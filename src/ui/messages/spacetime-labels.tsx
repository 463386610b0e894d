import { memo } from 'react';
import { EyeOff } from 'lucide-react';
import { refTo } from '../base/refs.ts';
import type { Point } from '../base/geometry.ts';
import { serverName, processName } from '../base/server-name.ts';
import { say } from '../strings/index.ts';
import { usePage } from '../state/context.ts';

/** The tooltip for the message or event under the pointer. */
export interface HoverTooltip {
  readonly point: Point;
  readonly title: string;
  readonly lines: readonly string[];
  readonly seq: number;
}

/** The height that a card needs. In a lower diagram it begins at the top, so that the message's name is not cut off. */
const CARD_PX = 110;

export function HoverCard({ hover, canvas }: { hover: HoverTooltip; canvas: { w: number; h: number } }) {
  return (
    <div
      aria-hidden="true"
      className="pointer-events-none absolute z-20 rounded-lg border border-line bg-raised px-3 py-2 shadow-float"
      style={{
        left: Math.min(hover.point.x + 14, Math.max(6, canvas.w - 280)),
        ...(hover.point.y > Math.max(CARD_PX, canvas.h - CARD_PX)
          ? { bottom: canvas.h - hover.point.y + 12 }
          : { top: Math.max(0, Math.min(hover.point.y + 14, canvas.h - CARD_PX)) }),
        maxWidth: 268,
      }}
    >
      <div className="text-xs font-semibold first-letter:uppercase">{hover.title}</div>
      {hover.lines.map((line) => (
        <div key={line} className="num text-2xs text-ink-2">
          {line}
        </div>
      ))}
    </div>
  );
}

/** A process's name at the start of its lane. A click selects the process, and a second button hides the lane. */
export const LaneName = memo(function LaneName({
  id,
  members,
  y,
  isUp,
  isSelected,
}: {
  id: string;
  members: readonly string[];
  y: number;
  isUp: boolean;
  isSelected: boolean;
}) {
  const { store, controller } = usePage();
  // A compute node's whole name would be cut off before its number. Its lane follows that of its cluster's meta node.
  const name = /compute-\d+$/.exec(id)?.[0] ?? serverName(id);
  return (
    <span
      className="group absolute left-[8px] flex h-[24px] w-[96px] items-center justify-between"
      style={{ top: y - 12 }}
    >
      <button
        type="button"
        data-ref={refTo.process(id)}
        className={`h-full truncate rounded-md px-[6px] text-xs font-semibold hover:bg-shade ${isUp ? '' : 'text-accent'} ${isSelected ? 'underline' : ''}`}
        title={members.join(', ')}
        onClick={() => controller.select(refTo.process(id))}
      >
        {members.length > 1 ? id.replace(/-\d+$/, '').replace(/^pd/, 'PD') : name}
      </button>
      <button
        type="button"
        className="absolute right-[-18px] flex size-[24px] items-center justify-center rounded-md bg-panel text-ink-3 opacity-0 group-hover:opacity-100 focus-visible:opacity-100 hover:bg-shade"
        aria-label={say.spacetime.hide(processName(id))}
        onClick={() => controller.setDiagram({ hidden: [...store.getState().diagram.hidden, ...members] })}
      >
        <EyeOff size={11} />
      </button>
    </span>
  );
});
