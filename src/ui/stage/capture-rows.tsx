import { Fragment, useId } from 'react';
import { nameOfSpan } from '../../model/catalogue.ts';
import type { CaptureRow, CaptureSpanRow } from '../../model/frame.ts';
import { zoneCutFault } from '../base/cut-zones.ts';
import { changefeedDeliveryOf, changefeedLagUs } from '../base/lookup.ts';
import { refTo } from '../base/refs.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { serverName, processName } from '../base/server-name.ts';
import { firstTextThatFits, labelFont, textWidth } from '../base/text-width.ts';
import { lateBacklogOf } from '../base/sink-trouble.ts';
import { idleCaptureLabels } from './idle-capture.ts';
import { spanFont, subscriptionGapLabels, SubscriptionGapOverlay } from './subscription-gaps.tsx';
import { spanExtentOf } from './render-state.ts';
import { usePage } from '../state/context.ts';
import { isCourseLessonOpen } from '../state/lesson.ts';
import { formatAge } from '../strings/format.ts';
import { say, namesOf } from '../strings/index.ts';
import { rectStyle, StageButton } from './stage-button.tsx';
import type { StageRowProps } from './stage-button.tsx';
import { targetBarWords } from './target-bar-words.ts';
import { InlineRepairButton } from './inline-repair-button.tsx';

/** A lane for each capture with the spans that it copies, and below them the changefeed's target. */
export function CaptureRows(props: StageRowProps) {
  const { layout, frame } = props;
  return (
    <>
      {layout.lanes.map((lane, i) => {
        const capture = frame.captures[i];
        return (
          capture !== undefined && <Lane key={capture.process} {...props} lane={lane} capture={capture} />
        );
      })}
      {layout.target !== null && <Target {...props} box={layout.target} />}
    </>
  );
}

/** Returns a capture's label: its zone and its owner role. If both do not fit, only the role is kept. */
function zoneAndOffice(zone: string, office: string, room: number, unit: number): string {
  if (office === '') return zone;
  const zoneAndRole = `${zone} · ${office}`;
  return textWidth(zoneAndRole, labelFont(13.5, unit)) <= room ? zoneAndRole : office;
}

function Lane({ lane, capture, ...props }: StageRowProps & { lane: Rect; capture: CaptureRow }) {
  const { layout, frame, lit, previewed, axis } = props;
  const { process, health, owner } = capture;
  const showFeed = useShowFeed(layout);
  const words = say.story.stage;
  const ref = refTo.process(process);
  const name = serverName(process);
  const spans = drawnSpansOfCapture(props, capture);
  const pad = Math.min(3.5 * layout.unit, lane.h / 8);
  const left = layout.isCompact ? 4 : 12 * layout.unit;
  const nameW = Math.min(lane.x - left, Math.max(66, 82 * layout.unit));
  const tag = rect(left + nameW, lane.y + pad, 0, lane.h - 2 * pad);
  const zone = namesOf(frame).bareZone(capture.az);
  const isCutOff = zoneCutFault(frame.faults, capture.az) !== undefined;
  const canMend = health !== 'up' && frame.recovery === null;
  const repairAction = repairActionOf(capture);
  const ownerLabel = owner ? words.owner : '';
  const role = health === 'up' ? ownerLabel : words.health[health];
  return (
    <>
      <div className="stage-lane" style={rectStyle(lane)} />
      <StageButton
        target={ref}
        name={role === '' ? name : `${name}, ${role}`}
        className="stage-capture"
        hasActions
        description={zone}
        state={health}
        isLit={lit.has(ref) || isCutOff}
        isPreviewed={previewed?.about.includes(ref) === true}
        box={rect(left, lane.y, nameW, lane.h)}
        onChoose={showFeed}
      >
        {lane.h >= 11 && (
          <span className="truncate" title={name}>
            {name}
          </span>
        )}
      </StageButton>
      {health === 'up' && !layout.isCompact && lane.h >= 16 && (
        <small
          className="stage-label"
          data-plain=""
          data-lit={isCutOff || undefined}
          style={rectStyle({ ...lane, x: tag.x, w: lane.x - tag.x })}
        >
          <span className="truncate">
            {isCutOff ? words.cutOff : zoneAndOffice(zone, ownerLabel, lane.x - tag.x, layout.unit)}
          </span>
        </small>
      )}
      {spans.map((own, i) => {
        const { span, how, gaps } = own;
        const [from, to] = spanExtentOf(span, props);
        const { range, isSlowest, text } = spanLabelOf(props, own, owner && i === 0);
        const box = rect(from + 2, lane.y + pad, Math.max(6, to - from - 4), lane.h - 2 * pad);
        const hasWords = lane.h >= 16 && followedTxnRowsInSpan(props, own).length === 0;
        return (
          <Fragment key={span.span}>
            <StageButton
              target={ref}
              name={`${name}: ${words.span[how](range)}`}
              description={gaps[0] && subscriptionGapLabels(gaps[0])[0]}
              className="stage-span"
              hasActions
              state={how}
              isLit={isSlowest}
              onChoose={showFeed}
              isPreviewed={previewed?.about.includes(ref) === true}
              box={box}
            >
              {hasWords && gaps.length === 0 && text}
            </StageButton>
            {gaps.length > 0 && (
              <SubscriptionGapOverlay gaps={gaps} box={box} hasWords={hasWords} axis={axis} layout={layout} />
            )}
          </Fragment>
        );
      })}
      {spans.length === 0 && <IdleNote {...props} lane={lane} capture={capture} />}
      {canMend && lane.h >= 16 && (
        <InlineRepairButton
          target={ref}
          frame={frame}
          words={words[repairAction]}
          name={say.story.mend(words[repairAction], processName(process))}
          action={{ do: repairAction, process }}
          box={layout.isCompact ? { ...tag, x: lane.x } : tag}
        />
      )}
    </>
  );
}

