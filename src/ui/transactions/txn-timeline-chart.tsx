import { timeScale, timeTicks } from '../../axis/time.ts';
import type { SimTime } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { txnHasId } from '../../model/txn-timeline.ts';
import type { TxnTimeline } from '../../model/txn-timeline.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { refTo } from '../base/refs.ts';
import type { TxnRenderState } from '../stage/render-state.ts';
import { rectStyle, StageButton } from '../stage/stage-button.tsx';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { say, tell, namesOf } from '../strings/index.ts';
import { colourOfTxn, titleOfTxn } from '../subjects/transactions.ts';
import { firstFittingText, txnLabelWidth } from './text.ts';

const ROWS_MAX = 4;
const HEARTBEATS_MAX = 60;
const AXIS_PX = 22;
const LEAST_SPAN_US = 1_000_000;
const TICK_SPACING_PX = 84;

interface Phase {
  readonly is: 'locks' | 'wait' | 'hold' | 'delivery';
  readonly from: SimTime;
  readonly to: SimTime;
  /** Alternative labels for the phase, from the longest to the shortest. */
  readonly words: readonly string[];
}

/**
 * A timeline of up to `ROWS_MAX` named transactions: when each held pessimistic locks, waited, held the resolved ts back, and reached the
 * sink.
 */
export function TxnTimelineChart({
  box,
  txns,
  ...props
}: StageRowProps & { box: Rect; txns: TxnRenderState }) {
  const {
    layout,
    state: { cursor: now },
  } = props;
  const namedTimelines = txns.timelines.filter(({ name }) => name !== null);
  const rank = (timeline: TxnTimeline) =>
    Number(txnHasId(timeline, txns.followed)) * 2 + Number(timeline.end === null);
  const keptTimelines = namedTimelines.toSorted((a, b) => rank(a) - rank(b)).slice(-ROWS_MAX);
  const shownTimelines = namedTimelines.filter((timeline) => keptTimelines.includes(timeline));
  if (shownTimelines.length === 0) return <p className="txn-note">{say.txn.strip.none}</p>;
  const from = Math.min(...shownTimelines.map((timeline) => timeline.from));
  const until = Math.max(...shownTimelines.map((timeline) => lastMomentOf(timeline, now)));
  const [left, aheadW] = [
    layout.header.x - box.x + 8,
    layout.isCompact ? 22 : Math.max(112, 136 * layout.unit),
  ];
  const w = box.w - left - aheadW - 8;
  const scale = timeScale({ from, to: Math.max(until, from + LEAST_SPAN_US) }, { x: left, w });
  const xOf = (at: SimTime) => scale(Math.min(at, until));
  const ticks = timeTicks(scale, TICK_SPACING_PX).filter(({ at }) => at <= until);
  const rowH = Math.min(62, (box.h - AXIS_PX - 6) / shownTimelines.length);
  const tickAt = (at: SimTime) => rectStyle(rect(xOf(at), 8, 0, box.h - AXIS_PX - 8));
  return (
    <>
      {ticks.map(({ at, label }) => (
        <span key={at} aria-hidden="true" className="txn-tick num" style={tickAt(at)}>
          {(until < now || xOf(now) - xOf(at) > 38) && <small>{label}</small>}
        </span>
      ))}
      {shownTimelines.map((timeline, i) => (
        <Row
          key={timeline.name}
          {...props}
          txns={txns}
          timeline={timeline}
          xOf={xOf}
          left={left}
          box={rect(0, 6 + i * rowH, box.w - 8, rowH)}
        />
      ))}
      {until >= now && (
        <span aria-hidden="true" className="txn-tick" data-now="" style={tickAt(now)}>
          <small>{say.txn.line.now}</small>
        </span>
      )}
    </>
  );
}

function copiedAt({ copies }: TxnTimeline): SimTime | null {
  const done = copies.flatMap(({ doneAt }) => doneAt ?? []);
  return done.length > 0 && done.length === copies.length ? Math.max(...done) : null;
}

function lastMomentOf(timeline: TxnTimeline, now: SimTime): SimTime {
  const { end, hold, passedAt } = timeline;
  if (end === null || end.is === 'abandoned') return now;
  return Math.min(
    now,
    Math.max(end.at, hold === null ? 0 : (hold.to ?? now), copiedAt(timeline) ?? passedAt ?? 0),
  );
}

function phasesOf(timeline: TxnTimeline, all: readonly TxnTimeline[], now: SimTime): Phase[] {
  const words = say.txn.line;
  const { firstLockAt, hold, end, waits, rows } = timeline;
  const phases: Phase[] = [];
  if (firstLockAt !== null)
    phases.push({
      is: 'locks',
      from: firstLockAt,
      to: hold?.from ?? (end === null || end.is === 'abandoned' ? now : end.at),
      words: words.locks(rows),
    });
  for (const { from, to, holderTs } of waits) {
    const holder = all.find(({ startTs }) => startTs === holderTs) ?? {
      name: null,
      startTs: holderTs,
      says: null,
    };
    phases.push({
      is: 'wait',
      from,
      to: to ?? now,
      words: words.waits(say.txn.quoted(titleOfTxn(holder)), (to ?? now) - from),
    });
  }
  const copiedTime = copiedAt(timeline);
  if (end !== null && copiedTime !== null)
    phases.push({
      is: 'delivery',
      from: hold?.to ?? end.at,
      to: copiedTime,
      words: words.delivery(copiedTime - (hold?.to ?? end.at)),
    });
  if (hold !== null)
    phases.push({
      is: 'hold',
      from: hold.from,
      to: hold.to ?? now,
      words: words.holds((hold.to ?? now) - hold.from),
    });
  return phases.filter(({ from }) => from <= now);
}

