import { extraRuleOn } from '../../model/config.ts';
import type { CaptureId } from '../../model/ids.ts';
import type { CaptureContext } from './capture-context.ts';
import type { CaptureRecord } from './keys.ts';
import { R_FENCE } from './sinks/tikv/sink-host.ts';

/**
 * The captures as the owner sees them. One whose key is gone stays listed for a while, because its writes may still be in flight. The wait
 * belongs to the owner, so it outlasts a pause or a restart of a changefeed (tiflow: pkg/orchestrator/reactor_state.go).
 */
export interface Roster {
  readonly captures: readonly CaptureRecord[];
  /** The listed captures whose key is gone, each with the time at which it is dropped. */
  readonly departed: ReadonlyMap<CaptureId, number>;
}

export const EMPTY_ROSTER: Roster = { captures: [], departed: new Map() };

/** Updates the owner's roster from the captures that etcd lists now, and traces those that have left. */
export function followRoster(
  before: Roster,
  alive: readonly CaptureRecord[],
  context: CaptureContext,
): Roster {
  const gone = before.captures.filter(({ capture }) => !alive.some((each) => each.capture === capture));
  if (gone.length === 0) return { ...EMPTY_ROSTER, captures: alive };
  const nowUs = context.ctx.monotonicUs();
  const departed = new Map<CaptureId, number>();
  for (const { capture } of gone) {
    if (!before.departed.has(capture)) context.ctx.trace({ kind: 'capture.gone', capture });
    const untilUs = before.departed.get(capture) ?? nowUs + graceUs(context);
    if (nowUs < untilUs) departed.set(capture, untilUs);
  }
  return { captures: [...gone.filter(({ capture }) => departed.has(capture)), ...alive], departed };
}

/**
 * Returns how long a departed capture keeps its spans. With the rule R-FENCE in `leaseWait` mode that is at least one lease TTL. The capture
 * stops writing by its own clock, so by then all its writes are answered or lost.
 */
function graceUs({ env }: CaptureContext): number {
  const { sessionTtlUs, captureRemoveTtlUs, fence } = env.config.ticdc;
  const waitsForLease = extraRuleOn(env.rules, R_FENCE) && fence === 'leaseWait';
  return Math.max(captureRemoveTtlUs, waitsForLease ? sessionTtlUs : 0);
}
