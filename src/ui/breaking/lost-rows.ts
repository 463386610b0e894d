import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import { TS_MAX } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { boundsOf, keysAt } from '../causes/receipt-copies.ts';
import type { Claim } from '../causes/receipt-copies.ts';

export const LOST_ROWS_KINDS: readonly TraceKind[] = ['cdc.subscribed', 'changefeed.checkpoint'];

export interface Dot {
  /** The key's place among those of both runs, from 0 to 1. */
  readonly across: number;
  readonly ts: Ts;
  readonly at: SimTime;
  readonly state: 'copied' | 'lost' | 'under-way';
}

/** The tide of one run: each key at its last write, and the levels that decide which of them are copied. */
export interface LostRows {
  readonly dots: readonly Dot[];
  /** Up to here the second cluster is said to be complete; null: all of it. */
  readonly claimed: Ts | null;
  /** Where a capture last began to copy again, and the checkpoint at that moment. */
  readonly resumed: { readonly ts: Ts; readonly checkpoint: Ts } | null;
  readonly range: readonly [Ts, Ts];
}

type Records = readonly TraceRecord[];

/** Both runs on the same keys and timestamps. */
export function lostRowsOf(claim: Claim, runs: readonly (readonly [Records, SimTime])[]): LostRows[] {
  const sides = runs.map(([records, now]) => {
    const [upTo] = boundsOf(claim, records, now);
    const owed = keysAt(claim, records, now).map((row) => ({
      ...row,
      state: row.status === 'equal' ? ('copied' as const) : ('lost' as const),
    }));
    const later = keysAt({ is: 'at-rest' }, records, now)
      .filter(({ ts }) => ts > upTo)
      .map((row) => ({
        ...row,
        state: row.status === 'equal' ? ('copied' as const) : ('under-way' as const),
      }));
    return {
      rows: [...owed, ...later],
      claimed: upTo === TS_MAX ? null : upTo,
      resumed: resumedOf(records, now),
    };
  });
  const keys = [...new Set(sides.flatMap(({ rows }) => rows.map(({ key }) => key)))].sort();
  const places = new Map(keys.map((key, i) => [key, (i + 0.5) / keys.length]));
  const levels = sides
    .flatMap(({ rows, claimed, resumed }) => [
      ...rows.map(({ ts }) => ts),
      ...(claimed === null ? [] : [claimed]),
      ...(resumed === null ? [] : [resumed.ts, resumed.checkpoint]),
    ])
    .sort((a, b) => a - b);
  const range = [levels[0] ?? TS_MAX, levels.at(-1) ?? TS_MAX] as const;
  return sides.map(({ rows, claimed, resumed }) => ({
    dots: rows.map(({ key, ts, at, state }) => ({ across: places.get(key) ?? 0, ts, at, state })),
    claimed,
    resumed,
    range,
  }));
}

/** Subscriptions before the first checkpoint are the changefeed's beginning. */
function resumedOf(records: Records, now: SimTime): LostRows['resumed'] {
  let checkpoint: Ts | null = null;
  let resumed: LostRows['resumed'] = null;
  const captures = new Map<string, string>();
  for (const { at, event } of records) {
    if (at > now) break;
    if (event.kind === 'changefeed.checkpoint') checkpoint = event.checkpoint;
    if (event.kind !== 'cdc.subscribed') continue;
    // The same capture subscribes again after every split or change of leader, from where it stands.
    const hasMoved = (captures.get(event.startKey) ?? event.capture) !== event.capture;
    captures.set(event.startKey, event.capture);
    if (hasMoved && checkpoint !== null) resumed = { ts: event.checkpointTs, checkpoint };
  }
  return resumed;
}
