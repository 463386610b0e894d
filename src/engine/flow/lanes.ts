import type { MessageFlowEvent, MessageFlowLane, MessageFlowRole } from '../../model/flow.ts';
import type { ProcessRow } from '../../model/frame.ts';
import { processOfCapture } from '../../model/ids.ts';
import type { CaptureId, ProcessId, RegionId } from '../../model/ids.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { serverTraitsOf } from '../../model/servers.ts';
import type { SimTime } from '../../model/time.ts';
import type { SpanState, TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { MessageFlowRecording } from './recorder.ts';
import type { MessageFlowScope } from './scope.ts';

type Process = Pick<ProcessRow, 'id' | 'kind' | 'cluster'>;

/**
 * Returns a process's lane in a message diagram. The members of PD share a lane, as do the members of etcd, and the downstream cluster's
 * stores and PD. If the diagram is about a process of such a group, each member gets its own lane.
 */
export function laneIdOf(
  { id, kind, cluster }: Process,
  { isPd }: MessageFlowScope,
  target: Process | undefined,
): string {
  if (cluster === 'recovery' && (kind === 'store' || kind === 'pd'))
    return target?.cluster === 'recovery' ? id : 'downstream';
  return (kind === 'pd' || kind === 'etcd') && !isPd && target?.kind !== kind ? kind : id;
}

/** The sort key of a process's lane: clients first, then PD, stores and captures, and last the changefeeds' targets. */
export function laneSortKey({ kind, cluster }: Process): number {
  return (cluster === 'recovery' ? 10 : 0) + serverTraitsOf(kind).rank;
}

/**
 * Returns a process's role for the Regions and spans that a command concerns, such as leader or owner, just before `from` and after each
 * change up to `to`.
 */
export function processRolesOverTime(
  process: ProcessId,
  { before, records }: MessageFlowRecording,
  subject: Pick<MessageFlowScope, 'regions' | 'spans'>,
  [from, to]: readonly [SimTime, SimTime],
  eventOf: (record: TraceRecord) => MessageFlowEvent,
): MessageFlowLane['roles'] {
  const store = before.stores.find((row) => row.process === process)?.id;
  // A process that the command adds has not been down before.
  const health = before.processes.find(({ id }) => id === process)?.health ?? 'up';
  const heldSpans = before.captures.find((row) => row.process === process)?.spans ?? [];
  const spans = new Map<string, SpanState>(
    heldSpans
      .filter(({ span, tableState }) => subject.spans.includes(span) && tableState === 'Replicating')
      .map(({ span }) => [span, 'Replicating']),
  );
  let role: MessageFlowRole = {
    ...NO_ROLE,
    health,
    leads: subject.regions.filter((id) =>
      before.regions.some((row) => row.id === id && row.leader === store),
    ),
    isOwner: subject.spans.length > 0 && before.captures.some((row) => row.process === process && row.owner),
    spans: [...spans.values()],
  };
  const roleAfter = (event: TraceEvent, isOwn: boolean): MessageFlowRole => {
    if (event.kind === 'span.state-changed' && subject.spans.includes(event.span)) {
      const state = spanStateOn(process, event);
      if (state === 'Absent') spans.delete(event.span);
      else spans.set(event.span, state);
      return role.health === 'down' ? role : { ...role, spans: [...spans.values()] };
    }
    if (event.kind === 'owner.elected') return { ...role, isOwner: event.process === process };
    if (event.kind === 'process.crashed' && event.process === process) spans.clear();
    if ('process' in event && event.process === process) return afterSignal(role, event);
    return isOwn ? afterElection(role, event, subject.regions) : role;
  };
  const roles = [{ ...role, at: from - 1, timer: '' }];
  for (const record of records) {
    const next = record.at > to ? role : roleAfter(record.event, record.by === process);
    if (isDeepEqual(next, role)) continue;
    role = next;
    if (roles.at(-1)?.at === record.at) roles.pop();
    roles.push({ ...role, ...eventOf(record) });
  }
  return roles;
}

/** The state of a span as one capture has it. While a span moves, its primary runs it until it is told to stop. */
function spanStateOn(
  process: ProcessId,
  { to, primary, secondary }: Extract<TraceEvent, { kind: 'span.state-changed' }>,
): SpanState {
  const isOnProcess = (capture: CaptureId | null) =>
    capture !== null && processOfCapture(capture) === process;
  if (isOnProcess(secondary ?? primary)) return to;
  if (!isOnProcess(primary)) return 'Absent';
  return to === 'Prepare' ? 'Replicating' : 'Removing';
}

const NO_ROLE: MessageFlowRole = { health: 'up', leads: [], campaigns: [], isOwner: false, spans: [] };

function afterSignal(role: MessageFlowRole, { kind }: TraceEvent): MessageFlowRole {
  if (kind === 'process.crashed') return { ...NO_ROLE, health: 'down' };
  if (kind === 'process.paused') return { ...role, health: 'paused' };
  return kind === 'process.started' || kind === 'process.resumed' ? { ...role, health: 'up' } : role;
}

function afterElection(
  role: MessageFlowRole,
  event: TraceEvent,
  regions: readonly RegionId[],
): MessageFlowRole {
  if (event.kind !== 'raft.role-changed' && event.kind !== 'region.destroyed') return role;
  const { region } = event;
  if (!regions.includes(region)) return role;
  const now = event.kind === 'raft.role-changed' ? event.role : 'follower';
  const withRegion = (ids: readonly RegionId[], has: boolean) =>
    regions.filter((id) => (id === region ? has : ids.includes(id)));
  return {
    ...role,
    leads: withRegion(role.leads, now === 'leader'),
    campaigns: withRegion(role.campaigns, now.endsWith('candidate')),
  };
}
