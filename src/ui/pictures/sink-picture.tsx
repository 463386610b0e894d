import { firstTrueKey } from '../base/first-true.ts';
import { formatCount, secondsWithTenths } from '../strings/format.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { say } from '../strings/index.ts';
import type {
  SinkPicture as Picture,
  SinkTarget,
  SinkOutputSequence,
  SinkOutputItem,
} from '../subjects/sink.ts';
import { Arrow, Box, SvgFigure, firstFittingLabel, processTitle, Text, boldTextWidth } from './drawing.tsx';
import type { DrawingArea } from '../base/drawing-area.ts';
import type { ColourRole } from './drawing.tsx';
import { roleOrHealthText } from './status.ts';

/** The number of waiting rows at which a capture's backlog bar is full. */
const BACKLOG_FULL = 300;
/** The number of waiting rows above which a capture's backlog is abnormal. */
const BACKLOG_HIGH = 120;
const STRIPES_MAX = 7;

/** Returns the horizontal extent of the rows of arrived messages (tapes), and the captures' boxes above them. */
export function layoutSink({ senders, targets }: Picture, { w, em, hasLabels }: DrawingArea) {
  const isWide = w > 40 * em;
  const left = !hasLabels ? 0 : (isWide ? 7.2 : 4) * em;
  const margin = isWide || !hasLabels ? 7 : 5.4;
  const right = targets.length === 1 || hasLabels ? w - margin * em : w;
  const senderW = (w - left + 6) / Math.max(1, senders.length);
  return {
    isWide,
    left,
    right,
    sender: (index: number) =>
      rect(left + index * senderW, 0, senderW - 6, Math.max(hasLabels ? 24 : 0, 1.9 * em)),
  };
}

/** Shows what has arrived in a queue, a bucket or a database, oldest on the left. Duplicates are magenta. */
export function SinkPicture({ picture, area }: { picture: Picture; area: DrawingArea }) {
  const { senders, targets } = picture;
  const { h, em, hasLabels, w } = area;
  const words = say.pictures.sink;
  const [only] = targets.length === 1 ? targets : [];
  const balances = only?.balances ?? null;
  const { isWide, left, right, sender: senderBox } = layoutSink(picture, area);
  const top = senders.length === 0 ? 0 : 2.7 * em;
  const bottom = h - (hasLabels ? 1.6 : 0) * em;
  const tapes = targets.flatMap((target) => target.tapes.map((tape) => ({ target, tape })));
  const tapesH = balances === null ? bottom - top : Math.min(4.6 * em, (bottom - top) * 0.42);
  const rowH = Math.min(tapesH / Math.max(1, tapes.length), 12 * em);
  const repeatedCount = tapes.reduce((sum, { tape }) => sum + tape.repeated, 0);
  // If changes arrived out of order, highlight one key across the partitions over which it was wrongly spread.
  const highlightedKey =
    (only?.backwards ?? 0) > 0
      ? (tapes[0]?.tape.before.findLast(({ key }) => key !== '')?.key ?? null)
      : null;
  return (
    <SvgFigure area={area} name={words.name(repeatedCount)}>
      {senders.map((sender, index) => (
        <Sender key={sender.process} sender={sender} area={area} box={senderBox(index)} />
      ))}
      {tapes.map(({ target, tape }, index) => {
        const y = top + index * rowH;
        const tapeH = Math.min(rowH * 0.66, (target.kind === 'object-store' ? 8 : 3.2) * em);
        const box = rect(left, y + rowH - tapeH - rowH * 0.06, right - left, tapeH);
        const middle = box.y + box.h / 2;
        return (
          <g key={`${target.process}/${index}`}>
            <Text parts="sink:names" x={0} y={isWide ? middle - 0.55 * em : middle} tone="ink" isBold>
              {tape.partition === null ? words.kinds[target.kind] : words.partition(tape.partition, isWide)}
            </Text>
            {isWide && (
              <Text parts="sink:names" x={0} y={middle + 0.65 * em} size={0.85}>
                {roleOrHealthText(target.health, words.rows(formatCount(tape.rows)))}
              </Text>
            )}
            <TapeRow
              target={target}
              tape={tape}
              box={box}
              area={area}
              followed={highlightedKey}
              rise={Math.min(0.8 * em, rowH * 0.12)}
            />
            {only === undefined && (
              <g data-parts={`sink:lags lag:${target.process}`}>
                <Lag target={target} x={right + 0.6 * em} y={middle} room={w - right - 0.6 * em} em={em} />
              </g>
            )}
          </g>
        );
      })}
      {balances !== null && (
        <Balances
          balances={balances}
          area={area}
          box={rect(left, top + tapesH + em, right - left, bottom - top - tapesH - em)}
        />
      )}
      {only !== undefined && (
        <g data-repeats="">
          <Figure
            x={(right + w) / 2 + 0.3 * em}
            y={top + (balances === null ? rowH * tapes.length : tapesH) * 0.5}
            area={area}
            {...(only.backwards > 0
              ? { figure: only.backwards, words: words.outOfOrder }
              : { figure: repeatedCount, words: words.twice })}
          />
        </g>
      )}
      <g data-repeats="">
        <Text x={isWide ? left : 0} y={h - 0.6 * em} size={0.9}>
          {words.legend[only?.kind ?? 'several']}
        </Text>
      </g>
    </SvgFigure>
  );
}

