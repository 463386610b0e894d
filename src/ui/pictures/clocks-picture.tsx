import { greatest } from 'd3-array';
import type { Ts } from '../../model/ts.ts';
import { LOGICAL_PER_TICK, physicalMs, TS_ZERO, formatShortTs } from '../../model/ts.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { storeIdOf } from '../base/server-name.ts';
import { formatAge } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { TimestampClock, ClocksPicture as Picture } from '../subjects/clocks.ts';
import { Arrow, Box, SvgFigure, firstFittingLabel, processTitle, Text, boldTextWidth } from './drawing.tsx';
import type { DrawingArea } from '../base/drawing-area.ts';
import { shortValue } from '../base/short-text.ts';
import { isMaxTsTagVisible, layoutMaxTsTag, MaxTsTag } from './max-ts-tag.tsx';
import { timestampScaleOf, dropCrowdedItems } from './clocks-scale.ts';
import { roleOrHealthText } from './status.ts';
import { useIsSpoilerHidden } from './use-is-spoiler-hidden.ts';

/** The time in which the hand of a drawn clock goes round once. */
const HAND_REVOLUTION_MS = 4_000;

/**
 * Draws each clock and each version of a key on an axis in timestamp order. The shaded area is the past, from which no new timestamp may be
 * taken.
 */
export function ClocksPicture({ picture, area }: { picture: Picture; area: DrawingArea }) {
  const { key, pastTs } = picture;
  const hidesTags = useIsSpoilerHidden('max-ts');
  const hidesPd = useIsSpoilerHidden('pd');
  const drawn = picture.clocks.filter(({ process }) => !hidesPd || !process.startsWith('pd-'));
  // Before the first write it is normal to have no max ts, so hide the tag.
  const clocks = drawn.map(({ tag, ...clock }): TimestampClock =>
    tag === undefined || hidesTags || (tag.ts === TS_ZERO && pastTs === TS_ZERO) ? clock : { ...clock, tag },
  );
  const { w, h, em, hasLabels } = area;
  const words = say.pictures.clocks;
  const left = hasLabels ? 5.6 * em : 0;
  const top = hasLabels ? 1.7 * em : 0.4 * em;
  const underKey = hasLabels ? 3.9 : 0.8;
  const axisY = h - (key === null ? 0.5 : underKey) * em;
  // Guard against a negative height: in a lesson, the container is very short until this drawing replaces the view of expected and found
  // values.
  const rowH = Math.max(0, axisY - top - (key === null ? 0 : 3.6 * em)) / clocks.length;
  // Leave room on the left: a max-ts tag is drawn left of its timestamp, which may be the smallest of all.
  const needsRoom = clocks.some(({ tag }) => tag !== undefined && tag.ts < pastTs) && hasLabels;
  const tagEm = w > 36 * em ? 11 : 6;
  const x = timestampScaleOf(
    { ...picture, clocks },
    left + (needsRoom ? tagEm : 2.2) * em,
    w - (hasLabels ? 9.2 : 2.4) * em,
    3.2 * em,
  );
  const pastEdgeX = pastTs === TS_ZERO ? left : x(pastTs);

  return (
    <SvgFigure area={area} name={words.name}>
      {hasLabels &&
        clocks.map(({ process }, index) => (
          <Box
            key={process}
            x={left}
            y={top + (index + 0.04) * rowH}
            w={w - left}
            h={0.92 * rowH}
            tone="band"
          />
        ))}
      <rect className="drawing-past" x={left} y={0} width={pastEdgeX - left} height={axisY} />
      {pastTs !== TS_ZERO && <path d={`M${pastEdgeX} 0V${axisY}`} data-tone="water" />}
      {pastEdgeX - left > 7 * em && (
        <Text x={pastEdgeX - 0.6 * em} y={0.9 * em} align="end" tone="water">
          {key === null ? words.granted : words.past}
        </Text>
      )}
      <Text x={pastEdgeX + 0.6 * em} y={0.9 * em}>
        {pastTs !== TS_ZERO && words.unused}
      </Text>
      {clocks.map((clock, index) => (
        <ClockRow
          key={clock.process}
          clock={clock}
          area={area}
          x={x}
          rowH={rowH}
          pastTs={pastTs}
          y={top + (index + 0.5) * rowH}
        />
      ))}
      <Arrow from={[left, axisY]} to={[w - 2, axisY]} tone="ink" />
      <Versions picture={picture} area={area} x={x} axisY={axisY} />
    </SvgFigure>
  );
}

interface VersionsProps {
  readonly picture: Picture;
  readonly area: DrawingArea;
  readonly x: (ts: Ts) => number;
  readonly axisY: number;
}

