import { clamp, rect } from '../base/geometry.ts';
import type { Point } from '../base/geometry.ts';
import { refTo } from '../base/refs.ts';
import type { TxnScene } from '../stage/scene.ts';
import { place, Spot } from '../stage/spot.tsx';
import type { RowProps } from '../stage/spot.tsx';
import { say } from '../strings/index.ts';
import { titleOfDrawn } from '../subjects/transactions.ts';
import type { DrawnTxn } from '../subjects/transactions.ts';
import { Glyph } from './glyph.tsx';
import { layoutLocks, pointOfLock } from './layout-locks.ts';
import type { LockMark } from './layout-locks.ts';
import { layoutPills } from './layout-pills.ts';
import type { TxnPill } from './layout-pills.ts';
import { prewrittenIn, rowName, widthOfWords } from './words.ts';

/** A transaction with more locks has a thread only to its primary. */
const THREADS_MAX = 4;

/** Locks in their cells, their owners in the client's row, and an arrow for each wait. */
export function LockMarks({ txns: { drawn }, ...props }: RowProps & { txns: TxnScene }) {
  const { layout, axis, frame, state, lit } = props;
  if (drawn.length === 0 || layout.bands.length === 0) return null;
  const marks = layoutLocks(drawn, frame, layout, axis);
  const pills = layoutPills(drawn, marks, layout, axis, state.cursor);
  return (
    <>
      <svg className="txn-lines" aria-hidden="true">
        {pills.map((pill) => (
          <g key={pill.txn.startTs} className={`txn-${pill.txn.colour}`}>
            <path className="txn-thread" d={threadsOf(pill, marks, layout.header.y + layout.header.h)} />
            <Wait pill={pill} drawn={drawn} marks={marks} {...props} />
          </g>
        ))}
      </svg>
      {marks.map((mark) => (
        <Lock
          key={`${mark.txn.startTs} ${mark.row.store} ${mark.row.region} ${mark.bar === null ? mark.row.firstKey : mark.row.kind}`}
          mark={mark}
        />
      ))}
      {pills.map(({ txn, box, words, spoken }) => (
        <Spot
          key={txn.startTs}
          target={refTo.txn(txn)}
          name={say.txn.spoken(spoken)}
          description={words === spoken ? undefined : spoken}
          className={`txn-pill txn-${txn.colour}`}
          state={prewrittenIn(txn.leaderLocks) > 0 ? 'solid' : 'hollow'}
          isLit={lit.has(refTo.txn(txn))}
          hasActions={txn.name !== null}
          box={box}
        >
          {words}
        </Spot>
      ))}
    </>
  );
}

function Lock({ mark: { txn, row, x, y, radius, bar, label, isPrimary, isOnLeader } }: { mark: LockMark }) {
  const words = say.txn.lock;
  const rows = bar === null ? rowName(row.firstKey) : say.txn.rows(row.count);
  const name = words.spoken(
    words.kinds[row.kind],
    rows,
    say.txn.quoted(titleOfDrawn(txn)),
    row.store,
    isPrimary,
  );
  const spot = {
    target: refTo.txn(txn),
    name,
    description: name,
    state: row.kind,
    hasActions: txn.name !== null,
  };
  return (
    <>
      {bar !== null && (
        <Spot
          {...spot}
          className={`txn-bar txn-${txn.colour}`}
          box={rect(bar[0], y - 0.55 * radius, Math.max(4, bar[1] - bar[0]), 1.1 * radius)}
        />
      )}
      {x !== null && (
        <Spot
          {...spot}
          className={`txn-lock txn-${txn.colour}`}
          box={rect(x - radius, y - radius, 2 * radius, 2 * radius)}
        >
          <Glyph kind={row.kind} isPrimary={isPrimary} />
        </Spot>
      )}
      {label !== null && (
        <span
          aria-hidden="true"
          className="txn-row-name"
          data-on-leader={isOnLeader || undefined}
          style={place(rect(label.x, y - 8, label.w, 16))}
        >
          {label.words}
        </span>
      )}
    </>
  );
}

/** From a pill down to each of its padlocks on a leader. They run straight from `bendY` on. */
function threadsOf({ txn, box }: TxnPill, marks: readonly LockMark[], bendY: number): string {
  const own = marks.filter((mark) => mark.txn === txn && mark.isOnLeader);
  return own
    .flatMap(({ x, y, radius, isPrimary }) =>
      x !== null && (isPrimary || own.length <= THREADS_MAX)
        ? `M${clamp(x, box.x + 10, box.x + box.w - 10)} ${box.y + box.h}L${x} ${bendY}V${y - radius}`
        : [],
    )
    .join('');
}

/** From the waiter's own lock, or else its pill, to the lock that it wants. Every arrow bends to its left, so a cycle is a ring. */
function Wait({
  pill: { txn, box },
  drawn,
  marks,
  axis,
  layout,
}: Pick<RowProps, 'axis' | 'layout'> & {
  pill: TxnPill;
  drawn: readonly DrawnTxn[];
  marks: readonly LockMark[];
}) {
  const { wait } = txn;
  const holder = drawn.find(({ startTs }) => startTs === wait?.holderTs);
  const goal = wait === undefined || holder === undefined ? null : pointOfLock(wait.key, holder, marks, axis);
  if (wait === undefined || holder === undefined || goal === null) return null;
  const own = marks.find((mark) => mark.txn === txn && mark.isOnLeader && mark.x !== null);
  const start = own === undefined ? { x: box.x + box.w / 2, y: box.y + box.h } : { x: own.x ?? 0, y: own.y };
  const length = Math.hypot(goal.x - start.x, goal.y - start.y) || 1;
  const isMutual = holder.wait?.holderTs === txn.startTs;
  const bend =
    own === undefined ? 0 : (isMutual ? clamp(0.4 * length, 50, 90) : clamp(0.22 * length, 26, 56)) / length;
  const control = {
    x: (start.x + goal.x) / 2 + (goal.y - start.y) * bend,
    y: (start.y + goal.y) / 2 - (goal.x - start.x) * bend,
  };
  const [from, tip, to] = [
    towards(start, control, own?.radius ?? 0),
    towards(goal, control, goal.radius + 1),
    towards(goal, control, goal.radius + 9),
  ];
  const angle = (Math.atan2(tip.y - to.y, tip.x - to.x) * 180) / Math.PI;
  const path = `M${from.x} ${from.y}Q${control.x} ${control.y} ${to.x} ${to.y}`;
  const words = wait.isDeadlock
    ? say.txn.lock.deadlock
    : say.txn.lock.waitsFor(say.txn.quoted(titleOfDrawn(holder)));
  const w = widthOfWords(words, layout.unit) + 10;
  const middle = { x: (from.x + 2 * control.x + to.x) / 4, y: (from.y + 2 * control.y + to.y) / 4 };
  return (
    <g className="txn-wait" data-wait={wait.isDeadlock ? 'deadlock' : ''}>
      <path d={path} className="txn-halo" />
      <path d={path} />
      <path
        d="M0 0l-10-5v10z"
        className="txn-head"
        transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`}
      />
      {own !== undefined && Math.abs(goal.x - start.x) > w + 44 && (
        <>
          <rect x={middle.x - w / 2} y={middle.y - 9} width={w} height={18} rx={9} />
          <text x={middle.x} y={middle.y}>
            {words}
          </text>
        </>
      )}
    </g>
  );
}

function towards(from: Point, to: Point, distance: number): Point {
  const share = distance / (Math.hypot(to.x - from.x, to.y - from.y) || 1);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}
