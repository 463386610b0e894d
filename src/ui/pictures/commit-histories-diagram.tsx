import { linkVertical } from 'd3-shape';
import { TS_ZERO, formatShortTs } from '../../model/ts.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { clamp } from '../base/geometry.ts';
import type { DrawingArea } from '../base/drawing-area.ts';
import { say } from '../strings/index.ts';
import { crossesSyncpoint, type CommitHistoriesPicture } from '../subjects/histories.ts';
import { Box, SvgFigure, firstFittingLabel, Text, boldTextWidth } from './drawing.tsx';
import { layoutCommitHistories, type CommitHistoriesLayout } from './layout-histories.ts';
import { RecoveryCards } from './recovery-cards.tsx';
import { useIsSpoilerHidden } from './use-is-spoiler-hidden.ts';
import { useAnimatedLayout } from './use-animated-layout.ts';

interface Props {
  readonly picture: CommitHistoriesPicture;
  readonly layout: CommitHistoriesLayout;
  /** False leaves out the TSO map and the commits' timestamps. */
  readonly hasTimestamps: boolean;
}

/**
 * Draws upstream's transactions above downstream's commits, with curves for where their rows arrived. The syncpoint is a vertical line that
 * no curve should cross.
 */
export function CommitHistoriesDiagram({
  picture,
  area,
  left = 0,
}: {
  picture: CommitHistoriesPicture;
  area: DrawingArea;
  left?: number;
}) {
  const pair = picture.pairs.at(-1);
  const showsTool = !useIsSpoilerHidden('recovery-tool');
  const targetLayout = layoutCommitHistories({ ...picture, isLost: picture.isLost && showsTool }, area, left);
  const layout = useAnimatedLayout(targetLayout, pair?.primaryTs ?? TS_ZERO);
  const hasTimestamps = !useIsSpoilerHidden('timestamps');
  const { band, lineX, em, tool } = layout;
  const { torn, missing } = picture.counts;
  const props = { picture, layout, hasTimestamps };
  return (
    <SvgFigure
      area={{ ...area, em }}
      name={say.histories.described(torn, missing)}
      data-picture="histories"
      data-primary-ts={pair?.primaryTs}
      data-secondary-ts={pair?.secondaryTs}
      data-torn={torn}
      data-missing={missing}
    >
      <Box {...band} tone="band" round={8} />
      <rect className="drawing-past" x={band.x} y={band.y} width={lineX - band.x} height={band.h} rx={4} />
      {pair !== undefined && (
        <path className="drawing-line" d={`M${lineX} ${band.y - 3}v${band.h + 6}`} data-tone="deep" />
      )}
      {picture.isLost && (
        <g data-dashed="">
          <Box {...band} h={2 * (layout.txnY - band.y + layout.boxH + 1)} tone="pale" />
        </g>
      )}
      <NextSyncpoint {...props} />
      {layout.txns.map((txn) => (
        <Txn key={txn.ts} txn={txn} {...props} />
      ))}
      {tool !== null && <RecoveryCards picture={picture} layout={targetLayout} box={tool} />}
      {layout.commits.map((commit) => (
        <Commit key={commit.ts} commit={commit} {...props} />
      ))}
      {area.hasLabels && (
        <>
          <Stamps {...props} />
          {layout === targetLayout && <Counts {...props} />}
        </>
      )}
      {layout.headingH > 0 && <Headings {...props} />}
      {layout.left > 0 && <Labels {...props} />}
    </SvgFigure>
  );
}

function thread(x0: number, y0: number, x1: number, y1: number): string {
  return linkVertical()({ source: [x0, y0], target: [x1, y1] }) ?? '';
}

