import type { UndoRecoveryRow } from '../../model/frame.ts';
import { parseAccountBalance, shortSql } from '../../model/short-sql.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { clamp, type Point, type Rect } from '../base/geometry.ts';
import { useNames } from '../state/use-names.ts';
import { say, tell } from '../strings/index.ts';
import { accountNumber } from '../subjects/accounts.ts';
import type { CommitHistoriesPicture } from '../subjects/histories.ts';
import { Arrow, Box, SqlText, Text, boldTextWidth } from './drawing.tsx';
import type { CommitHistoriesLayout } from './layout-histories.ts';

interface Props {
  readonly picture: CommitHistoriesPicture;
  readonly layout: CommitHistoriesLayout;
  readonly box: Rect;
}

type Inverse = UndoRecoveryRow['inverses'][number];

const ROWS_MAX = 5;

/**
 * Shows the bank's sum and the recovery tool's progress, below the upstream and downstream histories. Undo has a card for each of its
 * transactions, and shows the current one as SQL.
 */
export function RecoveryCards(props: Props) {
  const names = useNames();
  const {
    picture: { way, undo, refusal, awaitsLock },
    layout: { em, left, lineX, isNarrow },
    box,
  } = props;
  const words = say.histories;
  const x = isNarrow ? box.x + 1 : lineX + 0.55 * em;
  const area = { ...box, x, w: box.x + box.w - x - 1 };
  const notes = { waits: words.waits, reads: awaitsLock ? words.awaitsLock : words.reads, none: '' };
  const note =
    refusal === null
      ? notes[firstTrueKey({ waits: way === null, reads: undo?.phase === 'reads' }, 'none')]
      : say.story.failed(tell(refusal, names));
  return (
    <>
      {way !== null &&
        left > 0 &&
        words.ways[way].map((line, i) => (
          <Text
            key={line}
            x={0.9 * em}
            y={box.y + (1.2 + 1.35 * i) * em}
            tone={i === 0 ? 'ink' : 'quiet'}
            size={i === 0 ? 1.1 : 1}
            isBold={i === 0}
          >
            {line}
          </Text>
        ))}
      {!isNarrow && lineX > box.x && <Sum {...props} />}
      {note === '' ? (
        <WayBack {...props} />
      ) : (
        <foreignObject x={area.x} y={area.y} width={area.w} height={area.h}>
          <p className="drawing-note" data-refused={refusal !== null || undefined}>
            {note}
          </p>
        </foreignObject>
      )}
      {note === '' && undo !== null && <Cards {...props} box={area} undo={undo} />}
    </>
  );
}

function Sum({ picture: { sum, rightSum }, layout: { em, lineX }, box: { x, y, h } }: Props) {
  if (sum === null || rightSum === null) return null;
  const words = say.histories;
  const size = Math.min(4.6, h / em - 4, (lineX - x - 2 * em) / boldTextWidth(String(rightSum), em));
  return (
    <>
      <Text x={x + em} y={y + 1.2 * em} size={1.1}>
        {words.sum}
      </Text>
      <Text
        x={x + em}
        y={y + (2 + 0.55 * size) * em}
        size={size}
        tone={sum === rightSum ? 'water' : 'accent'}
        isBold
      >
        {sum}
      </Text>
      <Text x={x + em} y={y + (2.8 + 1.1 * size) * em} size={1.1}>
        {sum === rightSum ? words.isRight : words.shouldBe(rightSum)}
      </Text>
    </>
  );
}

/**
 * Draws the rollback: an arrow from each commit whose undo has begun to the one before, or a single arrow from the last commit to the
 * syncpoint. Redo has no arrow.
 */
function WayBack({ picture: { way, undo }, layout: { commits, commitY, commitH, band, lineX, em } }: Props) {
  const later = commits.filter(({ isLater }) => isLater);
  const last = later.at(-1);
  if (last === undefined || way === 'redo') return null;
  if (way !== 'reverse') {
    const y = band.y + band.h + 0.95 * em;
    return (
      <Arrow
        from={[last.x + last.w / 2, y]}
        to={[lineX + 3.8 * em, y]}
        tone={last.isUndone ? 'ink' : 'accent'}
      />
    );
  }
  const y = commitY + commitH / 2;
  return later.map(({ ts, x, w, step }) => {
    const state = undo?.inverses.find((each) => each.ts === ts)?.state ?? 'next';
    return (
      state !== 'next' && (
        <Arrow
          key={ts}
          from={[x - w / 2 - 3, y]}
          to={[Math.max(lineX, x - step + w / 2) + 4, y]}
          tone={state === 'done' ? 'ink' : 'accent'}
        />
      )
    );
  });
}

