import type { Frame, StoreRow } from '../../model/frame.ts';
import { computeNodeNumberOf } from '../../model/ids.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { TimerRow } from '../../model/waits.ts';
import type { FaultStatement } from '../../model/words/faults.ts';
import { isUpstreamLost } from '../base/playable.ts';
import { briefDuration } from '../strings/format.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { reconnectingLinks, messagesBehindCut } from './backlogs.ts';
import { isRepairWait, storeWarningStates, timersOfProcesses } from './process-states.ts';
import type { StoreWarningState } from './process-states.ts';
import { formatTimeLeft } from './timer.ts';

/** A short label in the drawing of the cluster, at the process or link concerned: a fault, or a state or timer that no replica cell shows. */
export interface StatusNote {
  readonly id: string;
  readonly icon: 'stall' | 'slow' | 'cut' | 'disk' | 'clock' | 'timer' | 'leaves';
  /** One process, or the two ends of a link. A zone is `az:az-1`. */
  readonly ends: readonly [ProcessId] | readonly [ProcessId, ProcessId];
  /** For a session's timer, the process that holds the session. */
  readonly holder?: ProcessId;
  readonly isOneWay: boolean;
  /** The Region concerned; 0 if the note is not about one Region. */
  readonly region: RegionId;
  readonly words: string;
  /** The note's full text, for a tooltip and a screen reader. */
  readonly sentence: string;
  /** The id of the note's fault; the newest if several faults add up. */
  readonly fault?: string | undefined;
  readonly timer?: TimerRow;
}

export function statusNotesInFrame(frame: Frame): StatusNote[] {
  const faults = summed(frame.faults.map(({ says }) => says)).flatMap((statement): StatusNote[] => {
    const drawn = drawnAs(statement, messagesBehindCut(statement, frame));
    const sentence = tell(statement, namesOf(frame));
    const fault = frame.faults.findLast((each) => placeOf(each.says) === placeOf(statement))?.id;
    return drawn === null ? [] : [{ id: sentence, fault, isOneWay: false, region: 0, sentence, ...drawn }];
  });
  const reconnectNotes = reconnectingLinks(frame).map((ends): StatusNote => {
    const label = say.causes.reconnecting;
    const sentence = noteTextWithLocation({ ends, words: label }, (end) => endpointName(end, frame));
    return { id: sentence, icon: 'timer', ends, isOneWay: false, region: 0, words: label, sentence };
  });
  // Group the countdowns to a repair by zone, so that a zone with several silent stores gets one note.
  const zoneOf = ({ what, of }: TimerRow) =>
    isRepairWait(what) && frame.stores.find(({ process }) => process === of)?.az;
  const timers = Map.groupBy(timersOfProcesses(frame), (timer) => zoneOf(timer) || timer)
    .entries()
    .flatMap(([zone, own]) =>
      typeof zone === 'string' && own.length > 1
        ? [zoneTimerNote(zone, own, frame)]
        : own.map((timer) => timerNote(timer, frame)),
    );
  const storeNotes = frame.stores.flatMap((store) =>
    storeWarningStates(store).map((state) => stateNote(store, state, frame)),
  );
  const drainedNotes = frame.captures
    .filter((capture) => capture.drained)
    .map(({ process }): StatusNote => ({
      ...noteAt(process, say.causes.drained, frame),
      id: `${process}/drained`,
      icon: 'leaves',
    }));
  return [...timers, ...faults, ...reconnectNotes, ...storeNotes, ...drainedNotes, ...stoppedOf(frame)];
}

/** Returns a note's text prefixed with its process or link, for use where the position does not show them. */
export function noteTextWithLocation(
  { ends, isOneWay, words }: Pick<StatusNote, 'ends' | 'words'> & Partial<StatusNote>,
  nameOf: (end: ProcessId) => string,
): string {
  return `${ends.map(nameOf).join(isOneWay === true ? ' → ' : ' ↔ ')}: ${words}`;
}

