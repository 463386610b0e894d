import type { Rng } from '../../../base/rng.ts';
import type { Action } from '../../../model/command.ts';
import { REPLICA_READS } from '../../../model/reads.ts';
import { US_PER_MS } from '../../../model/time.ts';
import { oneOf } from './chance.ts';

/** The staleness values to draw from; half are current reads. The shortest staleness is mostly above the safe ts, so that reads fall back. */
const STALENESS_MS = [0, 0, 0, 100, 700, 2_000] as const;

/** Draws an action that changes a read client's replica-read policy and staleness. */
export function drawReadPolicy(reader: string, rng: Rng): Action {
  const stalenessUs = oneOf(STALENESS_MS, rng) * US_PER_MS;
  const bounded = stalenessUs > 0 && rng.chance(1, 3) ? 'yes' : 'no';
  return { do: 'setReads', reader, replicaRead: oneOf(REPLICA_READS, rng), stalenessUs, bounded };
}
