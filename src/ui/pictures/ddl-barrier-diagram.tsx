import { Fragment } from 'react';
import { firstTrueKey } from '../base/first-true.ts';
import { formatCount, secondsWithTenths } from '../strings/format.ts';
import { centre, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { LabelPlacer, slideInto } from '../base/place-labels.ts';
import { say } from '../strings/index.ts';
import type { DdlBarrier, TableLane, DdlBarrierPicture as Picture } from '../subjects/ddl-barrier.ts';
import { Arrow, Box, SvgFigure, processTitle, Text, boldTextWidth } from './drawing.tsx';
import type { DrawingArea } from '../base/drawing-area.ts';
import { PartitionMessages, TableCard } from './ddl-target.tsx';

/** The age of a row change that is drawn halfway down its table's lane. The scale is fixed, and compresses older ages. */
const HALFWAY_AGE_MS = 2_500;
const TICKS_MS = [0, 1_000, 10_000];
/** The fewest waiting rows for which a lane shows a count; a healthy changefeed has fewer. */
const PILE_MIN = 8;

/** Returns the positions of the schema change picture's parts, also used to place click targets over it. */
export function layoutDdlBarriers(
  { lanes, partitions, captures }: Picture,
  { w, h, em, hasLabels }: DrawingArea,
) {
  const isWide = hasLabels && w > 40 * em;
  const left = isWide ? 6.2 * em : 0;
  const gap = isWide ? 8 : 4;
  const cardH = (hasLabels ? 3.2 : 2) * em;
  const footH = Math.max(cardH, (partitions?.tapes.length ?? 0) * (hasLabels ? 1.5 : 1.2) * em);
  const narrowShare = hasLabels ? 0.25 : 0.16;
  const jobsW = (w - left) * (isWide ? 0.2 : narrowShare);
  const laneW = (w - left - jobsW) / Math.max(1, lanes.length);
  const lanesBox = rect(left, cardH + 0.4 * em, w - left, h - cardH - footH - 1.1 * em);
  const jobs = { ...lanesBox, x: w - jobsW, w: jobsW };
  const foot = rect(left, h - footH, w - left - jobsW - gap, footH);
  const columnCount = Math.ceil(captures.length / 3);
  const rowCount = Math.ceil(captures.length / Math.max(1, columnCount));
  return {
    isWide,
    tide: lanesBox,
    jobs,
    foot,
    cardH,
    lane: (index: number): Rect => ({ ...lanesBox, x: left + index * laneW, w: laneW - gap }),
    capture: (index: number): Rect =>
      rect(
        jobs.x + (Math.floor(index / rowCount) * jobsW) / columnCount,
        foot.y + ((index % rowCount) * (footH + 2)) / rowCount,
        jobsW / columnCount - (columnCount > 1 ? 2 : 0),
        (footH + 2) / rowCount - 2,
      ),
    yOf: (ageMs: number) => lanesBox.y + (lanesBox.h * ageMs) / (ageMs + HALFWAY_AGE_MS),
  };
}

type Layout = ReturnType<typeof layoutDdlBarriers>;
interface Props {
  readonly picture: Picture;
  readonly layout: Layout;
  readonly area: DrawingArea;
}

/**
 * The resolved-ts view (tide) with a lane for each table, older changes lower down. A schema change is drawn as a gate that later rows
 * cannot pass.
 */
export function DdlBarrierDiagram({ picture, area }: { picture: Picture; area: DrawingArea }) {
  const { lanes, gates, checkpointMs, target, partitions } = picture;
  const { em } = area;
  const words = say.pictures.gate;
  const layout = layoutDdlBarriers(picture, area);
  const { lane, tide, foot, cardH, yOf, isWide } = layout;
  const props = { picture, layout, area };
  const states = gates.map((gate) => `${gate.verb} ${lanes[gate.lane]?.name}: ${words.gates[gate.is]}`);
  const absentLabel = ({ name }: TableLane) => (target?.kind === 'sql-server' ? words.noTable : name);
  const checkpointY = checkpointMs === null ? null : yOf(checkpointMs);
  return (
    <SvgFigure area={area} name={words.name([...(picture.jobs.isLocked ? [words.lock] : []), ...states])}>
      {lanes.map((each, index) => {
        const box = lane(index);
        const { upstream, downstream } = each;
        const wasDdlRunTwice = gates.some((gate) => gate.lane === index && gate.is === 'twice');
        const isMissingRows =
          (wasDdlRunTwice || each.lost > 0) && (downstream?.rows ?? 0) < (upstream?.rows ?? 0);
        return (
          <g key={index}>
            {upstream !== null && (
              <TableCard table={upstream} other={downstream} box={{ ...box, y: 0, h: cardH }} area={area} />
            )}
            <Water box={box} resolvedMs={each.resolvedMs} {...props} />
            <Dots lane={each} box={box} {...props} />
            {downstream !== null && (
              <TableCard
                table={downstream}
                other={upstream}
                box={{ ...box, y: foot.y, h: cardH }}
                showsGaps
                area={area}
                isShort={isMissingRows}
              />
            )}
            {downstream === null && partitions === null && (
              <>
                <Box {...box} y={foot.y} h={cardH} tone="band" round={6} />
                <Text x={box.x + box.w / 2} y={foot.y + cardH / 2} align="middle" size={0.9}>
                  {each.isLeftOut === true ? words.leftOut : absentLabel(each)}
                </Text>
              </>
            )}
          </g>
        );
      })}
      <Jobs {...props} />
      {checkpointY !== null && <path d={`M${tide.x - (isWide ? 6 : 0)} ${checkpointY}H${area.w}`} />}
      <Gates {...props} />
      {area.hasLabels && <Tags {...props} />}
      {partitions !== null && <PartitionMessages partitions={partitions} box={foot} area={area} />}
      <Captures {...props} />
      {isWide && (
        <>
          <Text x={0} y={cardH / 2} tone="ink" isBold>
            {say.pictures.copies.upstream}
          </Text>
          {TICKS_MS.filter((ms) => Math.abs(yOf(ms) - (checkpointY ?? -em)) > 1.3 * em).map((ms) => (
            <Text key={ms} x={tide.x - 8} y={yOf(ms) + (ms === 0 ? 0.4 * em : 0)} align="end" size={0.8}>
              {ms === 0 ? words.now : words.ago(ms / 1_000)}
            </Text>
          ))}
          {checkpointY !== null && (
            <Text x={0} y={checkpointY} tone="water" size={0.9} isBold>
              {words.checkpoint}
            </Text>
          )}
          <Text x={0} y={foot.y + foot.h / 2 - (partitions === null ? 0 : 0.55 * em)} tone="ink" isBold>
            {target?.process ?? say.pictures.spans.target}
          </Text>
          <Text x={0} y={foot.y + foot.h / 2 + 0.65 * em} size={0.85}>
            {partitions?.table}
          </Text>
        </>
      )}
    </SvgFigure>
  );
}

/** Draws a lane's fill: its top edge is the resolved ts, and it is darker below the checkpoint. */
function Water({
  box,
  resolvedMs,
  picture: { checkpointMs },
  layout: { yOf },
}: Props & { box: Rect; resolvedMs: number | null }) {
  const boxBelowAge = (ageMs: number) => ({
    x: box.x,
    y: yOf(ageMs),
    width: box.w,
    height: box.y + box.h - yOf(ageMs),
  });
  return (
    <>
      <Box {...box} tone="band" round={0} />
      {resolvedMs !== null && (
        <>
          <rect className="drawing-tide" {...boxBelowAge(resolvedMs)} />
          <path data-tone="water" d={`M${box.x} ${yOf(resolvedMs)}h${box.w}`} />
        </>
      )}
      {checkpointMs !== null && <rect className="drawing-past" {...boxBelowAge(checkpointMs)} />}
    </>
  );
}

/**
 * Draws a dot for each row change, which sinks as it ages: hollow while newer than the resolved ts, then filled, and gone once the target
 * has the change.
 */
function Dots({
  lane: { dots, resolvedMs },
  box,
  layout: { yOf },
  area: { em },
}: Props & { lane: TableLane; box: Rect }) {
  const radius = Math.max(1.6, 0.2 * em);
  return dots.map(([ageMs, handle, isWrong], i) => (
    <circle
      key={i}
      className="drawing-dot"
      data-tone={isWrong ? 'accent' : 'water'}
      data-filled={isWrong || ageMs >= (resolvedMs ?? Infinity) || undefined}
      // Multiples of the golden ratio spread neighbouring rows over the lane.
      cx={box.x + 2 * radius + (box.w - 4 * radius) * ((handle * 0.618) % 1)}
      cy={Math.max(box.y + radius, yOf(ageMs) - radius)}
      r={radius}
    />
  ));
}

/** Says how many rows of a lane are waiting, were lost or arrived early, or that the lane's replication is paused, failed or idle. */
function pileWords(
  { lost, early, waiting, resolvedMs, isLeftOut }: TableLane,
  index: number,
  { gates, jobs, isPaused, hasFailed }: Picture,
): string | null {
  const words = say.pictures.gate;
  if (lost > 0) return words.lost(formatCount(lost));
  if (early > 0) return words.early(formatCount(early));
  if (isLeftOut === true) return null;
  if (isPaused) return words.paused;
  if (hasFailed === true) return words.failed;
  if (waiting < PILE_MIN) return null;
  if (jobs.isLocked || gates.some(({ is, barsAll, lane }) => is !== 'open' && (barsAll || lane === index)))
    return words.waiting(formatCount(waiting));
  return resolvedMs === null ? say.pictures.spans.idle : null;
}

/**
 * Draws the labels that have room in the tables' lanes, the most important first: the lock, the DDL barriers (gates) by urgency, and the
 * lanes' rows. An open barrier is labelled only if no other barrier in its lanes is.
 */
function Tags({ picture, layout, area: { em, w: areaW } }: Props) {
  const { tide, yOf, lane, isWide } = layout;
  const { jobs, gates, lanes, checkpointMs } = picture;
  const words = say.pictures.gate;
  const bounds = rect(0, tide.y - 0.4 * em, areaW, tide.h + 1.1 * em);
  const placer = new LabelPlacer();
  const tag = (text: string, x: number, ys: number[], tone: 'accent' | 'pale' | 'hollow') => {
    const w = boldTextWidth(text, 0.92 * em) + em;
    const boxesOf = () => ys.map((y) => slideInto(rect(x - w / 2, y - 0.68 * em, w, 1.36 * em), bounds));
    const box = placer.place({ texts: [text], boxesOf, bounds })?.box;
    return (
      box && (
        <Fragment key={placer.taken.length}>
          {tone === 'pale' && <Box {...box} tone="hollow" round={6} />}
          <Box {...box} tone={tone} round={6} />
          <Text {...centre(box)} align="middle" size={0.88} tone={tone === 'accent' ? 'on' : 'ink'} isBold>
            {text}
          </Text>
        </Fragment>
      )
    );
  };
  const below = (ageMs: number) => [Math.min(yOf(ageMs) + 0.85 * em, tide.y + tide.h - 0.3 * em)];
  const urgencyOf = ({ is }: DdlBarrier) => STATES_BY_URGENCY.indexOf(is);
  const ranked = gates.toSorted(
    (a, b) => urgencyOf(a) - urgencyOf(b) || (a.ageMs - b.ageMs) * (a.is === 'open' ? 1 : -1),
  );
  const sharesLane = (a: DdlBarrier, b: DdlBarrier) => a.barsAll || b.barsAll || a.lane === b.lane;
  const lockX = (tide.x + layout.jobs.x) / 2;
  return [
    jobs.isLocked &&
      tag(
        isWide ? words.lockHolds : words.lock,
        lockX,
        below(jobs.resolvedMs ?? checkpointMs ?? 0),
        'accent',
      ),
    ...ranked
      .filter((gate) => gate.is !== 'open' || ranked.find((other) => sharesLane(gate, other)) === gate)
      .map((gate) => {
        const box = gateBoxOf(gate, picture, layout);
        const tone = firstTrueKey(
          { hollow: gate.is === 'open' || gate.is === 'replayed', pale: gate.is === 'closed' },
          'accent',
        );
        return tag(labelOf(gate, box.w - 2 * em, em), centre(box).x, below(gate.ageMs), tone);
      }),
    ...lanes.map((each, index) => {
      const text = pileWords(each, index, picture);
      const ys = [0.8, 2.3, 3.8].map((lines) => tide.y + lines * em);
      return (
        text !== null &&
        tag(text, centre(lane(index)).x, ys, each.lost + each.early > 0 ? 'accent' : 'hollow')
      );
    }),
  ];
}

function Jobs(props: Props) {
  const { picture, layout, area } = props;
  const { resolvedMs, isLocked } = picture.jobs;
  const { jobs: box, tide, cardH, yOf } = layout;
  const { em } = area;
  const words = say.pictures.gate;
  const y = yOf(resolvedMs ?? picture.checkpointMs ?? 0);
  const x = box.x + box.w / 2;
  return (
    <>
      <Box {...box} y={0} h={cardH} tone={isLocked ? 'pale' : 'band'} round={6} />
      <Text x={x} y={cardH / 2} align="middle" tone="ink" isBold>
        {words.jobs}
      </Text>
      <Water {...props} box={box} resolvedMs={resolvedMs} />
      {picture.gates.map(({ ageMs, is }, i) => (
        <circle
          key={i}
          className="drawing-dot"
          data-tone={is === 'open' ? 'water' : 'accent'}
          data-filled=""
          cx={x}
          cy={yOf(ageMs)}
          r={0.3 * em}
        />
      ))}
      {isLocked && (
        <>
          <Box {...rect(tide.x, y - 0.2 * em, tide.w, 0.4 * em)} tone="accent" round={2} />
          <path
            className="drawing-shackle"
            data-tone="accent"
            d={`M${x - 0.5 * em} ${y - 1.3 * em}v${-0.4 * em}a${0.5 * em} ${0.5 * em} 0 0 1 ${em} 0v${0.4 * em}`}
          />
          <Box {...rect(x - 0.85 * em, y - 1.35 * em, 1.7 * em, 1.35 * em)} tone="accent" round={3} />
        </>
      )}
    </>
  );
}

/** Returns one box around the lanes of the tables that a DDL barrier (gate) holds back. */
function gateBoxOf(gate: DdlBarrier, { lanes }: Picture, { lane, tide }: Layout): Rect {
  const last = lane(lanes.length - 1);
  return gate.barsAll ? { ...last, x: tide.x, w: last.x + last.w - tide.x } : lane(gate.lane);
}

/** Draws each schema change's barrier as a gate across the lanes that it holds back. */
function Gates({ picture, layout, area: { em } }: Props) {
  const { lane, yOf, foot, tide } = layout;
  return picture.gates.map((gate, i) => {
    const [is, own, box, y] = [gate.is, lane(gate.lane), gateBoxOf(gate, picture, layout), yOf(gate.ageMs)];
    const bar = rect(box.x, y - 0.2 * em, box.w, 0.4 * em);
    const postWidth = Math.min(1.6 * em, box.w / 6);
    const x = own.x + own.w - 0.8 * em;
    return (
      <g key={i} data-gate={is}>
        {is === 'open' || is === 'replayed' ? (
          <>
            <Box {...bar} w={postWidth} tone="ink" round={2} />
            <Box {...bar} x={box.x + box.w - postWidth} w={postWidth} tone="ink" round={2} />
          </>
        ) : (
          <Box {...bar} tone={is === 'skipped' ? 'pale' : 'accent'} round={2} />
        )}
        {(is === 'running' || is === 'twice') && <Arrow from={[x, y]} to={[x, foot.y - 2]} tone="accent" />}
        {/* A rollback's arrow points down to older moments, and redo's points up. */}
        {is === 'refused' && (
          <Arrow
            from={[own.x + own.w / 2, tide.y + 2 * em]}
            to={[own.x + own.w / 2, y - 0.4 * em]}
            tone="accent"
          />
        )}
        {is === 'replayed' && (
          <Arrow from={[own.x + own.w / 2, y]} to={[own.x + own.w / 2, tide.y + 2 * em]} tone="ink" />
        )}
        {is === 'twice' && <Arrow from={[x - em, y]} to={[x - em, foot.y - 2]} tone="accent" />}
      </g>
    );
  });
}

const STATES_BY_URGENCY: readonly DdlBarrier['is'][] = [
  'refused',
  'replayed',
  'twice',
  'skipped',
  'running',
  'closed',
  'open',
];

/**
 * Returns the longest label of a schema change that fits, or else the shortest. If the change has gone wrong, even the shortest label says
 * so.
 */
function labelOf({ verb, column, is, runningUs }: DdlBarrier, room: number, em: number): string {
  const words = say.pictures.gate;
  const state = runningUs === null ? words.gates[is] : words.running(secondsWithTenths(runningUs));
  const labelChoices = [`${verb} ${column}`.trim(), verb].map((name) => `${name} · ${state}`);
  const shortVerb = verb.replace(' TABLE', '');
  const labelWithDuration = runningUs === null ? shortVerb : `${shortVerb} · ${secondsWithTenths(runningUs)}`;
  const fallbackText =
    STATES_BY_URGENCY.indexOf(is) < STATES_BY_URGENCY.indexOf('running')
      ? `${shortVerb} · ${state}`
      : labelWithDuration;
  return labelChoices.find((text) => boldTextWidth(text, 0.92 * em) < room) ?? fallbackText;
}

function Captures({ picture: { captures }, layout: { capture }, area: { em } }: Props) {
  return captures.map(({ process, health, isOwner }, index) => {
    const box = capture(index);
    const name =
      box.w > 8.6 * em && health === 'up'
        ? processTitle(process)
        : (processTitle(process).split(' ').at(-1) ?? '');
    const text = isOwner && box.w > 4.5 * em ? `${name} · ${say.story.stage.owner}` : name;
    return (
      <g key={process}>
        <Box {...box} tone={firstTrueKey({ dead: health !== 'up', ink: isOwner }, 'band')} round={5} />
        <Text
          x={box.x + 0.5 * em}
          y={box.y + box.h / 2}
          size={0.85}
          tone={isOwner && health === 'up' ? 'on' : 'ink'}
          isBold
        >
          {text}
        </Text>
      </g>
    );
  });
}
