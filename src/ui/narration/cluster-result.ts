import type { Frame } from '../../model/frame.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { storyRowOf } from '../../scenario/library/catalogue.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { say } from '../strings/index.ts';
import { lastReadKeyOf } from '../subjects/for-story.ts';
import { CLIENT_TRACE_KINDS, MERGE_TRACE_KINDS } from '../subjects/trace-kinds.ts';
import { fetchTraceRecords } from '../subjects/subject.ts';
import type { TraceFetcher } from '../subjects/subject.ts';

/** Sentences about the reads, merges and elections in a run, for the result shown at the end of a story about Regions or PD. */

export interface ClusterResultTexts {
  readonly read: string | null;
  readonly merges: string | null;
  readonly elections: string | null;
}

export async function describeClusterResult(
  scenario: ScenarioDoc,
  frame: Frame,
  ask: TraceFetcher,
): Promise<ClusterResultTexts> {
  const records = (kinds: readonly TraceKind[]) => fetchTraceRecords(ask, frame.at, kinds, null);
  const topic = storyRowOf(scenario.id)?.topic;
  if (topic !== 'regions') {
    const elections = topic === 'timestamps' ? pdWords(await records(['pd.elected'])) : null;
    return { read: null, merges: null, elections };
  }
  const key = lastReadKeyOf(scenario);
  return {
    read: key === null ? null : readWords(key, await records(CLIENT_TRACE_KINDS)),
    merges: mergeWords(await records(MERGE_TRACE_KINDS)),
    elections: electionWords(await records(['raft.role-changed']), frame),
  };
}

/** Describes the last answer to a read of the key, and whether that answer was the value of the last acknowledged put before it. */
function readWords(key: string, records: readonly TraceRecord[]): string | null {
  const sentValues = new Map<string, string | null>();
  let writtenValue: string | null | undefined;
  let sentence: string | null = null;
  for (const { event } of records) {
    if ((event.kind !== 'client.invoked' && event.kind !== 'client.acked') || event.key !== key) continue;
    const request = `${event.client}/${event.request}`;
    if (event.kind === 'client.invoked') sentValues.set(request, event.value);
    else if (event.op === 'get')
      sentence = say.result.read(key, unpadded(event.value), event.value === writtenValue);
    else writtenValue = event.op === 'put' ? sentValues.get(request) : undefined;
  }
  return sentence;
}

/** Replaces the dots with which a workload pads its values by an ellipsis. */
function unpadded(value: string | null): string | null {
  return value?.replace(/\.{3,}$/, '…') ?? null;
}

/**
 * Describes how many merges were committed and rolled back. Every replica records a merge, so merges are deduplicated by Region and log
 * index.
 */
function mergeWords(records: readonly TraceRecord[]): string | null {
  const [committed, rolledBack] = MERGE_TRACE_KINDS.map(
    (kind) =>
      new Set(
        records.flatMap(({ event }) =>
          event.kind === kind && 'index' in event ? `${event.region}/${event.index}` : [],
        ),
      ).size,
  );
  return committed === 0 && rolledBack === 0 ? null : say.result.merges(committed ?? 0, rolledBack ?? 0);
}

/**
 * Describes the elections of the Region that has had the most terms. Failed terms count only after its first election, which just starts
 * the run.
 */
function electionWords(records: readonly TraceRecord[], { regions }: Frame): string | null {
  const changes = records.flatMap(({ event }) => (event.kind === 'raft.role-changed' ? event : []));
  const [most] = upstreamRegions(regions)
    .map(({ id }) => {
      const regionChanges = changes.filter(({ region }) => region === id);
      const wins = regionChanges.filter(({ role }) => role === 'leader');
      const [first] = wins;
      const lastTerm = wins.at(-1)?.term ?? 0;
      const terms = new Set(regionChanges.flatMap(({ role, term }) => (role === 'candidate' ? term : [])));
      const failedTerms = [...terms].filter(
        (term) => term > (first?.term ?? Infinity) && !wins.some((win) => win.term === term),
      );
      return { id, wins, lastTerm, failed: failedTerms.length };
    })
    .sort((a, b) => b.lastTerm - a.lastTerm || a.id - b.id);
  if (most === undefined || most.wins.length === 0) return null;
  return say.result.leaders(most.id, most.wins, most.failed);
}

function pdWords(records: readonly TraceRecord[]): string | null {
  const leaders = records.flatMap(({ event }) =>
    event.kind === 'pd.elected' && event.cluster === 'upstream' ? event.pd : [],
  );
  return leaders.length < 2 ? null : say.result.pdLeaders(leaders);
}
