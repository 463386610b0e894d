import { timeScale, timeTicks } from '../../axis/time.ts';
import type { TimeTick } from '../../axis/time.ts';
import type { RaftRole } from '../../model/events/raft.ts';
import { serverTraitsOf } from '../../model/servers.ts';
import type { PeerRow, ProcessRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SpaceTimeDiagramData, SpaceTimeMessage, SpaceTimeNote } from '../../model/spacetime.ts';
import type { SimTime } from '../../model/time.ts';
import { isNewEventKind } from '../../model/words/log/index.ts';
import { clamp } from '../base/geometry.ts';
import type { Point } from '../base/geometry.ts';
import type { MessageFilter } from './message-filter.ts';
import { isPdOrEtcd, filteredMessages } from './message-filter.ts';

interface ProcessLane {
  readonly row: ProcessRow;
  /**
   * The processes that share this lane: the members of one PD or etcd cluster unless the messages between them are shown, and otherwise a
   * single process.
   */
  readonly members: readonly ProcessId[];
  readonly y: number;
}

export interface SpaceTimeArrow {
  readonly message: SpaceTimeMessage;
  readonly from: Point;
  readonly to: Point;
}

export interface EventMark {
  readonly note: SpaceTimeNote;
  readonly point: Point;
  readonly major: boolean;
}