/** Draws the key's versions at their timestamps on the axis, and the value that a read returns. */
function Versions({ picture: { key, versions, read, pastTs }, area: { w, h, em }, x, axisY }: VersionsProps) {
  const words = say.pictures.clocks;
  const [previous, last] = [greatest(versions.slice(0, -1), ({ ts }) => ts), versions.at(-1)];
  const isOutOfOrder = previous !== undefined && last !== undefined && last.ts <= previous.ts;
  const isWriteLost = read !== null && last !== undefined && read.value !== last.value;
  const labelledVersions = dropCrowdedItems(
    versions.toReversed(),
    x,
    boldTextWidth(formatShortTs(pastTs), Math.max(11, 0.85 * em)) + em,
  );
  const pinY = axisY - 2.4 * em;
  return (
    <>
      {key !== null && (
        <Text x={0} y={pinY + 0.9 * em} tone="ink" isBold>
          {words.key(shortValue(key))}
        </Text>
      )}
      {versions.map((version, index) => {
        const tone =
          version === last ? firstTrueKey({ accent: isOutOfOrder, water: index > 0 }, 'ink') : 'ink';
        const label = (version.value ?? '∅').slice(0, 4);
        return (
          <g
            key={`${version.ts}/${label}`}
            transform={`translate(${x(version.ts)} 0)`}
            className="drawing-moves"
            data-parts={`version:${label}`}
          >
            <path d={`M0 ${pinY}V${axisY}`} data-tone={tone} />
            <Box x={-1.5 * em} y={pinY} w={3 * em} h={1.8 * em} tone={tone} />
            <Text x={0} y={pinY + 0.9 * em} align="middle" tone="on" size={1.1} isBold isKept>
              {label}
            </Text>
            {labelledVersions.includes(version) && (
              <Text x={0} y={axisY + 0.9 * em} align="middle" size={Math.max(0.85, 11 / em)}>
                {formatShortTs(version.ts)}
              </Text>
            )}
          </g>
        );
      })}
      {previous !== undefined && last !== undefined && (
        <Arrow
          from={[x(previous.ts), pinY - 3]}
          to={[x(last.ts), pinY - 3]}
          rise={0.9 * em}
          tone={isOutOfOrder ? 'accent' : 'water'}
        />
      )}
      {previous === undefined && key !== null && read === null && (
        <Text x={w} y={h - em} align="end">
          {words.axis}
        </Text>
      )}
      {previous !== undefined && (
        <Text x={w} y={h - em} align="end" tone={isOutOfOrder ? 'accent' : 'water'} isBold>
          {isOutOfOrder ? words.stampedEarlier : words.stampedLater}
        </Text>
      )}
      {read !== null && (
        <Text
          parts="clocks:read"
          x={0}
          y={h - em}
          tone={isWriteLost ? 'accent' : 'ink'}
          size={w > 40 * em ? 1.5 : 1.1}
          isBold
        >
          {words.read(
            shortValue(key ?? ''),
            read.value === null ? say.breaking.nothing : shortValue(read.value),
          )}
        </Text>
      )}
    </>
  );
}

interface RowProps {
  readonly clock: TimestampClock;
  readonly area: DrawingArea;
  readonly x: (ts: Ts) => number;
  readonly y: number;
  readonly rowH: number;
  readonly pastTs: Ts;
}

function ClockName({ clock, em, y, rowH }: { clock: TimestampClock; em: number; y: number; rowH: number }) {
  const { process, health, leads } = clock;
  const role = roleOrHealthText(health, leads ? say.pictures.clocks.leader : '');
  const hasTwoLines = role !== '' && rowH > 2.1 * em;
  return (
    <g data-parts="clocks:stores">
      <Text x={0} y={hasTwoLines ? y - 0.5 * em : y} tone={leads ? 'ink' : 'quiet'} isBold={leads}>
        {processTitle(process)}
        {!hasTwoLines && health !== 'up' && ' ✕'}
      </Text>
      {hasTwoLines && (
        <Text
          x={0}
          y={y + 0.6 * em}
          size={Math.max(0.85, 11 / em)}
          tone={health === 'up' ? 'quiet' : 'accent'}
        >
          {role}
        </Text>
      )}
    </g>
  );
}

