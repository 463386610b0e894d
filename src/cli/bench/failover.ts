import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { measureZoneLoss } from '../../engine/sweep/zone-loss.ts';
import { DEFAULT_CONFIG, FAST_TIMERS_CONFIG } from '../../scenario/document/defaults.ts';
import type { Io } from '../io.ts';
import { median } from './stats.ts';
import { formatTable } from '../table.ts';

const SEED_COUNT = 200;

/** `bench failover`: measures what the loss of a zone costs, in simulated time. */
export async function benchFailover(json: boolean, io: Io): Promise<Result<number>> {
  const rows = Object.entries({ production: DEFAULT_CONFIG, fast: FAST_TIMERS_CONFIG }).map(
    ([clocks, config]) => {
      const runs = Array.from({ length: SEED_COUNT }, (_, seed) => measureZoneLoss(seed, config));
      const medianAndWorst = (ms: readonly number[]) => ({ median: median(ms), worst: Math.max(...ms) });
      return {
        clocks,
        writesMs: medianAndWorst(runs.map((run) => run.writesMs)),
        lagMs: medianAndWorst(runs.map((run) => run.lagMs)),
        failed: runs.filter((run) => !run.ok).length,
      };
    },
  );
  const cells = rows.map(({ clocks, writesMs, lagMs, failed }) => [
    clocks,
    ...[writesMs.median, writesMs.worst, lagMs.median, lagMs.worst].map(
      (ms) => `${(ms / 1_000).toFixed(1)} s`,
    ),
    String(failed),
  ]);
  const headings = ['clocks', 'writes acknowledged', 'worst', 'lag recovered', 'worst', 'failed'];
  await io.out(
    json
      ? `${JSON.stringify({ seeds: SEED_COUNT, rows })}\n`
      : `${formatTable([headings, ...cells], [1, 2, 3, 4, 5])}\nmedians of ${SEED_COUNT} seeds, from the loss of a zone\n`,
  );
  return ok(0);
}
