import type { SimTime } from '../../model/time.ts';
import type { TxnReplication, TxnTimeline } from '../../model/txn-timeline.ts';
import { firstTrueKey } from '../base/first-true.ts';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { usePage } from '../state/context.ts';
import { sqlTargetsShownForTxn } from '../state/txn-strip.ts';
import { briefDuration } from '../strings/format.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { segmentsAfterCommit, txnStepsClientWaitsFor } from './segments.ts';
import type { TxnSegment } from './segments.ts';
import { TS_ZERO, formatShortTs } from '../../model/ts.ts';

/** Shows a transaction's mode, commit protocol, start ts and commit ts. */
export function TxnSummary({ timeline: { mode, end, startTs, commitTs } }: { timeline: TxnTimeline }) {
  const words = say.txn;
  const protocol = end?.is === 'committed' ? end.protocol : null;
  return (
    <>
      <small>
        {[words.modes[mode], ...(protocol === null ? [] : [words.protocols[protocol]])].join(', ')}
      </small>
      <dl>
        <dt>{words.strip.startTs}</dt>
        <dd className="num">{formatShortTs(startTs)}</dd>
        <dt>{words.strip.commitTs}</dt>
        <dd className="num">{formatShortTs(commitTs ?? TS_ZERO)}</dd>
      </dl>
    </>
  );
}

/**
 * Shows the steps of one transaction, from its start ts to the sink. Each step that has begun is a button that seeks to its end, or to its
 * start while it is running.
 */
export function TxnStepsStrip({
  timeline,
  frame,
  state: { cursor },
}: Pick<StageRowProps, 'frame' | 'state'> & { timeline: TxnTimeline }) {
  const words = say.txn.strip;
  const { end } = timeline;
  const awaitedSegments = txnStepsClientWaitsFor(
    timeline,
    frame.transactions?.open.find(({ startTs }) => startTs === timeline.startTs),
  );
  const after = segmentsAfterCommit(timeline, frame.changefeeds.length);
  const last = after.at(-1);
  const hasEnded = end !== null && end.is !== 'unknown';
  return (
    <div className="flex min-w-0">
      <div className="txn-group" data-side="before">
        <p>
          {hasEnded ? words.waited : words.waits}{' '}
          <b>{briefDuration(Math.max(0, (hasEnded ? end.at : cursor) - timeline.from))}</b>
        </p>
        <Segments segments={awaitedSegments} now={cursor} />
      </div>
      <div className="txn-end" data-end={end?.is}>
        <span>{words.ends[end?.is ?? 'committed']}</span>
      </div>
      <div className="txn-group" data-side="after">
        {last !== undefined && (
          <>
            <p>
              {end === null || after.every(({ to }) => to === null) ? (
                words.toCome
              ) : (
                <>
                  {words.after} <b>{briefDuration((last.to ?? cursor) - end.at)}</b>
                </>
              )}
            </p>
            <Segments segments={after} now={cursor} />
          </>
        )}
        {end?.is === 'aborted' && end.error !== null && <small>{tell(end.error, namesOf(frame))}</small>}
      </div>
    </div>
  );
}

function Segments({ segments, now }: { segments: readonly TxnSegment[]; now: SimTime }) {
  const { controller } = usePage();
  const durationUsOf = ({ from, to }: TxnSegment) => (from === null ? 0 : Math.max(0, (to ?? now) - from));
  const totalUs = Math.max(
    1,
    segments.reduce((sum, each) => sum + durationUsOf(each), 0),
  );
  return (
    <ol>
      {segments.map((each, i) => {
        const { is, name, where, from, to } = each;
        const isToScale = is !== 'commit' && is !== 'tide' && is !== 'sink';
        return (
          <li
            key={`${i} ${is}`}
            style={{ flexGrow: isToScale && from !== null ? (4 * durationUsOf(each)) / totalUs : 1 }}
          >
            <button
              type="button"
              title={`${name} · ${where}`}
              data-step={is}
              data-state={firstTrueKey({ ahead: from === null, running: to === null }, 'done')}
              disabled={from === null}
              onClick={() => controller.pauseAt(to ?? from ?? now)}
            >
              <i>{(to !== null || durationUsOf(each) > 0) && briefDuration(durationUsOf(each))}</i>{' '}
              <b>{name}</b> <small>{where}</small>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

/** For each target database, shows a tile for each downstream transaction that carried some of this transaction's rows. */
export function DownstreamTxnTiles({
  timeline: { copies, rows },
  frame,
}: Pick<StageRowProps, 'frame'> & { timeline: TxnTimeline }) {
  return sqlTargetsShownForTxn(frame, rows).map(({ changefeed, process }) => {
    const pieces: TxnReplication['pieces'] =
      copies.find((copy) => copy.changefeed === changefeed)?.pieces ?? [];
    const seenRows = Math.min(
      rows,
      pieces.reduce((sum, piece) => sum + piece.rows, 0),
    );
    return (
      <div
        key={changefeed}
        className="txn-pieces"
        data-pieces={pieces.length}
        data-partial={(seenRows > 0 && seenRows < rows) || undefined}
      >
        <b>{process}</b>
        <span aria-hidden="true">
          {pieces.map((piece, i) => (
            <i key={`${i} ${piece.at}`} style={{ width: `${(100 * piece.rows) / rows}%` }} />
          ))}
        </span>
        <small>
          {seenRows < rows ? say.txn.strip.seen(seenRows, rows) : say.txn.strip.pieces(pieces.length)}
        </small>
      </div>
    );
  });
}