export function repairActionOf({ health }: CaptureRow): 'restart' | 'resume' {
  return health === 'down' ? 'restart' : 'resume';
}

/** Returns the name of a span's keys, whether it is the slowest span, and the longest label (`text`) that fits into its bar. */
export function spanLabelOf(
  props: StageRowProps,
  { span, how }: ReturnType<typeof drawnSpansOfCapture>[number],
  isFirstOfOwner: boolean,
) {
  const { frame, layout } = props;
  const [from, to] = spanExtentOf(span, props);
  const range =
    nameOfSpan(frame.tables?.catalogue, span.span) ?? say.story.stage.range(span.startWords, span.endWords);
  const isSlowest = how === 'copies' && span.span === slowestSpanOf(props);
  const labels = spanLabels(how, range, isSlowest, isFirstOfOwner, layout);
  return { range, isSlowest, text: firstTextThatFits(labels, spanFont(layout.unit), to - from - 8) };
}

/** Returns a span's labels, the longest first. On a phone, the owner's first span carries the label "owner". */
function spanLabels(
  how: keyof typeof say.story.stage.span,
  range: string,
  isSlowest: boolean,
  isFirstOfOwner: boolean,
  { isCompact }: StageRowProps['layout'],
): string[] {
  const words = say.story.stage;
  if (isCompact && isFirstOfOwner && how === 'copies') return [words.owner, range];
  return [
    ...(isSlowest ? [words.slowestSpan(range), words.slowestSpanBrief(range)] : [words.span[how](range)]),
    range,
  ];
}

/** Returns the span whose checkpoint is the changefeed's, as its owner reports it; undefined if there is no other span to compare with. */
function slowestSpanOf({ frame, changefeed, state }: StageRowProps): string | undefined {
  const row = frame.changefeeds.find(({ id }) => id === changefeed);
  if (row === undefined || row.spans.length < 2 || isCourseLessonOpen(state)) return undefined;
  return row.slowestSpan;
}

