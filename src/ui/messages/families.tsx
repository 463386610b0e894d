import { memo } from 'react';
import { usePage, useUi } from '../state/context.ts';
import type { MessageFamily } from '../../model/frame.ts';
import { say } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';
import type { PopoverAnchorProps } from '../widgets/popover-button.tsx';
import { FloatingCard } from '../widgets/floating-card.tsx';
import { coloursFor } from '../widgets/canvas-layer.tsx';

/** The colour of each family of messages, in the order in which the page lists the families. */
const COLOURS = {
  client: 'ink',
  raft: 'water',
  cdc: 's4',
  'check-leader': 's5',
  pd: 's3',
  etcd: 'ink3',
  capture: 's6',
  sink: 's2',
} as const satisfies Record<MessageFamily, keyof Palette>;
const FAMILIES = Object.keys(COLOURS) as MessageFamily[];

export function messageFamilyColour(family: MessageFamily, colours: Palette): string {
  return colours[COLOURS[family]];
}

/** A dot in the colour of a family of messages; hollow if the family is hidden. */
const FamilyDot = memo(function FamilyDot({ family, on }: { family: MessageFamily; on: boolean }) {
  const colour = messageFamilyColour(family, coloursFor(useUi((state) => state.theme)));
  return (
    <span
      aria-hidden="true"
      className="size-[7px] rounded-full"
      style={{ background: on ? colour : 'transparent', boxShadow: `inset 0 0 0 1.5px ${colour}` }}
    />
  );
});

/** A card that lists the families of messages, with their colours and counts in flight. A click hides or shows a family. */
export function MessageFamiliesCard(place: PopoverAnchorProps) {
  const { store, controller } = usePage();
  const showsPd = useUi((state) => state.diagram.showsPd);
  const { off, flights } = useUi((state) => ({ off: state.familiesOff, flights: state.shown?.flights }));
  const toggleFamily = (family: MessageFamily) =>
    store.setState({
      familiesOff: off.includes(family) ? off.filter((other) => other !== family) : [...off, family],
    });
  return (
    <FloatingCard {...place} label={say.map.families} className="px-3 py-2 text-xs">
      {FAMILIES.map((family) => {
        const inFlightCount = flights?.filter((row) => row.family === family).length ?? 0;
        return (
          <label
            key={family}
            className="flex min-h-[24px] items-center gap-2"
            title={say.map.family(say.families[family], inFlightCount)}
          >
            <input type="checkbox" checked={!off.includes(family)} onChange={() => toggleFamily(family)} />
            <FamilyDot family={family} on={!off.includes(family)} />
            <span className="flex-1">{say.families[family]}</span>
            <span className="num text-2xs text-ink-3" aria-hidden="true">
              {inFlightCount}
            </span>
          </label>
        );
      })}
      <label className="mt-1 flex min-h-[24px] items-center gap-2 border-t border-hairline pt-1">
        <input
          type="checkbox"
          checked={showsPd}
          onChange={() => controller.setDiagram({ showsPd: !showsPd })}
        />
        {say.spacetime.withinPd}
      </label>
    </FloatingCard>
  );
}
