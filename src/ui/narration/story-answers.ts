import type { TraceEvent } from '../../model/trace.ts';
import type { StoryId } from '../../scenario/library/catalogue.ts';
import { say } from '../strings/index.ts';
import { STORY_RESULT_TRACE_KINDS } from '../subjects/trace-kinds.ts';
import type { MeasuredRun } from '../subjects/design-comparison.ts';
import type { TraceFetcher } from '../subjects/subject.ts';

type Answer = (run: MeasuredRun, events: readonly TraceEvent[]) => string | null;

const ANSWERS: Readonly<Record<string, Answer | undefined>> = {
  'h9-cas-order': (_, events) => lockWords(events),
  'one-batch-twice': ({ scenario }, events) =>
    batchWords(
      scenario.commands.flatMap((command) => (command.do === 'batchPut' ? command.pairs : [])),
      events,
    ),
  'reads-three-ways': ({ summary: { readers } }) =>
    readers.length === 0 ? null : say.result.readers(readers),
  'alerts-fire': ({ summary, frame }) => say.result.alerts(summary.alerts, frame.alertGauges.length),
  'ckpt-query-epoch': (_, events) => {
    const joins = events.flatMap((event) =>
      event.kind === 'stream.read' && event.views.length > 1
        ? { policy: event.policy, epochs: [...new Set(event.epochs)] }
        : [],
    );
    return joins.length === 0 ? null : say.result.joins(joins);
  },
} satisfies Partial<Record<StoryId, Answer>>;

/**
 * Returns the sentence that answers a story's title, for the few stories in which neither the picture nor the design's result does; else
 * null.
 */
export async function answerToStoryTitle(run: MeasuredRun, ask: TraceFetcher): Promise<string | null> {
  const answer = ANSWERS[run.scenario.id];
  if (answer === undefined) return null;
  const kinds = STORY_RESULT_TRACE_KINDS[run.scenario.id];
  const filter = { before: run.frame.at, limit: Infinity, region: null, process: null, text: '' };
  const records = kinds === undefined ? [] : (await ask({ ...filter, kinds })).records;
  return answer(
    run,
    records.map(({ event }) => event),
  );
}

/**
 * Describes how often a compare-and-swap lock was taken, and how often while another thread held it. A thread holds the lock from the
 * answer to its swap until it sends the release, which expects the name that the thread swapped in.
 */
function lockWords(events: readonly TraceEvent[]): string | null {
  const swaps = new Map<string, { readonly expected: string | null; readonly value: string | null }>();
  const holders = new Set<string | null>();
  let [taken, shared] = [0, 0];
  for (const event of events) {
    if ((event.kind !== 'client.invoked' && event.kind !== 'client.acked') || event.op !== 'cas') continue;
    const request = `${event.client}/${event.request}`;
    if (event.kind === 'client.invoked') {
      const expected = event.expected ?? null;
      if (!holders.delete(expected)) swaps.set(request, { expected, value: event.value });
      continue;
    }
    const swap = swaps.get(request);
    if (swap === undefined || swap.expected !== event.value) continue;
    taken++;
    if (holders.size > 0) shared++;
    holders.add(swap.value);
  }
  return taken === 0 ? null : say.result.lock(taken, shared);
}

/** Describes the value of the last key that was read, if a batch put wrote that key more than once; else null. */
function batchWords(batches: readonly string[], events: readonly TraceEvent[]): string | null {
  const read = events.findLast((event) => event.kind === 'client.acked' && event.op === 'get');
  if (read?.kind !== 'client.acked') return null;
  const values = batches
    .map((pairs) =>
      pairs
        .split(',')
        .flatMap((pair) => (pair.startsWith(`${read.key}=`) ? pair.slice(read.key.length + 1) : [])),
    )
    .findLast((own) => own.length > 1);
  return values === undefined ? null : say.result.batch(read.key, values, read.value);
}
