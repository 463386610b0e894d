import type { ChangefeedId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { isRecordKey } from '../../model/record-key.ts';
import { rangeContains } from '../../model/region.ts';
import { parseAccountBalance, shortSql, type FormattedRowChange } from '../../model/short-sql.ts';
import type { SentCommit, SorterRow, SorterView } from '../../model/sorter-view.ts';
import { readableValue } from '../../model/table-row.ts';
import { maxTs, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { World } from '../../sim/world.ts';
import type { CaptureActor } from '../../systems/ticdc/index.ts';
import type { TraceFilter, TraceWindow } from '../api.ts';
import type { Run } from '../run/run.ts';
import { captureActor, captureProcesses } from '../servers/captures.ts';
import { sqlTablesRowOf } from './frame.ts';

type Table = NonNullable<ReturnType<CaptureActor['tableAt']>>;

/**
 * Selects the trace records that the sorter view needs besides the capture's state: rows still on their way to it, and rows that its sink
 * has written.
 */
export const SORTER_TRACE_FILTER: Omit<TraceFilter, 'before'> = {
  kinds: ['txn.commit-proposed', 'raw.proposed', 'sink.wrote'],
  limit: 4_000,
  region: null,
  process: null,
  text: '',
};

const LINES_MAX = 12;
const SENT_MAX = 2;
const VALUE_CHARS = 32;
/** A transaction with more rows than this is shown as a count per Region. */
const ROWS_MAX = 4;
/**
 * Matches the reasons for which rows below the watermark stay in the sorter. With any other reason only the watermark is held back, and
 * rows below it leave with the next flush.
 */
const HOLDS_ROWS = /^held\.(table-|sink-|rows-|redo|syncpoint)/;

interface Change extends FormattedRowChange {
  readonly ts: Ts;
  readonly state: SorterRow['state'] | 'written';
}

/** Returns the sorter view of the span that contains the user key `key`. `trace` is the result of {@link SORTER_TRACE_FILTER}. */
export function sorterViewOf(
  run: Run,
  changefeed: ChangefeedId,
  key: string,
  trace: TraceWindow,
): SorterView {
  const { now: at } = run.world;
  const holder = holderOf(run.world, changefeed, key);
  if (holder === undefined)
    return {
      at,
      key,
      process: null,
      watermark: TS_ZERO,
      depth: 0,
      streams: [],
      lines: [],
      linesTotal: 0,
      held: null,
      sent: [],
      isSql: false,
    };

  const { process, table } = holder;
  const watermark = table.gateTs;
  const streams = [...table.client.subscriptions].map(
    ({
      task: {
        range: { startKey, endKey },
      },
      resolved,
      initialized,
    }) => ({ startKey, endKey, resolved, isScanning: !initialized }),
  );
  const streamOf = (change: Change) =>
    streams.findIndex((stream) => rangeContains(stream, encodeRawKey(change.key)));
  const changes = changesOf(table, trace);
  // Hide a proposed write if its Region's resolved ts has passed it and the capture never received it: such a write was never committed.
  const aboveWatermark = byCommit(
    changes
      .filter(
        (each) =>
          each.ts > maxTs(watermark, table.checkpoint) || (each.ts > watermark && each.state === 'waiting'),
      )
      .filter(
        (each) =>
          each.state !== 'written' &&
          (each.state !== 'coming' || each.ts > (streams[streamOf(each)]?.resolved ?? TS_ZERO)),
      ),
  );
  const readyCount = changes.filter(({ ts, state }) => ts <= watermark && state === 'waiting').length;
  const [by] = table.status(at).heldBy;
  const heldRows =
    readyCount > 0 && by !== undefined && HOLDS_ROWS.test(by[0]) ? { rows: readyCount, by } : null;
  const isSql = /^(mysql|tidb)/.test(table.sinkUri);
  const catalogue = sqlTablesRowOf(run)?.catalogue;
  // Strip the key from the displayed value, since a workload's values begin with their key.
  const textOf = (change: Change) =>
    (isSql ? shortSql(change, catalogue) : null) ??
    `${change.key} = ${(change.value ?? '∅').replace(`${change.key}=`, '').slice(0, VALUE_CHARS)}`;
  return {
    at,
    key,
    process,
    watermark,
    depth: table.sorterDepth,
    streams,
    lines: aboveWatermark.slice(0, LINES_MAX).map(([ts, rows]) => ({
      ts,
      isTxn: rows.every((row) => isRecordKey(row.key)),
      rows: rowsOf(rows, streamOf),
    })),
    linesTotal: aboveWatermark.length,
    held: heldRows,
    sent: sentOf(changes, table, heldRows !== null, textOf),
    isSql,
  };
}

/**
 * Returns the capture that best represents the span at `key`. During a move two captures have the span, and a paused one may not know that
 * it has lost it.
 */
function holderOf(world: World, changefeed: ChangefeedId, key: string) {
  return captureProcesses(world, changefeed)
    .flatMap((process) => {
      const table = process.health === 'down' ? undefined : captureActor(process).tableAt(changefeed, key);
      if (table === undefined) return [];
      return {
        process: process.id,
        table,
        rank: 2 * Number(process.health === 'up') + Number(table.state === 'Replicating'),
      };
    })
    .sort((a, b) => b.rank - a.rank || b.table.checkpoint - a.table.checkpoint)[0];
}

/** Returns the span's recent changes, each with its stage in the pipeline. Changes that the sink is writing count as `coming`. */
function changesOf(table: Table, { records, matched, oldestKept }: TraceWindow): Change[] {
  const changes = new Map<string, Change>();
  const values = new Map<string, string | null>();
  const unseen = matched === records.length && oldestKept === 0 ? null : undefined;
  for (const { event } of records) {
    if (!('key' in event && 'ts' in event) || !rangeContains(table.span, event.key)) continue;
    const { key, ts } = event;
    const knownChange = changes.get(`${ts} ${key}`);
    if (event.kind === 'sink.wrote') {
      if (knownChange !== undefined && event.changefeed === table.changefeed)
        changes.set(`${ts} ${key}`, { ...knownChange, state: 'written' });
    } else if (knownChange === undefined && 'sourceTs' in event && event.cluster === 'upstream') {
      changes.set(`${ts} ${key}`, {
        key,
        ts,
        value: event.value,
        oldValue: values.has(key) ? values.get(key) : unseen,
        state: 'coming',
      });
      values.set(key, event.value);
    }
  }
  const { rows, early } = table.sorted;
  for (const [state, own] of [
    ['early', early],
    ['waiting', rows],
  ] as const)
    for (const { key, ts, value, oldValue = null } of own)
      changes.set(`${ts} ${key}`, {
        key,
        ts,
        state,
        value: readableValue(key, value),
        oldValue: readableValue(key, oldValue),
      });
  return [...changes.values()];
}

function byCommit(changes: readonly Change[]): [Ts, Change[]][] {
  const sorted = changes.toSorted((a, b) => a.ts - b.ts || (a.key < b.key ? -1 : 1));
  return [...Map.groupBy(sorted, ({ ts }) => ts)];
}

function rowsOf(changes: readonly Change[], streamOf: (change: Change) => number): SorterRow[] {
  const rows = new Map<string, SorterRow>();
  for (const change of changes) {
    const { key, state, value, oldValue = null } = change;
    if (state === 'written') continue;
    const groupKey = changes.length > ROWS_MAX ? `${streamOf(change)} ${state}` : key;
    const [known, after, before] = [
      rows.get(groupKey),
      parseAccountBalance(value),
      parseAccountBalance(oldValue),
    ];
    const amount = after === null || before === null ? null : after - before;
    rows.set(
      groupKey,
      known === undefined
        ? { key, state, count: 1, amount }
        : { ...known, count: known.count + 1, amount: null },
    );
  }
  return [...rows.values()];
}

function sentOf(
  changes: readonly Change[],
  table: Table,
  isHeld: boolean,
  textOf: (change: Change) => string,
): SentCommit[] {
  const isLeaving = ({ ts, state }: Change) =>
    ts > table.checkpoint && ts <= table.gateTs && !(isHeld && state === 'waiting');
  const hasLeft = (change: Change) =>
    change.state === 'written' || change.state === 'early' || isLeaving(change);
  return byCommit(changes)
    .filter(([, rows]) => rows.some(hasLeft))
    .slice(-SENT_MAX)
    .reverse()
    .map(([ts, rows]) => ({
      ts,
      count: rows.length,
      rows: rows.slice(0, SENT_MAX).map((row) => ({ key: row.key, text: hasLeft(row) ? textOf(row) : null })),
    }));
}