/** Returns short labels for the active faults and the stopped processes. After a disaster, one label replaces them all. */
export function activeFaultLabels(frame: Frame): string[] {
  if (isUpstreamLost(frame)) return [say.lesson.upstreamLost];
  const nameOf = (end: string) => {
    const node = computeNodeNumberOf(end);
    return node === undefined ? endpointName(end, frame) : say.streams.node(node);
  };
  const faults = summed(frame.faults.map(({ says }) => says)).map((statement) => {
    const drawn = drawnAs(statement);
    if (drawn === null) return tell(statement, namesOf(frame));
    const { region = 0 } = drawn;
    return noteTextWithLocation(
      drawn,
      region === 0 ? nameOf : (end) => say.lesson.replica(region, nameOf(end)),
    );
  });
  const stoppedLabels = (['down', 'paused'] as const).flatMap((state) => {
    const names = frame.processes.filter(({ health }) => health === state).map(({ id }) => nameOf(id));
    return names.length === 0 ? [] : `${[...new Set(names)].join(', ')}: ${say.story.stage.health[state]}`;
  });
  return [...new Set(faults), ...stoppedLabels];
}

function timerNote(timer: TimerRow, frame: Frame): StatusNote {
  const holder = timer.of.split('#')[0] ?? '';
  const { session, storeDown, peersDown } = say.causes.timers;
  const left = formatTimeLeft(timer);
  const timerFields = { icon: 'timer', timer } as const;
  if (isRepairWait(timer.what)) {
    const words = (timer.what === 'store-down' ? storeDown : peersDown)(left);
    return { ...noteAt(holder, words, frame), ...timerFields, id: `${holder}/down` };
  }
  const label = holder === timer.owner ? session.own(left) : session.other(left, endpointName(holder, frame));
  return { ...noteAt(timer.owner, label, frame), ...timerFields, id: `${timer.owner}/${timer.of}`, holder };
}

/** Returns the note that counts down the longest wait for a repair among a zone's silent stores. */
function zoneTimerNote(zone: string, timers: readonly TimerRow[], frame: Frame): StatusNote {
  const timer = timers.reduce((last, each) => (each.leftUs > last.leftUs ? each : last));
  const { storesDown, peersDown } = say.causes.timers;
  const left = formatTimeLeft(timer);
  const words = timer.what === 'peer-down' ? peersDown(left) : storesDown(timers.length, left);
  return { ...noteAt(`az:${zone}`, words, frame), icon: 'timer', timer, id: `${zone}/down` };
}

function stateNote(
  { process, slowScore, cdcQuotaUsed }: StoreRow,
  state: StoreWarningState,
  frame: Frame,
): StatusNote {
  const { leaving, evicted, slow, quota } = say.causes.stores;
  const label = {
    leaving,
    evicted,
    slow: slow(Math.round(slowScore)),
    quota: quota(Math.round(100 * cdcQuotaUsed)),
  }[state];
  return {
    ...noteAt(process, label, frame),
    id: `${process}/${state}`,
    icon: state === 'slow' || state === 'quota' ? 'slow' : 'leaves',
  };
}

function noteAt(process: ProcessId, words: string, frame: Frame): Omit<StatusNote, 'id' | 'icon'> {
  return {
    ends: [process],
    isOneWay: false,
    region: 0,
    words,
    sentence: `${endpointName(process, frame)}: ${words}`,
  };
}

/**
 * Returns notes for clients, etcd and downstream processes that are down or paused, since those have no row in the drawing of the cluster.
 * Empty once the frame has a recovery report.
 */
function stoppedOf(frame: Frame): StatusNote[] {
  const { processes, recovery } = frame;
  return processes.flatMap(({ id, kind, cluster, health }): StatusNote[] => {
    const hasNoRow = kind === 'client' || kind === 'etcd' || cluster === 'recovery';
    if (health === 'up' || recovery !== null || !hasNoRow) return [];
    return [{ ...noteAt(id, say.story.stage.health[health], frame), id, icon: 'stall' }];
  });
}