function ClockRow({ clock, area, x, y, rowH, pastTs }: RowProps) {
  const { health, leads, ts, isBehind, jumpedFrom, boundTs } = clock;
  const { em } = area;
  const radius = Math.min(rowH * 0.42, (leads ? 1.45 : 1.1) * em);
  const tone = firstTrueKey({ accent: isBehind, water: jumpedFrom !== null, ink: leads }, 'quiet');

  if (ts === TS_ZERO || health === 'down') return <ClockName clock={clock} em={em} y={y} rowH={rowH} />;
  const tag = area.hasLabels ? layoutMaxTsTag(clock, x, y, rowH, area) : null;
  // Move the clock's dial right if needed, so that it does not cover the tip of the max-ts tag when the clock has just passed its max ts.
  const dialX = tag !== null && ts >= tag.ts ? Math.max(x(ts), tag.x + tag.w + radius + 2) : x(ts);
  const Face = clock.isCache ? Batch : Dial;
  const readingText = readingOf(clock, pastTs, area.w - dialX > 14 * em);
  const readingEnd = dialX + radius + 0.4 * em + boldTextWidth(readingText, em);
  return (
    <g>
      <ClockName clock={clock} em={em} y={y} rowH={rowH} />
      {boundTs !== null && boundTs > ts && (
        <Box x={x(ts)} y={y + 0.55 * radius} w={x(boundTs) - x(ts)} h={0.4 * radius} tone="shallow" />
      )}
      {isMaxTsTagVisible(tag, ts, readingEnd) && <MaxTsTag tag={tag} leads={leads} em={em} />}
      {jumpedFrom !== null && (
        <Jump
          clock={clock}
          y={y}
          radius={radius}
          em={em}
          from={x(jumpedFrom)}
          to={tag !== null && tag.ts > jumpedFrom && tag.ts <= ts ? tag.x : dialX - radius}
        />
      )}
      <g transform={`translate(${dialX} 0)`} className="drawing-moves" data-parts={`clock:${clock.process}`}>
        <Face x={0} y={y} r={radius} ts={ts} tone={tone} />
        <Text
          x={radius + 0.4 * em}
          y={boundTs === null ? y : y - 0.3 * em}
          tone={tone}
          isBold={leads || isBehind}
        >
          {readingText}
        </Text>
      </g>
    </g>
  );
}

function readingOf({ ts, tag, leads, isBehind }: TimestampClock, pastTs: Ts, hasRoom: boolean): string {
  if (isBehind && pastTs - ts > LOGICAL_PER_TICK)
    return formatShortTs(ts) + say.pictures.clocks.behind(formatAge(physicalMs(pastTs) - physicalMs(ts)));
  return tag?.ts === ts - 1 && leads && hasRoom
    ? `${formatShortTs(ts)} = ${say.maxTs.plusOne}`
    : formatShortTs(ts);
}

/** Draws a clock's position before it jumped, or the batch that a cache has flushed, and an arrow from there. */
function Jump({
  clock,
  from,
  to,
  y,
  radius,
  em,
}: { clock: TimestampClock } & Record<'from' | 'to' | 'y' | 'radius' | 'em', number>) {
  const { jumpedFrom, jumpMs, process, isCache } = clock;
  const words = say.pictures.clocks;
  const size = 0.75 * radius;
  if (to - from < 2 * radius) return null;
  const unmeasured = isCache ? words.flushed : [words.jumped];
  const labelChoices =
    jumpMs === undefined ? unmeasured : [say.maxTs.jumped(formatAge(jumpMs)), `+${formatAge(jumpMs)}`];
  return (
    <g data-jump={storeIdOf(process)}>
      {isCache ? (
        <>
          <Batch x={from} y={y} r={size} tone="quiet" />
          <path
            d={`M${from - size} ${y + size}l${2 * size} ${-2 * size}`}
            data-tone="accent"
            className="drawing-strike"
          />
        </>
      ) : (
        <Dial x={from} y={y} r={size} ts={jumpedFrom ?? TS_ZERO} tone="quiet" />
      )}
      <Arrow from={[from + radius, y]} to={[to - 3, y]} tone="water" />
      <Text x={from + radius + 4} y={y - 0.8 * em} tone="water" size={Math.max(0.9, 11 / em)} isBold>
        {firstFittingLabel(labelChoices, Math.max(11, 0.9 * em), to - from - radius - 8)}
      </Text>
    </g>
  );
}

function Dial({ x, y, r, ts, tone }: { x: number; y: number; r: number; ts: Ts; tone: string }) {
  return (
    <g transform={`translate(${x} ${y})`} data-tone={tone}>
      <circle r={r} />
      <path d={`M0 0V${-0.68 * r}`} transform={`rotate(${(physicalMs(ts) / HAND_REVOLUTION_MS) * 360})`} />
    </g>
  );
}

/** Draws a store's cached timestamps as a stack of cards, in the square around a dial of radius `r`. */
function Batch({ x, y, r, tone }: { x: number; y: number; r: number; tone: string }) {
  return (
    <g transform={`translate(${x} ${y})`} data-tone={tone} className="drawing-batch">
      {[-0.8, -0.23, 0.34].map((top) => (
        <rect key={top} x={-0.9 * r} y={top * r} width={1.8 * r} height={0.46 * r} rx={0.12 * r} />
      ))}
    </g>
  );
}
