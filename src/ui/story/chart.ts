import type { SeriesWindow } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import { WAITS_US } from './account.ts';
import type { Account, Blow, Lag, Write } from './account.ts';

/** What the chart shows at a moment: a window of time with the playhead at four fifths at most. */
export interface ChartWindow {
  readonly from: SimTime;
  readonly to: SimTime;
}

const SPAN_US = 6.5 * US_PER_S;
const PLAYHEAD_MAX = 0.78;

export function windowAt(now: SimTime, opensAt: SimTime): ChartWindow {
  const from = Math.max(Math.min(opensAt, now), now - SPAN_US * PLAYHEAD_MAX);
  return { from, to: from + SPAN_US };
}

/** Depth of the water, µs: whole seconds, three at least, so that a calm sea is flat. */
export function depthOf(account: Account, { from, to }: ChartWindow, now: SimTime): number {
  let worst = lagAt(account, now) ?? 0;
  for (const { at, us } of account.lags) if (at >= from && at <= to) worst = Math.max(worst, us);
  return Math.max(3, Math.ceil((worst * 1.1) / US_PER_S)) * US_PER_S;
}

/**
 * The account with the sampled lag where its own checkpoints do not tell it: before the oldest that it has, and throughout where there are
 * several changefeeds, of which the slowest counts.
 */
export function withSampledLags(account: Account, series: SeriesWindow | null, changefeeds: number): Account {
  if (series === null) return account;
  const own = changefeeds > 1 ? [] : account.lags;
  const sampled = Array.from(series.t, (at, i) => ({
    at,
    us: (series.values['checkpoint-lag'][i] ?? NaN) * 1_000,
  }));
  return {
    ...account,
    lags: [...sampled.filter(({ at, us }) => us >= 0 && at < (own[0]?.at ?? Infinity)), ...own],
  };
}

/** The lag at `at`, as of the last checkpoint, growing since. */
export function lagAt({ lags }: Account, at: SimTime): number | null {
  const last = lags.findLast((lag) => lag.at <= at);
  return last === undefined ? null : last.us + (at - last.at);
}

/** The lag from the window's beginning until `now`; nothing before the first checkpoint. */
export function curveOf(account: Account, { from }: ChartWindow, now: SimTime): readonly Lag[] {
  const us = lagAt(account, now);
  if (us === null) return [];
  const end = { at: now, us };
  const within = account.lags.filter(({ at }) => at > from && at <= now);
  const before = account.lags.findLast(({ at }) => at <= from);
  if (before === undefined) return [...within, end];
  const next = within[0] ?? end;
  const share = (from - before.at) / Math.max(1, next.at - before.at);
  return [{ at: from, us: before.us + share * (next.us - before.us) }, ...within, end];
}

export interface Stroke {
  readonly write: Write;
  readonly row: number;
  readonly to: SimTime;
  readonly waits: boolean;
}

export const STROKE_ROWS = 8;

/** Writes of the window as they stand at `now`; each keeps its row. */
export function strokesOf({ writes }: Account, { from }: ChartWindow, now: SimTime): readonly Stroke[] {
  const takenUntil = new Array<SimTime>(STROKE_ROWS).fill(0);
  return writes.flatMap((write) => {
    const row = rowFor(write, takenUntil);
    takenUntil[row] = Math.max(takenUntil[row] ?? 0, write.until ?? Infinity);
    const to = Math.min(write.until ?? now, now);
    if (write.at > now || to < from) return [];
    return [{ write, row, to, waits: to - write.at > WAITS_US }];
  });
}

/** Writes are scattered over the rows. One shares a row with another under way only when none is free: people count the bars. */
function rowFor({ request, at }: Write, takenUntil: readonly SimTime[]): number {
  const wanted = (request * 5) % STROKE_ROWS;
  for (let step = 0; step < STROKE_ROWS; step++) {
    const row = (wanted + step) % STROKE_ROWS;
    if ((takenUntil[row] ?? 0) <= at) return row;
  }
  return wanted;
}

export interface Trouble {
  readonly blow: Blow;
  readonly until: SimTime;
  /** Of the same kind at the same moment. */
  readonly others: number;
}

/** From each blow until what it began is over. */
export function troublesOf({ blows }: Account, now: SimTime): readonly Trouble[] {
  const troubles: Trouble[] = [];
  for (const [index, blow] of blows.entries()) {
    if (blow.type !== 'down' && blow.type !== 'fault') continue;
    const over = blow.type === 'down' ? 'back' : 'healed';
    const end = blows.slice(index + 1).find(({ type, what }) => type === over && what === blow.what);
    const until = end?.at ?? now;
    // A zone takes all its servers with it: one mark for them.
    const same = troubles.findIndex((other) => other.blow.at === blow.at && other.blow.type === blow.type);
    const before = troubles[same];
    if (before === undefined) troubles.push({ blow, until, others: 0 });
    else troubles[same] = { ...before, until: Math.max(before.until, until), others: before.others + 1 };
  }
  return troubles;
}
