import { clamp, inflateRect, rect } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { say } from '../strings/index.ts';
import { titleOfDrawnTxn } from '../subjects/transactions.ts';
import type { DrawnTxn } from '../subjects/transactions.ts';
import { pointOfLock } from './layout-locks.ts';
import type { LockMark } from './layout-locks.ts';
import type { TxnPill } from './layout-pills.ts';
import { txnLabelWidth } from './text.ts';
import { LabelPlacer } from '../base/place-labels.ts';

export interface LockWaitArrow {
  readonly txn: DrawnTxn;
  readonly isDeadlock: boolean;
  readonly path: string;
  readonly tip: Point;
  /** The direction of the arrowhead, in degrees. */
  readonly angle: number;
  readonly words: string;
  /** The box of the arrow's label; null if the label has no room. */
  readonly label: Rect | null;
}

type Stage = Pick<StageRowProps, 'axis' | 'layout'>;

/** Returns an arrow for each transaction that waits for a drawn lock. Its label stands between two rows, if it has room there. */
export function layoutLockWaitArrows(
  pills: readonly TxnPill[],
  drawn: readonly DrawnTxn[],
  marks: readonly LockMark[],
  stage: Stage,
): LockWaitArrow[] {
  const padlocks = marks.flatMap(({ x, y, radius }) =>
    x === null ? [] : inflateRect(rect(x, y, 0, 0), radius),
  );
  const { header, bands } = stage.layout;
  const cellTexts = bands.flatMap(({ lines }) =>
    lines.map(({ y, h }) => ({ ...header, y: y + h / 2 - 6, h: 12 })),
  );
  const placer = new LabelPlacer([...padlocks, ...cellTexts, header]);
  return pills
    .flatMap((pill) => arrowOf(pill, drawn, marks, stage, placer) ?? [])
    // Arrows without a label are drawn first, so that they pass under the labels.
    .sort((a, b) => Number(a.label !== null) - Number(b.label !== null));
}

/**
 * Returns the arrow from a waiting transaction's own lock, or else its label, to the lock that it wants; null if no such lock is drawn. An
 * arrow from a lock bends to its left, so a deadlock forms a ring.
 */
function arrowOf(
  { txn, box }: TxnPill,
  drawn: readonly DrawnTxn[],
  marks: readonly LockMark[],
  { axis, layout }: Stage,
  placer: LabelPlacer,
): LockWaitArrow | null {
  const { wait } = txn;
  const holder = drawn.find(({ startTs }) => startTs === wait?.holderTs);
  const holderLockPoint =
    wait === undefined || holder === undefined ? null : pointOfLock(wait.key, holder, marks, axis);
  if (wait === undefined || holder === undefined || holderLockPoint === null) return null;
  const waiterMark = marks.find((mark) => mark.txn === txn && mark.isOnLeader && mark.x !== null);
  const start =
    waiterMark === undefined
      ? { x: box.x + box.w / 2, y: box.y + box.h }
      : { x: waiterMark.x ?? 0, y: waiterMark.y };
  const length = Math.hypot(holderLockPoint.x - start.x, holderLockPoint.y - start.y) || 1;
  const isMutualWait = holder.wait?.holderTs === txn.startTs;
  const bend =
    waiterMark === undefined
      ? 0
      : (isMutualWait ? clamp(0.4 * length, 50, 90) : clamp(0.22 * length, 26, 56)) / length;
  const controlPoint = {
    x: (start.x + holderLockPoint.x) / 2 + (holderLockPoint.y - start.y) * bend,
    y: (start.y + holderLockPoint.y) / 2 - (holderLockPoint.x - start.x) * bend,
  };
  const [from, tip, to] = [
    towards(start, controlPoint, waiterMark?.radius ?? 0),
    towards(holderLockPoint, controlPoint, holderLockPoint.radius + 1),
    towards(holderLockPoint, controlPoint, holderLockPoint.radius + 9),
  ];
  const angle = (Math.atan2(tip.y - to.y, tip.x - to.x) * 180) / Math.PI;
  const path = `M${from.x} ${from.y}Q${controlPoint.x} ${controlPoint.y} ${to.x} ${to.y}`;
  const words = wait.isDeadlock
    ? say.txn.lock.deadlock
    : say.txn.lock.waitsFor(say.txn.quoted(titleOfDrawnTxn(holder)));
  const w = txnLabelWidth(words, layout.unit) + 10;
  const middle = { x: (from.x + 2 * controlPoint.x + to.x) / 4, y: (from.y + 2 * controlPoint.y + to.y) / 4 };
  const hasRoom = waiterMark !== undefined && Math.abs(holderLockPoint.x - start.x) > w + 44;
  const ys = layout.bands
    .flatMap(({ lines }) => lines.map(({ y, h }) => y + h + 1))
    .slice(0, -1)
    .filter((y) => Math.abs(y - middle.y) < 36)
    .sort((a, b) => Math.abs(a - middle.y) - Math.abs(b - middle.y));
  const boxesOf = () => (hasRoom ? ys.map((y) => rect(middle.x - w / 2, y - 8, w, 16)) : []);
  const label =
    placer.place({ texts: [words], boxesOf, bounds: { ...layout.header, h: layout.height } })?.box ?? null;
  return { txn, isDeadlock: wait.isDeadlock, path, tip, angle, words, label };
}

function towards(from: Point, to: Point, distance: number): Point {
  const share = distance / (Math.hypot(to.x - from.x, to.y - from.y) || 1);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}
