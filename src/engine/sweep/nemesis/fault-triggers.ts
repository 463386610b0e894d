import type { ProcessId, RegionId, StoreId } from '../../../model/ids.ts';
import { REDO_STORE } from '../../../model/recovery.ts';
import { parseSinkUri, sinkServerOf } from '../../../model/sink-uri.ts';
import type { EventOf, TraceKind, TraceRecord } from '../../../model/trace.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { writesRows } from '../../../scenario/workloads/traits.ts';
import type { NemesisTarget } from './target.ts';
import { clusterOf, storeProcessIn } from '../../../model/ids.ts';

/** A kind of trace event that shows an operation in progress, such as a split, and that can trigger a fault of the nemesis. */
export interface FaultTrigger {
  readonly name: string;
  readonly kind: TraceKind;
  /**
   * Returns where to aim a fault that this trace record triggers: the Region and processes involved, besides the record's own process. Null
   * if the record is no trigger.
   */
  readonly aim: (record: TraceRecord) => Partial<NemesisTarget> | null;
  /** The kind of fault or operation that produces this trigger's event; undefined if a healthy run has the event anyway. */
  readonly needs: string | undefined;
}

function cue<K extends TraceKind>(
  name: string,
  kind: K,
  aim: (event: EventOf<K>, by: ProcessId) => Partial<NemesisTarget> | null,
  needs?: string,
): FaultTrigger {
  return { name, kind, needs, aim: ({ event, by }) => aim(event as EventOf<K>, by) };
}

const inRegion = ({ region }: { region: RegionId }): Partial<NemesisTarget> => ({ region });
const targetOfPeerMessage = (
  { region, to }: { region: RegionId; to: StoreId },
  by: ProcessId,
): Partial<NemesisTarget> => ({
  region,
  other: storeProcessIn(clusterOf(by), to),
});
const targetIfUpstream = ({ region, cluster }: { region: RegionId; cluster: string }) =>
  cluster === 'upstream' ? { region } : null;
const targetWithOther = (other: ProcessId | undefined): Partial<NemesisTarget> =>
  other === undefined ? {} : { other };

/** Returns the trace events that can trigger a fault of the nemesis (its cues) in a run of this scenario. */
export function faultTriggersOf({ cluster, workload }: ScenarioDoc): readonly FaultTrigger[] {
  const { changefeeds, replicas, pd, streaming } = cluster;
  const sinkServerIdOf = (changefeed: string): ProcessId | undefined => {
    const sink = changefeeds.find(({ id }) => id === changefeed)?.sink;
    const parsed = sink === undefined ? null : parseSinkUri(sink);
    return parsed?.ok === true ? sinkServerOf(parsed.value)?.id : undefined;
  };
  const triggersIf = (isThere: boolean, ...cues: FaultTrigger[]) => (isThere ? cues : []);
  return [
    cue('split', 'region.split-proposed', inRegion, 'split'),
    cue('merge', 'region.merge-prepared', inRegion, 'merge'),
    ...triggersIf(
      replicas > 1,
      cue('transfer', 'raft.transfer-started', targetOfPeerMessage, 'transfer'),
      cue('vote', 'raft.voted', inRegion, 'crash'),
      cue(
        'new leader',
        'raft.role-changed',
        (event) => (event.role === 'leader' ? inRegion(event) : null),
        'transfer',
      ),
      cue('snapshot', 'raft.snapshot-sent', targetOfPeerMessage, 'replicas'),
      cue(
        'membership change',
        'region.updated',
        (event) => (event.reason === 'conf-change' ? targetIfUpstream(event) : null),
        'replicas',
      ),
    ),
    ...triggersIf(
      workload.some((spec) => !writesRows(spec)),
      cue('write', 'raw.proposed', targetIfUpstream),
    ),
    ...triggersIf(
      workload.some(writesRows),
      cue('prewrite', 'txn.prewrite-proposed', targetIfUpstream),
      cue('commit', 'txn.commit-proposed', targetIfUpstream),
    ),
    ...triggersIf(
      pd.otherAzs.length > 0,
      cue('PD election', 'pd.elected', () => ({}), 'pd'),
    ),
    ...triggersIf(
      changefeeds.length > 0,
      cue('scan', 'cdc.snapshot-taken', inRegion, 'changefeed'),
      cue('span move', 'span.state-changed', () => ({}), 'changefeed'),
      cue('sink flush', 'sink.sent', ({ changefeed }) => targetWithOther(sinkServerIdOf(changefeed))),
    ),
    ...triggersIf(
      changefeeds.some(({ redo }) => redo !== undefined),
      cue('redo flush', 'storage.put', ({ process, from }) =>
        process === REDO_STORE ? targetWithOther(from) : null,
      ),
    ),
    ...triggersIf(
      changefeeds.some(({ syncpointIntervalUs }) => syncpointIntervalUs !== undefined),
      cue('syncpoint', 'syncpoint.written', () => ({})),
    ),
    ...triggersIf(
      cluster.tables !== undefined,
      cue(
        'schema change',
        'ddl.sent',
        ({ changefeed }) => targetWithOther(sinkServerIdOf(changefeed)),
        'changefeed',
      ),
      cue('end of a schema change', 'ddl.finished', () => ({}), 'changefeed'),
    ),
    ...triggersIf(
      streaming !== undefined,
      cue('stream checkpoint', 'stream.committing', () => ({})),
    ),
  ];
}
