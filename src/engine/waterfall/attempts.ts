import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TxnPhase } from '../../model/txn.ts';
import type { WaitBar, BlockingCause, WaitKind, WaterfallRow } from '../../model/waterfall.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import type { MaybeObstacle } from '../causes/wait-obstacle.ts';

/** What a write is waiting for between two queue items of the run. */
export interface WriteWaitState {
  readonly phase: TxnPhase | null;
  readonly wait: WaitKind;
  readonly stores: readonly ProcessId[];
  readonly found: MaybeObstacle;
}

interface Attempt {
  readonly phase: TxnPhase | null;
  error: ClientFailure | null;
  readonly stretches: (WriteWaitState & { readonly from: SimTime; to: SimTime })[];
}

/** Divides a write's time among its attempts for the latency waterfall, and merges attempts that ended the same way into one row. */
export class WriteAttempts {
  private readonly all: Attempt[] = [];

  spend(activity: WriteWaitState, from: SimTime, to: SimTime): void {
    const { phase, wait, found } = activity;
    const last = this.all.at(-1);
    const goesOn = last?.phase === phase && (last.error === null || wait === 'backoff' || wait === 'pd');
    const { stretches } = goesOn ? last : this.begin(phase);
    const stretch = stretches.at(-1);
    if (stretch?.wait === wait && stretch.found === found) stretch.to = to;
    else stretches.push({ ...activity, from, to });
  }

  /** Records that the current attempt failed. An attempt that finds no store to ask fails without taking any time. */
  fail(phase: TxnPhase | null, error: ClientFailure): void {
    const last = this.all.at(-1);
    (last?.error === null && last.phase === phase ? last : this.begin(phase)).error = error;
  }

  /** Records a write's final error. A transaction reports it after rolling back, so it is attributed to the step before the rollback. */
  giveUp(phase: TxnPhase | null, error: ClientFailure): void {
    const lastAttempt = this.all.findLast((each) => each.phase !== 'rollback' && each.phase !== 'cleanup');
    if (lastAttempt === undefined) this.fail(phase, error);
    else lastAttempt.error ??= error;
  }

  get rows(): WaterfallRow[] {
    const groups = groupsOf(this.all, ({ phase, error }) => `${phase} ${error?.join()}`);
    return groups.flatMap((attempts) => {
      const [{ phase, error }] = attempts;
      const stretches = attempts.flatMap((each) => each.stretches);
      // Give each kind of wait its own waterfall row for a raw write's successful attempt, which is usually its only one.
      const rows = phase === null && error === null ? groupsOf(stretches, ({ wait }) => wait) : [stretches];
      return rows.map((own) => ({
        phase,
        error,
        count: attempts.length,
        stores: [...new Set(own.flatMap(({ stores }) => stores))].sort(),
        bars: barsOf(own),
        obstacles: obstaclesOf(own),
      }));
    });
  }

  get obstacle(): BlockingCause | null {
    return obstaclesOf(this.all.flatMap(({ stretches }) => stretches))[0] ?? null;
  }

  private begin(phase: TxnPhase | null): Attempt {
    const attempt = { phase, error: null, stretches: [] };
    this.all.push(attempt);
    return attempt;
  }
}

function barsOf(stretches: Attempt['stretches']): WaitBar[] {
  const bars: WaitBar[] = [];
  for (const { wait, from, to } of stretches) {
    const last = bars.at(-1);
    if (last?.is === wait && last.to === from) bars[bars.length - 1] = { ...last, to };
    else bars.push({ is: wait, from, to });
  }
  return bars;
}

function obstaclesOf(stretches: Attempt['stretches']): BlockingCause[] {
  const obstacleWaits = stretches.flatMap(({ found, from, to }) =>
    found === null ? [] : { says: found.says, chain: found.chain, us: to - from },
  );
  const waitsByCause = groupsOf(obstacleWaits, ({ says }) => says.join());
  const totalsByCause = waitsByCause.map((group) => ({
    ...group[0],
    us: group.reduce((sum, { us }) => sum + us, 0),
  }));
  return totalsByCause.sort((a, b) => b.us - a.us);
}

/** Groups items by key, in the order of each group's first member. */
function groupsOf<T>(all: readonly T[], keyOf: (each: T) => string): [T, ...T[]][] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const each of all) {
    const group = groups.get(keyOf(each));
    if (group === undefined) groups.set(keyOf(each), [each]);
    else group.push(each);
  }
  return [...groups.values()];
}
