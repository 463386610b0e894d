import { finished, unfinished, untilDone } from '../../jobs/until-done.ts';
import type { SimTime } from '../../model/time.ts';
import type { AdvanceReply, SpareEngine } from '../../worker/protocol.ts';

/** The time budget per call: short enough that a progress bar moves. */
const BUDGET_MS = 150;

/** Advances a spare engine's run until it reaches `to` or ends. `onProgress` gets the fraction done, and 1 at the end. */
export function advanceTo(
  engine: Pick<SpareEngine, 'advance' | 'signal'>,
  to: SimTime,
  onProgress?: (fraction: number) => void,
): Promise<AdvanceReply> {
  return moveTo(() => engine.advance(to, BUDGET_MS), to, engine.signal, onProgress);
}

/** Like `advanceTo`, but also goes back in time. */
export function seekTo(engine: Pick<SpareEngine, 'seek' | 'signal'>, to: SimTime): Promise<AdvanceReply> {
  return moveTo(() => engine.seek(to, BUDGET_MS), to, engine.signal);
}

async function moveTo(
  move: () => Promise<AdvanceReply>,
  to: SimTime,
  signal: AbortSignal,
  onProgress?: (fraction: number) => void,
): Promise<AdvanceReply> {
  const slice = async () => {
    const reply = await move();
    const { at, run } = reply.frame;
    return at >= to || run !== 'running' ? finished(reply) : unfinished(at / to);
  };
  const reply = await untilDone(slice, signal, onProgress);
  onProgress?.(1);
  return reply;
}
