import type { ReactNode } from 'react';
import type { ProcessHealth } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { usePage, useUi } from '../state/context.ts';
import { describe } from '../state/describe.ts';
import { say } from '../strings/index.ts';

/** A server as a button: a click selects it, and a right click has its actions. Hatching is dead, as on the stage. */
export function Card({
  refName,
  title,
  name,
  health = 'up',
  tag,
  isWide = false,
  children,
}: {
  refName: EntityRef;
  title: string;
  /** What a screen reader says, if that is not the thing's description. */
  name?: string;
  health?: ProcessHealth;
  /** A few words beside the title, while the server is up. */
  tag?: ReactNode;
  isWide?: boolean;
  children?: ReactNode;
}) {
  const { controller } = usePage();
  const { chosen, described } = useUi(({ selection, shown }) => ({
    chosen: selection === refName,
    described: shown === null ? undefined : describe(shown, refName)?.name,
  }));
  return (
    <button
      type="button"
      data-ref={refName}
      data-health={health}
      aria-label={name ?? described ?? title}
      aria-pressed={chosen}
      onClick={() => controller.select(chosen ? null : refName)}
      className={`flex max-w-full flex-col gap-px rounded-[9px] border bg-panel px-[10px] py-[5px] text-left text-2xs text-ink-2 ${isWide ? 'w-[280px]' : 'w-[176px]'} ${chosen ? 'border-ink ring-1 ring-ink' : 'border-line hover:border-ink-3'}`}
      style={
        health === 'up'
          ? {}
          : { backgroundImage: 'repeating-linear-gradient(135deg, transparent 0 5px, var(--hatch) 5px 6px)' }
      }
    >
      <span className="flex w-full flex-wrap items-baseline justify-between gap-x-2">
        <b className="text-xs font-semibold break-words text-ink">{title}</b>
        {health === 'up' ? tag : <b className="font-semibold text-accent">{say.health[health]}</b>}
      </span>
      {children}
    </button>
  );
}
