import type { Frame } from '../../model/frame.ts';
import { WAIT_THRESHOLD_US } from '../../model/journal.ts';
import type { WriteAndLagWindow } from '../../model/journal.ts';
import { readOutageThresholdUs } from '../../model/read-rows.ts';
import type { ReadClientHistory, ReadClientRow, ReadRow } from '../../model/read-rows.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { say } from '../strings/index.ts';

/** A read counts as recent for this long after it ends. A read client's displayed state and typical latency use its recent reads. */
const RECENT_READ_WINDOW_US = 2 * US_PER_S;
/** The number of recent reads whose median is the typical latency; small, so that the value follows a change quickly. */
const TYPICAL_OF = 5;
const COLOURS = ['ink', 's3', 's4', 's2', 's6', 's5', 's1'] as const;

/** A read client, with the state and colour in which the cluster's drawing and the chart show it. */
export interface ShownReadClient extends ReadClientRow {
  /** The read client's colour, as a key of the palette. */
  readonly colour: (typeof COLOURS)[number];
  readonly state: 'down' | 'paused' | 'early' | 'silent' | 'failing' | 'idle' | 'answered';
  /** The reads that ended recently, oldest first. */
  readonly recent: readonly ReadRow[];
  /** The read of median latency among the last few that were answered; null unless the state is `answered`. */
  readonly typical: ReadRow | null;
  readonly history: ReadClientHistory | undefined;
}

export function readClientsAt(
  frame: Frame,
  journal: WriteAndLagWindow | null,
  now: SimTime,
): ShownReadClient[] {
  const outageThresholdUs = readOutageThresholdUs(journal?.waitsUs ?? WAIT_THRESHOLD_US);
  return (frame.reads?.readers ?? []).map((row, i) => {
    const recent = row.ended.filter(({ until }) => now - (until ?? now) < RECENT_READ_WINDOW_US);
    const health = frame.processes.find(({ id }) => id === row.process)?.health ?? 'up';
    const state =
      health === 'up' ? stateOf(row, recent, now - (row.silentSince ?? now) > outageThresholdUs) : health;
    const answeredReads = recent
      .filter(({ trouble }) => trouble === null)
      .slice(-TYPICAL_OF)
      .sort((a, b) => readLatencyUs(a) - readLatencyUs(b));
    return {
      ...row,
      colour: COLOURS[i % COLOURS.length] ?? 'ink',
      state,
      recent,
      typical: state === 'answered' ? (answeredReads[Math.floor(answeredReads.length / 2)] ?? null) : null,
      history: journal?.readers?.find(({ id }) => id === row.id),
    };
  });
}

function stateOf(
  { startsAt, open }: ReadClientRow,
  recent: readonly ReadRow[],
  isSilent: boolean,
): ShownReadClient['state'] {
  const newestRead = recent.at(-1);
  if (startsAt !== null && open === null) return 'early';
  // A read client that waited in vain and tries again is `silent`; one that is refused at once is `failing`.
  if (newestRead?.trouble && !(isSilent && readLatencyUs(newestRead) > RECENT_READ_WINDOW_US))
    return 'failing';
  if (isSilent) return 'silent';
  return newestRead === undefined ? 'idle' : 'answered';
}

export function readLatencyUs({ at, until }: ReadRow): number {
  return (until ?? at) - at;
}

/** True if the read has only just ended, so that the cluster's drawing still looks as it did during the read. */
export function hasReadJustEnded({ until }: ReadRow, now: SimTime): boolean {
  return now - (until ?? now) < RECENT_READ_WINDOW_US / 4;
}

export function isReadClientUnanswered({ state }: ShownReadClient): boolean {
  return state === 'silent' || state === 'failing';
}

/**
 * Returns the read client whose zone the resolved-ts view (tide) shows: the chosen one, else the first that does stale reads, else the
 * first.
 */
export function readClientOfSafeTsView(
  readers: readonly ShownReadClient[],
  chosen: string | null,
): ShownReadClient | undefined {
  return (
    readers.find(({ id }) => id === chosen) ??
    readers.find(({ stalenessUs }) => stalenessUs > 0) ??
    readers[0]
  );
}

/**
 * Returns how far in the past a read client reads; null if it reads the present. For bounded staleness, this is the age of a typical recent
 * read, or null without one.
 */
export function requestedStalenessUs({ stalenessUs, bounded, typical }: ShownReadClient): number | null {
  if (stalenessUs === 0) return null;
  return bounded ? (typical?.ageUs ?? null) : stalenessUs;
}

/**
 * Returns how long a client's stale reads will go on while a safe ts of the age `ageUs` is stuck: until they ask for a newer time, or the
 * client gives up without PD. Null if they have stopped already.
 */
export function staleReadsLeftUs(reader: ShownReadClient, ageUs: number, now: SimTime): number | null {
  const remainingUs = Math.min(reader.stalenessUs - ageUs, (reader.givesUpAt ?? Infinity) - now);
  return reader.state === 'answered' && !reader.bounded && remainingUs > 0 ? remainingUs : null;
}

export function readPolicyName(
  { replicaRead, stalenessUs, bounded }: ReadClientRow,
  isShort: boolean,
): string {
  const words = say.reads;
  if (stalenessUs === 0) return (isShort ? words.short : words.names)[replicaRead];
  return (isShort ? words.staleShort : words.stale)(stalenessUs, bounded);
}
