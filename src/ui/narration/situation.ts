import type { ChangefeedRow, Frame } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Delivery } from '../../model/outcome.ts';
import { isJobKey } from '../../model/record-key.ts';
import { tellStuck } from '../../model/tell-outcome.ts';
import { stoppedRegions, upstreamRegions } from '../base/lookup.ts';
import { say, tell } from '../strings/index.ts';

/** These sentences speak of the present frame alone, so they are true whatever led to it. */

/** Most schema changes, and their locks, are over sooner. */
const USUAL_US = 300_000;

/** Trouble that does not end by itself; null if there is none. */
export function lastingTrouble(frame: Frame): string | null {
  const words = say.story.situations;
  const stuck = stoppedRegions(frame).filter(({ hasMajority }) => !hasMajority);
  if (stuck.length > 0) return words.noMajority(stuck.length, upstreamRegions(frame.regions).length);
  const noPd = pdTrouble(frame);
  if (noPd !== null) return noPd;
  // A changefeed that no owner has created yet has no row.
  const isAskedFor = frame.outcome.delivery.some(
    ({ kind, lagMs }) => kind === 'changefeed' && lagMs !== null,
  );
  if (isAskedFor && frame.captures.every(({ health }) => health === 'down')) return words.noCapture;
  return changefeedTrouble(frame, ({ state }) => state === 'failed');
}

/** Since when and why the first such changefeed is in trouble. Its lag is left out: the sentence would change with every frame. */
function changefeedTrouble({ outcome }: Frame, isMeant: (changefeed: Delivery) => boolean): string | null {
  const found = outcome.delivery.find((each) => each.kind === 'changefeed' && isMeant(each));
  const told = found === undefined ? undefined : tellStuck(found).at(-1);
  return told === undefined ? null : tell(told);
}

/** Null while PD has a majority. */
export function pdTrouble({ processes }: Frame): string | null {
  const members = processes.filter(({ kind, cluster }) => kind === 'pd' && cluster === 'upstream');
  const running = members.filter(({ health }) => health === 'up').length;
  return running * 2 <= members.length ? say.story.situations.noPd(running, members.length) : null;
}

/** Trouble that the cluster is getting over; null if there is none. `named` is the process that the sentence has just named. */
export function passingTrouble(frame: Frame, named: ProcessId | null = null): string | null {
  const words = say.story.situations;
  const isLost = ({ stores }: Frame['regions'][number]) =>
    frame.stores.some(({ id, health }) => health !== 'up' && stores.includes(id));
  const leaderless = upstreamRegions(frame.regions).filter((region) => region.leader === 0 && isLost(region));
  if (leaderless.length > 0) return words.noLeader(leaderless.map(({ id }) => id));
  const spans = frame.changefeeds.flatMap((changefeed) => changefeed.spans);
  const hasNoOwner = frame.changefeeds.some(({ state }) => state === 'no owner');
  const silent = frame.captures.filter(({ health }) => health !== 'up');
  const missed = silent.find(({ process }) =>
    spans.some(({ primary }) => primary?.startsWith(`${process}#`)),
  );
  if (missed !== undefined)
    return words.spansStand(missed.process === named ? null : say.story.process(missed.process));
  if (silent.length > 0 && hasNoOwner) return words.noOwner;
  if (silent.length > 0 && spans.some(({ state }) => state !== 'Replicating')) return words.spansMove;
  const target = frame.targets.find(({ health }) => health === 'down');
  if (target !== undefined) return words.targetDown(target.process);
  const stopped = frame.changefeeds.find(({ state }) => state === 'stopped');
  if (stopped !== undefined) return words.changefeedStopped(stopped.id);
  const inError = changefeedTrouble(frame, ({ state, sinceMs }) => state !== 'stopped' && sinceMs !== null);
  if (inError !== null) return inError;
  const [held] = frame.changefeeds.flatMap((changefeed) => ddlHolding(frame, changefeed) ?? []);
  if (held !== undefined) return words.checkpointHeld(held);
  return frame.streams.some(({ views }) => views.some(({ heldBy }) => heldBy.length > 0))
    ? words.viewsLate
    : null;
}

/** The schema change, or the lock in the job table, that holds a checkpoint for longer than is usual; null if none does. */
export function ddlHolding({ regions }: Frame, { heldBy }: ChangefeedRow): string | null {
  const words = say.story.stage;
  for (const held of heldBy) {
    if (held[0] === 'held.ddl-running' && held[3] > USUAL_US) return words.ddlRuns(held[1], held[2], held[3]);
    if (held[0] === 'held.ddl-index') return words.ddlWaits(held[1], held[2]);
    if (held[0] !== 'held.ddl-jobs') continue;
    const locks = regions.flatMap(({ inFlight }) => inFlight);
    const lock = locks.find(({ key, sinceUs }) => isJobKey(key) && sinceUs > USUAL_US);
    if (lock !== undefined) return words.jobLock(lock.sinceUs);
  }
  return null;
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