/** Says why a capture's lane is empty. */
function IdleNote({
  lane,
  capture,
  frame,
  layout,
  changefeed,
}: StageRowProps & { lane: Rect; capture: CaptureRow }) {
  if (lane.h < 14 || zoneCutFault(frame.faults, capture.az) !== undefined) return null;
  const widthOf = (text: string) => textWidth(text, labelFont(13.5, layout.unit)) + 18;
  const text = idleCaptureLabels(frame, capture, changefeed).find((each) => widthOf(each) <= lane.w);
  if (text === undefined) return null;
  return (
    <small className="stage-idle" style={rectStyle({ ...lane, w: widthOf(text) })}>
      {text}
    </small>
  );
}

/**
 * Returns the click handler of a capture or its target, which switches the timestamp plot from the safe ts to the changefeed's resolved ts;
 * undefined unless the safe ts is shown.
 */
function useShowFeed({ showsReads }: StageRowProps['layout']): (() => void) | undefined {
  const { store } = usePage();
  return showsReads ? () => store.setState({ stageView: 'plain' }) : undefined;
}

/** The spans of the shown changefeed that a capture has or has just lost, each with what it is doing. */
export function drawnSpansOfCapture(props: StageRowProps, capture: CaptureRow) {
  const { frame, narrative, isMarked, changefeed } = props;
  const { process, health } = capture;
  const lost = (isMarked ? (narrative.highlights.lostSpans ?? []) : []).filter(
    (span) => span.changefeed === changefeed,
  );
  const ownSpans = health === 'down' ? [] : capture.spans.filter((span) => span.changefeed === changefeed);
  const isHeldElsewhere = ({ span }: CaptureSpanRow) =>
    frame.captures.some(
      (other) =>
        other.health !== 'down' &&
        other.spans.some(
          (each) => each.span === span && each.changefeed === changefeed && each.tableState === 'Replicating',
        ),
    );
  // Until its lease runs out, the owner believes that a dead capture has its spans.
  const orphanSpans = (frame.changefeeds.find(({ id }) => id === changefeed)?.spans ?? []).filter(
    ({ primary }) => health === 'down' && primary?.startsWith(`${process}#`),
  );
  // A drained capture shows a note instead of its former spans.
  const formerSpans = (capture.drained ? [] : lost).filter(
    (span) =>
      span.process === process && ![...ownSpans, ...orphanSpans].some((each) => each.span === span.span),
  );
  const stateOf = (span: CaptureSpanRow): keyof typeof say.story.stage.span => {
    if (span.tableState !== 'Replicating') return span.tableState.startsWith('Prepar') ? 'prepares' : 'stops';
    // A span with unsubscribed key ranges is not coloured as taken over, so that those ranges are easy to see.
    if (!span.gaps && lost.some((each) => each.span === span.span && each.process !== process))
      return 'tookOver';

    return span.isLate === true ? 'waits' : 'copies';
  };
  return [
    ...ownSpans.map((span) =>
      health === 'paused'
        ? { span, how: 'down' as const, gaps: [] }
        : { span, how: stateOf(span), gaps: span.gaps ?? [] },
    ),
    ...orphanSpans.map((span) => ({ span, how: 'down' as const, gaps: [] })),
    ...formerSpans.map((span) => ({
      span,
      how: isHeldElsewhere(span) ? ('had' as const) : ('down' as const),
      gaps: [],
    })),
  ];
}

/** Returns the followed transaction's rows in a span. The rows replace the span's label, unless the label reports trouble. */
export function followedTxnRowsInSpan(
  props: StageRowProps,
  { span, how }: ReturnType<typeof drawnSpansOfCapture>[number],
) {
  if (props.txns === undefined || how !== 'copies') return [];
  const [from, to] = spanExtentOf(span, props);
  return props.txns.carried.filter(({ x }) => x >= from && x < to);
}

