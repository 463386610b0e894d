import type { ComponentProps } from 'react';
import { type SimTime, US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { TimeAxis } from '../chart/chart.ts';
import { xOfTime } from '../chart/time-scale.ts';
import { usePage, useUi } from '../state/context.ts';
import { useNames } from '../state/use-names.ts';
import { seconds } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import { MenuItem, MenuLabel } from '../widgets/menu.tsx';
import { BLANK_PX, type CommandFlag } from './command-flags.ts';
import { useBuilder } from './context.ts';

/** On the builder's timeline, the times of commands snap to tenths of a second. */
export const SNAP_GRID_US = 100_000;
const STEP_BY_ARROW_KEY: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

interface CommandProps {
  readonly index: number;
  readonly onMove: (at: SimTime) => void;
}

interface FlagProps extends CommandProps {
  readonly command: ScenarioCommand;
  readonly axis: TimeAxis;
  readonly place: CommandFlag;
  readonly draggedTo: SimTime | null;
  readonly handlers: ComponentProps<'button'>;
}

/** The flag that marks a command on the chart. The arrow keys move the command, and Delete removes it. */
export function TimelineCommandFlag({ command, index, axis, place, draggedTo, handlers, onMove }: FlagProps) {
  const { session } = useBuilder();
  const refusal = useRefusal(index);
  const at = draggedTo ?? command.at;
  const fullLabel = say.builder.command(place.name, seconds(at), refusal ?? '');
  const label = place.text || '…';
  const opensLeft = place.textX < place.x;
  // Only a flag without a label can stand away from its pole.
  const shiftPx = place.text === '' ? Math.max(place.textX - place.x, place.x - place.textX - BLANK_PX) : 0;
  return (
    <div
      className="builder-flag"
      style={{ left: xOfTime(axis, at), top: place.top }}
      data-refused={refusal !== undefined || undefined}
    >
      <button
        type="button"
        title={fullLabel}
        aria-label={fullLabel}
        aria-haspopup="menu"
        data-opens={opensLeft ? 'left' : 'right'}
        style={{ marginInline: shiftPx }}
        {...handlers}
        onKeyDown={({ key, shiftKey }) => {
          const direction = STEP_BY_ARROW_KEY[key];
          if (direction !== undefined) onMove(at + direction * (shiftKey ? US_PER_S : SNAP_GRID_US));
          if (key === 'Delete' || key === 'Backspace') session.edit({ do: 'removeCommand', index });
        }}
      >
        {draggedTo === null ? label : seconds(at)}
      </button>
    </div>
  );
}

/** The menu items of a command's flag on the timeline: edit, move and remove. */
export function FlagMenuItems({ index, at, onMove }: CommandProps & { at: SimTime }) {
  const { session } = useBuilder();
  const refusal = useRefusal(index);
  const { store } = usePage();
  // The form edits a command of the running scenario, so the engine must have loaded the edited document first.
  const edit = () => session.settled().then(() => store.setState({ editing: index }));
  const strings = say.builder;
  return (
    <>
      <MenuLabel className="px-[9px] py-1 text-2xs text-ink-2">
        {refusal ?? strings.at(seconds(at))}
      </MenuLabel>
      <MenuItem onSelect={() => void edit()}>{say.menu.edit}</MenuItem>
      <MenuItem onSelect={() => onMove(at - US_PER_S)}>{strings.earlier}</MenuItem>
      <MenuItem onSelect={() => onMove(at + US_PER_S)}>{strings.later}</MenuItem>
      <MenuItem onSelect={() => session.edit({ do: 'removeCommand', index })}>
        {say.timeline.edit.remove}
      </MenuItem>
    </>
  );
}

/** Returns why the run refused the command at `index`, or undefined if it did not. */
function useRefusal(index: number): string | undefined {
  const names = useNames();
  const marks = useUi((state) => state.marks);
  const mark = marks.find(({ kind, command }) => kind === 'refused' && command === index);
  return mark === undefined ? undefined : tell(mark.says, names);
}
