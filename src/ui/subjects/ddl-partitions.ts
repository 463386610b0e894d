import type { CommittedDdlJob } from '../../model/catalogue.ts';
import { tableOfKey } from '../../model/record-key.ts';
import type { TraceEvent } from '../../model/trace.ts';

/** The number of messages kept on either side of the schema change. */
const SIDE_MAX = 8;
const PARTITIONS_MAX = 4;

/**
 * How a message carries a newly added column: `without` it or `with` it. `early`: with it, although the row is older than the column.
 * `null`: NULL in place of its default.
 */
export type MessageColumnState = 'without' | 'with' | 'early' | 'null';

/** One table's messages in each partition of a topic, before and after an ADD COLUMN. */
export interface PartitionsAroundDdl {
  readonly table: string;
  /** The added column's name; null before the first ADD COLUMN. */
  readonly column: string | null;
  readonly tapes: readonly {
    readonly before: readonly MessageColumnState[];
    readonly hasDdl: boolean;
    readonly after: readonly MessageColumnState[];
  }[];
}

/**
 * Returns the partitions' messages around the first ADD COLUMN that a message got wrong, or else around the newest one that rows have
 * followed.
 */
export function partitionsAroundAddColumn(
  count: number,
  jobs: readonly CommittedDdlJob[],
  usual: { readonly id: number; readonly name: string },
  events: readonly TraceEvent[],
): PartitionsAroundDdl {
  const addColumnJobs = jobs.filter(({ op }) => op === 'addColumn');
  const partitionsPerJob = addColumnJobs.map((job) => around(job, job.after ?? usual, count, events));
  const wrongPartitions = partitionsPerJob.find(({ tapes }) =>
    tapes.some(({ before, after }) => [...before, ...after].some(hasWrongColumnState)),
  );
  const latestArrival = partitionsPerJob.findLast(({ tapes }) => tapes.some(({ after }) => after.length > 0));
  return wrongPartitions ?? latestArrival ?? partitionsPerJob.at(-1) ?? around(null, usual, count, events);
}

export function hasWrongColumnState(message: MessageColumnState): boolean {
  return message === 'early' || message === 'null';
}

function around(
  job: CommittedDdlJob | null,
  table: { readonly id: number; readonly name: string },
  count: number,
  events: readonly TraceEvent[],
): PartitionsAroundDdl {
  const column = job?.column ?? null;
  const tapes = Array.from({ length: Math.min(count, PARTITIONS_MAX) }, () => ({
    before: [] as MessageColumnState[],
    after: [] as MessageColumnState[],
  }));
  let hasArrived = false;
  let isCanal = true;
  for (const event of events) {
    if (event.kind === 'ddl.applied' && event.version === job?.version) hasArrived = true;
    if (event.kind !== 'queue.appended') continue;
    // A message of Open Protocol is binary and holds several rows.
    isCanal = event.messageKeys[0] === '';
    for (const [i, key] of event.keys.entries()) {
      if (tableOfKey(key) !== table.id) continue;
      const text = isCanal ? (event.messageValues[i] ?? '') : event.messageValues.join();
      tapes[event.partition]?.[hasArrived ? 'after' : 'before'].push(kindOf(text, event.tss[i] ?? 0, job));
    }
  }
  return {
    table: table.name,
    column,
    tapes: tapes.map(({ before, after }, partition) => ({
      before: before.slice(-SIDE_MAX),
      hasDdl: hasArrived && (partition === 0 || !isCanal),
      after: after.slice(0, SIDE_MAX),
    })),
  };
}

/** Returns how a message about a row committed at `ts` includes the column that the DDL `job` adds. */
function kindOf(text: string, ts: number, job: CommittedDdlJob | null): MessageColumnState {
  const column = job?.column ?? null;
  if (job === null || column === null || !text.includes(`"${column}":`)) return 'without';
  if (ts <= job.ts) return 'early';
  const hasDefault = job.after?.columns.at(-1)?.default !== undefined;
  return hasDefault && text.includes(`"${column}":null`) ? 'null' : 'with';
}