/** The bar of the changefeed's target, with its lag. Tabs choose among several changefeeds. */
function Target({ box, ...props }: StageRowProps & { box: Rect }) {
  const { layout, frame, changefeed } = props;
  const showFeed = useShowFeed(layout);
  const { store } = usePage();
  const words = say.story.stage;
  const changefeedRow = frame.changefeeds.find(({ id }) => id === changefeed);
  const server = frame.targets.find((row) => row.changefeed === changefeed);
  const name =
    server?.process ?? (changefeedRow?.copiesBack === true ? words.firstCluster : words.secondCluster);
  const texts = targetBarWords(props, props.txns);
  const ref = server === undefined ? refTo.changefeed(changefeed ?? '') : refTo.process(server.process);
  const tabs = frame.changefeeds.length > 1 ? frame.changefeeds : [];
  const font = labelFont(12.5, layout.unit, 600, 12);
  const roomW = (layout.isCompact ? box.x + box.w : box.w) / 2;
  const namesW = tabs.reduce((sum, { id }) => sum + 26 + textWidth(id, font), 0);
  // Measure the changefeeds' tabs with a fixed lag, or they would move under the pointer as the lags change.
  const withLagsW = namesW + tabs.length * textWidth('00.0 s', font);
  const showsLags = withLagsW <= roomW;
  const tabsW = showsLags ? withLagsW : Math.min(roomW, namesW);
  const barId = useId();
  return (
    <>
      {!layout.isCompact && (
        <label
          htmlFor={barId}
          className="stage-label stage-client"
          style={rectStyle({ ...box, x: 0, w: box.x })}
        >
          <b className="truncate">{name}</b>
        </label>
      )}
      <StageButton
        target={ref}
        id={barId}
        name={`${name}: ${texts[0]}`}
        className="stage-target"
        hasActions
        state={server?.health ?? 'up'}
        box={
          layout.isCompact && tabs.length > 0
            ? { ...box, x: 0, w: box.x + box.w - tabsW }
            : { ...box, w: box.w - tabsW }
        }
        onChoose={showFeed}
      >
        <TargetText {...props} name={name} texts={texts} room={box.w - tabsW} />
      </StageButton>
      {tabs.length > 0 && (
        <fieldset
          className="switch stage-tabs"
          aria-label={words.changefeeds}
          style={rectStyle({ ...box, x: box.x + box.w - tabsW, w: tabsW })}
        >
          {tabs.map(({ id }) => {
            const lagUs = changefeedLagUs(frame, id);
            return (
              <button
                key={id}
                type="button"
                className="truncate"
                title={lagUs === null ? id : `${id}: ${words.behind(lagUs)}`}
                aria-pressed={id === changefeed}
                style={showsLags ? { flexBasis: textWidth(id, font) } : undefined}
                onClick={() => store.setState({ changefeed: id })}
              >
                {id}
                {showsLags && lagUs !== null && (
                  <span className="ml-[0.4em] font-normal tabular-nums" aria-hidden="true">
                    {formatAge(lagUs / 1_000)}
                  </span>
                )}
              </button>
            );
          })}
        </fieldset>
      )}
    </>
  );
}

/** The text of the target's bar, as far as it fits into `room`. On a phone, a backlog takes the place of the target's name. */
function TargetText({
  name,
  texts: [figure, meaning, more = ''],
  room,
  layout,
  frame,
  changefeed,
}: StageRowProps & { name: string; texts: ReturnType<typeof targetBarWords>; room: number }) {
  const fitsInBar = (text: string) =>
    textWidth(figure + text, labelFont(14.5, layout.unit, 600, 12)) + 30 < room;
  const backlog = lateBacklogOf(frame, changefeed);
  const brief = backlog === undefined ? '' : say.backlog.brief(backlog.changes, backlog.trend);
  if (layout.isCompact)
    return (
      <>
        {brief !== '' && fitsInBar(` ${brief}`) ? <span>{brief}</span> : <b className="truncate">{name}</b>}{' '}
        <b>{figure}</b>
      </>
    );
  const hasCause = (changefeedDeliveryOf(frame, changefeed)?.cause ?? null) !== null;
  const labelChoices = [meaning + more, ...(more === '' ? [] : [meaning + say.story.stage.waitsFor(brief)])];
  return (
    <span className="truncate" title={`${figure}${meaning}${more}`}>
      <b>{figure}</b>
      {labelChoices.find(fitsInBar) ?? (hasCause && meaning)}
    </span>
  );
}
