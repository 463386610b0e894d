import { Clock, HardDrive, Hourglass, LogOut, Pause, Snail, Unplug } from 'lucide-react';
import { Fragment, useState } from 'react';
import type { ProcessId } from '../../model/ids.ts';
import { TimerBar } from '../causes/cell-mark.tsx';
import { LogLegend } from '../causes/log-entries.tsx';
import { endpointName, statusNotesInFrame } from '../causes/status-notes.ts';
import { zoneRoundTripTagOf } from './round-trip-tag.ts';
import { layoutStatusNotes, freeStripBelowZones } from './layout-notes.ts';
import type { NetworkLinkLine, PlacedStatusNote } from './layout-notes.ts';
import { captureRowsForStatusNotes } from './status-note-rows.ts';
import { applyBacklogLabels, RegionRaftLog } from './region-raft-log.tsx';
import { rectStyle } from './stage-button.tsx';
import type { StageRowProps } from './stage-button.tsx';
import { zoneCutFault } from '../base/cut-zones.ts';
import { usePage } from '../state/context.ts';
import { editFault } from '../state/edit-fault.ts';
import { fractionLeft } from '../causes/timer.ts';
import { UntilCard } from '../causes/lazy-until-card.ts';
import { PopoverButton } from '../widgets/popover-button.tsx';

const ICONS = {
  stall: Pause,
  slow: Snail,
  cut: Unplug,
  disk: HardDrive,
  clock: Clock,
  timer: Hourglass,
  leaves: LogOut,
};
const LEGEND_WIDTH_PX = 270;
const KEY_WITH_STRIPES_PX = 330;
/** The size kept free for the button that reconnects a zone. */
const RECONNECT_BUTTON_PX = { w: 160, h: 22 };

/** The cluster diagram's marks outside the replicas' cells: an open Raft log, faults, and the timers of processes that have no cell. */
export function FaultAndTimerOverlays(props: StageRowProps) {
  const { layout, axis, frame, state } = props;
  const { openLog } = state;
  const column = axis.columnOf(openLog?.region ?? 0);
  const isLogOpen = openLog !== null && !props.hidden.has('cluster') && column?.cellW !== undefined;
  const freeStrip = freeStripBelowZones(layout);
  const late = frame.peers.filter(({ region, isApplyLate }) => isApplyLate && region === openLog?.region);
  const backlogs = isLogOpen ? applyBacklogLabels(late, column, layout) : [];
  const keyW = late.length > 0 ? KEY_WITH_STRIPES_PX : LEGEND_WIDTH_PX;
  const key =
    isLogOpen && freeStrip.h >= 14 && freeStrip.w > 2 * LEGEND_WIDTH_PX
      ? [{ ...freeStrip, x: layout.header.x + 2, w: keyW }]
      : [];
  const nameOf = (end: ProcessId) => endpointName(end, frame);
  const buttons = layout.bands.flatMap(({ zone, box }) =>
    zoneCutFault(frame.faults, zone.id) === undefined
      ? []
      : { x: layout.header.x, y: box.y - 2, ...RECONNECT_BUTTON_PX },
  );
  const tagBoxes = layout.bands.flatMap(
    (band) => zoneRoundTripTagOf(props.scenario, layout, band)?.box ?? [],
  );
  // Read clients and the labels of their reads fill the strip below their zone's stores.
  const readers = layout.bands.flatMap(({ zone, box, lines }) => {
    const line = lines.at(-1);
    if (line === undefined || frame.reads?.readers.some(({ az }) => az === zone.id) !== true) return [];
    const y = line.cellY + line.cellH;
    return { ...layout.header, y, h: box.y + box.h - y };
  });
  const occupiedBoxes = [...key, ...buttons, ...tagBoxes, ...readers, ...backlogs.map(({ box }) => box)];
  const placedNotes = layoutStatusNotes(
    statusNotesInFrame(frame),
    layout,
    axis,
    nameOf,
    occupiedBoxes,
    captureRowsForStatusNotes(props),
  );
  return (
    <>
      {isLogOpen && <RegionRaftLog {...props} openLog={openLog} column={column} />}
      {key.map((box) => (
        <div key="key" className="flex" style={rectStyle(box)}>
          <LogLegend hasUnapplied={late.length > 0} />
        </div>
      ))}
      {backlogs.map(({ store, words, box }) => (
        <small key={store} className="log-backlog" style={rectStyle(box)}>
          {words}
        </small>
      ))}
      {placedNotes.map((each) => (
        <Fragment key={`${each.note.id}/${each.words === ''}`}>
          {each.link !== null && <LinkLine {...each.link} />}
          <Pill {...each} sentence={each.note.sentence} />
        </Fragment>
      ))}
    </>
  );
}

function Pill({ note, box, words, sentence }: PlacedStatusNote & { sentence: string }) {
  const Icon = ICONS[note.icon];
  const { controller } = usePage();
  const [isOpen, setOpen] = useState(false);
  const { fault, timer } = note;
  const pill = {
    className: 'cause-note',
    'data-mark': timer === undefined ? 'fault' : 'timer',
    title: sentence,
    style: rectStyle(box),
    children: (
      <>
        <Icon size={words === '' ? 9 : 12} strokeWidth={2.6} />
        {words !== '' && <span aria-hidden="true">{words}</span>}
        <span className="sr-only">{sentence}</span>
        {timer !== undefined && <TimerBar share={fractionLeft(timer)} />}
      </>
    ),
  };
  const button = { ...pill, tabIndex: -1, 'data-spot': '' };
  if (timer !== undefined)
    return (
      <PopoverButton
        {...button}
        open={isOpen}
        setOpen={(open) => {
          if (open) controller.pause();
          setOpen(open);
        }}
        card={(place) => <UntilCard {...place} countdown={note.id} />}
      />
    );
  if (fault === undefined) return <span {...pill} />;
  return (
    <button type="button" aria-haspopup="dialog" {...button} onClick={() => editFault(controller, fault)} />
  );
}

function LinkLine({ pieces, way }: NetworkLinkLine) {
  return pieces.map((piece, i) => (
    <span
      key={piece.y}
      className="cause-link"
      data-up={(i === 0 && way !== 'down') || undefined}
      data-down={(i === pieces.length - 1 && way !== 'up') || undefined}
      style={rectStyle(piece)}
    />
  ));
}
