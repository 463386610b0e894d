import { must } from '../../../src/base/assert.ts';
import { median } from '../agreement.ts';
import { joined, rising, unique, type Figures } from '../figure.ts';
import type { TicdcRun } from './play.ts';

/**
 * The lag counts as normal once it stays within this many seconds of its worst value in the 3 s before the experiment, for at least the
 * last 3 s.
 */
const USUAL_MARGIN_S = 1.5;
const CALM_S = 3;

/** Returns the checkpoint's lag at every tenth of a second. */
function lagsBetween({ statuses }: TicdcRun, from: number, to: number) {
  const moves = rising(statuses, ({ physical }) => physical);
  return Array.from({ length: Math.round(10 * (to - from)) + 1 }, (_, i) => {
    const at = from + i / 10;
    const newest = moves.findLast((move) => move.at <= at);
    return { at, lag: at - must(newest, 'a checkpoint').physical };
  });
}

const fromOf = ({ experiment }: TicdcRun) => experiment.from ?? 0;
const lagsOf = (run: TicdcRun) => lagsBetween(run, fromOf(run), run.experiment.end);
const worst = (lags: readonly { lag: number }[]) => Math.max(...lags.map(({ lag }) => lag));
const writesOf = ({ writes }: TicdcRun) => writes.filter(({ endedAt }) => endedAt >= 0);

/** The figures of every experiment with TiCDC. Each experiment has recorded only some of them. */
export const TICDC_FIGURES: Figures<TicdcRun> = {
  medianLag: (run) => median(lagsOf(run).map(({ lag }) => lag)),
  // In the `short-rounds` experiment the changed setting takes a while to show, so its peak is measured only from the second `from` on.
  peakLag: (run) =>
    worst(run.experiment.id.endsWith('short-rounds') ? lagsOf(run) : lagsBetween(run, 0, run.experiment.end)),
  usualAfter(run) {
    const limit = worst(lagsBetween(run, -CALM_S, 0)) + USUAL_MARGIN_S;
    const lastLate = lagsOf(run).findLast(({ lag }) => lag > limit)?.at ?? fromOf(run);
    return lastLate > run.experiment.end - CALM_S ? Infinity : lastLate - fromOf(run);
  },
  slowestWrite: (run) =>
    Math.max(0, ...writesOf(run).map(({ at, endedAt }) => Math.min(endedAt, run.experiment.end) - at)),
  failedWrites: (run) => writesOf(run).filter(({ hasFailed }) => hasFailed).length,
  states: ({ statuses }) =>
    joined(unique(['normal', ...statuses.filter(({ at }) => at >= 0).map(({ state }) => state)]).toSorted()),
  tables: ({ holders }) =>
    [...Map.groupBy(holders.toSorted(), (role) => role)]
      .map(([role, { length }]) => `${role} ${length}`)
      .join(', '),
  exits: ({ exits }) => joined(exits.toSorted()),
  newOwnerAfter: (run) => (run.elections[0] ?? Infinity) - fromOf(run),
  goneAfter: (run) => Math.min(...run.lostSessions.values()) - fromOf(run),
  sessionsLost: ({ lostSessions }) => lostSessions.size,
  flowing({ arrivals, experiment }) {
    const [from, to] = must(experiment.window, 'a window');
    const tables = arrivals.filter(({ at }) => at >= from && at <= to).map(({ table }) => table);
    return joined(unique(tables).toSorted());
  },
};
