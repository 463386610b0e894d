import { txnHasId } from '../../model/txn-timeline.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { followedTxnRowsInSpan, drawnSpansOfCapture } from '../stage/capture-rows.tsx';
import { spanExtentOf } from '../stage/render-state.ts';
import type { TxnRenderState } from '../stage/render-state.ts';
import { rectStyle } from '../stage/stage-button.tsx';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { say } from '../strings/index.ts';
import { colourOfTxn } from '../subjects/transactions.ts';
import { firstFittingText } from './text.ts';

const DOT_PX = 9;

/** Draws the followed transaction's rows as dots in their captures' lanes. A dot is hollow while only the prewrite has arrived. */
export function TxnRowsInCaptureLanes(props: StageRowProps & { txns: TxnRenderState }) {
  const { layout, frame, txns } = props;
  const timeline = txns.timelines.find((each) => txnHasId(each, txns.followed));
  if (timeline === undefined || txns.carried.length === 0) return null;
  return layout.lanes.flatMap((lane, i) => {
    const capture = frame.captures[i];
    return (capture === undefined ? [] : drawnSpansOfCapture(props, capture)).map((own) => {
      const rows = followedTxnRowsInSpan(props, own);
      if (rows.length === 0) return null;
      const isCommitted = rows.every((row) => row.isCommitted);
      const labelChoices = say.txn.way[isCommitted ? 'committed' : 'prewritten'](rows.length, timeline.rows);
      const note = noteAmong(rows, spanExtentOf(own.span, props), labelChoices, lane, layout.unit);
      return (
        <div
          key={`${i} ${own.span.span}`}
          className={`txn-carried txn-${colourOfTxn(timeline.name, txns.names)}`}
        >
          {rows.map(({ x, isCommitted: isSolid }) => (
            <i
              key={x}
              data-solid={isSolid || undefined}
              style={rectStyle(rect(x - DOT_PX / 2, lane.y + (lane.h - DOT_PX) / 2, DOT_PX, DOT_PX))}
            />
          ))}
          {note !== undefined && lane.h >= 16 && <span style={rectStyle(note.box)}>{note.words}</span>}
        </div>
      );
    });
  });
}

/** Returns the longest of `choices` that fits in a lane, with its box: between two rows' dots if possible, or else beside the dots. */
function noteAmong(
  rows: TxnRenderState['carried'],
  [from, to]: readonly [number, number],
  choices: readonly string[],
  lane: Rect,
  unit: number,
) {
  const edges = [from, ...rows.map(({ x }) => x), to];
  const gaps = edges.slice(1).map((end, i) => {
    const start = edges[i] ?? from;
    return { ...lane, x: start + DOT_PX, w: end - start - 2 * DOT_PX };
  });
  const gapsByPreference = [...gaps.slice(1), ...gaps.slice(0, 1)];
  return choices.flatMap((words) =>
    gapsByPreference
      .filter(({ w }) => firstFittingText([words], w, unit) !== '')
      .map((box) => ({ words, box })),
  )[0];
}
