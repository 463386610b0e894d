import { centre, clamp, rect } from '../base/geometry.ts';
import { refTo } from '../base/refs.ts';
import type { TxnRenderState } from '../stage/render-state.ts';
import { rectStyle, StageButton } from '../stage/stage-button.tsx';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { say } from '../strings/index.ts';
import { titleOfDrawnTxn } from '../subjects/transactions.ts';
import { LockIcon } from './lock-icon.tsx';
import { layoutLocks } from './layout-locks.ts';
import type { LockMark } from './layout-locks.ts';
import { layoutTxnPills } from './layout-pills.ts';
import type { TxnPill } from './layout-pills.ts';
import { layoutLockWaitArrows } from './layout-waits.ts';
import type { LockWaitArrow } from './layout-waits.ts';
import { countPrewritten, rowName } from './text.ts';

/** A transaction with more lock marks on leaders than this gets a connecting line only to its primary lock. */
const THREADS_MAX = 4;

/** Draws the locks in their replicas' cells, a label for each transaction in the client's row, and an arrow for each lock wait. */
export function LockMarks({ txns: { drawn }, ...props }: StageRowProps & { txns: TxnRenderState }) {
  const { layout, axis, frame, state, lit } = props;
  if (drawn.length === 0 || layout.bands.length === 0) return null;
  const marks = layoutLocks(drawn, frame, layout, axis);
  const pills = layoutTxnPills(drawn, marks, layout, axis, state.cursor);
  return (
    <>
      <svg className="txn-lines" aria-hidden="true">
        {pills.map((pill) => (
          <g key={pill.txn.startTs} className={`txn-${pill.txn.colour}`}>
            <path className="txn-thread" d={threadsOf(pill, marks, layout.header.y + layout.header.h)} />
          </g>
        ))}
        {layoutLockWaitArrows(pills, drawn, marks, props).map((arrow) => (
          <Wait key={arrow.txn.startTs} {...arrow} />
        ))}
      </svg>
      {marks.map((mark) => (
        <Lock
          key={`${mark.txn.startTs} ${mark.row.store} ${mark.row.region} ${mark.bar === null ? mark.row.firstKey : mark.row.kind}`}
          mark={mark}
        />
      ))}
      {pills.map(({ txn, box, words, spoken }) => (
        <StageButton
          key={txn.startTs}
          target={refTo.txn(txn)}
          name={say.txn.spoken(spoken)}
          description={words === spoken ? undefined : spoken}
          className={`txn-pill txn-${txn.colour}`}
          state={countPrewritten(txn.leaderLocks) > 0 ? 'solid' : 'hollow'}
          isLit={lit.has(refTo.txn(txn))}
          hasActions={txn.name !== null}
          box={box}
        >
          {words}
        </StageButton>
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
    say.txn.quoted(titleOfDrawnTxn(txn)),
    row.store,
    isPrimary,
  );
  const clickTarget = {
    target: refTo.txn(txn),
    name,
    description: name,
    state: row.kind,
    hasActions: txn.name !== null,
  };
  return (
    <>
      {bar !== null && (
        <StageButton
          {...clickTarget}
          className={`txn-bar txn-${txn.colour}`}
          box={rect(bar[0], y - 0.55 * radius, Math.max(4, bar[1] - bar[0]), 1.1 * radius)}
        />
      )}
      {x !== null && (
        <StageButton
          {...clickTarget}
          className={`txn-lock txn-${txn.colour}`}
          box={rect(x - radius, y - radius, 2 * radius, 2 * radius)}
        >
          <LockIcon kind={row.kind} isPrimary={isPrimary} />
        </StageButton>
      )}
      {label !== null && (
        <span
          aria-hidden="true"
          className="txn-row-name"
          data-on-leader={isOnLeader || undefined}
          style={rectStyle(rect(label.x, y - 8, label.w, 16))}
        >
          {label.words}
        </span>
      )}
    </>
  );
}

/** Returns the SVG path of the lines from a transaction's label down to its locks on leaders. The lines are vertical below `bendY`. */
function threadsOf({ txn, box }: TxnPill, marks: readonly LockMark[], bendY: number): string {
  const txnMarks = marks.filter((mark) => mark.txn === txn && mark.isOnLeader);
  return txnMarks
    .flatMap(({ x, y, radius, isPrimary }) =>
      x !== null && (isPrimary || txnMarks.length <= THREADS_MAX)
        ? `M${clamp(x, box.x + 10, box.x + box.w - 10)} ${box.y + box.h}L${x} ${bendY}V${y - radius}`
        : [],
    )
    .join('');
}

function Wait({ txn, isDeadlock, path, tip, angle, words, label }: LockWaitArrow) {
  return (
    <g className={`txn-wait txn-${txn.colour}`} data-wait={isDeadlock ? 'deadlock' : ''}>
      <path d={path} className="txn-halo" />
      <path d={path} />
      <path
        d="M0 0l-10-5v10z"
        className="txn-head"
        transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`}
      />
      {label !== null && (
        <>
          <rect x={label.x} y={label.y} width={label.w} height={label.h} rx={9} />
          <text {...centre(label)}>{words}</text>
        </>
      )}
    </g>
  );
}
