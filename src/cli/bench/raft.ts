import { must } from '../../base/assert.ts';
import type { GroupLoad } from '../../raft/bench.ts';
import { benchGroup, benchMulti, idleGroups } from '../../raft/bench.ts';
import { retainedHeapBytes } from '../memory.ts';
import type { BenchFigure } from '../dependencies.ts';
import { median } from './stats.ts';

/** How many log entries each measured run replicates, by load: a few tenths of a second's work on an ordinary machine. */
const ENTRIES_BY_LOAD: Readonly<Record<GroupLoad, number>> = { seq: 20_000, pipe: 20_000, batch: 200_000 };
const LOADS: readonly GroupLoad[] = ['seq', 'pipe', 'batch'];
const GROUP_COUNT = 1_000;
/**
 * How many rounds to run, by the number of active Raft groups: about equally long for each, and long enough that the garbage of the
 * elections counts little.
 */
const ROUNDS_BY_ACTIVE: Readonly<Record<number, number>> = { 1000: 40, 100: 200, 0: 200 };

/** The names of the Raft benchmarks, in the order of the printed table. */
export const RAFT_BENCHES: readonly string[] = [
  ...[3, 5].flatMap((peers) => LOADS.map((load) => `${peers} peers, ${load}`)),
  ...[GROUP_COUNT, 100, 0].map((active) => `${GROUP_COUNT} groups, ${active} active`),
  'idle peer',
];

/**
 * Runs one benchmark of the Raft core alone; `now` counts CPU time. Null if it cannot be measured here. Run each in a thread of its own, or
 * code compiled for another benchmark, and its garbage, would distort the result.
 */
export function benchRaft(row: string, runs: number, now: () => number): BenchFigure | null {
  const rate = (measure: () => number) => {
    warmUp(measure);
    return median(Array.from({ length: runs }, measure));
  };
  const figure = (value: number, unit: string): BenchFigure => ({ name: `raft: ${row}`, value, unit });
  const [first = '', second = ''] = row.split(', ');
  if (first === 'idle peer') {
    const bytes = retainedHeapBytes(() => idleGroups(GROUP_COUNT));
    return bytes === null ? null : figure(bytes / (3 * GROUP_COUNT), 'bytes');
  }
  if (first.endsWith('groups')) {
    const active = Number(second.replace(' active', ''));
    const run = () => benchMulti(GROUP_COUNT, active, ROUNDS_BY_ACTIVE[active] ?? 20, now);
    return active === 0
      ? figure(
          rate(() => run().messagesPerSecond),
          'messages/s',
        )
      : figure(
          rate(() => run().entriesPerSecond),
          'entries/s',
        );
  }
  const load = must(
    LOADS.find((each) => each === second),
    `a load of the row ${row}`,
  );
  const peers = Number(first.replace(' peers', ''));
  return figure(
    rate(() => benchGroup(peers, load, ENTRIES_BY_LOAD[load], now).entriesPerSecond),
    'entries/s',
  );
}

/** The warm-up ends early when two runs in a row differ by at most this share, a sign that the JIT compiler is done. */
const WARM_UP_TOLERANCE = 0.03;
const WARM_UP_MAX = 10;

function warmUp(measure: () => number): void {
  let last = measure();
  for (let i = 1; i < WARM_UP_MAX; i++) {
    const next = measure();
    if (Math.abs(next - last) <= WARM_UP_TOLERANCE * last) return;
    last = next;
  }
}
