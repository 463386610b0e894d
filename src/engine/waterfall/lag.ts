import { haveSameRoot } from '../../model/cause.ts';
import type { SimTime } from '../../model/time.ts';
import { totalDurationOf } from '../../model/waterfall.ts';
import type { LagRow, TimeInterval } from '../../model/waterfall.ts';
import type { CauseStatement } from '../../model/words/causes.ts';
import type { WaitCausePeriod, WaitCauseTrack } from '../journal/cause-log.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';

type Piece = Omit<WaitCausePeriod, 'blocksSince' | 'blocksUntil' | 'waits'>;

/** The causes that occur all the time in a healthy cluster. */
export const HEALTHY_LAG_CAUSES: ReadonlySet<CauseStatement[0]> = new Set([
  'cause.catching-up',
  'cause.next-round',
  'cause.redo',
  'cause.syncpoint',
  'cause.view-checkpoint',
]);
const UNKNOWN_CAUSE = { says: ['cause.unknown'], chain: [], isFailure: false } as const;

/** The order in which periods are attributed to the normal lag, lowest first. */
function rank({ says }: Piece): number {
  if (says === UNKNOWN_CAUSE.says) return 0;
  return HEALTHY_LAG_CAUSES.has(says[0]) ? 1 : 2;
}

/**
 * Divides a lag (the wait of the oldest change that has not arrived) into the normal lag and the parts due to obstacles. The normal lag is
 * filled first with time that had no obstacle, then with time of `HEALTHY_LAG_CAUSES`, and then with the earliest of the rest.
 */
export function lagBreakdownRows(track: WaitCauseTrack, to: SimTime, lagUs: number): LagRow[] {
  const pieces = piecesOf(track, to - lagUs, to);
  const idleUs = totalDurationOf(pieces.filter((piece) => rank(piece) === 0));
  const usualUs = track.usualUs(to);
  // Count a small unexplained excess as normal lag rather than give it a waterfall row of its own: lag peaks vary, and causes are sampled
  // late.
  const isAboutUsual =
    idleUs < usualUs + 2 * SAMPLE_INTERVAL_US && idleUs > (track.knowsUsual(to) ? usualUs : 0);
  let usualLagLeftUs = isAboutUsual ? idleUs : usualUs;
  const usualIntervals: TimeInterval[] = [];
  const excessPieces = pieces
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap((piece) => {
      const from = Math.min(piece.to, piece.from + usualLagLeftUs);
      usualLagLeftUs -= from - piece.from;
      if (from > piece.from) usualIntervals.push({ from: piece.from, to: from });
      return from < piece.to ? { ...piece, from } : [];
    })
    .sort(byStart);
  const firstPiecePerCause = excessPieces.filter(
    (piece, i) => excessPieces.findIndex((each) => haveSameRoot(each, piece)) === i,
  );
  return [
    { cause: null, isFailure: false, bars: joined(usualIntervals), blocked: [] },
    ...firstPiecePerCause.map(({ says, chain, isFailure }) => {
      const own = excessPieces.filter((piece) => haveSameRoot(piece, { says }));
      return { cause: { says, chain }, isFailure, bars: joined(own), blocked: blockedDuring(own) };
    }),
  ];
}

/** Returns what a cause blocked during `pieces`, each thing once with its total time, in order of appearance. */
function blockedDuring(pieces: readonly Piece[]): LagRow['blocked'] {
  const totals = new Map<string, LagRow['blocked'][number]>();
  for (const { from, to, blocked } of pieces)
    for (const [i, { from: since, link }] of blocked.entries()) {
      const us = Math.min(to, blocked[i + 1]?.from ?? to) - Math.max(from, since);
      if (link !== null && us > 0)
        totals.set(link.join(), { link, us: us + (totals.get(link.join())?.us ?? 0) });
    }
  return [...totals.values()];
}

/**
 * Divides a time range into consecutive periods, each with the cause of the lag at that time. A period is extended to the start of the next
 * if no sample lies between them.
 */
function piecesOf(track: WaitCauseTrack, from: SimTime, to: SimTime): Piece[] {
  const pieces: Piece[] = [];
  const extendPiecesTo = (end: SimTime) => {
    const last = pieces.at(-1);
    const start = last?.to ?? from;
    if (last !== undefined && end - start <= SAMPLE_INTERVAL_US)
      pieces[pieces.length - 1] = { ...last, to: end };
    else if (end > start) pieces.push({ ...UNKNOWN_CAUSE, blocked: [], from: start, to: end });
  };
  for (const causePeriod of track.between(from, to)) {
    extendPiecesTo(causePeriod.from);
    pieces.push(causePeriod);
  }
  extendPiecesTo(to);
  return pieces;
}

function joined(stretches: readonly TimeInterval[]): TimeInterval[] {
  const bars: TimeInterval[] = [];
  for (const { from, to } of stretches.toSorted(byStart)) {
    const last = bars.at(-1);
    if (last?.to === from) bars[bars.length - 1] = { ...last, to };
    else bars.push({ from, to });
  }
  return bars;
}

function byStart(a: TimeInterval, b: TimeInterval): number {
  return a.from - b.from;
}
