import type { RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import type { SubjectId } from '../../scenario/library/catalogue.ts';
import type { TraceFilter, TraceWindow } from '../../worker/protocol.ts';
import type { HistoriesSubject } from './histories.ts';
import { kindsFor } from './kinds.ts';

/** A subject, with what its picture must be told. */
export type Subject =
  | { readonly is: Exclude<SubjectId, 'clocks' | 'log' | 'histories' | 'copies' | 'accounts' | 'spans'> }
  /** `isFenced`: the target refuses the writes of a span's former capture. */
  | { readonly is: 'spans'; readonly isFenced?: true }
  /** Downstream's accounts are shown after a disaster, or with `isDownstream` throughout. */
  | { readonly is: 'accounts'; readonly isDownstream?: true }
  | HistoriesSubject
  /** `isCounted`: every key is put twice, and must end with its second value. */
  | { readonly is: 'copies'; readonly isCounted: boolean }
  /** `key`: the one whose versions are shown; null: any. */
  | { readonly is: 'clocks'; readonly key: string | null }
  /** `line`: the entry that matters. */
  | { readonly is: 'log'; readonly region: RegionId; readonly line: number | null; readonly isAlone?: true };

/** Each question copies its records from the worker, so there is a limit. */
const RECORDS = 8_000;

export type Ask = (filter: TraceFilter) => Promise<TraceWindow>;

export function recordsFor(subject: Subject, before: SimTime, ask: Ask): Promise<readonly TraceRecord[]> {
  if (subject.is === 'histories') return apart(ask, before, kindsFor(subject));
  // The gate shows which messages of a topic have a new column.
  const asking: Ask = subject.is === 'gate' ? (filter) => ask({ ...filter, cells: true }) : ask;
  return recordsOf(asking, before, kindsFor(subject), subject.is === 'log' ? subject.region : null);
}

/** The first kind is asked for by itself, so that it does not crowd out the rare ones. */
async function apart(
  ask: Ask,
  before: SimTime,
  kinds: readonly TraceKind[],
): Promise<readonly TraceRecord[]> {
  const both = await Promise.all(
    [kinds.slice(0, 1), kinds.slice(1)].map((some) => recordsOf(ask, before, some, null)),
  );
  return both.flat().sort((a, b) => a.n - b.n);
}

/** Records of these kinds, of one Region if it is named, in order. */
export async function recordsOf(
  ask: Ask,
  before: SimTime,
  kinds: readonly TraceKind[],
  region: RegionId | null,
): Promise<readonly TraceRecord[]> {
  const asked = async (wanted: readonly TraceKind[], of: RegionId | null) =>
    wanted.length === 0
      ? []
      : (await ask({ before, limit: RECORDS, kinds: wanted, region: of, process: null, text: '' })).records;
  if (region === null) return asked(kinds, null);
  // What happens to a process or a client belongs to no Region.
  const isProcess = (kind: TraceKind) => /^(process|client)\./.test(kind);
  const own = await asked(
    kinds.filter((kind) => !isProcess(kind)),
    region,
  );
  return [...own, ...(await asked(kinds.filter(isProcess), null))].sort((a, b) => a.n - b.n);
}
