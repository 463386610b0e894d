import { X } from 'lucide-react';
import { useMemo } from 'react';
import { txnHasId } from '../../model/txn-timeline.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { refTo } from '../base/refs.ts';
import { followedTxnRowsInSpan, drawnSpansOfCapture } from '../stage/capture-rows.tsx';
import { spanExtentOf } from '../stage/render-state.ts';
import type { StageRenderState, TxnRenderState } from '../stage/render-state.ts';
import { rectStyle, StageButton } from '../stage/stage-button.tsx';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { usePage } from '../state/context.ts';
import { txnStripContentOf } from '../state/txn-strip.ts';
import { sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { accountNumber } from '../subjects/accounts.ts';
import { pictureDataAt } from '../subjects/picture.ts';
import { colourOfTxn, titleOfTxn } from '../subjects/transactions.ts';
import { Button } from '../widgets/controls.tsx';
import { LockLegend } from './lock-icon.tsx';
import { LockMarks } from './lock-marks.tsx';
import { TxnSummary, DownstreamTxnTiles, TxnStepsStrip } from './steps-strip.tsx';
import { firstFittingText } from './text.ts';
import { TxnTimelineChart } from './txn-timeline-chart.tsx';
import './transactions.css';

/**
 * The height of the short legend of lock icons. It is at the bottom of the transaction strip on a phone, and below the chart in a short
 * window.
 */
const LEGEND_PX = 20;

type Props = StageRowProps & { readonly txns: TxnRenderState };

/**
 * Renders everything that the cluster's drawing shows about transactions, except what is painted on the resolved-ts view (tide) and the
 * chart.
 */
export function TxnStageOverlays({ txns, ...rows }: StageRowProps) {
  if (txns === undefined || !rows.layout.hasPresent) return null;
  const props = { ...rows, txns };
  const { ledger, txnStrip, hasChart, hasLocks, isStacked, belowChart, lag } = props.layout;
  const isLow = hasChart && hasLocks && !isStacked && belowChart === null;
  return (
    <>
      <LockMarks {...props} />
      <TxnRowsInCaptureLanes {...props} />
      {ledger !== null && <AccountBalances {...props} box={ledger} />}
      {txnStrip !== null && <Strip {...props} box={txnStrip} />}
      {isLow && lag !== null && (
        <div className="stage-below" style={rectStyle({ ...lag, y: lag.y + lag.h + 6, h: LEGEND_PX })}>
          <LockLegend isShort />
        </div>
      )}
      {hasChart && <FollowLatest {...props} />}
    </>
  );
}

/** Returns the legend of the lock icons, or null if no lock is or will be drawn. */
export function lockLegendFor({ layout, txns }: StageRenderState) {
  return layout.hasLocks || txns?.drawn.length !== 0 ? <LockLegend /> : null;
}

function Strip({ box, ...props }: Props & { box: Rect }) {
  const { controller } = usePage();
  const { state, layout } = props;
  const strip = txnStripContentOf(state);
  const words = say.txn.strip;
  return (
    <fieldset className="txn-strip" aria-label={words.title} data-strip={strip?.is} style={rectStyle(box)}>
      {strip?.is === 'steps' ? (
        <Followed {...props} id={strip.txn} />
      ) : (
        <TxnTimelineChart {...props} box={{ ...box, h: box.h - (layout.isStacked ? LEGEND_PX : 0) }} />
      )}
      {layout.isStacked && <LockLegend isShort />}
      {state.followedTxn !== null && (
        <button
          type="button"
          className="txn-close"
          aria-label={words.stop}
          title={words.stop}
          onClick={() => controller.select(null)}
        >
          <X size={14} aria-hidden="true" />
        </button>
      )}
    </fieldset>
  );
}

function Followed({ id, ...props }: Props & { id: string }) {
  const { txns, layout, state } = props;
  const words = say.txn.strip;
  const timeline = txns.timelines.find((each) => txnHasId(each, id));
  const title = timeline === undefined ? id : titleOfTxn(timeline);
  const isPlanned = state.commands.some(
    (each) => each.do === 'txnBegin' && each.txn === id && each.at >= state.cursor,
  );
  const sideW = layout.header.x - 4;
  return (
    <div
      className={`txn-followed txn-${colourOfTxn(timeline?.name ?? id, txns.names)}`}
      style={{ gridTemplateColumns: layout.isCompact ? undefined : `${sideW}px minmax(0, 1fr)` }}
    >
      <div className="txn-facts">
        <StageButton
          target={refTo.txn(timeline ?? { name: id, startTs: 0 })}
          name={words.following(say.txn.quoted(title))}
          className="txn-title"
          hasActions={timeline?.end === null && timeline.name !== null}
          box={rect(0, 0, layout.isCompact ? 150 : sideW - 12, 24)}
        >
          {timeline?.name === null ? sentenceCase(title) : words.following(say.txn.quoted(title))}
        </StageButton>
        {timeline !== undefined && <TxnSummary timeline={timeline} />}
      </div>
      {timeline === undefined ? (
        <p className="txn-note">{isPlanned ? words.notYet : words.unknown}</p>
      ) : (
        <>
          <TxnStepsStrip {...props} timeline={timeline} />
          <DownstreamTxnTiles {...props} timeline={timeline} />
        </>
      )}
    </div>
  );
}

/**
 * A button that follows the latest committed transaction: the keyboard's alternative to clicking a dot in the chart. It is visible only
 * while focused.
 */
function FollowLatest({ state: { journal }, layout: { latency } }: Props) {
  const { controller } = usePage();
  const latestTxnWrite = journal?.writes.findLast(({ op, outcome }) => op === 'txn' && outcome === 'acked');
  return (
    latestTxnWrite !== undefined && (
      <Button
        className="txn-latest"
        style={{ left: latency.x + 6, top: latency.y + 28 }}
        onClick={() => void controller.selectTxnOf(latestTxnWrite)}
      >
        {say.txn.strip.latest}
      </Button>
    )
  );
}

/** Shows each bank account's balance below its key's position, and the sum of the balances. */
function AccountBalances({
  box,
  frame,
  state: { subjectRecords: records },
  axis,
  layout,
}: StageRowProps & { box: Rect }) {
  const picture = useMemo(() => pictureDataAt({ is: 'accounts' }, frame, records), [frame, records]);
  if (picture.is !== 'accounts' || picture.accounts.length === 0) return null;
  const { accounts, sum, right, cluster } = picture;
  const words = say.breaking;
  const total = cluster === 'upstream' ? words.together : words.inSecond;
  const xs = accounts.map(({ key }) => axis.xOfRow(key)).sort((a, b) => a - b);
  const w = Math.min(150, ...xs.slice(1).map((x, i) => x - (xs[i] ?? 0)));
  const maxBalance = Math.max(1, ...accounts.map(({ balance }) => balance));
  return (
    <div className="txn-ledger" style={rectStyle(box)} data-narrow={w < 19 || undefined}>
      <p
        className="flex h-full flex-col justify-center"
        data-wrong={(right !== null && sum !== right) || undefined}
        style={{ width: layout.header.x }}
      >
        <small>{total}</small> <b>{sum}</b>
      </p>
      <ol aria-label={say.txn.ledger.title}>
        {accounts.map(({ key, balance, pending, isPrimary = false }) => {
          const pendingText = pending === null ? '' : `${pending > 0 ? '+' : '−'}${Math.abs(pending)}`;
          return (
            <li
              className="absolute flex flex-col items-center"
              key={key}
              data-locked={pending !== null || undefined}
              style={rectStyle(rect(axis.xOfRow(key) - w / 2, 0, w, box.h))}
            >
              <span className="sr-only">{say.txn.ledger.spoken(accountNumber(key), balance)}</span>
              <b aria-hidden="true" className="num">
                {balance}
                {w >= 56 && pending !== null && (
                  <em> {w >= 150 ? words[isPrimary ? 'decides' : 'waitsFor'](pendingText) : pendingText}</em>
                )}
              </b>
              <i style={{ height: `${(Math.max(0, balance) / maxBalance) * 48}%` }} />
              <small aria-hidden="true">
                {w >= 150 ? say.txn.account(accountNumber(key)) : accountNumber(key)}
              </small>
            </li>
          );
        })}
      </ol>
    </div>
  );
}

const DOT_PX = 9;

/** Draws the followed transaction's rows as dots in their captures' lanes. A dot is hollow while only the prewrite has arrived. */
function TxnRowsInCaptureLanes(props: StageRowProps & { txns: TxnRenderState }) {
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