/** Returns alternative labels for how a transaction ended, from the longest to the shortest; empty while it is open. */
function endWords({ end }: TxnTimeline): string[] {
  if (end === null) return [];
  const outcomeSign = { committed: '✓', aborted: '✕', unknown: '?', abandoned: '…' }[end.is];
  const error =
    end.is === 'aborted' && end.error !== null && end.error[0] !== 'failure.rolled-back'
      ? [tell(end.error, namesOf(null))]
      : [];
  return [...[...error, say.txn.strip.ends[end.is]].map((words) => `${outcomeSign} ${words}`), outcomeSign];
}

/**
 * Returns the time by which a phase's label must end. Waits and lost locks are drawn over the locking phase's bar, and would cover the
 * label.
 */
function clearUntil({ is, from, to }: Phase, { waits, lost }: TxnTimeline): SimTime {
  const overlays = [
    ...waits
      .map((wait) => ({ at: Math.max(from, wait.from), until: wait.to ?? to }))
      .filter(({ until }) => until > from),
    ...lost,
  ];
  return is === 'locks' ? Math.min(to, ...overlays.map(({ at }) => at)) : to;
}

function Row({
  timeline,
  box,
  left,
  xOf,
  txns,
  layout,
  frame,
  state: { cursor: now },
}: StageRowProps & {
  txns: TxnRenderState;
  timeline: TxnTimeline;
  box: Rect;
  left: number;
  xOf: (at: SimTime) => number;
}) {
  const { unit, isCompact } = layout;
  const words = say.txn.line;
  const isTall = box.h >= 50;
  const barH = Math.min(Math.max(20, 26 * unit), box.h - 8);
  const y = box.y + (box.h - barH) / 2 - (isTall ? 0 : 2);
  const phases = phasesOf(timeline, txns.timelines, now);
  const colour = `txn-${colourOfTxn(timeline.name, txns.names)}`;
  const right = xOf(lastMomentOf(timeline, now)) + 6;
  const endLabels = endWords(timeline);
  const rows =
    frame.transactions?.open.find(({ startTs }) => startTs === timeline.startTs && startTs !== TS_ZERO)
      ?.keys ?? timeline.rows;
  const text = [say.txn.rows(rows), ...phases.map((phase) => phase.words[0]), endLabels[0]]
    .filter(Boolean)
    .join('; ');
  const [heartbeat] = timeline.heartbeats;
  const isStillHolding = timeline.end === null && timeline.hold !== null && !isCompact;
  return (
    <>
      <StageButton
        target={refTo.txn(timeline)}
        name={say.txn.spoken(say.txn.state.of(titleOfTxn(timeline), text))}
        className={`txn-name ${colour}`}
        state={isTall ? 'tall' : undefined}
        hasActions={timeline.end === null}
        box={rect(4, box.y, left - 10, box.h)}
      >
        <b className="truncate max-w-full">{titleOfTxn(timeline)}</b>{' '}
        {(isTall || !isCompact) && <small>{say.txn.rows(rows)}</small>}
      </StageButton>
      <div aria-hidden="true" className={`txn-phases ${colour}`}>
        {phases.map((phase) => {
          const { is, from, to, words: choices } = phase;
          const bar = rect(xOf(from), y, Math.max(3, xOf(to) - xOf(from)), barH);
          return (
            <span
              className="flex overflow-hidden items-center"
              key={`${is} ${from}`}
              data-phase={is}
              title={choices[0]}
              style={rectStyle(bar)}
            >
              {firstFittingText(choices, xOf(clearUntil(phase, timeline)) - bar.x - 12, unit)}
            </span>
          );
        })}
        {timeline.heartbeats.slice(-HEARTBEATS_MAX).map((at) => (
          <i key={at} style={{ left: xOf(at) - 2, top: y + barH + (isTall ? 5 : 1) }} />
        ))}
        {isTall &&
          heartbeat !== undefined &&
          xOf(heartbeat) - left > txnLabelWidth(words.heartbeats, unit) - 8 &&
          timeline === txns.timelines.find(({ heartbeats }) => heartbeats.length > 0) && (
            <small style={{ left: xOf(heartbeat) - 6, top: y + barH, translate: '-100%' }}>
              {words.heartbeats}
            </small>
          )}
        {isTall &&
          !isCompact &&
          timeline.statements
            .filter(
              ({ at }, i, all) => xOf(all[i + 1]?.at ?? Infinity) - xOf(at) > 50 || i === all.length - 1,
            )
            .map(({ at, is }) => (
              <small key={`${at} ${is}`} className="num" style={{ left: xOf(at) + 2, top: y - 14 }}>
                {is.toUpperCase()}
              </small>
            ))}
        {timeline.lost.slice(0, 1).map(({ at }) => (
          <b key={at} data-lost="" style={{ left: xOf(at), top: y - 3, height: barH + 6 }}>
            {right - xOf(at) > 80 && <span>{words.lost}</span>}
          </b>
        ))}
        <p style={rectStyle(rect(right, y, box.w - right, barH))} data-end={timeline.end?.is}>
          {isStillHolding
            ? words.ahead
                .slice(0, frame.changefeeds.length > 0 ? 3 : 1)
                .map((name) => <em key={name}>{name}</em>)
            : firstFittingText(endLabels, box.w - right, unit)}
        </p>
      </div>
    </>
  );
}
