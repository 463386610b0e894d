import { isDeadEnd, linkOf, tellWait, waitsOf } from '../../model/cause.ts';
import type { Wait } from '../../model/cause.ts';
import type { Frame } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { tellOnStage } from '../base/cause-words.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { say } from '../strings/index.ts';
import { markNames } from './markup.ts';

/** These sentences speak of the present frame alone, so they are true whatever led to it. */

/** A wait that nothing ends until somebody acts; null if there is none. */
export function lastingTrouble(frame: Frame): string | null {
  const wait = waitsOf(frame.outcome).find(({ cause }) => isDeadEnd(cause));
  return wait === undefined ? pdTrouble(frame) : waitWords(wait, frame, null);
}

/** Null unless PD is lost until somebody acts. Cached timestamps may hide that from every write. */
export function pdTrouble(frame: Frame): string | null {
  const { pdCause = null } = frame;
  if (pdCause === null || !isDeadEnd(pdCause)) return null;
  return say.story.situations.noPd(
    linkOf(pdCause, 'via.pd-majority') !== undefined,
    tellOnStage(pdCause.says, frame),
  );
}

/** The gravest wait; null if nothing waits. `named` is the process that the sentence has just named. */
export function presentTrouble(frame: Frame, named: ProcessId | null = null): string | null {
  const [wait] = waitsOf(frame.outcome);
  return wait === undefined ? null : (lastingTrouble(frame) ?? waitWords(wait, frame, named));
}

/** The commonest waits have a shorter sentence of their own. */
function waitWords(wait: Wait, frame: Frame, named: ProcessId | null): string {
  const words = say.story.situations;
  const { what, cause } = wait;
  const isNamed = named !== null && cause.who.join() === named;
  const root = markNames(tellOnStage(cause.says, frame));
  if (what[0] === 'waiter.writes' && typeof what[1] !== 'number' && what[1].length > 0) {
    if (isNamed && cause.end === 'election' && linkOf(cause, 'via.lock') === undefined)
      return words.noLeader(what[1]);
    if (isDeadEnd(cause) && cause.chain[0]?.[0] === 'via.majority')
      return words.noMajority(what[1].length, upstreamRegions(frame.regions).length, root);
  }
  if (isDeadEnd(cause) && linkOf(cause, 'via.pd-majority') !== undefined) return words.noPd(true, root);
  if (isNamed && cause.end === 'lease' && cause.chain[0]?.[0] === 'via.span') return words.spansStand;
  return markNames(tellOnStage(tellWait(wait), frame));
}

/** A disaster and the recovery from it are one event, however many processes it takes down. */
export function recoveryWords({ recovery }: Frame): string | null {
  if (recovery === null) return null;
  const words = say.story.recovery;
  const { way, rpoMs, rtoMs, lostTxns, tornTxns } = recovery;
  if (way === 'switchover') return rtoMs === null ? words.switching : words.switched(rtoMs * 1_000, lostTxns);
  if (way === null) return words.lost(rpoMs * 1_000, lostTxns + tornTxns);
  if (rtoMs === null) return words.recovering(words.ways[way]);
  return words.recovered(words.ways[way], rtoMs * 1_000, rpoMs * 1_000, lostTxns);
}
