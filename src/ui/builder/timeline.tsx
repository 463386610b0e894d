import { type ComponentProps, type PointerEvent, useRef, useState } from 'react';
import { clamp } from '../base/geometry.ts';
import { type SimTime, US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { type Chip, CHIP_IDS, offersOf } from './faults.ts';
import { type Figures, figuresOf } from './figures.ts';
import { brief, seconds, sentenceCase } from '../strings/format.ts';
import type { ReadyOffer } from '../offers/offer.ts';
import { withZoneNames } from '../base/zone-name.ts';
import { stepWords } from '../state/command-words.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tell } from '../strings/index.ts';
import { useSize } from '../widgets/layer.tsx';
import { Menu, MenuItem, MenuLabel } from '../widgets/menu.tsx';
import { Chart, MARGIN } from './chart.tsx';
import { useBuilder } from './context.ts';

/** Commands land on tenths of a second. */
const GRID_US = 100_000;
/** A pointer that has moved less than this has clicked. */
const CLICK_PX = 5;
const OFFERS_SHOWN = 80;
/** A flag shows its words if the next one is this far away. */
const FLAG_PX = 150;

type Open =
  | { readonly is: 'offers'; readonly at: SimTime; readonly offers: readonly ReadyOffer[] }
  | { readonly is: 'command'; readonly at: SimTime; readonly index: number };

/** The chart of the run, with its commands as flags, and the chips that are dropped on it to add one. */
export function Timeline() {
  const { controller, store } = usePage();
  const { doc, moment, session } = useBuilder();
  const marks = useUi((state) => state.marks);
  const plot = useRef<HTMLDivElement>(null);
  const size = useSize(plot);
  const [open, setOpen] = useState<Open | null>(null);
  const [dragged, setDragged] = useState<{ readonly at: SimTime; readonly what: Chip | number } | null>(null);
  const pressed = useRef<{ readonly x: number; readonly y: number; hasMoved: boolean } | null>(null);
  const words = say.builder;
  const { commands } = doc;
  const keys = keysOf(commands);
  const last = commands.at(-1)?.at ?? 0;
  const until = Math.max(moment, Math.min(doc.untilUs, last + US_PER_S), last);
  const width = Math.max(1, size.w - MARGIN.left - MARGIN.right);
  const x = (at: SimTime): number => MARGIN.left + (width * at) / until;
  const snapped = (at: SimTime): SimTime =>
    clamp(Math.round(at / GRID_US) * GRID_US, 0, Math.min(until, doc.untilUs - 1));
  const momentUnder = ({ clientX }: PointerEvent): SimTime =>
    snapped(((clientX - (plot.current?.getBoundingClientRect().left ?? 0) - MARGIN.left) / width) * until);

  // What can be done is that of the run at that moment, so the stage shows it while the menu is open.
  const offer = async (chip: Chip, at: SimTime) => {
    await session.settled();
    await controller.seek(at);
    const { frame } = store.getState();
    if (frame !== null) setOpen({ is: 'offers', at, offers: offersOf(chip, frame) });
  };
  const close = () => {
    setOpen(null);
    if (!session.store.getState().isRunning) void controller.seek(moment);
  };
  const refusalOf = (index: number): string | undefined => {
    const mark = marks.find(({ kind, command }) => kind === 'refused' && command === index);
    return mark === undefined ? undefined : tell(mark.says);
  };
  const move = (index: number, at: SimTime) => session.edit({ do: 'moveCommand', index, at: snapped(at) });
  const draggable = (
    what: Chip | number,
    drop: (at: SimTime) => void,
    click: () => void,
  ): ComponentProps<'button'> => ({
    onPointerDown: (event) => {
      event.currentTarget.setPointerCapture(event.pointerId);
      pressed.current = { x: event.clientX, y: event.clientY, hasMoved: false };
    },
    onPointerMove: (event) => {
      const from = pressed.current;
      if (from === null || event.buttons === 0) return;
      from.hasMoved ||= Math.hypot(event.clientX - from.x, event.clientY - from.y) > CLICK_PX;
      if (from.hasMoved) setDragged({ what, at: momentUnder(event) });
    },
    onPointerUp: (event) => {
      setDragged(null);
      if (pressed.current?.hasMoved === true) drop(momentUnder(event));
    },
    onPointerCancel: () => setDragged(null),
    // A key clicks without a pointer.
    onClick: ({ detail }) => (detail === 0 || pressed.current?.hasMoved !== true) && click(),
  });
  // After the last command, with time left to see what follows.
  const usual = snapped(last < moment ? last + (moment - last) * 0.4 : moment / 2);
  const pending = typeof dragged?.what === 'string' ? dragged.at : open?.is === 'offers' ? open.at : null;

  return (
    <section className="builder-timeline" aria-label={words.timeline}>
      <header>
        <Legend />
        <fieldset aria-label={words.drop}>
          <span>{words.drop}</span>
          {CHIP_IDS.map((chip) => (
            <button
              key={chip}
              type="button"
              className="btn"
              aria-haspopup="menu"
              {...draggable(
                chip,
                (at) => void offer(chip, at),
                () => void offer(chip, usual),
              )}
            >
              {words.chips[chip]}
            </button>
          ))}
        </fieldset>
      </header>
      <div ref={plot} className="builder-plot">
        {size.w > 0 && <Chart size={size} x={x} until={until} />}
        {commands.map((command, index) => {
          const at = dragged?.what === index ? dragged.at : command.at;
          const refusal = refusalOf(index);
          const name = withZoneNames(stepWords(command, commands), doc.cluster);
          const full = words.command(name, seconds(at), refusal ?? '');
          const next = commands[index + 1];
          const room = (next === undefined || dragged?.what === index ? size.w : x(next.at)) - x(at);
          const opensLeft =
            next === undefined && room < FLAG_PX && x(at) - x(commands[index - 1]?.at ?? 0) > 2 * FLAG_PX;
          const stacked = commands
            .slice(0, index)
            .filter((other) => Math.abs(x(other.at) - x(at)) < 24).length;
          return (
            <div
              key={keys[index]}
              className="builder-flag"
              style={{ left: x(at) }}
              data-refused={refusal !== undefined || undefined}
            >
              <button
                type="button"
                title={full}
                aria-label={full}
                aria-haspopup="menu"
                style={{
                  top: (stacked % 4) * 25,
                  ...(opensLeft ? { right: 0 } : { left: 0, maxWidth: Math.max(24, room - 2) }),
                }}
                {...draggable(
                  index,
                  (to) => move(index, to),
                  () => setOpen({ is: 'command', at, index }),
                )}
                onKeyDown={({ key, shiftKey }) => {
                  const way = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0;
                  if (way !== 0) move(index, at + way * (shiftKey ? US_PER_S : GRID_US));
                  if (key === 'Delete' || key === 'Backspace') session.edit({ do: 'removeCommand', index });
                }}
              >
                {dragged?.what === index ? seconds(at) : name}
              </button>
            </div>
          );
        })}
        {pending !== null && (
          <div className="builder-flag" data-pending="" style={{ left: x(pending) }}>
            <b>{seconds(pending)}</b>
          </div>
        )}
        {open !== null && (
          <Menu
            label={words.at(seconds(open.at))}
            place={{ position: 'absolute', left: x(open.at), top: 0 }}
            side="top"
            byKeyboard
            className="max-h-[min(420px,var(--radix-dropdown-menu-content-available-height))] overflow-y-auto"
            onClose={close}
          >
            {open.is === 'offers' ? (
              <Offers {...open} />
            ) : (
              <>
                <MenuLabel className="px-[9px] py-1 text-2xs text-ink-2">
                  {refusalOf(open.index) ?? words.at(seconds(open.at))}
                </MenuLabel>
                <MenuItem className="menu-item" onSelect={() => move(open.index, open.at - US_PER_S)}>
                  {words.earlier}
                </MenuItem>
                <MenuItem className="menu-item" onSelect={() => move(open.index, open.at + US_PER_S)}>
                  {words.later}
                </MenuItem>
                <MenuItem
                  className="menu-item"
                  onSelect={() => session.edit({ do: 'removeCommand', index: open.index })}
                >
                  {say.timeline.edit.remove}
                </MenuItem>
              </>
            )}
          </Menu>
        )}
      </div>
    </section>
  );
}

/** Commands have no ids. They are told apart by what they do, so that one keeps the focus while it is moved. */
function keysOf(commands: readonly ScenarioCommand[]): readonly string[] {
  const texts = commands.map((command) => JSON.stringify({ ...command, at: 0 }));
  return texts.map((text, i) => `${text}${texts.slice(0, i).filter((other) => other === text).length}`);
}

function Offers({ at, offers }: { at: SimTime; offers: readonly ReadyOffer[] }) {
  const { session } = useBuilder();
  const [shown, setShown] = useState(OFFERS_SHOWN);
  const words = say.builder;
  return (
    <>
      <MenuLabel className="px-[9px] py-1 text-2xs text-ink-2">
        {offers.length === 0 ? words.nothingAt(seconds(at)) : words.at(seconds(at))}
      </MenuLabel>
      {offers.slice(0, shown).map(({ action, words: name }) => (
        <MenuItem
          key={JSON.stringify(action)}
          className="menu-item"
          onSelect={() => session.edit({ do: 'addCommand', command: { at, ...action } })}
        >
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
          {words.moreOffers(offers.length - shown)}
        </MenuItem>
      )}
    </>
  );
}

/** What the curves are, with their figures now and before the last edit. */
function Legend() {
  const { curve, former } = useBuilder();
  const words = say.builder;
  const [now, before] = [curve, former].map((journal) => (journal === null ? null : figuresOf(journal)));
  const figure = (name: keyof Figures) => {
    const [value = null, was = null] = [now?.[name], before?.[name]];
    return (
      <>
        <b className="num">{value === null ? '–' : brief(value)}</b>
        {was !== null && <small>{words.was(brief(was))}</small>}
      </>
    );
  };
  return (
    <p className="builder-legend" aria-live="polite">
      <span data-figure="write">
        {words.medianWrite} {figure('medianUs')}
      </span>
      <span data-figure="slowest">
        {words.slowestWrite} {figure('slowestUs')}
      </span>
      {(now?.lagUs ?? null) !== null && (
        <span data-figure="lag">
          {words.lag} {figure('lagUs')}
        </span>
      )}
    </p>
  );
}
