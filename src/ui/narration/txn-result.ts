import type { SimTime } from '../../model/time.ts';
import type { TxnTimeline } from '../../model/txn-timeline.ts';
import { TXN_TIMELINE_FILTER, TxnTimelineReader } from '../../model/txn-timeline-reader.ts';
import type { StoryId } from '../../scenario/library/catalogue.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import type { TraceFetcher } from '../subjects/subject.ts';

/** A transaction that was given a name by a command, and has ended. */
type Ended = TxnTimeline & { readonly name: string; readonly end: NonNullable<TxnTimeline['end']> };

type Answer = (timelines: readonly Ended[]) => readonly string[];

const words = () => say.txn.result;
const isCommitted = ({ end }: Ended) => end.is === 'committed';
const heldUs = ({ hold, end }: Ended) => (hold === null ? 0 : (hold.to ?? end.at) - hold.from);
const waitedUs = ({ waits }: Ended) => waits.reduce((sum, { from, to }) => sum + (to ?? from) - from, 0);

const ANSWERS: Readonly<Record<string, Answer | undefined>> = {
  'txn-follow': (timelines) =>
    timelines
      .slice(0, 1)
      .flatMap(({ name, from, end, copies: [copy] }) =>
        typeof copy?.doneAt === 'number'
          ? [words().delivered(name, end.at - from, copy.doneAt - end.at)]
          : [],
      ),
  'txn-long-or-large': (timelines) =>
    timelines
      .filter(isCommitted)
      .map((timeline) =>
        words().held(timeline.name, timeline.rows, timeline.end.at - timeline.from, heldUs(timeline)),
      ),
  'txn-deadlock': (timelines) =>
    timelines.flatMap((timeline) => {
      const deadlockWait = timeline.waits.find(({ deadlockAt }) => deadlockAt !== null);
      if (deadlockWait !== undefined)
        return [words().victim(timeline.name, timeline.end.at - deadlockWait.from)];
      return isCommitted(timeline) ? [words().survivor(timeline.name, waitedUs(timeline))] : [];
    }),
  'txn-fair-queue': (timelines) =>
    timelines
      .filter((timeline) => isCommitted(timeline) && timeline.waits.length > 0)
      .map((timeline) => words().survivor(timeline.name, waitedUs(timeline))),
  'txn-locks-move': ([holder, ...waiters]) =>
    holder === undefined || waiters.length === 0
      ? []
      : [
          words().kept(
            holder.name,
            holder.rows - holder.lost.length,
            holder.rows,
            waiters.length,
            Math.min(...waiters.map(waitedUs)),
          ),
        ],
  'txn-lock-lost': (timelines) =>
    timelines
      .filter(({ lost }) => lost.length > 0)
      .map(({ name, lost, end }) =>
        words().lost(
          name,
          lost.length,
          end.is === 'aborted' && end.error !== null ? tell(end.error, namesOf(null)) : null,
        ),
      ),
  'txn-large-sink': ([timeline]) =>
    (timeline?.copies ?? []).flatMap(({ database, pieces }) =>
      timeline === undefined || database === null
        ? []
        : [
            words().pieces(
              database,
              timeline.rows,
              pieces.length,
              (pieces.at(-1)?.at ?? 0) - (pieces[0]?.at ?? 0),
            ),
          ],
    ),
} satisfies Partial<Record<StoryId, Answer>>;

/** Returns the sentences that answer the title of a story about named transactions; null for other stories. */
export async function describeTxnStoryResult(
  story: string,
  now: SimTime,
  ask: TraceFetcher,
): Promise<string | null> {
  const answer = ANSWERS[story];
  if (answer === undefined) return null;
  const { records } = await ask({ ...TXN_TIMELINE_FILTER, before: now });
  const timelines = new TxnTimelineReader().upTo(now, records, null);
  const sentences = answer(
    timelines.filter((timeline): timeline is Ended => timeline.name !== null && timeline.end !== null),
  );
  return sentences.length === 0 ? null : sentences.join(say.story.space);
}
