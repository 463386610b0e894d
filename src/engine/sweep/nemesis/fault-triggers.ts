import { storeProcess } from '../../servers/stores.ts';
import type { ProcessId } from '../../../model/ids.ts';
import { REDO_STORE } from '../../../model/recovery.ts';
import { parseSinkUri, sinkServerOf } from '../../../model/sink-uri.ts';
import type { EventOf, TraceKind, TraceRecord } from '../../../model/trace.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { writesRows } from '../../../scenario/workloads/traits.ts';
import type { NemesisTarget } from './target.ts';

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
  aim: (event: EventOf<K>) => Partial<NemesisTarget> | null,
  needs?: string,
): FaultTrigger {
  return { name, kind, needs, aim: ({ event }) => aim(event as EventOf<K>) };
}

const inRegion = ({ region }: { region: number }): Partial<NemesisTarget> => ({ region });
const between = ({ region, to }: { region: number; to: number }): Partial<NemesisTarget> => ({
  region,
  other: storeProcess(to),
});
const upstream = ({ region, cluster }: { region: number; cluster: string }) =>
  cluster === 'upstream' ? { region } : null;
const towards = (other: ProcessId | undefined): Partial<NemesisTarget> =>
  other === undefined ? {} : { other };

/** Returns the trace events that can trigger a fault of the nemesis (its cues) in a run of this scenario. */
export function faultTriggersOf({ cluster, workload }: ScenarioDoc): readonly FaultTrigger[] {
  const { changefeeds, replicas, pd, streaming } = cluster;
  const targetOf = (changefeed: string): ProcessId | undefined => {
    const sink = changefeeds.find(({ id }) => id === changefeed)?.sink;
    const parsed = sink === undefined ? null : parseSinkUri(sink);
    return parsed?.ok === true ? sinkServerOf(parsed.value)?.id : undefined;
  };
  const when = (isThere: boolean, ...cues: FaultTrigger[]) => (isThere ? cues : []);
  return [
    cue('split', 'region.split-proposed', inRegion, 'split'),
    cue('merge', 'region.merge-prepared', inRegion, 'merge'),
    ...when(
      replicas > 1,
      cue('transfer', 'raft.transfer-started', between, 'transfer'),
      cue('vote', 'raft.voted', inRegion, 'crash'),
      cue(
        'new leader',
        'raft.role-changed',
        (event) => (event.role === 'leader' ? inRegion(event) : null),
        'transfer',
      ),
      cue('snapshot', 'raft.snapshot-sent', between, 'replicas'),
      cue(
        'membership change',
        'region.updated',
        (event) => (event.reason === 'conf-change' ? upstream(event) : null),
        'replicas',
      ),
    ),
    ...when(
      workload.some((spec) => !writesRows(spec)),
      cue('write', 'raw.proposed', upstream),
    ),
    ...when(
      workload.some(writesRows),
      cue('prewrite', 'txn.prewrite-proposed', upstream),
      cue('commit', 'txn.commit-proposed', upstream),
    ),
    ...when(
      pd.otherAzs.length > 0,
      cue('PD election', 'pd.elected', () => ({}), 'pd'),
    ),
    ...when(
      changefeeds.length > 0,
      cue('scan', 'cdc.snapshot-taken', inRegion, 'changefeed'),
      cue('span move', 'span.state-changed', () => ({}), 'changefeed'),
      cue('sink flush', 'sink.sent', ({ changefeed }) => towards(targetOf(changefeed))),
    ),
    ...when(
      changefeeds.some(({ redo }) => redo !== undefined),
      cue('redo flush', 'storage.put', ({ process, from }) =>
        process === REDO_STORE ? towards(from) : null,
      ),
    ),
    ...when(
      changefeeds.some(({ syncpointIntervalUs }) => syncpointIntervalUs !== undefined),
      cue('syncpoint', 'syncpoint.written', () => ({})),
    ),
    ...when(
      cluster.tables !== undefined,
      cue('schema change', 'ddl.sent', ({ changefeed }) => towards(targetOf(changefeed)), 'changefeed'),
      cue('end of a schema change', 'ddl.finished', () => ({}), 'changefeed'),
    ),
    ...when(
      streaming !== undefined,
      cue('stream checkpoint', 'stream.committing', () => ({})),
    ),
  ];
}