function Cards({ undo: { mode, inverses }, layout, box }: Props & { undo: UndoRecoveryRow }) {
  const { em, commits, band } = layout;
  const perLine = mode === 'reverse' ? 1 : columnsIn(box.w / inverses.length, em);
  const neededLines = Math.max(...inverses.map(({ count }) => Math.ceil(count / perLine)));
  const lines = clamp(Math.min(neededLines, Math.floor((box.h / em - 5.6) / 1.5)), 1, ROWS_MAX);
  const sqlY = box.y + (3.3 + 1.5 * lines) * em;
  const currentInverse = inverses.findLast(({ state }) => state !== 'next');
  return (
    <>
      {inverses.map((inverse, i) => {
        const step = box.w / inverses.length;
        const undoneCommit = mode === 'reverse' ? commits.find(({ ts }) => ts === inverse.ts) : undefined;
        const [x, w] =
          undoneCommit === undefined
            ? [box.x + box.w - (i + 0.5) * step, step]
            : [undoneCommit.x, undoneCommit.step];
        const top = band.y + band.h + (undoneCommit === undefined ? 0.95 : -0.6) * em;
        const gap = inverses.length === 1 ? 0 : 0.06 * w;
        return (
          <g
            key={inverse.number}
            data-inverse={inverse.state}
            data-edge={inverse.state === 'running' ? 'accent' : undefined}
          >
            <path
              d={`M${x} ${top}V${inverse === currentInverse ? sqlY : box.y}`}
              data-tone={inverse.state === 'running' ? 'accent' : 'plain'}
            />
            <g data-parts={`inverse:${inverse.number}`}>
              <Card inverse={inverse} x={x - (w - gap) / 2} y={box.y} w={w - gap} lines={lines} em={em} />
            </g>
          </g>
        );
      })}
      {currentInverse !== undefined && (
        <Sql inverse={currentInverse} box={{ ...box, y: sqlY, h: box.y + box.h - sqlY }} layout={layout} />
      )}
    </>
  );
}

/** Shows as many SQL statements of an undo transaction as fit, up to `ROWS_MAX`. */
function Sql({
  inverse: { rows, count, state },
  box: { x, y, w, h },
  layout: { em, isNarrow, headingH },
}: Omit<Props, 'picture'> & { inverse: Inverse }) {
  const shownRows = rows.slice(0, clamp(Math.floor(((h - 2 * headingH) / em - 0.7) / 1.5), 1, ROWS_MAX));
  const more = count === shownRows.length || isNarrow ? '' : say.sorter.more(count - shownRows.length);
  const yOf = (line: number) => y + (1.05 + 1.5 * line) * em;
  return (
    <>
      <Box
        x={x}
        y={y}
        w={w}
        h={(0.6 + 1.5 * shownRows.length) * em}
        tone={state === 'running' ? 'pale' : 'card'}
      />
      {shownRows.map((row, i) => (
        <SqlText
          key={row.key}
          x={x + 0.8 * em}
          y={yOf(i)}
          w={w - 1.6 * em - boldTextWidth(more, em)}
          px={em}
          text={shortSql(row) ?? row.key}
        />
      ))}
      <Text x={x + w - 0.8 * em} y={yOf(shownRows.length - 1)} align="end">
        {more}
      </Text>
    </>
  );
}

function columnsIn(w: number, em: number): number {
  return Math.max(1, Math.floor(w / (11.5 * em)));
}

function Card({
  inverse: { number, state, rows, count },
  x,
  y,
  w,
  lines,
  em,
}: Point & { inverse: Inverse; w: number; lines: number; em: number }) {
  const words = say.histories;
  const columns = columnsIn(w, em);
  const rowCapacity = Math.min(rows.length, columns * lines);
  const shownRows = rows.slice(
    0,
    count > rowCapacity && rowCapacity === columns * lines ? rowCapacity - 1 : rowCapacity,
  );
  const usedLines = Math.ceil((shownRows.length + Number(count > shownRows.length)) / columns);
  const hasIds = w > 8.6 * em;
  const pad = (hasIds ? 0.7 : 0.3) * em;
  const cell = (i: number) => ({
    x: x + ((i % columns) * w) / columns + pad,
    y: y + (3 + 1.5 * Math.floor(i / columns)) * em,
  });
  const tone = state === 'running' ? 'accent' : 'ink';
  const valueOf = (value: string | null = null) => parseAccountBalance(value) ?? (value === null ? '∅' : '…');
  return (
    <>
      <Box x={x} y={y} w={w} h={(2.6 + 1.5 * usedLines) * em} tone="card" round={8} />
      <Text x={x + pad} y={y + 1.2 * em} tone={tone} isBold>
        {hasIds ? words.card(number) : number}
      </Text>
      <Text
        x={x + w - pad}
        y={y + 1.2 * em}
        align="end"
        tone={firstTrueKey({ ok: state === 'done', accent: state === 'running' }, 'quiet')}
      >
        {words.states[state]}
      </Text>
      {shownRows.map(({ key, value, oldValue }, i) => (
        <g key={key}>
          {hasIds && <Text {...cell(i)}>id {accountNumber(key)}</Text>}
          <Text
            x={cell(i).x + Math.min(w / columns - 2 * pad, columns > 1 ? 8 * em : Infinity)}
            y={cell(i).y}
            align="end"
            tone={tone}
          >
            {valueOf(oldValue)}
            {hasIds ? ' → ' : '→'}
            <tspan fontWeight={700}>{valueOf(value)}</tspan>
          </Text>
        </g>
      ))}
      {count > shownRows.length && (
        <Text {...cell(shownRows.length)}>{say.sorter.more(count - shownRows.length)}</Text>
      )}
    </>
  );
}
