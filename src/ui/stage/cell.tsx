import type { ReactNode } from 'react';
import type { Frame, PeerRow, RegionRow } from '../../model/frame.ts';
import { refTo } from '../base/refs.ts';
import { rect } from '../base/geometry.ts';
import { firstTextThatFits, labelFont, textWidth } from '../base/text-width.ts';
import type { KeyAxisColumn } from './key-axis.ts';
import { columnGapFor } from './layout.ts';
import type { StoreRowLayout } from './layout.ts';
import { xOfWrite } from './render-state.ts';
import { isCourseLessonOpen } from '../state/lesson.ts';
import { say } from '../strings/index.ts';
import { StageButton } from './stage-button.tsx';
import type { StageRowProps } from './stage-button.tsx';
import { ReplicaCellMarkView, describeReplicaCellMark } from '../causes/cell-mark.tsx';
import { markForReplicaCell } from '../causes/cells.ts';
import type { BlockingLock } from '../causes/cells.ts';
import type { Rect } from '../base/geometry.ts';

export const regionRequestRate = ({ readQps, writeQps }: RegionRow): number => readQps + writeQps;

/** A cell narrower than this does not show its term, commit index and election timer. */
const DETAIL_MIN_WIDTH_PX = 98;

interface CellProps extends StageRowProps {
  readonly line: StoreRowLayout;
  readonly column: KeyAxisColumn;
  /** The cell's horizontal extent: its column, unless the store has other key bounds for the Region than the leader has. */
  readonly extent: Pick<Rect, 'x' | 'w'>;
  readonly region: RegionRow;
  readonly peer: PeerRow;
  readonly isFirst: boolean;
  /** The busiest Region's requests per second; 0 if the story is not about load. */
  readonly hottest: number;
  readonly locks: readonly BlockingLock[];
}

/** The cell for one replica in the cluster diagram. It shows the replica's role, or a mark for what the replica waits for. */
export function ReplicaCell(props: CellProps) {
  const { line, region, peer, hottest, previewed, layout, frame, locks } = props;
  const { state, words, isLit } = roleOf(props);
  const { x, w } = props.extent;
  const gutter = columnGapFor(w);
  const box = rect(x + gutter / 2, line.cellY, w - gutter, line.cellH);
  const ref = refTo.peer(peer.region, peer.store);
  const occupiedRanges = props.txns?.taken.get(ref);
  const mark =
    state === 'down'
      ? null
      : markForReplicaCell(
          occupiedRanges === undefined ? frame : withoutLiveLocks(frame, region),
          peer,
          words,
          occupiedRanges === undefined ? locks : [],
        );
  const isPreviewTarget =
    previewed?.about.some((about) => about === ref || about === refTo.region(region.id)) === true;
  const hasHeat = hottest > 0 && state === 'leads';
  const hasCut = isPreviewTarget && previewed.id === 'split';
  const freeExtent = occupiedRanges === undefined ? box : widestGap(box, occupiedRanges);
  const plainContent =
    state !== 'down' &&
    box.h >= 15 &&
    wordsOf(props, hasHeat ? withRole(props, words, freeExtent.w) : words, freeExtent.w);
  const innerContent =
    mark === null ? (
      plainContent
    ) : (
      <ReplicaCellMarkView mark={mark} w={freeExtent.w} h={box.h} unit={layout.unit} />
    );
  const content =
    occupiedRanges === undefined ? (
      innerContent
    ) : (
      <div
        className="absolute grid place-items-center inset-y-0"
        style={{ left: freeExtent.x - box.x, width: freeExtent.w }}
      >
        {innerContent}
      </div>
    );
  return (
    <StageButton
      target={ref}
      name={`Region ${peer.region}, ${say.map.storeName(peer.store)}, ${spokenRole(state, words)}`}
      description={mark === null ? undefined : describeReplicaCellMark(mark)}
      className="stage-cell"
      state={state}
      isLit={isLit || peer.own !== undefined}
      isPreviewed={isPreviewTarget}
      box={box}
    >
      {hasHeat || hasCut ? (
        <>
          {hasHeat && (
            <i className="stage-heat" style={{ width: `${(regionRequestRate(region) / hottest) * 100}%` }} />
          )}
          {hasCut && <i className="stage-cut" />}
          {content}
        </>
      ) : (
        content
      )}
    </StageButton>
  );
}

