import { type ComponentProps, useRef, useState } from 'react';
import { must } from '../../base/assert.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { checkOfferedActions } from '../actions/check-offered-actions.ts';
import { clamp } from '../base/geometry.ts';
import { timeAtX, xOfTime } from '../chart/time-scale.ts';
import { shownCommandLabel } from '../narration/side-effects.ts';
import { formatCommandAction } from '../state/command-text.ts';
import { usePage } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import { seconds, sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { Button } from '../widgets/controls.tsx';
import { Menu, MenuItem, MenuLabel } from '../widgets/menu.tsx';
import { TimersSwitch } from '../widgets/timers-switch.tsx';
import { OFFERS_SHOWN, AddActionSearch } from './add-action-search.tsx';
import { timeAxisFor, RunChart } from './chart.tsx';
import { placeCommandFlags } from './command-flags.ts';
import { useBuilder } from './context.ts';
import {
  type FaultChipId,
  FAULT_CHIP_IDS,
  type FaultChipMenuItem,
  faultChipMenuItems,
  offeredActionsForFaultChip,
} from './fault-chips.ts';
import { TimelineCommandFlag, FlagMenuItems, SNAP_GRID_US } from './flag.tsx';
import { Legend, PreviewStatus } from './legend.tsx';
import { useTimeDrag } from './use-time-drag.ts';

type Open =
  | { readonly is: 'more'; readonly at: SimTime }
  | { readonly is: 'offers'; readonly at: SimTime; readonly offers: readonly FaultChipMenuItem[] }
  | { readonly is: 'command'; readonly at: SimTime; readonly index: number };

/** The chart of the run, with its commands as flags, and the chips that are dropped on it to add one. */
export function Timeline() {
  const page = usePage();
  const { scenario, moment, session } = useBuilder();
  const plotRef = useRef<HTMLDivElement>(null);
  const size = useSize(plotRef);
  const [open, setOpen] = useState<Open | null>(null);
  const strings = say.builder;
  const { commands } = scenario;
  const keys = keysOf(commands);
  const last = commands.at(-1)?.at ?? 0;
  const until = Math.max(moment, Math.min(scenario.untilUs, last + US_PER_S), last);
  const axis = timeAxisFor(size, until);
  const poles = commands.map((command) => ({
    x: xOfTime(axis, command.at),
    name: shownCommandLabel(command, scenario),
  }));
  const flags = placeCommandFlags(poles, size.w, axis.box.y);
  const snapTime = (at: SimTime): SimTime =>
    clamp(Math.round(at / SNAP_GRID_US) * SNAP_GRID_US, 0, Math.min(until, scenario.untilUs - 1));
  const { dragged, draggable } = useTimeDrag<FaultChipId | number>((clientX) => {
    const left = plotRef.current?.getBoundingClientRect().left ?? 0;
    return snapTime(timeAtX(axis, clientX - left));
  });

  // The possible actions depend on the run's state at `at`, so the run seeks there and stays while the menu is open.
  const offerChoices = async (chip: FaultChipId, at: SimTime) => {
    await session.visit(at);
    const offers = await choicesAt(page, chip, at);
    setOpen(chip === 'more' ? { is: 'more', at } : { is: 'offers', at, offers });
  };
  const close = () => {
    setOpen(null);
    session.endVisit(moment);
  };
  const move = (index: number, at: SimTime) => session.edit({ do: 'moveCommand', index, at: snapTime(at) });
  // The time of a fault that is added by clicking its chip instead of dragging it onto the timeline: after the last command, with time left
  // to see the effect. If the run stops before that command, the middle of the run.
  const defaultTime = snapTime(last < moment ? last + (moment - last) * 0.4 : moment / 2);
  const offeredAt = open === null || open.is === 'command' ? null : open.at;
  const pendingAt = typeof dragged?.what === 'string' ? dragged.at : offeredAt;

  return (
    <section className="builder-timeline" aria-label={strings.timeline}>
      <header className="justify-between">
        <Legend />
        <Chips
          handlersOf={(chip) =>
            draggable(
              chip,
              (at) => void offerChoices(chip, at).catch(page.crashed),
              () => void offerChoices(chip, defaultTime).catch(page.crashed),
            )
          }
        />
        <TimersSwitch scenario={scenario} onSwitch={(timers) => session.switchTimers(timers)} />
      </header>
      <div ref={plotRef} className="builder-plot">
        <RunChart size={size} axis={axis} />
        {commands.map((command, index) => (
          <TimelineCommandFlag
            key={keys[index]}
            command={command}
            index={index}
            axis={axis}
            place={must(flags[index], 'the flag of a command')}
            draggedTo={dragged?.what === index ? dragged.at : null}
            handlers={draggable(
              index,
              (to) => move(index, to),
              () => setOpen({ is: 'command', at: command.at, index }),
            )}
            onMove={(to) => move(index, to)}
          />
        ))}
        {pendingAt !== null && (
          <div className="builder-flag" data-pending="" style={{ left: xOfTime(axis, pendingAt) }}>
            <b>{seconds(pendingAt)}</b>
          </div>
        )}
        {open?.is === 'more' && <AddActionSearch at={open.at} onClose={close} />}
        {open !== null && open.is !== 'more' && (
          <Menu
            label={strings.at(seconds(open.at))}
            place={{ position: 'absolute', left: xOfTime(axis, open.at), top: 0 }}
            side="top"
            byKeyboard
            className="max-h-[min(420px,var(--radix-dropdown-menu-content-available-height))] overflow-y-auto"
            onClose={close}
          >
            {open.is === 'offers' ? (
              <Offers {...open} />
            ) : (
              <FlagMenuItems {...open} onMove={(to) => move(open.index, to)} />
            )}
          </Menu>
        )}
      </div>
      <PreviewStatus />
    </section>
  );
}

async function choicesAt(page: Page, chip: FaultChipId, at: SimTime): Promise<readonly FaultChipMenuItem[]> {
  const { frame, history } = page.store.getState();
  return frame === null || history === null
    ? []
    : faultChipMenuItems(
        chip,
        await checkOfferedActions(page, offeredActionsForFaultChip(chip, frame)),
        history.present.document,
        frame,
        at,
      );
}

function Chips({ handlersOf }: { handlersOf: (chip: FaultChipId) => ComponentProps<'button'> }) {
  const strings = say.builder;
  return (
    <fieldset aria-label={strings.drop}>
      <span>{strings.drop}</span>
      {FAULT_CHIP_IDS.map((chip) => (
        <Button key={chip} aria-haspopup={chip === 'more' ? 'dialog' : 'menu'} {...handlersOf(chip)}>
          {strings.chips[chip]}
        </Button>
      ))}
    </fieldset>
  );
}

/** Returns a React key for each command. Commands have no ids, so a key is the command without its time, and a moved flag keeps the focus. */
function keysOf(commands: readonly ScenarioCommand[]): readonly string[] {
  const texts = commands.map(formatCommandAction);
  return texts.map((text, i) => `${text}${texts.slice(0, i).filter((other) => other === text).length}`);
}

function Offers({ at, offers }: { at: SimTime; offers: readonly FaultChipMenuItem[] }) {
  const { session } = useBuilder();
  const [shown, setShown] = useState(OFFERS_SHOWN);
  const strings = say.builder;
  return (
    <>
      <MenuLabel className="px-[9px] py-1 text-2xs text-ink-2">
        {offers.length === 0 ? strings.nothingAt(seconds(at)) : strings.at(seconds(at))}
      </MenuLabel>
      {offers.slice(0, shown).map(({ edit, words: name }) => (
        <MenuItem key={JSON.stringify(edit)} onSelect={() => session.edit(edit)}>
          {sentenceCase(name)}
        </MenuItem>
      ))}
      {offers.length > shown && (
        <MenuItem
          className="menu-item text-ink-2"
          onSelect={(event) => {
            event.preventDefault();
            setShown(shown + OFFERS_SHOWN);
          }}
        >
          {strings.moreOffers(offers.length - shown)}
        </MenuItem>
      )}
    </>
  );
}