function Txn({
  txn: { ts, state, arrivals, x, w },
  picture,
  layout,
}: Props & { txn: CommitHistoriesLayout['txns'][number] }) {
  const { txnY, boxH, commitY, commits, band } = layout;
  return arrivals.map((at, row) => {
    const isCrossing = crossesSyncpoint(ts, at, picture.pairs.at(-1));
    const isInconsistent = state === 'torn' || isCrossing;
    const commit =
      commits.find((each) => each.ts === at) ??
      (isCrossing ? { x: band.x + 4, w: 0, isUndone: false } : undefined);
    const isUndone = commit?.isUndone === true;
    // Spread the curves that end at the same downstream commit over that commit's width, in the order of their transactions.
    const endX = commit && commit.x + clamp((x - commit.x) / 6, -0.4 * commit.w, 0.4 * commit.w);
    return (
      <g key={row} data-edge={isInconsistent ? 'accent' : undefined}>
        {endX !== undefined && arrivals.indexOf(at) === row && (
          <path
            d={thread(x, txnY + arrivals.length * (boxH + 2) - 1, endX, commitY)}
            data-tone={firstTrueKey({ quiet: isUndone, accent: isInconsistent }, 'water')}
            data-dashed={isUndone || undefined}
            opacity={isUndone ? 0.5 : 1}
          />
        )}
        <g data-parts={x > layout.lineX ? 'histories:at-risk' : undefined}>
          <Box
            x={x - w / 2}
            y={txnY + row * (boxH + 2)}
            w={w}
            h={boxH}
            tone={firstTrueKey({ hollow: at === null || state === 'missing', accent: isInconsistent }, 'ink')}
          />
        </g>
      </g>
    );
  });
}

function Commit({
  commit,
  picture,
  layout: { commitY: y, commitH: h, em },
  hasTimestamps,
}: Props & { commit: CommitHistoriesLayout['commits'][number] }) {
  const { ts, x, w, sum, rows, isUndone, isLater } = commit;
  const words = say.histories;
  const isCurrentCommit = isLater && picture.commits.after.findLast((each) => !each.isUndone)?.ts === ts;
  const isFilled = isCurrentCommit || picture.commits.before.at(-1)?.ts === ts;
  const isSumWrong = sum !== null && sum !== picture.rightSum;
  const hasNote = isLater && h >= 2.5 * em && (hasTimestamps || isCurrentCommit || isUndone);
  const notes = { undone: words.undone, now: words.now, ts: formatShortTs(ts) };
  const size = isLater && w > 4 * em ? 1.25 : 1;
  // Among a bank's sums, a bare number of rows would read as a sum.
  const ofRows = [words.rows(rows), picture.rightSum === null ? String(rows) : '–'];
  return (
    <g
      data-dashed={isUndone || undefined}
      data-parts={`histories:commits histories:${firstTrueKey({ now: isCurrentCommit, safe: isFilled }, 'earlier')}`}
    >
      <Box
        x={x - w / 2}
        y={y}
        w={w}
        h={h}
        tone={firstTrueKey({ hollow: isUndone, card: !isFilled, accent: isSumWrong }, 'deep')}
      />
      <g data-struck={isUndone || undefined}>
        <Text
          x={x}
          y={y + h / 2 - (hasNote ? 0.55 * em : 0)}
          align="middle"
          size={size}
          isBold
          tone={firstTrueKey({ quiet: isUndone, on: isFilled, accent: isSumWrong }, 'ink')}
        >
          {firstFittingLabel(sum === null ? ofRows : [String(sum)], size * em, w)}
        </Text>
      </g>
      {hasNote && (
        <Text x={x} y={y + h / 2 + 0.7 * em} align="middle" tone={isFilled ? 'on' : 'quiet'}>
          {firstFittingLabel(
            [notes[firstTrueKey({ undone: isUndone, now: isCurrentCommit }, 'ts')]],
            em,
            w + 4,
          )}
        </Text>
      )}
    </g>
  );
}

/**
 * Draws the next syncpoint, which is due but not yet written. It has no downstream timestamp, so its line ends to the right of all
 * downstream commits.
 */
function NextSyncpoint({
  picture: { dueTs, crossing },
  layout: { txns, commits, band, lineX, txnY, boxH, commitY, em },
}: Props) {
  const first = txns.find(({ ts }) => ts > (dueTs ?? Infinity));
  if (first === undefined) return null;
  const x = first.x - 0.66 * first.w;
  const endX = Math.max(x, lineX, ...commits.map((commit) => commit.x + commit.step / 2));
  const bottom = band.y + band.h;
  // Leave room for the last syncpoint's timestamp and the count of rows that cross it, which are on the same line as the next syncpoint's
  // label.
  const roomPx = 8 * em + (crossing > 0 ? boldTextWidth(say.histories.cross(crossing), em) : 0);
  return (
    <>
      <path
        d={`M${x} ${band.y}V${txnY + 2 * boxH + 4}${thread(x, txnY + 2 * boxH + 4, endX, commitY)}V${bottom}`}
        data-tone="deep"
        data-dashed=""
        data-parts="histories:due"
      />
      {endX > lineX + roomPx && (
        <Text x={endX} y={bottom + em} align="end" tone="water">
          {firstFittingLabel([say.histories.dueSyncpoint], em, endX - lineX - roomPx + 3 * em) ||
            say.histories.due}
        </Text>
      )}
    </>
  );
}