/** A bar on a process's lane: a period in a Raft role other than follower or, if `role` is null, a disk write that a message waited for. */
export interface LaneBar {
  readonly role: { readonly name: RaftRole; readonly term: number } | null;
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

export interface SpaceTimeLayout {
  readonly lanes: readonly ProcessLane[];
  readonly arrows: readonly SpaceTimeArrow[];
  readonly notes: readonly EventMark[];
  /** The roles and disk waits of one Region's replicas. Empty unless the diagram is filtered to a Region. */
  readonly bars: readonly LaneBar[];
  /** The ticks of the time axis with their x coordinates, in ascending order. */
  readonly ticks: readonly TimeTick[];
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly height: number;
  /** The height that shows the lanes which matter most without scrolling. */
  readonly neededHeight: number;
  readonly to: SimTime;
  x(at: SimTime): number;
}

const LANE_LABEL_WIDTH = 104;
export const LANE_BAR_HEIGHT = 16;
const MARGIN_TOP_PX = 22;
const LANE_MIN = 24;
const LANE_MAX = 64;
const TICK_SPACING_PX = 90;
const MARGIN_RIGHT_PX = 16;

/** True for the kinds of event that are turning points of a run. The diagram draws them larger, and labels them if there is room. */
function isMajorEvent(kind: string): boolean {
  return (
    kind === 'raft.role-changed' ||
    kind === 'owner.elected' ||
    kind === 'check.violated' ||
    kind === 'span.state-changed' ||
    kind === 'cdc.error' ||
    kind.startsWith('region.') ||
    kind.startsWith('process.') ||
    kind.startsWith('raft.snapshot') ||
    kind.startsWith('pd.operator') ||
    isNewEventKind(kind)
  );
}

export interface SpaceTimeInput {
  readonly diagram: SpaceTimeDiagramData;
  readonly processes: readonly ProcessRow[];
  readonly filter: MessageFilter;
  /** The replicas of the filter's Region at `cursor`, each with its store's process. */
  readonly replicas: readonly (Pick<PeerRow, 'role' | 'term'> & { readonly process: ProcessId })[];
  readonly cursor: SimTime;
  readonly width: number;
  readonly height: number;
}

/**
 * Sorts processes into lanes: the upstream cluster first (clients, PD, stores, etcd, captures), then the downstream cluster. The order
 * within a kind is kept.
 */
function laneOrder(processes: readonly ProcessRow[]): ProcessRow[] {
  const key = (row: ProcessRow) => (row.cluster === 'recovery' ? 10 : 0) + serverTraitsOf(row.kind).rank;
  return [...processes].sort((a, b) => key(a) - key(b));
}

/** The lanes that matter most: each streaming cluster's meta node and compute nodes, through which a barrier goes, or else the stores. */
function leadingLanes(rows: readonly ProcessRow[]): ProcessRow[] {
  const metas = rows.filter(({ kind }) => kind === 'stream-meta');
  if (metas.length === 0)
    return rows.filter(({ kind, cluster }) => kind === 'store' && cluster === 'upstream');
  return metas.flatMap((meta) => [
    meta,
    ...rows.filter(({ id }) => id.replace(/-compute-\d+$/, '-meta') === meta.id && id !== meta.id),
  ]);
}

export function layoutSpaceTime(input: SpaceTimeInput): SpaceTimeLayout {
  const { diagram, filter, replicas, width } = input;
  const processIds = new Set(input.processes.map(({ id }) => id));
  const messages = filteredMessages(diagram, filter).filter(
    ({ from, to }) => processIds.has(from) && processIds.has(to),
  );
  const isFiltered = filter.region !== null || filter.process !== null;
  const involvedProcesses = new Set([
    filter.process,
    ...replicas.map(({ process }) => process),
    ...messages.flatMap(({ from, to }) => [from, to]),
  ]);
  const orderedProcesses = laneOrder(input.processes).filter(({ id }) => !filter.hidden.includes(id));
  const membersOf = ({ id, kind, cluster }: ProcessRow) =>
    !filter.showsPd && isPdOrEtcd(id)
      ? orderedProcesses.filter((row) => row.kind === kind && row.cluster === cluster).map((row) => row.id)
      : [id];
  const rows = orderedProcesses.filter(
    (row) =>
      membersOf(row)[0] === row.id && (!isFiltered || membersOf(row).some((id) => involvedProcesses.has(id))),
  );
  const leadingRows = leadingLanes(rows);
  // Streaming clusters are always on top. The stores move there if they would not all be visible without scrolling.
  const isHidden =
    MARGIN_TOP_PX + LANE_MIN * (rows.findLastIndex((row) => leadingRows.includes(row)) + 1) > input.height;
  if (isHidden || leadingRows[0]?.kind === 'stream-meta')
    rows.splice(0, rows.length, ...new Set([...leadingRows, ...rows]));
  const lanePitch = clamp((input.height - MARGIN_TOP_PX - 2) / Math.max(1, rows.length), LANE_MIN, LANE_MAX);
  const lanes = rows.map((row, index): ProcessLane => ({
    row,
    members: membersOf(row),
    y: MARGIN_TOP_PX + lanePitch * (index + 0.5),
  }));
  const yByProcess = new Map(lanes.flatMap(({ members, y }) => members.map((id) => [id, y])));
  const matchesFilter = ({ event }: SpaceTimeNote) =>
    filter.region === null || ('region' in event && event.region === filter.region);
  const notes = diagram.notes.filter((note) => yByProcess.has(note.process) && matchesFilter(note));
  const right = Math.max(LANE_LABEL_WIDTH + 40, width - MARGIN_RIGHT_PX);
  const xOf = timeScale(diagram, { x: LANE_LABEL_WIDTH, w: right - LANE_LABEL_WIDTH });
  const bars = stretchesOf(input, messages, notes).flatMap(({ process, from, to, role }) => {
    const y = yByProcess.get(process);
    return y === undefined || to <= from
      ? []
      : [{ role, y, left: Math.max(LANE_LABEL_WIDTH, xOf(from)), right: xOf(to) }];
  });
  // An arrow ends at the edge of a role's bar, so that it does not cross the bar's label.
  const arrowEndOf = (process: ProcessId, at: SimTime, other: ProcessId): Point => {
    const [x, y] = [xOf(at), yByProcess.get(process) ?? 0];
    const isOnBar = bars.some(
      (bar) => bar.role !== null && bar.y === y && x >= bar.left - 1 && x <= bar.right + 1,
    );
    return { x, y: isOnBar ? y + (Math.sign((yByProcess.get(other) ?? y) - y) * LANE_BAR_HEIGHT) / 2 : y };
  };
  return {
    lanes,
    bars,
    arrows: messages.map((message) => ({
      message,
      from: arrowEndOf(message.from, message.sentAt, message.to),
      to: arrowEndOf(message.to, message.dueAt, message.from),
    })),
    // If the diagram is filtered to a Region, its bars already show changes of Raft role, so those events get no mark.
    notes: notes
      .filter(({ event }) => filter.region === null || event.kind !== 'raft.role-changed')
      .map((note) => ({
        note,
        point: { x: xOf(note.at), y: yByProcess.get(note.process) ?? 0 },
        major: isMajorEvent(note.event.kind),
      })),
    ticks: timeTicks(xOf, TICK_SPACING_PX),
    left: LANE_LABEL_WIDTH,
    right,
    top: MARGIN_TOP_PX,
    height: Math.max(input.height, MARGIN_TOP_PX + lanePitch * rows.length + 2),
    neededHeight: MARGIN_TOP_PX + LANE_MIN * leadingRows.length + 2,
    to: diagram.to,
    x: xOf,
  };
}

function stretchesOf(
  { diagram, replicas, cursor }: SpaceTimeInput,
  messages: readonly SpaceTimeMessage[],
  notes: readonly SpaceTimeNote[],
) {
  if (replicas.length === 0) return [];
  const roles = replicas.flatMap(({ process, ...present }) => {
    const roleTransitions = notes.flatMap(({ at, process: noteProcess, event }) =>
      noteProcess === process && at <= cursor && event.kind === 'raft.role-changed'
        ? [{ at, role: event.role, term: event.term }]
        : [],
    );
    // A replica's role before its first change in the time range is unknown, so no bar is drawn for that period.
    const roleChanges = roleTransitions.length === 0 ? [{ at: diagram.from, ...present }] : roleTransitions;
    const crashAfter = (from: SimTime) =>
      notes.find(
        ({ at, process: by, event }) => by === process && at >= from && event.kind === 'process.crashed',
      )?.at ?? Infinity;
    return roleChanges.flatMap(({ at, role, term }, i) =>
      role === 'follower'
        ? []
        : [
            {
              process,
              from: at,
              to: Math.min(
                roleChanges[i + 1]?.at ?? cursor,
                roleTransitions.length === 0 ? cursor : crashAfter(at),
              ),
              role: { name: role, term },
            },
          ],
    );
  });
  const items = new Map(diagram.items.map((item) => [item.seq, item]));
  const diskBars = [...new Set(messages.map(({ cause }) => cause))].flatMap((seq) => {
    const causeItem = items.get(seq);
    const startItem = causeItem?.type === 'disk' ? items.get(causeItem.cause) : undefined;
    return causeItem === undefined || startItem === undefined
      ? []
      : [{ process: causeItem.process, from: startItem.at, to: causeItem.at, role: null }];
  });
  return [...diskBars, ...roles];
}

/** Returns the arrow that passes closest to `point`, or null if none is within a few pixels. */
export function arrowAt(layout: SpaceTimeLayout, point: Point): SpaceTimeArrow | null {
  let nearestArrow: SpaceTimeArrow | null = null;
  let minDistance = 6;
  for (const arrow of layout.arrows) {
    const distance = distanceTo(arrow, point);
    if (distance < minDistance) {
      minDistance = distance;
      nearestArrow = arrow;
    }
  }
  return nearestArrow;
}

export function eventMarkAt(layout: SpaceTimeLayout, point: Point): EventMark | null {
  let nearestMark: EventMark | null = null;
  let minDistance = 8;
  for (const mark of layout.notes) {
    const distance = Math.hypot(mark.point.x - point.x, mark.point.y - point.y) - (mark.major ? 2 : 0);
    if (distance < minDistance) {
      minDistance = distance;
      nearestMark = mark;
    }
  }
  return nearestMark;
}

function distanceTo({ from, to }: SpaceTimeArrow, point: Point): number {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = dx * dx + dy * dy;
  const segmentFraction =
    length === 0 ? 0 : clamp(((point.x - from.x) * dx + (point.y - from.y) * dy) / length, 0, 1);
  return Math.hypot(from.x + segmentFraction * dx - point.x, from.y + segmentFraction * dy - point.y);
}
