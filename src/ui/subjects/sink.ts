import type { Frame, ProcessHealth, TargetRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import { changefeedLagUs } from '../base/lookup.ts';
import { accountNumber } from './accounts.ts';

/** The number of arrived items kept on either side of the point at which a replay of duplicates began. */
const SIDE_MAX = 18;
const TAPES_MAX = 4;
/** Duplicates that arrive within this time of each other belong to one replay. */
const REPLAY_WINDOW_US = 1_500_000;

/** One item that arrived at a sink's target: a change in a partition, a data file, a transaction, or a watermark. */
export interface SinkOutputItem {
  /** `original`: some of the item's rows arrive again later. `repeat`: all or some of its rows have arrived before. */
  readonly is: 'new' | 'original' | 'repeat' | 'watermark';
  /** The account number of a change in a partition; '' for other items. */
  readonly key: string;
  readonly rows: number;
  readonly repeated: number;
}

/**
 * The sequence of items that arrived in one partition, bucket or database. It is split into `before` and `after` where the newest replay of
 * duplicates began, or else at its end.
 */
export interface SinkOutputSequence {
  readonly partition: number | null;
  readonly before: readonly SinkOutputItem[];
  readonly after: readonly SinkOutputItem[];
  /** The number of rows that arrived, of which `repeated` were duplicates. */
  readonly rows: number;
  readonly repeated: number;
}

export interface SinkTarget extends Pick<TargetRow, 'process' | 'kind' | 'health' | 'balances'> {
  readonly tapes: readonly SinkOutputSequence[];
  readonly lagUs: number | null;
  /** How often the topic's consumer met an older version of a key after a newer one. */
  readonly backwards: number;
}

export interface SinkPicture {
  /** The TiCDC captures that feed the sink. `waiting` is the number of rows in a capture's sorter and sink. */
  readonly senders: readonly {
    readonly process: ProcessId;
    readonly health: ProcessHealth;
    readonly sends: boolean;
    readonly waiting: number;
  }[];
  readonly targets: readonly SinkTarget[];
}

/** Returns the sink picture's data for as many targets as fit, including the chosen changefeed's. */
export function sinkPictureAt(
  frame: Frame,
  records: readonly TraceRecord[],
  chosen: string | null,
): SinkPicture {
  const end = Math.max(TAPES_MAX, frame.targets.findIndex(({ changefeed }) => changefeed === chosen) + 1);
  return {
    senders: frame.captures.map(({ process, health, spans, sorterDepth, sinkInFlight }) => ({
      process,
      health,
      sends: health === 'up' && spans.some(({ tableState }) => tableState === 'Replicating'),
      waiting: health === 'down' ? 0 : sorterDepth + sinkInFlight,
    })),
    targets: frame.targets.slice(end - TAPES_MAX, end).map((target) => {
      const { changefeed, process, kind, health, balances, reader, parts } = target;
      const targetRecords = records.filter(
        ({ at, event }) => at <= frame.at && 'changefeed' in event && event.changefeed === changefeed,
      );
      const showsPartitions = kind === 'broker' && frame.targets.length === 1;
      const partitions = showsPartitions ? parts.slice(0, TAPES_MAX).map((_, index) => index) : [];
      return {
        process,
        kind,
        health,
        balances,
        tapes: tapesOf(targetRecords, partitions.length === 0 ? [null] : partitions),
        lagUs: changefeedLagUs(frame, changefeed),
        backwards: reader?.backwards ?? 0,
      };
    }),
  };
}

type Placed = { -readonly [Field in keyof SinkOutputItem]: SinkOutputItem[Field] } & {
  at: number;
  partition: number | null;
};

/**
 * Records that a row change has arrived in the item `tile`. If the change was seen before, that item becomes a `repeat`, and the item that
 * first carried it an `original`.
 */
function noteChange(firsts: Map<string, Placed>, change: string, tile: Placed): void {
  const first = firsts.get(change);
  if (first === undefined) firsts.set(change, tile);
  if (first === undefined || first === tile) return;
  tile.is = 'repeat';
  tile.repeated++;
  if (first.is === 'new') first.is = 'original';
}

function tapesOf(
  records: readonly TraceRecord[],
  partitions: readonly (number | null)[],
): SinkOutputSequence[] {
  const firstTileByChange = new Map<string, Placed>();
  const tiles: Placed[] = [];
  let replayAt = Infinity;
  let lastRepeatAt = -Infinity;
  for (const { at, event } of records) {
    const partition = 'partition' in event && partitions[0] !== null ? event.partition : null;
    const blankTile = { at, partition, key: '', rows: 0, repeated: 0 };
    if (event.kind === 'queue.watermark') {
      // Keep only one of consecutive watermarks: those of an idle topic would push its changes out of view.
      const last = tiles.findLast((tile) => tile.partition === partition);
      if (partition !== null && last?.is !== 'watermark') tiles.push({ ...blankTile, is: 'watermark' });
    }
    for (const changes of groupsOf(event)) {
      // Label a change with its account number, which explains why it is in this partition. A row that shows the whole topic needs no
      // labels.
      const key =
        event.kind === 'queue.appended' && partition !== null ? accountNumber(changes[0]?.[0] ?? '') : '';
      const tile: Placed = { ...blankTile, is: 'new', key, rows: changes.length };
      for (const change of changes) noteChange(firstTileByChange, change.join(), tile);
      tiles.push(tile);
      if (tile.is !== 'repeat') continue;
      if (at - lastRepeatAt > REPLAY_WINDOW_US) replayAt = at;
      lastRepeatAt = at;
    }
  }
  return partitions.map((partition) => {
    const partitionTiles = tiles.filter((tile) => tile.partition === partition);
    const toOutputItems = (part: readonly Placed[]) =>
      part.map(({ is, key, rows, repeated }) => ({ is, key, rows, repeated }));
    const tilesBeforeReplay = partitionTiles.filter(({ at }) => at < replayAt);
    return {
      partition,
      before: toOutputItems(tilesBeforeReplay.slice(replayAt === Infinity ? -2 * SIDE_MAX : -SIDE_MAX)),
      after: toOutputItems(
        partitionTiles.slice(tilesBeforeReplay.length, tilesBeforeReplay.length + SIDE_MAX),
      ),
      rows: partitionTiles.reduce((sum, { rows }) => sum + rows, 0),
      repeated: partitionTiles.reduce((sum, { repeated }) => sum + repeated, 0),
    };
  });
}

/**
 * Returns the row changes that an event carries, as key and timestamp, grouped by the item in which they arrive. Schema and index files
 * carry none.
 */
function groupsOf(event: TraceEvent): (readonly [string, number])[][] {
  if (event.kind !== 'queue.appended' && event.kind !== 'storage.put' && event.kind !== 'sql.committed')
    return [];
  const changes = event.keys.map((key, index) => [key, event.tss[index] ?? 0] as const);
  if (event.kind === 'queue.appended') return changes.map((change) => [change]);
  return changes.length === 0 ? [] : [changes];
}
