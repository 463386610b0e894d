import type { ExperimentState, Impact, Twins } from '../../model/experiment.ts';
import type { Frame } from '../../model/frame.ts';
import { WAITS_US } from '../../model/journal.ts';
import { say } from '../strings/index.ts';

/** Two healthy lags differ by up to one step of the checkpoint. */
const MORE_LAG_US = 400_000;
/** Twins differ by up to 2 ms through jitter alone, so a shift needs this many that all move one way. */
const TWINS_MIN = 6;
const SHIFT_MIN_US = 100;

/** What the commands did, by the first of these that applies. */
export type Effect = 'waited' | 'relieved' | 'lagged' | 'caught-up' | 'aged' | 'retried' | 'shifted' | 'none';

export function effectOf(impact: Impact): Effect {
  const { with: a, without: b } = impact;
  // A client that waits sends nothing more, so the number of writes that waited can mislead. Their time cannot.
  if (a.waited > 0 && a.waitedUs > b.waitedUs * 1.25) return 'waited';
  if (b.waiting > 0 && a.waiting === 0 && a.waitedUs + WAITS_US < b.waitedUs) return 'relieved';
  if (hasMoreLag(impact)) return 'lagged';
  if (a.lagUs !== null && b.lagUs !== null && b.lagUs > a.lagUs + MORE_LAG_US) return 'caught-up';
  if (impact.viewsLate > 0) return 'aged';
  if (impact.retry !== null) return 'retried';
  return shiftOf(impact.twins) === null ? 'none' : 'shifted';
}

export function hasMoreLag({ with: a, without: b }: Impact): boolean {
  return a.worstLagUs !== null && b.worstLagUs !== null && a.worstLagUs > b.worstLagUs + MORE_LAG_US;
}

export function meanOf(twins: readonly Twins[], side: 'withUs' | 'withoutUs'): number {
  return twins.reduce((sum, twin) => sum + twin[side], 0) / twins.length;
}

/** How much longer the twins took on average, if they all moved one way. */
export function shiftOf(twins: readonly Twins[]): number | null {
  const longer = twins.filter(({ withUs, withoutUs }) => withUs > withoutUs).length;
  const shorter = twins.filter(({ withUs, withoutUs }) => withUs < withoutUs).length;
  if (twins.length < TWINS_MIN || Math.max(longer, shorter) < twins.length) return null;
  const us = meanOf(twins, 'withUs') - meanOf(twins, 'withoutUs');
  return Math.abs(us) < SHIFT_MIN_US ? null : us;
}

/** What the closing sentence may add to the figures. */
export interface Circumstances {
  /** How long the action itself took. */
  readonly tookUs: number | null;
  /** The client's zone, if the leader has moved into it or out of it. */
  readonly clientZone: string | null;
}

/** The closing sentence's second half, computed from the two runs. */
export function effectWords(
  { impact }: ExperimentState,
  frame: Frame,
  { tookUs, clientZone }: Circumstances,
): string {
  const { with: a, without: b, retry } = impact;
  const words = say.story.effects;
  const target = targetOf(frame, impact.changefeed);
  switch (effectOf(impact)) {
    case 'waited':
      return waitedWords(impact);
    case 'relieved':
      return words.relieved(b.waiting);
    case 'lagged':
      return words.lagged(
        target,
        a.worstLagUs ?? 0,
        a.writes > 0 && retry === null,
        (a.lagUs ?? 0) >= (a.worstLagUs ?? 0),
      );
    case 'caught-up':
      return words.caughtUp(a.lagUs ?? 0, b.lagUs ?? 0);
    case 'aged':
      return words.aged(impact.viewsLate, impact.view ?? '', a.worstAgeUs ?? 0, b.worstAgeUs ?? 0);
    case 'retried':
      return words.retried(Math.max(1, a.retried - b.retried), retry?.withUs ?? 0, retry?.withoutUs ?? 0);
    case 'shifted':
      return words.shifted(shiftOf(impact.twins) ?? 0, clientZone);
    case 'none':
      if (a.waiting > 0) return words.noDifference(a.waiting);
      if (impact.view !== null) return words.viewsUnharmed;
      return a.writes === 0 ? words.noWrites(tookUs) : words.unnoticed(tookUs);
  }
}

/** What a changefeed writes to, for a sentence; null for the second cluster. */
export function targetOf({ targets }: Frame, changefeed: string | null): string | null {
  return targets.find((row) => row.changefeed === changefeed)?.process ?? null;
}

function waitedWords(impact: ExperimentState['impact']): string {
  const { with: a, without: b } = impact;
  const words = say.story.effects;
  const sentences = [words.waited(a.waited, a.slowestUs ?? 0, b.waited)];
  if (hasMoreLag(impact)) sentences.push(words.lagReached(a.worstLagUs ?? 0));
  if (a.waiting > 0) sentences.push(words.stillWaiting(a.waiting));
  else sentences.push(a.unanswered > 0 ? words.unanswered(a.unanswered) : words.noneLost);
  return sentences.join(say.story.space);
}
