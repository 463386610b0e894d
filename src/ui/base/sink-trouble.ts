import type { Frame, SinkBacklogRow } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { DOWNSTREAM_CLUSTER_TARGET_ID } from '../../model/outcome.ts';
import { changefeedDeliveryOf } from './lookup.ts';

/** True if the process is a changefeed's target, or a server of the downstream cluster to which the changefeed writes. */
export function isTargetOf(frame: Frame, changefeed: string | null, process: ProcessId): boolean {
  const target = changefeedDeliveryOf(frame, changefeed)?.target;
  if (target !== DOWNSTREAM_CLUSTER_TARGET_ID) return target === process;
  const { kind, cluster } = frame.processes.find(({ id }) => id === process) ?? {};
  return cluster === 'recovery' && (kind === 'store' || kind === 'pd');
}

/** True if a changefeed waits for a fault of its target. The fault's own note names it on the stage, so nothing else there does. */
export function waitsForTargetFault(frame: Frame, changefeed: string | null): boolean {
  const cause = changefeedDeliveryOf(frame, changefeed)?.cause ?? null;
  return (
    cause !== null &&
    frame.faults.some(({ id }) => id === cause.fault) &&
    cause.who.length > 0 &&
    cause.who.every((process) => isTargetOf(frame, changefeed, process))
  );
}

/**
 * Returns the changes that wait for a changefeed's sink, but only while its checkpoint is late, since some are always in flight. The trend
 * is `losing` only if the sink is the cause of the lag.
 */
export function lateBacklogOf(frame: Frame, changefeed: string | null): SinkBacklogRow | undefined {
  const backlog = frame.sinkBacklogs.find(
    (row) => row.changefeed === changefeed && row.latePeriods.at(-1)?.until === null && row.changes > 0,
  );
  const { says, chain = [] } = changefeedDeliveryOf(frame, changefeed)?.cause ?? {};
  const isHeldBySink = [says, ...chain].some((link) => OF_SINK.includes(link?.[0] ?? ''));
  return backlog?.trend === 'losing' && !isHeldBySink ? { ...backlog, trend: 'level' } : backlog;
}

const OF_SINK = [
  'via.sink',
  'via.row-locks',
  'cause.backlog',
  'cause.sink-too-slow',
  'cause.database-saturated',
  'cause.sink-backoff',
];
