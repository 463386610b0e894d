import { must } from '../../base/assert.ts';
import { redoFolder } from '../../formats/redo-log.ts';
import { initialTables } from '../../model/catalogue.ts';
import type { ActionOf } from '../../model/command.ts';
import type { ClusterName } from '../../model/ids.ts';
import { storageFolderOf, REDO_STORE } from '../../model/recovery.ts';
import { sqlTargetOf } from '../../model/sink-uri.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rawKvLagSourcesOf } from '../../scenario/document/rawkv-lag.ts';
import type { Actor } from '../../sim/actor.ts';
import type { World } from '../../sim/world.ts';
import { Backup } from '../../systems/recovery/backup.ts';
import { Flashback } from '../../systems/recovery/flashback.ts';
import { RedoApply } from '../../systems/recovery/redo-apply.ts';
import { SqlRedoApply } from '../../systems/recovery/redo-apply-sql.ts';
import { Restore } from '../../systems/recovery/restore.ts';
import type { ToolOptions } from '../../systems/recovery/tool.ts';
import { Undo } from '../../systems/recovery/undo.ts';
import { makeSpan } from '../../systems/ticdc/span.ts';
import type { ActionContext } from '../actions/handler.ts';
import { changefeedWithSyncpoints, changefeedWithRedo, flashbackJob, zoneOfCluster } from './tools.ts';
import { WorldBuilder } from '../servers/builder.ts';
import { pdMemberIdsOf } from '../servers/members.ts';
import { addObjectStore } from '../servers/targets.ts';

/** Starts the tools of recovery and backup. */

const MIB = 1_048_576;

export function startRecovery(
  { way, mode = 'collapse', tso, storage = '', sink }: ActionOf['recover'],
  { scenario, world, commandState }: ActionContext,
): void {
  const {
    id: changefeed,
    startKey,
    endKey,
    sink: ownSink,
  } = must(way === 'redo' ? changefeedWithRedo(scenario) : changefeedWithSyncpoints(scenario), 'changefeed');
  startTool('recovery', scenario, world, (options) => {
    if (way === 'redo') {
      const redoOptions = {
        ...options,
        folder: storageFolderOf(storage) ?? redoFolder(changefeed),
        drill: !commandState.lost,
      };
      const database = sqlTargetOf(sink ?? ownSink);
      return database === null ? new RedoApply(redoOptions) : new SqlRedoApply({ ...redoOptions, database });
    }
    const span = makeSpan(startKey, endKey);
    const rewindOptions = { ...options, changefeed, span, schemaVersion: commandState.schema.version };
    if (way === 'undo')
      return new Undo({ ...rewindOptions, mode, tables: initialTables(scenario.cluster.tables) });
    return new Flashback({
      ...rewindOptions,
      tso: (tso ?? null) as Ts | null,
      job: flashbackJob(world),
    });
  });
}

/** Starts a backup or restore tool. The defaults are those of tikv-br (migration: br/pkg/utils/safe_point.go). */
export function startBackupOrRestore(
  action: ActionOf['backup' | 'restore'],
  scenario: ScenarioDoc,
  world: World,
): void {
  const { storage, startKey = '', endKey = '', ratelimit = Infinity, checksum } = action;
  const brOptions = {
    folder: must(storageFolderOf(storage), 'folder'),
    startKey,
    endKey,
    bytesPerS: ratelimit * MIB,
    checksum: checksum === 'yes',
  };
  addObjectStore(REDO_STORE, new WorldBuilder(scenario, world));
  if (action.do === 'restore') {
    startTool('recovery', scenario, world, (options) => new Restore({ ...options, ...brOptions }));
    return;
  }
  const { safeInterval: safeIntervalUs = 60 * US_PER_S, gcttl: gcTtlUs = 300 * US_PER_S } = action;
  startTool(
    'upstream',
    scenario,
    world,
    (options) => new Backup({ ...options, ...brOptions, safeIntervalUs, gcTtlUs }),
  );
}

/** Starts a tool as a new process. It belongs to the cluster that it works on, and runs in that cluster's zone. */
function startTool(
  cluster: ClusterName,
  scenario: ScenarioDoc,
  world: World,
  make: (options: ToolOptions) => Actor,
): void {
  let n = 1;
  while (world.hasProcess(`tool-${n}`)) n++;
  const process = `tool-${n}`;
  const { config, rules } = scenario;
  const { safeIntervalFor } = rawKvLagSourcesOf(scenario);
  new WorldBuilder(scenario, world).add(
    process,
    'recovery-tool',
    cluster,
    zoneOfCluster(cluster, scenario),
    make({ process, pd: pdMemberIdsOf(cluster, scenario), config, rules, safeIntervalFor }),
  );
}
