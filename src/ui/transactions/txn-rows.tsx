import { X } from 'lucide-react';
import { txnHasId } from '../../model/txn-timeline.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { refTo } from '../base/refs.ts';
import type { StageRenderState, TxnRenderState } from '../stage/render-state.ts';
import { rectStyle, StageButton } from '../stage/stage-button.tsx';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { usePage } from '../state/context.ts';
import { txnStripContentOf } from '../state/txn-strip.ts';
import { sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { colourOfTxn, titleOfTxn } from '../subjects/transactions.ts';
import { Button } from '../widgets/controls.tsx';
import { AccountBalances } from './account-balances.tsx';
import { LockLegend } from './lock-icon.tsx';
import { LockMarks } from './lock-marks.tsx';
import { TxnRowsInCaptureLanes } from './rows-in-captures.tsx';
import { TxnSummary, DownstreamTxnTiles, TxnStepsStrip } from './steps-strip.tsx';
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