export function endpointName(end: string, frame: Frame): string {
  return namesOf(frame).process(end);
}

/** Merges faults: delays of one disk or link are summed, and other duplicates are dropped. */
function summed(faults: readonly FaultStatement[]): FaultStatement[] {
  const mergedFaults = new Map<string, FaultStatement>();
  for (const statement of faults.map(withoutIo)) {
    const key = placeOf(statement);
    const earlierDelayUs = isDelay(statement) ? Number(mergedFaults.get(key)?.at(-1) ?? 0) : 0;
    if (statement[0] === 'fault.link-slow')
      mergedFaults.set(key, [
        statement[0],
        statement[1],
        statement[2],
        statement[3],
        earlierDelayUs + statement[4],
      ]);
    else
      mergedFaults.set(
        key,
        statement[0] === 'fault.disk-slow'
          ? [statement[0], statement[1], earlierDelayUs + statement[2]]
          : statement,
      );
  }
  return [...mergedFaults.values()];
}

function isDelay([kind]: FaultStatement): boolean {
  return kind === 'fault.link-slow' || kind === 'fault.disk-slow';
}

/** Returns a key that is equal for faults that share one note. */
function placeOf(statement: FaultStatement): string {
  return withoutIo(statement)
    .slice(0, isDelay(statement) ? -1 : undefined)
    .join();
}

/** Drops the kind of I/O from a disk fault, so that a disk has one note whichever of its writes are affected. */
function withoutIo(statement: FaultStatement): FaultStatement {
  if (statement[0] === 'fault.disk-slow') return [statement[0], statement[1], statement[2]];
  return statement[0] === 'fault.disk-stalled' ? [statement[0], statement[1]] : statement;
}

/**
 * Returns the icon, place and text of a fault's note. Null for a cut-off zone with no queued messages, because the zone's band shows the
 * cut.
 */
function drawnAs(
  statement: FaultStatement,
  waiting = 0,
): (Pick<StatusNote, 'icon' | 'ends' | 'words'> & Partial<StatusNote>) | null {
  const words = say.causes.faults;
  switch (statement[0]) {
    case 'fault.zone-cut-off':
      return waiting === 0
        ? null
        : { icon: 'stall', ends: [`az:${statement[1]}`], words: words.waiting(waiting) };
    case 'fault.link-cut':
      return {
        icon: 'cut',
        ends: [statement[1], statement[2]],
        isOneWay: statement[3] === 'one',
        words: words.cut(waiting),
      };
    case 'fault.link-slow':
      return {
        icon: 'slow',
        ends: [statement[1], statement[2]],
        isOneWay: statement[3] === 'one',
        words: words.slowLink(briefDuration(statement[4])),
      };
    case 'fault.link-lossy':
      return {
        icon: 'cut',
        ends: [statement[1], statement[2]],
        isOneWay: statement[3] === 'one',
        words: words.lossy(statement[4] / 10_000),
      };
    case 'fault.disk-slow':
      return { icon: 'disk', ends: [statement[1]], words: words.slowDisk(briefDuration(statement[2])) };
    case 'fault.disk-lies':
      return { icon: 'disk', ends: [statement[1]], words: words.diskLies };
    case 'fault.target-error':
      return { icon: 'stall', ends: [statement[1]], words: words.refuses(statement[2]) };
    case 'fault.disk-stalled':
      return { icon: 'disk', ends: [statement[1]], words: words.diskStalls };
    case 'fault.clock-skewed': {
      const offset = `${statement[2] < 0 ? '−' : '+'}${briefDuration(Math.abs(statement[2]))}`;
      return {
        icon: 'clock',
        ends: [statement[1]],
        words: statement[2] === 0 ? words.drifts : words.clock(offset),
      };
    }
    case 'fault.worker-stalled':
      return { icon: 'stall', ends: [statement[1]], region: statement[3], words: words.stalls(statement[2]) };
  }
}
