import { memo } from 'react';
import type { EntityRef, FlightRow, Frame, PeerRow, ProcessRow } from '../../../model/frame.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { refTo } from '../../refs.ts';
import { cutOf } from '../../scene/cut-zones.ts';
import type { Rect, Size } from '../../scene/geometry.ts';
import { usePage, useUi } from '../../state/context.ts';
import { layoutStoryMap } from '../../story/layout.ts';
import type { StoreBox, ZoneBox } from '../../story/layout.ts';
import { isHeated, serversOf } from '../../subject/for-story.ts';
import { say } from '../../strings/index.ts';
import { scaleOf, useStage } from './use-stage.ts';

const place = ({ x, y, w, h }: Rect) => ({ left: x, top: y, width: w, height: h });

/** Zones, their stores, and a cell for each replica: dark where it leads. */
export function StoryMap({
  frame,
  size,
  lit,
  doc,
}: {
  frame: Frame;
  size: Size;
  lit: ReadonlySet<EntityRef>;
  doc: ScenarioDoc;
}) {
  const unit = Math.min(size.w / 1376, size.h / 372) * (size.w < 500 ? 2.1 : 1);
  const narrow = size.w < 500;
  const isStrip = size.h < 140;
  // Captions name stores, so a zone that is too narrow for both names gives each a line.
  const stacked = narrow && !isStrip;
  const { onStage } = useStage();
  const title = narrow ? 26 : Math.max(26, Math.min(40 * unit, 60), onStage ? 30 * scaleOf(onStage) : 0);
  const zones = layoutStoryMap(
    frame,
    size.w,
    size.h,
    {
      zoneGap: narrow ? 8 : Math.max(12, 32 * unit),
      title: stacked ? 42 : title,
      pad: narrow ? 6 : Math.max(6, 16 * unit),
      cellGap: narrow ? 5 : Math.max(5, 11 * unit),
      server: narrow ? 34 : Math.max(28, 46 * unit),
    },
    // A strip has no room for more than the stores.
    isStrip ? [] : serversOf(doc),
  );
  const heat = isHeated(doc) ? hottest(frame) : 0;
  return (
    <>
      {zones.map((zone) => (
        <Zone key={zone.id} zone={zone} frame={frame} lit={lit} heat={heat} stacked={stacked} />
      ))}
      {zones.flatMap(({ servers }) =>
        servers.map(({ row, box }) => <Server key={row.id} row={row} box={box} frame={frame} lit={lit} />),
      )}
      <Flights zones={zones} lit={lit} />
    </>
  );
}

/** Requests per second of the Region that gets most. */
function hottest(frame: Frame): number {
  return Math.max(1, ...frame.regions.map(({ readQps, writeQps }) => readQps + writeQps));
}

/** A capture or a member of PD: what it is now, in a word. */
function Server({
  row,
  box,
  frame,
  lit,
}: {
  row: ProcessRow;
  box: Rect;
  frame: Frame;
  lit: ReadonlySet<EntityRef>;
}) {
  const ref = refTo.process(row.id);
  const capture = frame.captures.find(({ process }) => process === row.id);
  const spans = capture?.spans.filter(({ tableState }) => tableState === 'Replicating').length ?? 0;
  const isFirst = capture?.owner ?? frame.pd.some(({ process, leader }) => process === row.id && leader);
  const words =
    row.health === 'down'
      ? say.story.serverDown
      : row.health === 'paused'
        ? say.story.serverPaused
        : isFirst
          ? capture === undefined
            ? say.story.leads
            : say.story.owner
          : '';
  return (
    <Spot
      target={ref}
      name={`${row.id}${words === '' ? '' : `, ${words}`}`}
      className="story-server"
      state={row.health === 'up' ? (isFirst ? 'leads' : 'up') : 'down'}
      lit={lit.has(ref)}
      box={box}
    >
      <b>{row.id}</b>
      <small className="truncate">
        {[words, spans > 0 && box.w > 180 ? say.story.spans(spans) : ''].filter(Boolean).join(' · ')}
      </small>
    </Spot>
  );
}

