import type { TargetRow } from '../../model/frame.ts';
import type { SentCommit, SorterView } from '../../model/sorter-view.ts';
import type { Ts } from '../../model/ts.ts';
import { isCompleteToCheckpoint, isResolvedTsProvenWrong } from '../../model/proven-wrong.ts';
import { formatShortTs } from '../../model/ts.ts';
import { rect, type Rect } from '../base/geometry.ts';
import { processName } from '../base/server-name.ts';
import { fitTextToWidth, textWidth } from '../base/text-width.ts';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { useNames } from '../state/use-names.ts';
import { formatCount, valueWithoutPadding } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import { CaptureClickTargets } from './capture-click-targets.tsx';
import { Arrow, Box, SvgFigure, firstFittingLabel, SqlText, Text } from './drawing.tsx';
import { layoutSorter, rowName, type SorterLayout } from './layout-sorter.ts';
import { SizedContainer } from './story-diagram.tsx';

interface Props {
  readonly view: SorterView;
  readonly layout: SorterLayout;
}

/** Shows one capture's sorter: each Region's resolved ts, and the commits that wait, pass the watermark and are sent. */
export function CaptureSorterPicture({
  axis,
  layout: stage,
  frame,
  changefeed,
  picture,
  state,
}: StageRowProps) {
  const view = state.sorter;
  if (view === null) return null;
  const conceals = picture?.conceals ?? [];
  const target = frame.targets.find((each) => each.changefeed === changefeed);
  const balances = conceals.includes('sum') ? null : (target?.balances ?? null);
  const { outcome } = frame;
  const isComplete =
    !isResolvedTsProvenWrong(outcome) &&
    outcome.delivery.every((each) => isCompleteToCheckpoint(outcome, each));
  return (
    <SizedContainer>
      {(area) => {
        const layout = layoutSorter(view, area, axis, stage.header, !conceals.includes('timestamps'));
        const { em, left, axisW, markY, floorY, newer } = layout;
        const props = { view, layout };
        return (
          <>
            <SvgFigure
              area={{ ...area, em }}
              name={say.sorter.described(view.depth, formatShortTs(view.watermark))}
              data-picture="sorter"
              data-watermark={view.watermark}
              data-depth={view.depth}
            >
              <Labels {...props} saysComplete={layout.sent.length > 1 && isComplete} balances={balances} />
              <Figure {...props} balances={balances} />
              {view.process === null ? (
                <>
                  <Box x={left + 2} y={2} w={axisW - 4} h={floorY - 2} tone="dead" />
                  <Text x={left + axisW / 2} y={floorY + 1.4 * em} align="middle" tone="accent" isBold>
                    {say.sorter.nobody}
                  </Text>
                </>
              ) : (
                <>
                  {layout.columns.map((column) => (
                    <Stream key={column.region} column={column} {...props} />
                  ))}
                  <path className="drawing-line" d={`M${left - 2} ${markY}h${axisW}`} data-tone="deep" />
                  <Lines {...props} />
                  {newer.count > 0 && newer.y > 0 && (
                    <Text x={left + axisW / 2} y={newer.y} align="middle" tone="ink">
                      {say.sorter.newer(newer.count)}
                    </Text>
                  )}
                </>
              )}
            </SvgFigure>
            {frame.captures.length === 1 && (
              <CaptureClickTargets
                frame={frame}
                boxOf={() => rect(2, 0, left - (layout.hasShortLabels ? 4 : 6) * em, 3.4 * em)}
                mendOf={() => rect(left + em, em, 0, 24)}
              />
            )}
          </>
        );
      }}
    </SizedContainer>
  );
}

