import type { ComponentProps } from 'react';
import { type SimTime, US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { withZoneNames } from '../base/zone-name.ts';
import type { TimeAxis } from '../chart/chart.ts';
import { xOf } from '../chart/time-scale.ts';
import { stepWords } from '../state/command-words.ts';
import { useUi } from '../state/context.ts';
import { seconds } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import { MenuItem, MenuLabel } from '../widgets/menu.tsx';
import { useBuilder } from './context.ts';

/** Commands land on tenths of a second. */
export const GRID_US = 100_000;
/** A flag shows its words if the next one is this far away. */
const FLAG_PX = 150;
const WAYS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

interface CommandProps {
  readonly index: number;
  readonly onMove: (at: SimTime) => void;
}

interface FlagProps extends CommandProps {
  readonly command: ScenarioCommand;
  readonly axis: TimeAxis;
  /** The right edge of the room for flags. */
  readonly right: number;
  readonly draggedTo: SimTime | null;
  readonly handlers: ComponentProps<'button'>;
}

/** A command on the chart. The arrow keys move it, and Delete removes it. */
export function Flag({ command, index, axis, right, draggedTo, handlers, onMove }: FlagProps) {
  const { scenario, session } = useBuilder();
  const refusal = useRefusal(index);
  const { commands } = scenario;
  const at = draggedTo ?? command.at;
  const name = withZoneNames(stepWords(command, commands), scenario.cluster);
  const full = say.builder.command(name, seconds(at), refusal ?? '');
  const x = xOf(axis, at);
  const next = commands[index + 1];
  const room = (next === undefined || draggedTo !== null ? right : xOf(axis, next.at)) - x;
  const roomBefore = x - xOf(axis, commands[index - 1]?.at ?? 0);
  const opensLeft = next === undefined && room < FLAG_PX && roomBefore > 2 * FLAG_PX;
  const stacked = commands.slice(0, index).filter((other) => Math.abs(xOf(axis, other.at) - x) < 24).length;
  return (
    <div className="builder-flag" style={{ left: x }} data-refused={refusal !== undefined || undefined}>
      <button
        type="button"
        title={full}
        aria-label={full}
        aria-haspopup="menu"
        style={{
          top: (stacked % 4) * 25,
          ...(opensLeft ? { right: 0 } : { left: 0, maxWidth: Math.max(24, room - 2) }),
        }}
        {...handlers}
        onKeyDown={({ key, shiftKey }) => {
          const way = WAYS[key];
          if (way !== undefined) onMove(at + way * (shiftKey ? US_PER_S : GRID_US));
          if (key === 'Delete' || key === 'Backspace') session.edit({ do: 'removeCommand', index });
        }}
      >
        {draggedTo === null ? name : seconds(at)}
      </button>
    </div>
  );
}

/** The items of a flag's menu. */
export function FlagItems({ index, at, onMove }: CommandProps & { at: SimTime }) {
  const { session } = useBuilder();
  const refusal = useRefusal(index);
  const words = say.builder;
  return (
    <>
      <MenuLabel className="px-[9px] py-1 text-2xs text-ink-2">{refusal ?? words.at(seconds(at))}</MenuLabel>
      <MenuItem className="menu-item" onSelect={() => onMove(at - US_PER_S)}>
        {words.earlier}
      </MenuItem>
      <MenuItem className="menu-item" onSelect={() => onMove(at + US_PER_S)}>
        {words.later}
      </MenuItem>
      <MenuItem className="menu-item" onSelect={() => session.edit({ do: 'removeCommand', index })}>
        {say.timeline.edit.remove}
      </MenuItem>
    </>
  );
}

/** Why the run refused a command, if it did. */
function useRefusal(index: number): string | undefined {
  const marks = useUi((state) => state.marks);
  const mark = marks.find(({ kind, command }) => kind === 'refused' && command === index);
  return mark === undefined ? undefined : tell(mark.says);
}
