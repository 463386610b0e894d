import type { SimTime } from '../../model/time.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import type { KeyAxis } from '../stage/key-axis.ts';
import type { StageLayout } from '../stage/layout.ts';
import { say } from '../strings/index.ts';
import { titleOfDrawnTxn } from '../subjects/transactions.ts';
import type { DrawnTxn } from '../subjects/transactions.ts';
import type { LockMark } from './layout-locks.ts';
import { txnStateText, txnLabelWidth } from './text.ts';

const GAP_PX = 6;
/**
 * A transaction's label (pill) is widened over its locks only if it would overlap its neighbours by less than this. It then pushes them
 * aside.
 */
const OVERLAP_MAX_PX = 40;

export interface TxnPill {
  readonly txn: DrawnTxn;
  readonly box: Rect;
  readonly words: string;
  /** The transaction's name and state for screen readers, even if the visible label has room only for the name. */
  readonly spoken: string;
}

/** Places each transaction's label (pill) in the client's row, as near to its locks as the other labels allow. */
export function layoutTxnPills(
  drawn: readonly DrawnTxn[],
  marks: readonly LockMark[],
  { client, unit }: StageLayout,
  axis: KeyAxis,
  now: SimTime,
): TxnPill[] {
  const pills = drawn.map((txn) => {
    const txnMarks = marks.filter((mark) => mark.txn === txn);
    const leaderMarks = txnMarks.filter(({ isOnLeader }) => isOnLeader);
    const xs = (leaderMarks.length > 0 ? leaderMarks : txnMarks).flatMap(({ bar, x }) => bar ?? [x ?? 0]);
    const xWithoutLocks = txn.wait === undefined ? client.x : axis.xOfRow(txn.wait.key);
    const [from, to] = xs.length === 0 ? [xWithoutLocks, xWithoutLocks] : [Math.min(...xs), Math.max(...xs)];
    const ariaLabel = say.txn.state.of(titleOfDrawnTxn(txn), txnStateText(txn, now));
    return { txn, spoken: ariaLabel, words: ariaLabel, middle: (from + to) / 2, span: to - from + 24, w: 0 };
  });
  const widthOf = ({ words, w }: { words: string; w: number }) =>
    Math.max(w, txnLabelWidth(words, unit) + 14);
  const neededWidth = () => pills.reduce((sum, pill) => sum + widthOf(pill) + GAP_PX, -GAP_PX);
  for (const pill of pills.toSorted((a, b) => b.txn.colour - a.txn.colour))
    if (neededWidth() > client.w) pill.words = titleOfDrawnTxn(pill.txn);
  // Widen a transaction's label to span all its locks, if that does not crowd another label.
  for (const pill of pills) {
    const isClear = pills.every(
      (other) =>
        other === pill ||
        Math.abs(other.middle - pill.middle) > (pill.span + widthOf(other)) / 2 - OVERLAP_MAX_PX,
    );
    if (isClear && neededWidth() - widthOf(pill) + pill.span <= client.w) pill.w = pill.span;
  }
  const shrinkFactor = Math.min(1, client.w / neededWidth());
  let [left, rest] = [client.x, neededWidth() * shrinkFactor];
  return pills
    .sort((a, b) => a.middle - b.middle)
    .map(({ middle, txn, words, spoken, w: least }) => {
      const w = widthOf({ words, w: least }) * shrinkFactor;
      const x = Math.min(Math.max(left, middle - w / 2), client.x + client.w - rest);
      left = x + w + GAP_PX * shrinkFactor;
      rest -= w + GAP_PX * shrinkFactor;
      return { txn, words, spoken, box: rect(x, client.y + 1, w, client.h - 4) };
    });
}