function Labels({
  view,
  layout: { em, left, markY, headingY, sent, isNarrow, hasShortLabels, hasStamps },
  balances,
  saysComplete,
}: Props & { balances: TargetRow['balances']; saysComplete: boolean }) {
  const words = say.sorter;
  const x = hasShortLabels ? 4 : 0.9 * em;
  const sentY = (sent[0]?.y ?? 0) + (sent.length > 1 || balances === null ? 0.9 : -0.1) * em;
  // The title shares its line with a commit timestamp or that column's heading, so leave room for a typical timestamp.
  const titleRoomW = left - x - 0.6 * em - textWidth('0,000#0', { px: em, weight: 600, tabular: true });
  const hasTitle = hasStamps && textWidth(words.title, { px: 1.1 * em, weight: 600 }) < titleRoomW;
  return (
    <>
      <Text parts="sorter:name" x={x} y={em} tone="ink" size={1.1} isBold>
        {hasTitle ? words.title : words.name}
      </Text>
      {view.process !== null && !hasShortLabels && (
        <Text parts="sorter:name" x={x} y={2.35 * em}>
          {words.inside(processName(view.process))}
        </Text>
      )}
      {headingY !== null && (
        <Text x={left - 0.6 * em} y={headingY} align="end">
          {hasStamps ? 'commit ts' : words.newerUp}
        </Text>
      )}
      <Text parts="sorter:watermark" x={x} y={markY + (hasShortLabels ? 0.6 * em : 0)} tone="water" isBold>
        {words.watermark}
      </Text>
      {!hasShortLabels && (
        <>
          <Text x={left - 0.6 * em} y={markY + 0.2 * em} align="end" tone="water" isBold>
            {hasStamps && formatShortTs(view.watermark)}
          </Text>
          {saysComplete && (
            <Text x={x} y={markY + 1.3 * em}>
              {words.complete}
            </Text>
          )}
        </>
      )}
      {!isNarrow && (
        <>
          <Text x={x} y={sentY} tone="ink" isBold>
            {view.isSql ? words.sentAsSql : words.sent}
          </Text>
          {balances !== null && (
            <Text x={x} y={sentY + 1.35 * em} tone={balances.sum === balances.expected ? 'quiet' : 'accent'}>
              {words.sum} <tspan fontWeight={700}>{balances.sum}</tspan>
            </Text>
          )}
        </>
      )}
    </>
  );
}

/** Shows how many rows wait in the sorter. If timestamps are concealed and there is room, a wrong sum at the target is shown instead. */
function Figure({
  view: { depth },
  layout: { em, markY, hasShortLabels, hasStamps },
  balances,
}: Props & { balances: TargetRow['balances'] }) {
  const words = say.sorter;
  const x = hasShortLabels ? 4 : 0.9 * em;
  if (markY <= 8.6 * em || (hasShortLabels && hasStamps))
    return (
      markY > 5 * em && (
        <Text x={x} y={(hasShortLabels ? 2.35 : 3.7) * em} tone="ink">
          {words.rows(depth)}
        </Text>
      )
    );
  const isSumWrong = balances !== null && balances.sum !== balances.expected && !hasStamps;
  return (
    <g data-parts={isSumWrong ? 'sorter:sum' : undefined}>
      <Text x={x} y={4.9 * em} tone={isSumWrong ? 'accent' : 'ink'} size={2.2} isBold>
        {isSumWrong ? balances.sum : formatCount(depth)}
      </Text>
      <Text x={x} y={6.8 * em}>
        {isSumWrong ? say.histories.shouldBe(balances.expected) : words.wait(depth)}
      </Text>
    </g>
  );
}

function Stream({
  column,
  layout: { em, markY, floorY, columns, hasStamps },
}: Props & { column: SorterLayout['columns'][number] }) {
  const { region, x, w, surface: surfaceSpace, level, resolved, isScanning, isLowest } = column;
  const words = say.sorter;
  const ts = hasStamps ? formatShortTs(resolved) : 'ts';
  const waveCount = Math.max(1, Math.round(w / 22));
  const wavePath = `M${x} ${level}q${w / waveCount / 2} -3 ${w / waveCount} 0${`t${w / waveCount} 0`.repeat(waveCount - 1)}`;
  const labelChoices = [
    ...(isLowest && columns.length > 1 ? [words.lowest(ts)] : []),
    words.resolved(ts),
    hasStamps ? ts : '',
  ];
  const atSurface = firstFittingLabel(labelChoices, em, (surfaceSpace?.w ?? 0) - em);
  return (
    <g data-stream={region} data-resolved={resolved}>
      <Box x={x} y={2} w={w} h={markY - 2} tone="band" />
      <rect className="drawing-tide" x={x} y={markY} width={w} height={floorY - markY} />
      {level < markY && (
        <>
          <path className="drawing-water" d={`${wavePath}V${markY}H${x}z`} />
          <path d={wavePath} data-tone="water" />
        </>
      )}
      {surfaceSpace === null || atSurface === '' ? (
        <Text x={x + w / 2} y={(markY + floorY) / 2 + 1} align="middle" tone="ink" isBold={isLowest}>
          {firstFittingLabel(isScanning ? [words.scanning] : labelChoices, em, w - 4)}
        </Text>
      ) : (
        <Text
          x={surfaceSpace.isLeft ? x + 0.5 * em : x + w - 0.5 * em}
          y={level + em}
          align={surfaceSpace.isLeft ? 'start' : 'end'}
          tone="water"
        >
          {atSurface}
        </Text>
      )}
      {w > 2 * em && (
        <Arrow from={[x + w / 2, floorY + 1]} to={[x + w / 2, floorY + 0.9 * em - 2]} tone="water" />
      )}
    </g>
  );
}