/** Draws the syncpoint's two timestamps at the ends of its line, and the counts of hidden transactions and commits. */
function Stamps({ picture: { pairs, crossing, txns, commits }, layout, hasTimestamps }: Props) {
  const { band, lineX, em, isNarrow, txnY, boxH, commitY, commitH } = layout;
  const words = say.histories;
  const pair = pairs.at(-1);
  const [above, below] = [band.y - 0.95 * em, band.y + band.h + 0.95 * em];
  const w = boldTextWidth(formatShortTs(pair?.secondaryTs ?? TS_ZERO), em) + 1.4 * em;
  const endpoints =
    pair === undefined
      ? []
      : [
          { y: above, ts: pair.primaryTs, name: words.syncpoint },
          { y: below, ts: pair.secondaryTs, name: crossing > 0 ? '' : words.equal },
        ];
  return (
    <>
      {pair === undefined && hasTimestamps && (
        <Text x={band.x} y={below} tone="water" isBold>
          {words.none}
        </Text>
      )}
      {endpoints.map(({ y, ts, name }) => (
        <g key={y}>
          <rect
            data-parts="histories:syncpoint"
            x={lineX - w / 2}
            y={y - 0.75 * em}
            width={w}
            height={1.5 * em}
            rx={0.75 * em}
            data-tone="deep"
          />
          <Text x={lineX} y={y} align="middle" tone="on" isBold>
            {formatShortTs(ts)}
          </Text>
          {!isNarrow && (
            <Text x={lineX - w / 2 - 0.6 * em} y={y} align="end" tone="water" isBold={y === above}>
              {name}
            </Text>
          )}
        </g>
      ))}
      {crossing > 0 && (
        <Text parts="histories:crossing" x={lineX + w / 2 + 0.6 * em} y={below} tone="accent" isBold>
          {words.cross(crossing)}
        </Text>
      )}
      {txns.hidden > 0 && (
        <Text x={lineX + 0.6 * em} y={txnY + boxH}>
          + {txns.hidden}
        </Text>
      )}
      {commits.hidden > 0 && (
        <Text x={lineX + 0.6 * em} y={commitY + commitH / 2}>
          + {commits.hidden}
        </Text>
      )}
    </>
  );
}

const GLYPHS = { whole: ['ink', 'ink'], torn: ['hollow', 'accent'], missing: ['hollow', 'hollow'] } as const;

/** The legend, with the number of whole, torn and missing transactions. */
function Counts({ picture: { counts, isLost }, layout: { band, em, isNarrow } }: Props) {
  const y = band.y - 0.95 * em;
  // Transactions are counted from the syncpoint on. Hide the count "0 whole", which would seem to contradict the whole transactions drawn
  // before the syncpoint.
  const entries = (['missing', 'torn', 'whole'] as const)
    .slice(0, isNarrow || counts.whole === 0 ? 2 : 3)
    .map((state) => {
      const name = say.histories.counts[state === 'missing' && !isLost ? 'coming' : state];
      return { state, name, w: boldTextWidth(`${Math.max(10, counts[state])} ${name}`, em) + 2.2 * em };
    });
  return entries.map(({ state, name }, i) => {
    const x = entries.slice(0, i + 1).reduce((from, { w }) => from - w, band.x + band.w + em);
    const isHighlighted = counts[state] > 0 && (state === 'torn' || (state === 'missing' && isLost));
    return (
      <g key={state} data-parts={`histories:${state}`} data-edge={state === 'torn' ? 'accent' : undefined}>
        {GLYPHS[state].map((tone, row) => (
          <Box key={row} x={x} y={y + (row - 1) * 0.62 * em} w={0.7 * em} h={0.52 * em} tone={tone} />
        ))}
        <Text x={x + 1.2 * em} y={y} tone={isHighlighted ? 'accent' : 'quiet'} isBold={isHighlighted}>
          {counts[state]} {name}
        </Text>
      </g>
    );
  });
}