function Sender({ sender, box, area }: { sender: Picture['senders'][number]; box: Rect; area: DrawingArea }) {
  const { process, health, sends, waiting } = sender;
  const words = say.pictures.sink;
  const state = roleOrHealthText(health, waiting > 0 ? words.waiting(formatCount(waiting)) : '');
  return (
    <>
      <Box {...box} tone={firstTrueKey({ dead: health !== 'up', ink: sends }, 'hollow')} />
      {sends && waiting > BACKLOG_HIGH && (
        <Box {...box} w={box.w * Math.min(1, waiting / BACKLOG_FULL)} tone="accent" />
      )}
      <Text x={box.x + 0.6 * area.em} y={box.y + box.h / 2} tone={sends ? 'on' : 'ink'} isBold>
        {box.w > 13 * area.em || state === '' ? processTitle(process) : process.slice(-1).toUpperCase()}
        {state !== '' && ` · ${state}`}
      </Text>
    </>
  );
}

interface TapeProps {
  readonly target: SinkTarget;
  readonly tape: SinkOutputSequence;
  readonly box: Rect;
  readonly area: DrawingArea;
  readonly followed: string | null;
  readonly rise: number;
}

function TapeRow({ target, tape, box, area: { em }, followed, rise }: TapeProps) {
  const isObjectStore = target.kind === 'object-store';
  const pad = Math.min(0.35 * em, box.h * 0.14);
  const tilePitch = isObjectStore ? Math.max(1.8 * em, box.h * 0.72) : Math.min(1.75 * em, box.h * 0.8);
  const maxTiles = Math.floor((box.w - 2 * pad) / tilePitch);
  const hasReplay = tape.repeated > 0 || tape.after.length > 0;
  const before = tape.before.slice(-(hasReplay ? Math.ceil((maxTiles - 1) / 2) : maxTiles));
  const after = tape.after.slice(0, Math.floor((maxTiles - 1) / 2));
  const replayX = box.x + pad + (hasReplay ? Math.ceil((maxTiles - 1) / 2) : before.length) * tilePitch;
  const placedTiles = [
    ...before.map((tile, index) => ({ tile, x: replayX - (before.length - index) * tilePitch })),
    ...after.map((tile, index) => ({ tile, x: replayX + (index + 1) * tilePitch })),
  ];
  const middleOf = (tileKind: SinkOutputItem['is']) => {
    const xs = placedTiles.filter(({ tile }) => tile.is === tileKind).map(({ x }) => x + tilePitch / 2);
    return xs.length === 0 ? null : xs.reduce((sum, x) => sum + x, 0) / xs.length;
  };
  const [from, to] = [middleOf('original'), middleOf('repeat')];
  return (
    <>
      <g data-parts="sink:tapes">
        <Box {...box} tone={target.health === 'down' ? 'dead' : 'band'} round={8} />
      </g>
      {hasReplay && <path d={`M${replayX + tilePitch / 2 - 1} ${box.y}v${box.h}`} />}
      {placedTiles.map(({ tile, x }) => (
        <TileMark
          key={x}
          tile={tile}
          isFiles={isObjectStore}
          em={em}
          box={rect(x, box.y + pad, tilePitch - Math.max(2, tilePitch * 0.12), box.h - 2 * pad)}
          isFollowed={tile.key === followed}
        />
      ))}
      {from !== null && to !== null && (
        <Arrow from={[from, box.y - 1]} to={[to, box.y - 1]} rise={rise} tone="accent" />
      )}
    </>
  );
}

const TONES: Readonly<Record<SinkOutputItem['is'], ColourRole>> = {
  new: 'shallow',
  original: 'pale',
  repeat: 'accent',
  watermark: 'water',
};

