import type { LinkEnd, ProcessId, RegionId, ZoneId } from '../ids.ts';
import type { Names } from '../names.ts';
import type { TargetErrorId, WriteRefusal } from '../target-errors.ts';
import { formatDuration } from '../time.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';

/** The directions of a link that a fault affects: `both`, or `one`, from the first end to the other. */
export type LinkDirections = 'both' | 'one';

/** Messages that describe faults. */
export type FaultSentences = {
  'fault.zone-cut-off': [az: ZoneId];
  'fault.link-cut': [from: LinkEnd, to: LinkEnd, ways: LinkDirections];
  'fault.link-slow': [from: LinkEnd, to: LinkEnd, ways: LinkDirections, addUs: number];
  'fault.link-lossy': [from: LinkEnd, to: LinkEnd, ways: LinkDirections, lossPpm: number];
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
  rows: 'row writes',
  'schema-changes': 'schema changes',
  metadata: 'metadata writes',
};

export const faultWords: TranslationsFor<FaultSentences> = {
  'fault.zone-cut-off': (zone) => (n) => `${n.zone(zone)} ${n.tense.is} isolated from the other zones`,
  'fault.link-cut': (from, to, ways) => (n) =>
    `${ways === 'one' ? 'one-way ' : ''}network partition ${ways === 'one' ? `from ${n.process(from)} to ${n.process(to)}` : `between ${n.process(from)} and ${n.process(to)}`}`,
  'fault.link-slow': (from, to, ways, addUs) => (n) =>
    `${link(n, from, to, ways)} ${n.tense.has} ${formatDuration(addUs)} of extra latency`,
  'fault.link-lossy': (from, to, ways, lossPpm) => (n) =>
    `${link(n, from, to, ways)} ${n.tense.resets} on ${lossPpm / 10_000}% of messages`,
  'fault.disk-slow': (process, addUs, io) => (n) =>
    `every ${io === 'all' ? 'disk write' : 'fsync'} on ${n.process(process)} ${n.tense.takes} ${formatDuration(addUs)} longer`,
  'fault.disk-lies': (process) => (n) =>
    `the disk on ${n.process(process)} ${n.tense.acknowledges} writes that it ${n.tense.has} not persisted`,
  'fault.disk-stalled': (process, io) => (n) =>
    `the ${io === 'all' ? 'whole ' : ''}disk on ${n.process(process)} ${n.tense.is} stalled`,
  'fault.clock-skewed': (process, offsetUs, driftPpm) => (n) => {
    const error =
      offsetUs === 0 ? 'right' : `${formatDuration(Math.abs(offsetUs))} ${offsetUs > 0 ? 'ahead' : 'behind'}`;
    return `the clock on ${n.process(process)} ${n.tense.is} ${error}${driftPpm === 0 ? '' : ` and ${n.tense.drifts} by ${driftPpm} ppm`}`;
  },
  'fault.worker-stalled': (process, lane, region) => (n) =>
    `the ${lane} worker on ${n.process(process)} ${n.tense.is} stalled${region === 0 ? '' : ` for ${n.region(region)}`}`,
  'fault.target-error': (process, error, on, percent, aboveBytes) => (n) =>
    `${n.process(process)} ${n.tense.rejects} ${percent === 100 ? '' : `${percent}% of `}${WRITE_KIND_LABELS[on]}${aboveBytes === 0 ? '' : ` above ${aboveBytes} bytes`} with the error “${error}”`,
};

/** Formats a link: `store-1 → zone az-2` or `store-1 ↔ zone az-2`. */
function link(n: Names, from: LinkEnd, to: LinkEnd, ways: LinkDirections): string {
  return `${n.process(from)} ${ways === 'one' ? '→' : '↔'} ${n.process(to)}`;
}
