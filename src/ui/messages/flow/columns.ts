import type { MessageFlow, MessageFlowArrow, MessageFlowLane, MessageFlowRole } from '../../../model/flow.ts';
import type { ProcessId } from '../../../model/ids.ts';
import type { SimTime } from '../../../model/time.ts';
import { serverName } from '../../base/server-name.ts';
import { formatStepTime } from '../../narration/step-time.ts';
import { briefDuration } from '../../strings/format.ts';
import { messageContentLabel, timerName, messageStrings } from '../labels.ts';
import type { DescribedAction } from './action.ts';

/** A pause longer than this between two events of a sequence diagram is drawn as a wait column. */
const WAIT_COLUMN_MIN_US = 20_000;
/** Messages with the same label, and the same sender or receiver, may share a line if they are sent within this time. */
const MERGE_WINDOW_US = 700;

interface Timed {
  /** The column's simulated time; Infinity for a step that is still expected. */
  readonly at: SimTime;
  readonly timer: string;
}

/** A message's arrow between two lanes, which are given by their indexes. */
interface LaneArrow {
  readonly from: number;
  readonly to: number;
  readonly message: MessageFlowArrow;
}

export type FlowColumn = Timed &
  (
    | { readonly is: 'role'; readonly lane: number; readonly words: string; readonly look: string }
    | { readonly is: 'step'; readonly lane: number | null; readonly words: string; readonly number: number }
    /** Messages that share a line: a single message, a broadcast, or the replies to a broadcast. */
    | { readonly is: 'arrows'; readonly words: string; readonly arrows: readonly LaneArrow[] }
    /** A column for a wait that ends at `at`. `lines` holds the wait's duration and, if a timer ends the wait, that timer's name. */
    | { readonly is: 'wait'; readonly lines: readonly string[] }
  );

/** The sequence diagram of one action, with all its text already in the page's language. */
export interface FlowDiagram {
  readonly title: string;
  readonly from: SimTime;
  readonly lanes: readonly { readonly id: string; readonly name: string }[];
  /** The diagram's columns, sorted by time. */
  readonly columns: readonly FlowColumn[];
}

export function buildFlowDiagram(
  { title, steps, spec: { from } }: DescribedAction,
  flow: MessageFlow,
): FlowDiagram {
  const laneOf = (process: ProcessId) => flow.lanes.findIndex(({ processes }) => processes.includes(process));
  const events: FlowColumn[] = [
    ...steps.map((step, i): FlowColumn => {
      const { at = Infinity, timer = '', process = '' } = flow.marks[i] ?? {};
      const lane = laneOf(process);
      return {
        is: 'step',
        at,
        timer,
        lane: lane < 0 ? null : lane,
        words: `${step.words} ${formatStepTime(step, steps, from)}`.trim(),
        number: i + 1,
      };
    }),
    ...flow.lanes.flatMap(({ roles }, lane) =>
      roles.map((role): FlowColumn => ({
        is: 'role',
        at: role.at,
        timer: role.timer,
        lane,
        ...tellRole(role),
      })),
    ),
    ...flow.arrows.map((message): FlowColumn => {
      const arrows = [{ from: laneOf(message.from), to: laneOf(message.to), message }];
      return {
        is: 'arrows',
        at: message.at,
        timer: message.timer,
        words: messageContentLabel(message.content),
        arrows,
      };
    }),
  ];
  // Of the steps of one moment, the first changes the roles, so a bar begins there and not after the last. Messages follow both.
  const rankOf = (event: FlowColumn) => {
    if (event.is !== 'step') return event.is === 'role' ? 1 : 3;
    return event.at < Infinity && flow.marks[event.number - 2]?.at === event.at ? 2 : 0;
  };
  const orderedEvents = events.toSorted((a, b) => (a.at === b.at ? rankOf(a) - rankOf(b) : a.at - b.at));
  const lanes = flow.lanes.map((lane) => ({ id: lane.id, name: nameOf(lane) }));
  return { title, from, lanes, columns: withWaits(joined(orderedEvents).map(withCount), from) };
}

function nameOf({ id }: MessageFlowLane): string {
  const laneLabels: Readonly<Record<string, string>> = messageStrings().lanes;
  return laneLabels[id] ?? (id.startsWith('r-') ? id : serverName(id));
}

function tellRole({ health, leads, campaigns, isOwner, spans }: MessageFlowRole): {
  words: string;
  look: string;
} {
  const { roles, comma } = messageStrings();
  if (health !== 'up') return { words: roles[health], look: 'down' };
  const isMoving = spans.some((state) => state !== 'Replicating');
  const handoverRole = spans.includes('Removing') ? roles.stops : roles.takesOver;
  const spanMoveRole = spans.includes('Prepare') ? roles.prepares : handoverRole;
  const parts = [
    leads.length > 0 && roles.leads(leads),
    campaigns.length > 0 && roles.campaigns(campaigns),
    isOwner && roles.owner,
    spans.length > 0 && (isMoving ? spanMoveRole : roles.runs)(spans.length),
  ];
  return {
    words: parts.filter(Boolean).join(comma),
    look: campaigns.length > 0 || isMoving ? 'halfway' : 'role',
  };
}

/**
 * Merges arrows into columns. An arrow joins an earlier one with the same label, real name, and sender or receiver, but never moves before
 * a step or a message that it follows.
 */
function joined(events: readonly FlowColumn[]): FlowColumn[] {
  const columns: FlowColumn[] = [];
  for (const event of events) {
    const [own] = event.is === 'arrows' ? event.arrows : [];
    const mustPrecede = (column: FlowColumn) =>
      column.is !== 'arrows' ||
      column.arrows.some(({ to, message }) => to === own?.from && message.dueAt <= event.at);
    const canMergeInto = (column: FlowColumn) =>
      column.is === 'arrows' &&
      event.is === 'arrows' &&
      column.words === event.words &&
      column.arrows.every(({ message }) => message.content.name === own?.message.content.name) &&
      event.at - column.at < MERGE_WINDOW_US &&
      (column.arrows.every(({ from }) => from === own?.from) ||
        column.arrows.every(({ to }) => to === own?.to));
    const mergeIndex = columns.findLastIndex(canMergeInto);
    const mergeColumn = columns[mergeIndex];
    if (own !== undefined && mergeColumn?.is === 'arrows' && mergeIndex > columns.findLastIndex(mustPrecede))
      columns[mergeIndex] = { ...mergeColumn, arrows: [...mergeColumn.arrows, own] };
    else columns.push(event);
  }
  return columns;
}

/** Appends a count, such as ×3, to the label of a column that represents more messages than it has arrowheads. */
function withCount(column: FlowColumn): FlowColumn {
  if (column.is !== 'arrows') return column;
  const count = column.arrows.reduce((sum, { message }) => sum + message.count, 0);
  const lanePairs = new Set(column.arrows.map(({ from, to }) => `${from} ${to}`));
  return count > lanePairs.size ? { ...column, words: `${column.words} ×${count}` } : column;
}

function withWaits(columns: readonly FlowColumn[], from: SimTime): FlowColumn[] {
  return columns.flatMap((column, i): FlowColumn[] => {
    const { at, timer } = column;
    const gapUs = at - Math.max(from, columns[i - 1]?.at ?? from);
    if (at === Infinity || gapUs <= WAIT_COLUMN_MIN_US) return [column];
    return [
      { is: 'wait', at, timer, lines: [briefDuration(gapUs), ...(timer === '' ? [] : [timerName(timer)])] },
      column,
    ];
  });
}
