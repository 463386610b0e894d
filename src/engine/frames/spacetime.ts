import type { MessageContent } from '../../model/flow.ts';
import type { RegionId } from '../../model/ids.ts';
import type {
  SpaceTimeDiagramData,
  SpaceTimeItem,
  SpaceTimeMessage,
  SpaceTimeNote,
} from '../../model/spacetime.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import type { Delivery, EventQueueItem } from '../../sim/item.ts';
import { isLossForecast, type DeliveryForecast } from '../../sim/delivery-forecast.ts';
import type { World } from '../../sim/world.ts';
import {
  messageFamilyOf,
  messageLabelOf,
  raftBatchPartForRegion,
  regionOfMessage,
  messageIconShapeOf,
} from '../servers/in-flight-messages.ts';
import type { Run } from '../run/run.ts';

/** The most items in a space-time diagram. More would be unreadable, and slow to send to the page. */
const SPACETIME_ITEMS_MAX = 12_000;

/** Options for how a space-time diagram describes messages. */
export interface MessageDisplayOptions {
  /** A Raft batch that contains a message for this Region is shown as that message. */
  readonly region: RegionId;
  readonly contentOf?: ((sent: Pick<Delivery, 'from' | 'to' | 'message'>) => MessageContent) | undefined;
  /** Selects further kinds of event to mark in the space-time diagram. */
  readonly marksKind?: ((kind: TraceKind) => boolean) | undefined;
}

/** The kinds of record that get a mark on a process's line in the space-time diagram: the turning points, not every step. */
const NOTABLE_KINDS: ReadonlySet<TraceKind> = new Set<TraceKind>([
  'process.started',
  'process.crashed',
  'process.paused',
  'process.resumed',
  'net.connection-lost',
  'raft.role-changed',
  'raft.voted',
  'raft.committed',
  'raft.snapshot-sent',
  'raft.snapshot-applied',
  'raft.transfer-started',
  'region.updated',
  'region.destroyed',
  'region.split-proposed',
  'region.merge-prepared',
  'region.merge-committed',
  'region.merge-rolled-back',
  'pd.operator-created',
  'pd.operator-finished',
  'pd.operator-cancelled',
  'ts.flushed',
  'ts.synced',
  'raw.proposed',
  'client.invoked',
  'client.acked',
  'client.failed',
  'client.unknown',
  'cdc.subscribed',
  'cdc.initialized',
  'cdc.resolved',
  'cdc.error',
  'owner.elected',
  'span.state-changed',
  'sink.wrote',
  'changefeed.checkpoint',
  'check.violated',
]);

/**
 * Replays `[from, to]`, but not beyond `known`, and returns the handled items as a space-time diagram. `run` must be a disposable copy that
 * is before `from`.
 */
export function buildSpaceTimeDiagram(
  run: Run,
  from: SimTime,
  to: SimTime,
  known: SimTime,
  view: MessageDisplayOptions,
): SpaceTimeDiagramData {
  if (from > 0 && run.world.now < from) run.advance(from - 1, Infinity);
  const items: SpaceTimeItem[] = [];
  const notes: SpaceTimeNote[] = [];
  run.observe({
    onRecord: (record) => {
      const { kind } = record.event;
      if (NOTABLE_KINDS.has(kind) || view.marksKind?.(kind) === true) notes.push(noteOf(record));
    },
  });
  const until = Math.min(to, known);
  const recordItem = (item: EventQueueItem, forecast: DeliveryForecast) =>
    items.push(itemOf(item, run.world, forecast, view));
  while (run.nextAt <= until && items.length < SPACETIME_ITEMS_MAX && handleNextQueueItem(run, recordItem));
  const isTruncated = items.length >= SPACETIME_ITEMS_MAX;
  const { world } = run;
  return {
    from,
    to: isTruncated ? world.now : to,
    items,
    pending: [
      ...world
        .backlogs()
        .filter(({ dueAt }) => dueAt >= from)
        .map((waiting) => messageOf(waiting, world, 'waits', view)),
      ...world.flights().map((delivery) => messageOf(delivery, world, world.forecast(delivery), view)),
    ],
    notes,
    cut: isTruncated,
  };
}

/** Takes one step of a run, and passes the queue item that it handled, if any, to `note`. False once the run has ended. */
export function handleNextQueueItem(
  run: Run,
  note: (item: EventQueueItem, forecast: DeliveryForecast) => void,
): boolean {
  const { world } = run;
  const next = world.nextAt === run.nextAt ? world.nextItem() : null;
  const forecast = next?.type === 'deliver' ? world.forecast(next) : 'arrives';
  const { handled } = world;
  if (!run.step()) return false;
  // Skip a message that has to wait: it is handled again when it arrives or is lost.
  if (next !== null && world.handled > handled && forecast !== 'waits') note(next, forecast);
  return true;
}

function itemOf(
  item: EventQueueItem,
  world: World,
  forecast: DeliveryForecast,
  view: MessageDisplayOptions,
): SpaceTimeItem {
  const { seq, cause } = item;
  const commonFields = { seq, cause, at: world.now, process: item.to };
  if (item.type === 'deliver')
    return { ...commonFields, type: 'message', label: '', message: messageOf(item, world, forecast, view) };
  switch (item.type) {
    case 'timer':
      return { ...commonFields, type: 'timer', label: item.timer?.kind ?? '', message: null };
    case 'disk':
      return { ...commonFields, type: 'disk', label: '', message: null };
    case 'lane':
      return { ...commonFields, type: 'work', label: item.name, message: null };
    default:
      return { ...commonFields, type: 'other', label: item.type, message: null };
  }
}

function messageOf(
  delivery: Delivery,
  world: World,
  forecast: DeliveryForecast,
  { region, contentOf }: MessageDisplayOptions,
): SpaceTimeMessage {
  const { seq, cause, from, to, sentAt, dueAt } = delivery;
  const message = raftBatchPartForRegion(delivery.message, region);
  return {
    seq,
    cause,
    from,
    to,
    sentAt,
    dueAt,
    label: messageLabelOf(message),
    family: messageFamilyOf(delivery, world),
    shape: messageIconShapeOf(message),
    region: regionOfMessage(message),
    bytes: message.bytes,
    dropped: isLossForecast(forecast),
    ...(forecast === 'waits' && { waits: true }),
    ...(contentOf !== undefined && { content: contentOf({ from, to, message }) }),
  };
}

function noteOf({ n, at, by, item, event }: TraceRecord): SpaceTimeNote {
  return { n, at, process: by, item, event };
}
