import type { ReactNode } from 'react';
import type { ProcessHealth } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { PHONE_BREAKPOINT_PX } from '../base/geometry.ts';
import { usePage, useUi } from '../state/context.ts';
import { showTool } from '../state/tools.ts';
import { describeEntity } from '../state/describe.ts';
import { say } from '../strings/index.ts';

/**
 * The widths of server cards. A typical zone's cards take three lines each, and fit in one row even beside the inspector. `double` has two
 * columns of spans.
 */
const WIDTHS = {
  rest: 'flex-[1_1_100px] tablet-sm:max-w-[236px]',
  narrow: 'flex-[1_1_190px] tablet-sm:max-w-[236px]',
  usual: 'w-[236px]',
  wide: 'w-[264px]',
  double: 'w-[520px]',
} as const;

/**
 * A server's card, as a button: a click selects or deselects the server, and a right click opens its actions. A server that is not up is
 * hatched.
 */
export function Card({
  refName,
  title,
  name,
  health = 'up',
  tag,
  width = 'usual',
  children,
}: {
  refName: EntityRef;
  title: string;
  /** The accessible name. Defaults to the description of the entity. */
  name?: string;
  health?: ProcessHealth;
  /** A short text beside the title, shown only while the server is up. */
  tag?: ReactNode;
  width?: keyof typeof WIDTHS;
  children?: ReactNode;
}) {
  const { controller } = usePage();
  const { chosen, described } = useUi(({ selection, shown }) => ({
    chosen: selection === refName,
    described: shown === null ? undefined : describeEntity(shown, refName)?.name,
  }));
  const select = () => {
    // Except on a phone, keep the server cards open, so that the inspector appears beside them and not in their place.
    if (window.innerWidth > PHONE_BREAKPOINT_PX) showTool(controller, 'servers');
    controller.select(chosen ? null : refName);
  };
  return (
    <button
      type="button"
      data-ref={refName}
      data-health={health}
      aria-label={name ?? described ?? title}
      aria-pressed={chosen}
      onClick={select}
      className={`flex max-w-full flex-col max-tablet-sm:grow rounded-[7px] border bg-panel px-[9px] py-px text-left text-2xs/[13px] text-ink-2 ${WIDTHS[width]} ${chosen ? 'border-ink ring-1 ring-ink' : 'border-line hover:border-ink-3'}`}
      style={
        health === 'up'
          ? {}
          : { backgroundImage: 'repeating-linear-gradient(135deg, transparent 0 5px, var(--hatch) 5px 6px)' }
      }
    >
      <span className="flex w-full flex-wrap items-baseline justify-between gap-x-2">
        <b className="text-xs/[15px] font-semibold break-words text-ink">{title}</b>
        {health === 'up' ? tag : <b className="font-semibold text-accent">{say.health[health]}</b>}
      </span>
      <span className="flex w-full flex-wrap gap-x-3 *:empty:hidden [&>div]:w-full">{children}</span>
    </button>
  );
}