/**
 * Returns the frame without its lock timers if a named transaction has locks in the Region. Heartbeats renew those locks, so their timer is
 * meaningless.
 */
function withoutLiveLocks(frame: Frame, { id }: RegionRow): Frame {
  const { open = [], locks = [] } = frame.transactions ?? {};
  const hasNamedTxnLock = locks.some(
    (lock) =>
      lock.region === id && open.some(({ name, startTs }) => name !== null && startTs === lock.startTs),
  );
  return hasNamedTxnLock ? { ...frame, timers: frame.timers.filter(({ what }) => what !== 'lock') } : frame;
}

/** The widest part of a cell that no lock covers. */
function widestGap({ x, w }: Rect, taken: readonly (readonly [number, number])[]): Pick<Rect, 'x' | 'w'> {
  let [widest, from] = [{ x, w: 0 }, x];
  for (const [start, end] of [...taken.toSorted((a, b) => a[0] - b[0]), [x + w, x + w] as const]) {
    if (start - from > widest.w) widest = { x: from, w: start - from };
    from = Math.max(from, end);
  }
  return widest;
}

function widthOf(words: string, unit: number): number {
  return textWidth(words, labelFont(13.5, unit, 600));
}

/** Puts "leader" before a leader's request rate, if the cell has room for both. */
function withRole({ layout, hasDetail }: CellProps, words: string, w: number): string {
  const { leader, newLeader } = say.story.stage;
  const combinedLabel = `${leader} · ${words}`;
  return words !== newLeader && !hasDetail && w > widthOf(combinedLabel, layout.unit) + 24
    ? combinedLabel
    : words;
}

/** Returns the term to show after a leader's role; null for other roles, in a lesson, and where it does not fit. */
function termBeside({ peer, layout, state }: CellProps, words: string, w: number): string | null {
  const { leader, newLeader, term } = say.story.stage;
  if ((words !== leader && words !== newLeader) || isCourseLessonOpen(state)) return null;
  const text = term(peer.term);
  return widthOf(`${words} `, layout.unit) + textWidth(text, labelFont(12, layout.unit)) + 6 <= w
    ? text
    : null;
}

function wordsOf(props: CellProps, words: string, w: number): ReactNode {
  const { peer, column, layout } = props;
  const threadX = column.cellW === undefined ? lineThrough(props) : null;
  const textRoomPx = threadX === null ? w : Math.max(threadX, column.w - threadX) - 10;
  const isPlainFollower = words === say.story.stage.follower;
  if (props.hasDetail && threadX === null && w >= DETAIL_MIN_WIDTH_PX)
    return <Detail peer={peer} words={isPlainFollower ? '' : words} room={textRoomPx} unit={layout.unit} />;
  const isLabelFitting = textRoomPx > widthOf(words, layout.unit) + 4;
  const shift = threadX === null ? 0 : ((threadX > column.w / 2 ? -1 : 1) * (column.w - textRoomPx - 4)) / 2;
  const term = termBeside(props, words, textRoomPx);
  if (term !== null)
    return (
      <span style={{ left: shift }}>
        {words} <small className="stage-term">{term}</small>
      </span>
    );
  // Omit the label "follower" beside a Raft log or locks, which push it to where arrows or lines would cross it.
  const namesFollower = props.isFirst && props.state.openLog === null && !layout.hasLocks;
  return (
    isLabelFitting && (!isPlainFollower || namesFollower) && <span style={{ left: shift }}>{words}</span>
  );
}

/**
 * Returns a cell's role for screen readers. While a leader's cell shows a state such as "asleep", only its fill shows that it leads, so
 * "leader" is added.
 */
function spokenRole(state: string, words: string): string {
  const { leader, newLeader } = say.story.stage;
  return state === 'leads' && words !== leader && words !== newLeader ? `${leader}, ${words}` : words;
}