/** Draws the waiting and the sent commits. A commit keeps its React key when it is sent, so that it slides down through the watermark. */
function Lines({ view: { sent, held }, layout }: Props) {
  const names = useNames();
  const { em, left, hasShortLabels, chipH, hasStamps } = layout;
  const [first] = layout.sent;
  const stamp = (ts: Ts) =>
    hasStamps && (
      <Text x={left - 0.6 * em} y={0} align="end">
        {formatShortTs(ts)}
      </Text>
    );
  const sentLines = layout.sent.slice(held === null ? 0 : 1).flatMap((box, i) => {
    const line = sent[i];
    if (line === undefined) return [];
    const key = layout.lines.some(({ ts }) => ts === line.ts) ? `early ${line.ts}` : line.ts;
    return {
      key,
      y: box.y + box.h / 2,
      body: (
        <>
          {!hasShortLabels && stamp(line.ts)}
          <Sent line={line} box={{ ...box, y: -box.h / 2 }} layout={layout} />
        </>
      ),
    };
  });
  // Pick the commit that a lesson points at as its example of a bank transfer: the newest waiting commit with rows in several Regions.
  const exampleTs = layout.lines.findLast(
    ({ chips }) => new Set(chips.map(({ region }) => region)).size > 1,
  )?.ts;
  const waitingLines = layout.lines.map(({ ts, y, chips, isTxn }) => {
    const isIncomplete = chips.some(({ state }) => state === 'coming');
    const body = (
      <>
        {stamp(ts)}
        {isTxn && (
          <path
            d={`M${chips[0]?.x ?? 0} 0H${chips.at(-1)?.x ?? 0}`}
            data-tone={isIncomplete ? 'accent' : 'ink'}
            data-dashed={isIncomplete || undefined}
          />
        )}
        {chips.map(({ key, state, x, w, label }) => (
          <g
            key={key}
            data-change={state}
            data-parts={`sorter:${state}${ts === exampleTs ? ' sorter:transfer' : ''}`}
            data-ts={ts}
            data-dashed={state === 'coming' || undefined}
            data-edge={state === 'coming' ? 'accent' : undefined}
          >
            <Box x={x - w / 2} y={-chipH / 2} w={w} h={chipH} tone={TONES[state]} />
            <Text
              x={x}
              y={0}
              align="middle"
              tone={state === 'coming' ? 'accent' : 'on'}
              isBold={state !== 'coming'}
            >
              {label}
            </Text>
          </g>
        ))}
      </>
    );
    return { key: ts, y, body };
  });
  return (
    <>
      {[...sentLines.toReversed(), ...waitingLines].map(({ key, y, body }) => (
        <g key={key} className="drawing-moves" transform={`translate(0 ${y})`}>
          {body}
        </g>
      ))}
      {held !== null && first !== undefined && (
        <>
          <Box {...first} tone="pale" />
          <Text x={first.x + 0.7 * em} y={first.y + first.h / 2} tone="accent">
            {fitTextToWidth(
              say.sorter.held(held.rows, tell(held.by, names)),
              { px: em, tabular: true },
              first.w - 1.4 * em,
            )}
          </Text>
        </>
      )}
    </>
  );
}

const TONES = { waiting: 'ink', coming: 'hollow', early: 'accent' } as const;

function Sent({
  line: { rows, count: all },
  box,
  layout: { em, isNarrow },
}: {
  line: SentCommit;
  box: Rect;
  layout: SorterLayout;
}) {
  const fontPx = Math.max(11, 0.9 * em);
  const w = (isNarrow || all === 1 ? box.w : box.w / 2) - 0.8 * em;
  return (
    <g data-parts="sorter:sent" data-edge={rows.some(({ text }) => text === null) ? 'accent' : undefined}>
      <Box {...box} tone="card" />
      {rows.map(({ key, text }, i) => {
        const point = isNarrow
          ? { x: box.x + 0.7 * em, y: (i - (rows.length - 1) / 2) * 1.4 * em }
          : { x: box.x + 0.7 * em + (i * box.w) / 2, y: 0 };
        if (i > 0 && all > rows.length)
          return (
            <Text key={key} {...point}>
              {say.sorter.more(all - 1)}
            </Text>
          );
        return text === null ? (
          <Text key={key} {...point} tone="accent" isBold>
            {say.sorter.missing(rowName(key))}
          </Text>
        ) : (
          <SqlText key={key} {...point} w={w} px={fontPx} text={valueWithoutPadding(text)} />
        );
      })}
    </g>
  );
}