function TileMark({
  tile,
  box,
  isFiles,
  isFollowed,
  em,
}: {
  tile: SinkOutputItem;
  box: Rect;
  isFiles: boolean;
  isFollowed: boolean;
  em: number;
}) {
  if (tile.is === 'watermark')
    return <Box x={box.x + box.w / 2 - 2.5} y={box.y - 6} w={5} h={box.h + 12} tone="water" />;
  const tone = isFollowed ? 'accent' : TONES[tile.is];
  if (isFiles) {
    const hasCount = box.h > 4 * em;
    const rows = say.pictures.sink.rows(formatCount(tile.rows));
    const stripes = Math.max(2, Math.min(STRIPES_MAX, Math.floor(box.h / 9)));
    const stripeGap = (box.h - (hasCount ? 1.8 * em : 0)) / (stripes + 1);
    const repeatedStripes = Math.ceil((stripes * tile.repeated) / tile.rows);
    return (
      <>
        <Box {...box} tone={tile.is === 'original' ? 'pale' : 'hollow'} round={3} />
        {Array.from({ length: stripes }, (_, index) => (
          <Box
            key={index}
            {...rect(box.x + box.w * 0.14, box.y + (index + 0.75) * stripeGap, box.w * 0.72, stripeGap * 0.5)}
            tone={index < repeatedStripes ? 'accent' : 'shallow'}
          />
        ))}
        {hasCount && (
          <Text x={box.x + box.w / 2} y={box.y + box.h - 1.1 * em} align="middle" size={0.85} tone="ink">
            {boldTextWidth(rows, 0.85 * em) < box.w ? rows : formatCount(tile.rows)}
          </Text>
        )}
      </>
    );
  }
  return (
    <>
      <Box {...box} tone={tone} round={4} />
      {tile.key.length <= 2 && box.h > em && (
        <Text
          x={box.x + box.w / 2}
          y={box.y + box.h / 2}
          align="middle"
          size={0.9}
          tone={tone === 'accent' ? 'on' : 'ink'}
        >
          {tile.key}
        </Text>
      )}
    </>
  );
}

function Balances({
  balances: { each, sum, expected },
  box,
  area,
}: {
  balances: NonNullable<SinkTarget['balances']>;
  box: Rect;
  area: DrawingArea;
}) {
  const step = box.w / each.length;
  const maxBalance = Math.max(1, ...each);
  const x = (box.x + box.w + area.w) / 2 + 0.3 * area.em;
  const y = box.y + box.h / 2;
  const size = Math.min(1.8, (2 * (area.w - x) - 0.4 * area.em) / boldTextWidth(formatCount(sum), area.em));
  const tone = sum === expected ? 'ink' : 'accent';
  return (
    <>
      <Text x={0} y={y} tone="ink" isBold>
        {box.x > 5 * area.em && say.pictures.sink.accounts}
      </Text>
      {each.map((balance, index) => {
        const height = (Math.max(0, balance) / maxBalance) * box.h;
        return (
          <Box
            key={index}
            {...rect(box.x + index * step, box.y + box.h - height, step * 0.8, height)}
            tone="ink"
            round={2}
          />
        );
      })}
      <Text parts="sink:sum" x={x} y={y - 0.5 * area.em} align="middle" size={size} tone={tone} isBold isKept>
        {formatCount(sum)}
      </Text>
      <Text parts="sink:sum" x={x} y={y + 1.1 * area.em} align="middle" tone={tone}>
        {sum === expected
          ? say.pictures.sink.sum
          : say.pictures.sink.offBy(formatCount(Math.abs(sum - expected)))}
      </Text>
    </>
  );
}

function Figure({
  x,
  y,
  figure,
  words,
  area: { em },
}: {
  x: number;
  y: number;
  figure: number;
  words: string;
  area: DrawingArea;
}) {
  const tone = figure > 0 ? 'accent' : 'quiet';
  return (
    <>
      <Text
        x={x}
        tone={tone}
        y={y - 0.5 * em}
        align="middle"
        size={figure > 99 ? 2.2 : 3}
        isBold
        isKept={figure > 0}
      >
        {formatCount(figure)}
      </Text>
      <Text x={x} tone={tone} y={y + 1.5 * em} align="middle" size={0.9} isBold>
        {words}
      </Text>
    </>
  );
}

function Lag({
  target: { lagUs, health },
  x,
  y,
  room,
  em,
}: {
  target: SinkTarget;
  x: number;
  y: number;
  room: number;
  em: number;
}) {
  return (
    <Text x={x} y={y} tone={health === 'up' ? 'ink' : 'accent'} isBold size={0.9}>
      {lagUs !== null && firstFittingLabel(say.pictures.sink.lag(secondsWithTenths(lagUs)), 0.9 * em, room)}
    </Text>
  );
}
