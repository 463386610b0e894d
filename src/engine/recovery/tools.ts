import { must } from '../../base/assert.ts';
import { redoFolder } from '../../formats/redo-log.ts';
import { initialTables } from '../../model/catalogue.ts';
import type { ActionOf } from '../../model/command.ts';
import type { AzId, ClusterName, ProcessId } from '../../model/ids.ts';
import { folderOf, REDO_STORE } from '../../model/recovery.ts';
import { sqlTargetOf } from '../../model/sink-uri.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Actor } from '../../sim/actor.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { ClientActor } from '../../systems/client/actor.ts';
import { EtcdActor } from '../../systems/etcd/actor.ts';
import { Backup } from '../../systems/recovery/backup.ts';
import { Flashback } from '../../systems/recovery/flashback.ts';
import { RedoApply } from '../../systems/recovery/redo-apply.ts';
import { SqlRedoApply } from '../../systems/recovery/redo-apply-sql.ts';
import { Restore } from '../../systems/recovery/restore.ts';
import type { RewindState } from '../../systems/recovery/rewind.ts';
import { Tool } from '../../systems/recovery/tool.ts';
import type { ToolOptions } from '../../systems/recovery/tool.ts';
import { Undo } from '../../systems/recovery/undo.ts';
import { CaptureActor } from '../../systems/ticdc/capture.ts';
import type { ConfiguredChangefeed } from '../../systems/ticdc/options.ts';
import { makeSpan } from '../../systems/ticdc/span.ts';
import { StatusTap } from '../../systems/ticdc/status-tap.ts';
import type { Stage } from '../actions/handler.ts';
import { Builder } from '../servers/builder.ts';
import { membersOf, RECOVERY_PD, UPSTREAM_PD } from '../servers/members.ts';
import { addObjectStore } from '../servers/targets.ts';

/** The processes of disaster recovery. Nothing of them is there before an action starts them. */

/** The application, once it is pointed at the second cluster. */
export const SECOND_CLIENT: ProcessId = 'r-client-1';
const SECOND_ETCD: ProcessId = 'r-etcd-1';
const SECOND_CAPTURE: ProcessId = 'r-capture-a';
/** Above all request ids of upstream clients. */
const FIRST_REQUEST = 100_000_000_001;
const MIB = 1_048_576;

/** The changefeed whose syncpoints a recovery goes by, null when none has any. */
export function feedWithPoints({ cluster }: ScenarioDoc) {
  return cluster.changefeeds.find(({ syncpointIntervalUs }) => syncpointIntervalUs !== undefined) ?? null;
}

/** The changefeed whose redo log a recovery applies, null when none has any. */
export function feedWithRedo({ cluster }: ScenarioDoc) {
  return cluster.changefeeds.find(({ redo }) => redo !== undefined) ?? null;
}

/** The changefeed whose SQL database takes the place of the second cluster in a recovery, null when there is none. */
export function feedIntoDatabase(doc: ScenarioDoc) {
  return doc.cluster.recovery === null ? feedWithRedo(doc) : null;
}

/** In the order in which they were started. */
export function toolsOf(
  world: World,
): { readonly id: ProcessId; readonly tool: Tool; readonly working: boolean }[] {
  return [...world.allProcesses()].flatMap(({ id, actor, health }) =>
    actor instanceof Tool ? [{ id, tool: actor as Tool, working: health !== 'down' && !actor.over }] : [],
  );
}

/** A flashback that has begun and not ended. */
export function flashbackJob(world: World): RewindState | null {
  const tool = toolsOf(world).findLast((each) => each.tool.name === 'flashback')?.tool;
  return tool instanceof Flashback ? tool.job : null;
}

/** What an undo writes, as SQL; '' of other processes. */
export function undoSqlOf({ actor }: Process): string {
  return actor instanceof Undo ? actor.sql : '';
}

