import type { Frame } from '../model/frame.ts';
import type { Inspection } from '../model/inspection.ts';
import type { Worded, WordedFrame, WrittenInspection } from '../model/page-api.ts';
import { english } from '../model/words/index.ts';
import { put, putChain } from '../model/words/statement.ts';
import type { AnyStatement } from '../model/words/statement.ts';
import { wordedInspection } from '../model/words/worded-inspection.ts';
import { formatAction } from '../scenario/actions/index.ts';
import type { Refused } from '../worker/protocol.ts';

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

export function writtenInspection(inspection: Inspection): WrittenInspection {
  const actions = inspection.actions.map((each) => ({
    ...each,
    impossible: each.impossible === null ? '' : put(each.impossible, english),
    command: formatAction(each.action),
  }));
  return { ...wordedInspection(inspection, english), actions };
}