function Zone({
  zone,
  frame,
  lit,
  heat,
  stacked,
}: {
  zone: ZoneBox;
  frame: Frame;
  lit: ReadonlySet<EntityRef>;
  heat: number;
  stacked: boolean;
}) {
  const isCut = cutOf(frame.faults, zone.id) !== undefined;
  const [store] = zone.stores;
  return (
    <>
      <div
        className="story-zone-title"
        data-stacked={stacked || undefined}
        style={{ left: zone.box.x, top: 0, width: zone.box.w, height: zone.box.y }}
      >
        <strong className="truncate">{zone.name}</strong>
        {isCut && <em className="story-pill">{say.story.cut}</em>}
        {!isCut && zone.stores.length === 1 && store !== undefined && <StoreName store={store} />}
        {!isCut && zone.stores.length > 1 && <span className="story-quiet truncate">{namesOf(zone)}</span>}
      </div>
      {zone.stores.map((each) => (
        <StoreFrame
          key={each.row.id}
          store={each}
          zone={zone.id}
          isCut={isCut}
          frame={frame}
          lit={lit}
          heat={heat}
        />
      ))}
    </>
  );
}

/** Where room is short only the first says "store": `store 2 · ✕ 5 · 8`. */
function namesOf({ stores, box }: ZoneBox): string {
  const isShort = box.w < 80 * stores.length;
  return stores
    .map(({ row }, index) => {
      const name = isShort && index > 0 ? row.id : say.map.storeName(row.id);
      return `${row.health === 'up' ? '' : '✕ '}${name}`;
    })
    .join(' · ');
}

function StoreName({ store: { row } }: { store: StoreBox }) {
  if (row.health === 'up') return <span className="story-quiet truncate">{say.map.storeName(row.id)}</span>;
  return (
    <em className="story-pill">
      ✕ {row.health === 'down' ? say.story.isDown(row.id) : say.story.isPaused(row.id)}
    </em>
  );
}

function StoreFrame({
  store: { row, box, cells },
  zone,
  isCut,
  frame,
  lit,
  heat,
}: {
  store: StoreBox;
  zone: string;
  isCut: boolean;
  frame: Frame;
  lit: ReadonlySet<EntityRef>;
  heat: number;
}) {
  const ref = refTo.store(row.id);
  const asleep =
    cells.length > 0
      ? 0
      : frame.peers.filter(({ store, note }) => store === row.id && note === 'hibernated').length;
  const dimmed = lit.size > 0 && !lit.has(ref) && !lit.has(refTo.az(zone));
  return (
    <>
      <Spot
        target={ref}
        name={say.map.storeName(row.id)}
        className="story-store"
        state={row.health === 'up' ? (isCut ? 'cut' : 'up') : 'down'}
        box={box}
      >
        {asleep > 0 && <i className="story-asleep" style={{ height: `${(asleep / row.peers) * 100}%` }} />}
        {cells.length === 0 && row.peers > 0 && box.w > 20 && (
          <span className="story-count">
            <b>{row.leaders}</b>
            {box.w > 56 && <small>{say.story.leads}</small>}
          </span>
        )}
      </Spot>
      {cells.map(({ peer, box: cell }) => (
        <Cell
          key={peer.region}
          peer={peer}
          box={cell}
          frame={frame}
          down={row.health !== 'up'}
          lit={lit}
          dimmed={dimmed}
          heat={heat}
        />
      ))}
    </>
  );
}

function Cell({
  peer,
  box,
  frame,
  down,
  lit,
  dimmed,
  heat,
}: {
  peer: PeerRow;
  box: Rect;
  frame: Frame;
  down: boolean;
  lit: ReadonlySet<EntityRef>;
  dimmed: boolean;
  /** What the hottest Region is asked per second; 0 where load is not the subject. */
  heat: number;
}) {
  const { region, store } = peer;
  const row = frame.regions.find(({ id }) => id === region);
  // A replica that has missed a split or a merge may belong to a Region that no longer exists.
  const leader = row?.leader;
  const rate = Math.round((row?.readQps ?? 0) + (row?.writeQps ?? 0));
  const isLit = lit.has(refTo.region(region)) || lit.has(refTo.peer(region, store));
  const asks = !down && (peer.role === 'candidate' || peer.role === 'pre-candidate') && peer.votesNeeded > 0;
  const state = down ? 'down' : leader === store ? 'leads' : leader === 0 ? 'lost' : 'follows';
  const words = asks
    ? say.story.votes(peer.votesGranted, Math.floor(peer.votesNeeded / 2) + 1)
    : state === 'leads'
      ? heat > 0
        ? say.story.rate(rate)
        : say.story.leads
      : state === 'lost'
        ? say.story.noLeader
        : down
          ? ''
          : wordsOfFollower(peer, row === undefined);
  // In a narrow cell the words take two lines.
  const hasRoom = box.w > 56 ? box.h > 44 : box.w > 46 && box.h > 60;
  const note = down || asks || peer.note === '' ? '' : say.notes[peer.note];
  return (
    <Spot
      target={refTo.peer(region, store)}
      name={`Region ${region}, ${say.map.storeName(store)}${words === '' ? '' : `, ${words}`}`}
      className="story-cell"
      state={state}
      dim={dimmed && !isLit}
      box={box}
    >
      {heat > 0 && state === 'leads' && (
        <i aria-hidden="true" className="story-heat" style={{ height: `${(rate / heat) * 100}%` }} />
      )}
      {box.w >= 20 * String(region).length && box.h >= 20 && <b>{region}</b>}
      {asks && box.w > 70 && box.h > 70 && <Votes granted={peer.votesGranted} voters={peer.votesNeeded} />}
      {hasRoom && (
        <small className="max-w-full truncate" data-note={note !== '' || undefined}>
          {note === '' || state === 'lost' ? words : note}
        </small>
      )}
    </Spot>
  );
}

