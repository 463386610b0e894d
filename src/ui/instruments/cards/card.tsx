import type { ReactNode } from 'react';
import type { Rect } from '../../base/geometry.ts';
import { usePage, useUi } from '../../state/context.ts';
import { say } from '../../strings/index.ts';

export function place(box: Rect) {
  return { left: box.x, top: box.y, width: box.w, height: box.h };
}

export function Card({
  box,
  refName,
  name,
  down = false,
  paused = false,
  children,
}: {
  box: Rect;
  refName: string;
  name: string;
  down?: boolean;
  paused?: boolean;
  children: ReactNode;
}) {
  const { controller, store } = usePage();
  const chosen = useUi((state) => state.selection === refName);
  return (
    <button
      type="button"
      tabIndex={-1}
      data-ref={refName}
      data-spot=""
      aria-label={name}
      aria-pressed={chosen}
      onClick={() => {
        controller.select(chosen ? null : refName);
        if (!chosen) store.setState({ panel: 'inspector' });
      }}
      className={`absolute flex flex-col overflow-hidden rounded-[9px] border bg-panel px-[11px] py-[7px] text-left ${chosen ? 'border-accent ring-1 ring-accent' : 'border-line hover:border-ink-3'}`}
      style={{
        ...place(box),
        ...(down || paused
          ? { backgroundImage: 'repeating-linear-gradient(135deg, transparent 0 5px, var(--hatch) 5px 6px)' }
          : {}),
      }}
    >
      {children}
    </button>
  );
}

export function Health({ health }: { health: 'up' | 'down' | 'paused' }) {
  if (health === 'up') return null;
  return (
    <span className={`text-2xs font-semibold ${health === 'down' ? 'text-bad' : 'text-warn'}`}>
      {say.health[health]}
    </span>
  );
}