/** A replica's election timer, its role, and its term and commit index. Where they do not all fit, the role stays. */
function Detail({ peer, words, room, unit }: { peer: PeerRow; words: string; room: number; unit: number }) {
  const { detail, leader } = say.story.stage;
  const hasTimer = peer.role !== 'leader' && peer.note !== 'hibernated' && !peer.learner;
  // Every replica leaves room for "leader", so that the cells of a Region abbreviate alike.
  const roleWidth = Math.max((hasTimer ? 14 : 0) + widthOf(words, unit), widthOf(leader, unit));
  const figures = firstTextThatFits(
    [false, true].map((isBrief) => detail(peer.term, peer.commit, isBrief)),
    labelFont(12, unit),
    room - roleWidth - 14,
  );
  return (
    <span className="stage-detail">
      {hasTimer && (
        <svg
          className="w-2.5 h-2.5 flex-none"
          viewBox="-5 -5 10 10"
          fill="none"
          strokeWidth={2.2}
          aria-hidden="true"
        >
          <circle r={3.9} stroke="var(--line)" />
          <circle
            r={3.9}
            stroke="currentcolor"
            pathLength={1}
            strokeDasharray={`${peer.electionLeft} 1`}
            transform="rotate(-90)"
          />
        </svg>
      )}
      {words}
      {figures !== undefined && <small className="stage-term">{figures}</small>}
    </span>
  );
}

/**
 * Returns where the followed write's line or a merged boundary crosses a cell, in pixels from its left edge, so that the label can move
 * aside; null if neither does.
 */
function lineThrough({
  narrative: { followed, highlights },
  isMarked,
  axis,
  region,
  column,
}: CellProps): number | null {
  if (followed?.region === region.id) return xOfWrite(followed.write, axis) - column.x;
  const keys =
    isMarked && highlights.seam !== undefined ? [highlights.seam.startKey, highlights.seam.endKey] : [];
  const keyInRegion = keys.find(
    (key) => key > region.startKey && (region.endKey === '' || key < region.endKey),
  );
  return keyInRegion === undefined ? null : axis.xOf(keyInRegion) - column.x;
}

interface Role {
  readonly state: string;
  readonly words: string;
  readonly isLit: boolean;
}

const role = (state: string, words: string, isLit = false): Role => ({ state, words, isLit });

function roleOf({ line, region, peer, narrative, isMarked, hottest }: CellProps): Role {
  const words = say.story.stage;
  const health = line.stores.find(({ id }) => id === peer.store)?.health ?? 'up';
  if (health !== 'up') return role('down', words.health[health]);
  const { cut, transfer } = isMarked ? narrative.highlights : {};
  const movedFrom = transfer?.region === region.id && transfer.to === region.leader ? transfer.from : null;
  if (region.leader !== peer.store || region.id !== peer.region)
    return otherRoleOf(region, peer, movedFrom === peer.store);
  if (movedFrom !== null) return role('leads', words.newLeader, true);
  const activityLabel = hottest > 0 ? say.story.rate(Math.round(regionRequestRate(region))) : noteOf(peer);
  return role('leads', activityLabel ?? words.leader, cut?.region === region.id);
}

/** The role of a replica that does not lead its Region. */
function otherRoleOf(region: RegionRow, peer: PeerRow, hasJustLed: boolean): Role {
  const words = say.story.stage;
  if (peer.role === 'candidate' || peer.role === 'pre-candidate') return role('candidate', words.candidate);
  // A store learns that it has won an election a moment after its Raft core does. Until then, show it as a candidate.
  if (peer.role === 'leader')
    return region.leader === 0 ? role('candidate', words.candidate) : role('lost', words.staleLeader);
  if (region.leader === 0) return role('lost', words.noLeader);
  if (hasJustLed) return role('former', words.ledBefore);
  if (peer.member === 'incoming' || peer.member === 'demoting')
    return role('follows', say.roles[peer.member], true);
  if (peer.own !== undefined && peer.note === '') {
    // A follower may apply a split or merge before its leader does.
    const hasNewerVersion = peer.own.version > region.version;
    return role('follows', (hasNewerVersion ? say.causes.ahead : say.causes.asBefore)(peer.region));
  }
  const note = noteOf(peer);
  if (note !== null) return role('follows', note, peer.note !== 'hibernated');
  return role('follows', peer.learner ? words.learner : words.follower);
}

function noteOf({ note }: PeerRow): string | null {
  return note === '' || note === 'syncing-ts' ? null : say.notes[note];
}