export function startRecovery(
  { way, mode = 'collapse', tso, storage = '', sink }: ActionOf['recover'],
  { doc, world, standing }: Stage,
): void {
  const {
    id: changefeed,
    startKey,
    endKey,
    sink: ownSink,
  } = must(way === 'redo' ? feedWithRedo(doc) : feedWithPoints(doc), 'changefeed');
  startTool('recovery', doc, world, (options) => {
    if (way === 'redo') {
      const redo = { ...options, folder: folderOf(storage) ?? redoFolder(changefeed), drill: !standing.lost };
      const database = sqlTargetOf(sink ?? ownSink);
      return database === null ? new RedoApply(redo) : new SqlRedoApply({ ...redo, database });
    }
    const span = makeSpan(startKey, endKey);
    const rewind = { ...options, changefeed, span, schemaVersion: standing.schema.version };
    if (way === 'undo') return new Undo({ ...rewind, mode, tables: initialTables(doc.cluster.tables) });
    return new Flashback({
      ...rewind,
      tso: (tso ?? null) as Ts | null,
      job: flashbackJob(world),
    });
  });
}

/** The defaults are those of tikv-br (migration: br/pkg/utils/safe_point.go). */
export function startBr(action: ActionOf['backup' | 'restore'], doc: ScenarioDoc, world: World): void {
  const { storage, startKey = '', endKey = '', ratelimit = Infinity, checksum } = action;
  const br = {
    folder: must(folderOf(storage), 'folder'),
    startKey,
    endKey,
    bytesPerS: ratelimit * MIB,
    checksum: checksum === 'yes',
  };
  addObjectStore(REDO_STORE, new Builder(doc, world));
  if (action.do === 'restore') {
    startTool('recovery', doc, world, (options) => new Restore({ ...options, ...br }));
    return;
  }
  const { safeInterval: safeIntervalUs = 60 * US_PER_S, gcttl: gcTtlUs = 300 * US_PER_S } = action;
  startTool('upstream', doc, world, (options) => new Backup({ ...options, ...br, safeIntervalUs, gcTtlUs }));
}

export function startSecondClient(workloads: ScenarioDoc['workload'], doc: ScenarioDoc, world: World): void {
  const { config, rules } = doc;
  const actor = new ClientActor(
    { process: SECOND_CLIENT, pd: RECOVERY_PD, config, rules, workloads },
    0,
    FIRST_REQUEST,
  );
  new Builder(doc, world).add(SECOND_CLIENT, 'client', 'recovery', zoneOf('recovery', doc), actor);
}

/** A capture cluster of the second cluster's own, with one changefeed into the first. */
export function startReversedFeed(
  feed: Omit<ConfiguredChangefeed, 'atUs' | 'endKey' | 'spans'>,
  doc: ScenarioDoc,
  world: World,
): void {
  const { config, rules } = doc;
  const az = zoneOf('recovery', doc);
  const builder = new Builder(doc, world);
  const capture = new CaptureActor({
    ...{ process: SECOND_CAPTURE, az, config, rules, etcd: SECOND_ETCD },
    ...{ upstreamPd: RECOVERY_PD, recoveryPd: UPSTREAM_PD, recoveryPdMembers: membersOf('upstream', doc) },
    changefeeds: [{ ...feed, atUs: 0, endKey: '', spans: 1 }],
  });
  builder.add(SECOND_ETCD, 'etcd', 'recovery', az, new EtcdActor(SECOND_ETCD, new StatusTap()));
  builder.add(SECOND_CAPTURE, 'capture', 'recovery', az, capture);
}

/** A tool stands beside the cluster that it works on, and is lost with it. */
function startTool(
  cluster: ClusterName,
  doc: ScenarioDoc,
  world: World,
  make: (options: ToolOptions) => Actor,
): void {
  let n = 1;
  while (world.hasProcess(`tool-${n}`)) n++;
  const process = `tool-${n}`;
  const { config, rules } = doc;
  new Builder(doc, world).add(
    process,
    'recovery-tool',
    cluster,
    zoneOf(cluster, doc),
    make({ process, pd: membersOf(cluster, doc), config, rules }),
  );
}

function zoneOf(cluster: ClusterName, doc: ScenarioDoc): AzId {
  return cluster === 'upstream' ? doc.cluster.pd.az : (doc.cluster.recovery?.az ?? doc.cluster.clientAz);
}
