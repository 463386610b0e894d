import type { RegionId } from '../../model/ids.ts';
import type { StoryDiagramId } from '../../model/picture.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import type { TraceFilter, TraceWindow } from '../../worker/protocol.ts';
import type { CommitHistoriesDiagramSubject } from './histories.ts';
import { traceKindsFor } from './trace-kinds.ts';

/** What a story's picture shows, with the parameters that the picture needs. */
export type StoryDiagramSubject =
  | { readonly is: Exclude<StoryDiagramId, 'clocks' | 'log' | 'histories' | 'copies' | 'accounts' | 'spans'> }
  /** The spans of a changefeed. With `isFenced`, the target refuses the writes of a span's former capture. */
  | { readonly is: 'spans'; readonly isFenced?: true }
  /** The picture of a bank's accounts. It shows the downstream cluster's accounts after a disaster, or always if `isDownstream` is set. */
  | { readonly is: 'accounts'; readonly isDownstream?: true }
  | CommitHistoriesDiagramSubject
  /** The keys upstream and their copies downstream. With `isCounted`, every key is put twice, and must end with its second value. */
  | { readonly is: 'copies'; readonly isCounted: boolean }
  /** The timestamp clocks, with the versions of `key`; a null `key` shows PD's grants instead. */
  | { readonly is: 'clocks'; readonly key: string | null }
  /** A Region's Raft log. `line` is the index of the entry that matters. */
  | { readonly is: 'log'; readonly region: RegionId; readonly line: number | null; readonly isAlone?: true };

/** The most records per trace query, limited because each query copies its records from the worker. */
const RECORD_LIMIT = 8_000;

export type TraceFetcher = (filter: TraceFilter) => Promise<TraceWindow>;

export function fetchRecordsForDiagram(
  subject: StoryDiagramSubject,
  before: SimTime,
  ask: TraceFetcher,
): Promise<readonly TraceRecord[]> {
  if (subject.is === 'histories') return apart(ask, before, traceKindsFor(subject));
  // The schema change picture needs message contents, to show which messages of a topic have a new column.
  const fetchTrace: TraceFetcher = subject.is === 'gate' ? (filter) => ask({ ...filter, cells: true }) : ask;
  return fetchTraceRecords(
    fetchTrace,
    before,
    traceKindsFor(subject),
    subject.is === 'log' ? subject.region : null,
  );
}

/** Fetches trace records, with a separate query for the first kind, so that it does not crowd out the rare kinds. */
async function apart(
  ask: TraceFetcher,
  before: SimTime,
  kinds: readonly TraceKind[],
): Promise<readonly TraceRecord[]> {
  const recordLists = await Promise.all(
    [kinds.slice(0, 1), kinds.slice(1)].map((some) => fetchTraceRecords(ask, before, some, null)),
  );
  return recordLists.flat().sort((a, b) => a.n - b.n);
}

/**
 * Fetches the newest trace records of these kinds, at most `RECORD_LIMIT` per query, in order. With a `region`, only that Region's records are
 * fetched, plus those of processes and clients.
 */
export async function fetchTraceRecords(
  ask: TraceFetcher,
  before: SimTime,
  kinds: readonly TraceKind[],
  region: RegionId | null,
): Promise<readonly TraceRecord[]> {
  const fetchKinds = async (wanted: readonly TraceKind[], of: RegionId | null) =>
    wanted.length === 0
      ? []
      : (await ask({ before, limit: RECORD_LIMIT, kinds: wanted, region: of, process: null, text: '' }))
          .records;
  if (region === null) return fetchKinds(kinds, null);
  // Process and client records belong to no Region, so fetch them separately.
  const isProcessEvent = (kind: TraceKind) => /^(process|client)\./.test(kind);
  const subjectRecords = await fetchKinds(
    kinds.filter((kind) => !isProcessEvent(kind)),
    region,
  );
  return [...subjectRecords, ...(await fetchKinds(kinds.filter(isProcessEvent), null))].sort(
    (a, b) => a.n - b.n,
  );
}