function wordsOfFollower({ role, learner }: PeerRow, isStale: boolean): string {
  if (role === 'leader') return say.story.staleLeader;
  if (isStale) return say.story.stale;
  return learner ? say.story.learner : '';
}

/** A tick for each vote that a candidate has. */
function Votes({ granted, voters }: { granted: number; voters: number }) {
  return (
    <i aria-hidden="true" className="story-votes">
      {Array.from({ length: voters }, (_, index) => (index < granted ? '✓' : '·')).join(' ')}
    </i>
  );
}

/** Something that can be chosen: a click opens what can be done to it. */
function Spot({
  target,
  name,
  className,
  state,
  dim = false,
  lit = false,
  box,
  children,
}: {
  target: EntityRef;
  name: string;
  className: string;
  state: string;
  dim?: boolean;
  lit?: boolean;
  box: Rect;
  children?: React.ReactNode;
}) {
  return (
    <button
      type="button"
      data-ref={target}
      data-spot=""
      data-state={state}
      data-dim={dim || undefined}
      data-lit={lit || undefined}
      className={className}
      style={place(box)}
      aria-label={name}
      aria-haspopup="menu"
      onClick={(event) => {
        // The menu is the one of a right click: nobody has to know that there is one.
        const { clientX, clientY } = event;
        event.currentTarget.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, clientX, clientY }));
      }}
    >
      {children}
    </button>
  );
}

const MESSAGES_MAX = 160;

/** Messages on their way between replicas: bright where the sentence speaks of them, faint elsewhere. */
const Flights = memo(function Flights({
  zones,
  lit,
}: {
  zones: readonly ZoneBox[];
  lit: ReadonlySet<EntityRef>;
}) {
  const { store } = usePage();
  // Cells change five times a second; what moves needs every picture.
  const { frame, at } = useUi((state) => ({ frame: state.frame, at: state.cursor }));
  const reduced = store.getState().reducedMotion;
  if (reduced || frame === null) return null;
  const shown = frame.flights
    .filter(({ family, region }) => family === 'raft' && region > 0)
    .slice(0, MESSAGES_MAX);
  return (
    <svg className="story-flights" aria-hidden="true">
      {shown.map((flight) => {
        const from = centre(flight.from, flight, frame, zones);
        const to = centre(flight.to, flight, frame, zones);
        if (from === null || to === null) return null;
        const part = Math.min(
          1,
          Math.max(0, (at - flight.sentAt) / Math.max(1, flight.dueAt - flight.sentAt)),
        );
        const isLit = lit.has(refTo.region(flight.region)) || lit.has(refTo.peer(flight.region, to.store));
        return (
          <circle
            key={flight.id}
            cx={from.x + (to.x - from.x) * part}
            cy={from.y + (to.y - from.y) * part}
            r={isLit ? 5 : 3}
            data-lit={isLit || undefined}
          />
        );
      })}
    </svg>
  );
});

function centre(process: string, { region }: FlightRow, frame: Frame, zones: readonly ZoneBox[]) {
  const store = frame.stores.find((row) => row.process === process)?.id;
  if (store === undefined) return null;
  for (const zone of zones)
    for (const each of zone.stores) {
      if (each.row.id !== store) continue;
      const cell = each.cells.find(({ peer }) => peer.region === region);
      if (cell === undefined) return null;
      return { store, x: cell.box.x + cell.box.w / 2, y: cell.box.y + cell.box.h / 2 };
    }
  return null;
}
