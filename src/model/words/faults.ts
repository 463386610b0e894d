import type { ZoneId, ProcessId, RegionId } from '../ids.ts';
import type { TargetErrorId, WriteRefusal } from '../target-errors.ts';
import { formatDuration } from '../time.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';

/** The directions of a link that a fault affects: `both`, or `one`, from the first end to the other. */
export type LinkDirections = 'both' | 'one';

/** Messages that describe faults. An end of a link is a process, or a zone written as `az:az-1`. */
export type FaultSentences = {
  'fault.zone-cut-off': [az: ZoneId];
  'fault.link-cut': [from: string, to: string, ways: LinkDirections];
  'fault.link-slow': [from: string, to: string, ways: LinkDirections, addUs: number];
  'fault.link-lossy': [from: string, to: string, ways: LinkDirections, lossPpm: number];
  'fault.disk-slow': [process: ProcessId, addUs: number, io?: 'all'];
  'fault.disk-lies': [process: ProcessId];
  'fault.disk-stalled': [process: ProcessId, io?: 'all'];
  /** Describes a clock skew fault. `offsetUs` is how far the clock is ahead. */
  'fault.clock-skewed': [process: ProcessId, offsetUs: number, driftPpm: number];
  /** Describes a stalled worker thread. `region` is 0 if it stalls for all Regions. */
  'fault.worker-stalled': [process: ProcessId, lane: string, region: RegionId];
  'fault.target-error': [
    process: ProcessId,
    error: TargetErrorId,
    on: WriteRefusal['on'],
    percent: number,
    aboveBytes: number,
  ];
};

export type FaultStatement = StatementOf<FaultSentences>;

const WRITE_KIND_LABELS = {
  all: 'writes',
  rows: 'writes of rows',
  'schema-changes': 'schema changes',
  metadata: 'writes of metadata',
};

export const faultWords: TranslationsFor<FaultSentences> = {
  'fault.zone-cut-off': (zone) => `zone ${zone} is cut off from the others`,
  'fault.link-cut': (from, to, ways) => `nothing passes ${link(from, to, ways)}`,
  'fault.link-slow': (from, to, ways, addUs) =>
    `${link(from, to, ways)} is slower by ${formatDuration(addUs)}`,
  'fault.link-lossy': (from, to, ways, lossPpm) =>
    `${link(from, to, ways)} resets at ${lossPpm / 10_000} % of its messages`,
  'fault.disk-slow': (process, addUs, io) =>
    `every ${io === 'all' ? 'disk write' : 'fsync'} of ${process} takes ${formatDuration(addUs)} longer`,
  'fault.disk-lies': (process) => `the disk of ${process} acknowledges what it has not written`,
  'fault.disk-stalled': (process, io) => `the ${io === 'all' ? 'whole ' : ''}disk of ${process} stalls`,
  'fault.clock-skewed': (process, offsetUs, driftPpm) => {
    const error =
      offsetUs === 0 ? 'right' : `${formatDuration(Math.abs(offsetUs))} ${offsetUs > 0 ? 'ahead' : 'behind'}`;
    return `the clock of ${process} is ${error}${driftPpm === 0 ? '' : ` and drifts by ${driftPpm} ppm`}`;
  },
  'fault.worker-stalled': (process, lane, region) =>
    `the ${lane} worker of ${process} stalls${region === 0 ? '' : ` for Region ${region}`}`,
  'fault.target-error': (process, error, on, percent, aboveBytes) =>
    `${process} answers ${percent === 100 ? '' : `${percent} % of `}${WRITE_KIND_LABELS[on]}${aboveBytes === 0 ? '' : ` above ${aboveBytes} bytes`} with the error “${error}”`,
};

/** Formats a link: `store-1 → zone az-2` or `store-1 ↔ zone az-2`. */
function link(from: string, to: string, ways: LinkDirections): string {
  return `${place(from)} ${ways === 'one' ? '→' : '↔'} ${place(to)}`;
}

function place(end: string): string {
  return end.startsWith('az:') ? `zone ${end.slice('az:'.length)}` : end;
}
