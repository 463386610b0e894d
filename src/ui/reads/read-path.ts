import type { Frame } from '../../model/frame.ts';
import type { ReadRow } from '../../model/read-rows.ts';
import type { SimTime } from '../../model/time.ts';
import { storesById } from '../base/lookup.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { hasReadJustEnded } from './readers.ts';
import type { ShownReadClient } from './readers.ts';

/**
 * Returns the read whose path is drawn: one that is kept waiting, else a recent one that went wrong, else the newest. Reads of the Regions
 * in `nearby` are preferred, or the drawing would jump between columns with every read. Undefined if the client is down or has no such
 * read.
 */
export function readToDraw(
  reader: ShownReadClient,
  nearby: readonly number[],
  now: SimTime,
  waitThresholdUs: number,
): ReadRow | undefined {
  const { open, recent, state } = reader;
  if (state === 'down' || state === 'early') return undefined;
  if (open !== null && (now - open.at > waitThresholdUs || state === 'silent')) return open;

  const wrongReads = recent.filter(
    (read) => hasReadJustEnded(read, now) && (read.trouble !== null || read.refusedBy !== 0),
  );
  const candidates = wrongReads.length > 0 ? wrongReads : recent;
  return candidates.findLast(({ region }) => nearby.includes(region)) ?? candidates.at(-1);
}

/** Returns text that says what an unanswered read is waiting for, or why it failed. */
export function describeReadWaitOrFailure(
  { stampedAt, store, region, trouble, refusedBy }: ReadRow,
  reader: string,
  frame: Frame,
): string {
  const words = say.reads.way;
  if (stampedAt === null) return words.asksPd;
  if (trouble?.[0] === 'failure.gc-too-early') return words.tooOld;
  if (trouble?.[0] === 'failure.error' && trouble[1] === 'KeyIsLocked') return words.locked;
  if (store === 0) return words.asksRoute;
  const cause = frame.outcome.reads?.waits.find((wait) => wait.reader === reader)?.cause;
  const isRootThere = cause?.who.join() === storesById(frame.stores).get(store)?.process;
  const peer = frame.peers.find((each) => each.region === region && each.store === store);
  if (isRootThere && peer !== undefined && peer.commit > peer.applied)
    return words.waitsForApply(peer.commit);
  if (refusedBy !== 0) return words.notReady;
  return trouble === null ? words.waits : tell(trouble, namesOf(frame));
}
