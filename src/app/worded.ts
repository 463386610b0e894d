import type {
  ChangefeedRow,
  FaultRow,
  Frame,
  Inspection,
  OfferedAction,
  PdRow,
  RegionRow,
  WorkloadRow,
} from '../model/frame.ts';
import { english } from '../model/words/index.ts';
import { put, putChain } from '../model/words/statement.ts';
import type { AnyStatement } from '../model/words/statement.ts';
import { wordedInspection } from '../model/words/worded-inspection.ts';
import { formatAction } from '../scenario/actions/index.ts';
import type { Refused } from '../worker/protocol.ts';
import type { SqlAnswer, StreamRow, ViewRow } from '../model/streaming/rows.ts';

/**
 * A frame as scripts know it: with English sentences, whatever the page speaks. Of a changefeed `heldBy` is the whole chain, and
 * `blame` has it link by link.
 */
export type WordedFrame = Omit<
  Frame,
  'regions' | 'changefeeds' | 'workloads' | 'faults' | 'pd' | 'streams'
> & {
  readonly streams: readonly (Omit<StreamRow, 'views' | 'answer'> & {
    readonly views: readonly (Omit<ViewRow, 'heldBy'> & { readonly heldBy: string })[];
    readonly answer: Worded<SqlAnswer> | null;
  })[];
  readonly regions: readonly (Omit<RegionRow, 'heldBy'> & { readonly heldBy: string })[];
  readonly changefeeds: readonly (Omit<ChangefeedRow, 'heldBy'> & {
    readonly heldBy: string;
    readonly blame: readonly string[];
  })[];
  readonly workloads: readonly Worded<WorkloadRow>[];
  readonly faults: readonly Worded<FaultRow>[];
  readonly pd: readonly (Omit<PdRow, 'operators'> & { readonly operators: readonly string[] })[];
};

type Worded<Row> = Omit<Row, 'says'> & { readonly words: string };

export function wordedFrame(frame: Frame): WordedFrame {
  return {
    ...frame,
    regions: frame.regions.map((row) => ({
      ...row,
      heldBy: row.heldBy === null ? '' : put(row.heldBy, english),
    })),
    changefeeds: frame.changefeeds.map((row) => ({
      ...row,
      heldBy: row.heldBy.length === 0 ? '' : `checkpoint ← ${putChain(row.heldBy, english)}`,
      blame: row.heldBy.map((each) => put(each, english)),
    })),
    workloads: frame.workloads.map(worded),
    faults: frame.faults.map(worded),
    streams: frame.streams.map((row) => ({
      ...row,
      views: row.views.map((view) => ({ ...view, heldBy: putChain(view.heldBy, english) })),
      answer: row.answer === null ? null : worded(row.answer),
    })),
    pd: frame.pd.map((row) => ({ ...row, operators: row.operators.map((each) => put(each, english)) })),
  };
}

function worded<Row extends { readonly says: AnyStatement }>({ says, ...row }: Row): Worded<Row> {
  return { ...row, words: put(says, english) };
}

export function wordedRefusal(error: Refused): string {
  return typeof error === 'string' ? error : put(error, english);
}

/** An inspection as scripts know it: what is offered is there as the text that `do` reads, too. */
export type WrittenInspection = Omit<Inspection<string>, 'actions'> & {
  readonly actions: readonly (Omit<OfferedAction, 'impossible'> & {
    /** '' when it can be done now, else why not. */
    readonly impossible: string;
    readonly command: string;
  })[];
};

export function writtenInspection(inspection: Inspection): WrittenInspection {
  const actions = inspection.actions.map((each) => ({
    ...each,
    impossible: each.impossible === null ? '' : put(each.impossible, english),
    command: formatAction(each.action),
  }));
  return { ...wordedInspection(inspection, english), actions };
}
