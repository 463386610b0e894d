import type { Frame } from '../model/frame.ts';
import type { Inspection } from '../model/inspection.ts';
import type { WithEnglishText, WordedFrame, WrittenInspection } from '../model/page-api.ts';
import { english } from '../model/words/index.ts';
import { formatStatement, formatCauseChain } from '../model/words/statement.ts';
import type { AnyStatement } from '../model/words/statement.ts';
import { formatInspection } from '../model/words/format-inspection.ts';
import { formatAction } from '../scenario/actions/index.ts';
import type { RefusalReason } from '../worker/protocol.ts';

export function frameInEnglish(frame: Frame): WordedFrame {
  return {
    ...frame,
    regions: frame.regions.map((row) => ({
      ...row,
      heldBy: row.heldBy === null ? '' : formatStatement(row.heldBy, english),
    })),
    changefeeds: frame.changefeeds.map((row) => ({
      ...row,
      heldBy: row.heldBy.length === 0 ? '' : `checkpoint ← ${formatCauseChain(row.heldBy, english)}`,
      blame: row.heldBy.map((each) => formatStatement(each, english)),
    })),
    workloads: frame.workloads.map(worded),
    faults: frame.faults.map(worded),
    streams: frame.streams.map((row) => ({
      ...row,
      views: row.views.map((view) => ({ ...view, heldBy: formatCauseChain(view.heldBy, english) })),
      answer: row.answer === null ? null : worded(row.answer),
    })),
    pd: frame.pd.map((row) => ({
      ...row,
      operators: row.operators.map((each) => formatStatement(each, english)),
    })),
  };
}

function worded<Row extends { readonly says: AnyStatement }>({ says, ...row }: Row): WithEnglishText<Row> {
  return { ...row, words: formatStatement(says, english) };
}

export function refusalInEnglish(error: RefusalReason): string {
  return typeof error === 'string' ? error : formatStatement(error, english);
}

export function inspectionInEnglish(inspection: Inspection): WrittenInspection {
  const actions = inspection.actions.map((each) => ({
    ...each,
    impossible: each.impossible === null ? '' : formatStatement(each.impossible, english),
    command: formatAction(each.action),
  }));
  return { ...formatInspection(inspection, english), actions };
}
