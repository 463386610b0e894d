import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { useWindowSize } from '../widgets/use-venue.ts';

/** The width of the parts in the header. */
const PARTS_PX = 460;
/** What the title needs beyond the least that a header keeps for it. */
const LONGER_TITLE_PX = 130;

interface PartsProps {
  readonly label: string;
  readonly names: readonly string[];
  readonly current: number;
  readonly onEnter: (index: number) => void;
}

/** The parts of a chapter, or the steps of a path. */
export function Parts({ label, names, current, onEnter }: PartsProps) {
  return (
    <nav aria-label={label} className="course-parts">
      {names.map((name, index) => (
        <button
          key={name}
          type="button"
          aria-current={index === current ? 'step' : undefined}
          onClick={() => onEnter(index)}
        >
          <b aria-hidden="true">{index < current ? <Check /> : index + 1}</b>
          <span>{name}</span>
        </button>
      ))}
    </nav>
  );
}

/** Otherwise the parts need a row of their own. */
export function useRoomInHeader(): boolean {
  return useWindowSize().w >= 2.5 * PARTS_PX;
}

export function PartsHeader({ title, children }: { title: string; children: ReactNode }) {
  return (
    <HeaderBar title={title} ownPx={PARTS_PX + LONGER_TITLE_PX}>
      {useRoomInHeader() && children}
    </HeaderBar>
  );
}