/**
 * The headings of the upstream and downstream rows, which a narrow picture shows instead of a label column. After a disaster, a tall
 * picture shows the bank's total below the cards of the recovery methods.
 */
function Headings({ picture: { sum, rightSum, isLost }, layout: { band, em, tool } }: Props) {
  const words = say.histories;
  return (
    <>
      <Text x={0} y={0.8 * em} tone={isLost ? 'accent' : 'ink'} size={1.15}>
        <tspan fontWeight={650}>{words.upstream}</tspan> · {words.txns}
      </Text>
      <Text x={0} y={band.y + band.h + 2.8 * em} tone="ink" size={1.15}>
        <tspan fontWeight={650}>{words.downstream}</tspan> · {rightSum === null ? words.sizes : words.sums}
      </Text>
      {tool !== null && tool.h > 16 * em && sum !== null && (
        <Text
          x={band.w / 2}
          y={tool.y + tool.h - 2 * em}
          align="middle"
          tone={sum === rightSum ? 'water' : 'accent'}
          size={2}
          isBold
        >
          {words.sum} {sum}
        </Text>
      )}
    </>
  );
}

/**
 * The label column: the names of the upstream and downstream rows, and between them as many pairs of upstream and downstream timestamps
 * (the TSO map) as fit.
 */
function Labels({ picture: { pairs, rightSum, isLost }, layout: { band, left, em }, hasTimestamps }: Props) {
  const words = say.histories;
  const isTall = band.h > 9.5 * em;
  const shownPairs = pairs.slice(band.h > 5.4 * em ? -2 : -1);
  const headerHeightEm = band.h > 12 * em && shownPairs.length > 0 ? 1.3 : 0;
  const [x, w, h] = [0.9 * em, left - 1.6 * em, (2 + headerHeightEm + 1.5 * shownPairs.length) * em];
  const y = band.y + (band.h - h) / 2;
  const nameH = (isTall ? 2.4 : 1) * em;
  const names = [
    { y: Math.min(band.y + 0.9 * em, y - nameH), name: words.upstream, about: words.txns },
    {
      y: Math.max(band.y + band.h - nameH - 0.4 * em, y + h + em),
      name: words.downstream,
      about: rightSum === null ? words.sizes : words.sums,
    },
  ];
  return (
    <>
      {names.map((row) => (
        <g key={row.name}>
          <Text
            x={x}
            y={row.y}
            tone={isLost && row.name === words.upstream ? 'accent' : 'ink'}
            size={1.1}
            isBold
          >
            {row.name}
          </Text>
          {isTall && (
            <Text x={x} y={row.y + 1.35 * em}>
              {row.about}
            </Text>
          )}
        </g>
      ))}
      {hasTimestamps && (
        <>
          <Box x={x / 2} y={y} w={w} h={h} tone="card" round={8} />
          <Text x={x} y={y + em} tone="water" isBold>
            {words.map}
          </Text>
          {headerHeightEm > 0 && (
            <>
              <Text x={x} y={y + 2.3 * em}>
                {words.upstream.toLowerCase()}
              </Text>
              <Text x={w} y={y + 2.3 * em} align="end">
                {words.downstream.toLowerCase()}
              </Text>
            </>
          )}
          {shownPairs.map(({ primaryTs, secondaryTs }, i) => {
            const rowY = y + (2.45 + headerHeightEm + 1.5 * i) * em;
            const tone = i === shownPairs.length - 1 ? 'on' : 'quiet';
            return (
              <g key={primaryTs}>
                {tone === 'on' && (
                  <Box x={x / 2 + 3} y={rowY - 0.72 * em} w={w - 6} h={1.44 * em} tone="deep" />
                )}
                <Text x={(x + w) / 2} y={rowY} align="middle" tone={tone} isBold={tone === 'on'}>
                  {formatShortTs(primaryTs)} ↔ {formatShortTs(secondaryTs)}
                </Text>
              </g>
            );
          })}
        </>
      )}
    </>
  );
}
