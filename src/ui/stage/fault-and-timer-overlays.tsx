import { Clock, HardDrive, Hourglass, LogOut, Pause, Snail, Unplug } from 'lucide-react';
import { Fragment, useState } from 'react';
import { TimerBar } from '../causes/cell-mark.tsx';
import { LogLegend } from '../causes/log-entries.tsx';
import type { NetworkLinkLine, PlacedStatusNote } from './layout-notes.ts';
import type { Overlays } from './layout-overlays.ts';
import { RegionRaftLog } from './region-raft-log.tsx';
import { rectStyle } from './stage-button.tsx';
import type { StageRowProps } from './stage-button.tsx';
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

/** The cluster diagram's marks outside the replicas' cells: an open Raft log, faults, and the timers of processes that have no cell. */
export function FaultAndTimerOverlays({ overlays, ...props }: StageRowProps & { overlays: Overlays }) {
  const { log, key, backlogs, notes } = overlays;
  return (
    <>
      {log !== null && <RegionRaftLog {...props} {...log} />}
      {key.map(({ box, hasUnapplied }) => (
        <div key="key" className="flex" style={rectStyle(box)}>
          <LogLegend hasUnapplied={hasUnapplied} />
        </div>
      ))}
      {backlogs.map(({ store, words, box }) => (
        <small key={store} className="log-backlog" style={rectStyle(box)}>
          {words}
        </small>
      ))}
      {notes.map((each) => (
        <Fragment key={`${each.note.id}/${each.words === ''}`}>
          {each.link !== null && <LinkLine {...each.link} />}
          <Pill {...each} />
        </Fragment>
      ))}
    </>
  );
}

function Pill({ note, box, words }: PlacedStatusNote) {
  const Icon = ICONS[note.icon];
  const { controller } = usePage();
  const [isOpen, setOpen] = useState(false);
  const { fault, timer, sentence } = note;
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
