import type { CaptureRow, CaptureSpanRow, ChangefeedRow } from '../../model/frame.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { physicalMs, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { Coordinator } from './coordinator.ts';
import { isRunning } from './keys.ts';
import type { ChangefeedStatus } from './keys.ts';
import { BEGINNING } from './lifecycle.ts';
import type { Table } from './table.ts';

/** Builds the capture's status for the page from its tables. `rowsPerTick` has the number of rows received in each recent tick. */
export function captureRow(
  identity: Pick<CaptureRow, 'process' | 'az' | 'capture' | 'owner' | 'drained'>,
  tables: readonly Table[],
  rowsPerTick: readonly number[],
  tickUs: number,
): Omit<CaptureRow, 'health'> {
  const rows = rowsPerTick.reduce((sum, count) => sum + count, 0);
  const spanUs = rowsPerTick.length * tickUs;
  return {
    ...identity,
    spans: tables.map(spanRow),
    sorterDepth: tables.reduce((sum, table) => sum + table.sorterDepth, 0),
    sinkInFlight: tables.reduce((sum, table) => sum + table.sinkInFlight, 0),
    gateTs: smallestGate(tables),
    eventsPerS: spanUs === 0 ? 0 : Math.round((rows * 1_000_000) / spanUs),
  };
}

function spanRow(table: Table): CaptureSpanRow {
  const { span, client } = table;
  const { gaps } = client;
  return {
    changefeed: table.changefeed,
    span: span.id,
    startWords: span.startKey === '' ? '−∞' : span.startKey,
    endWords: span.endKey === '' ? '+∞' : span.endKey,
    tableState: table.state,
    resolvedTs: table.resolved,
    checkpointTs: table.checkpoint,
    regionsInitialized: client.regionsInitialized,
    regions: client.regions,
    ...(gaps.length > 0 && { gaps }),
  };
}

/** Returns the ts up to which the sorters of all the tables may release rows, or {@link TS_ZERO} if there are no tables. */
function smallestGate(tables: readonly Table[]): Ts {
  let min: Ts | null = null;
  for (const { gateTs } of tables) if (min === null || gateTs < min) min = gateTs;
  return min ?? TS_ZERO;
}

/**
 * Builds a changefeed's status for the page from the owner's state. `status` is absent until the changefeed is created. `coordinator` is
 * absent while it is not running.
 */
export function changefeedRow(
  id: ChangefeedId,
  status: ChangefeedStatus | undefined,
  coordinator: Coordinator | undefined,
  pdNow: Ts,
): ChangefeedRow {
  const checkpointTs = status?.checkpoint ?? TS_ZERO;
  const resolvedTs = status?.resolved ?? TS_ZERO;
  const state = status?.state ?? 'creating';
  return {
    id,
    state,
    checkpointTs,
    resolvedTs,
    checkpointLagUs: lagUs(checkpointTs, pdNow),
    resolvedLagUs: lagUs(resolvedTs, pdNow),
    spans: coordinator?.spanRows() ?? [],
    ...coordinator?.ddlRow(),
    heldBy: isInactive(state) ? [['held.changefeed-stands-still', state]] : (coordinator?.blame() ?? []),
  };
}

function lagUs(ts: Ts, pdNow: Ts): number | null {
  if (ts <= BEGINNING || pdNow === TS_ZERO) return null;
  return Math.max(0, physicalMs(pdNow) - physicalMs(ts)) * 1_000;
}

/** True if the changefeed exists but does not run, so that no capture has its spans. */
function isInactive(state: ChangefeedRow['state']): boolean {
  return state !== 'creating' && !isRunning(state);
}
