import { must } from '../../base/assert.ts';
import type { RedoMeta } from '../../formats/redo-log.ts';
import { changefeedOfFolder, isMetaFile, mergeMeta, readMeta } from '../../formats/redo-log.ts';
import type { Action, ActionKind, ActionOf } from '../../model/command.ts';
import type { ProcessId } from '../../model/ids.ts';
import { isRecordKey } from '../../model/record-key.ts';
import { storageFolderOf, REDO_STORE } from '../../model/recovery.ts';
import type { RecoveryMethod } from '../../model/recovery.ts';
import { DEFAULT_SINK, parseSinkUri, sameDownstream, writesToTikv } from '../../model/sink-uri.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { hasReadWorkloads, writesRows } from '../../scenario/workloads/traits.ts';
import type { World } from '../../sim/world.ts';
import { captureActor, captureProcesses } from '../servers/captures.ts';
import { clientActor, clientProcesses } from '../servers/clients.ts';
import { objectStoreActor } from '../servers/targets.ts';
import { startBackupOrRestore, startRecovery } from './start-tool.ts';
import {
  changefeedIntoDatabase,
  changefeedWithSyncpoints,
  changefeedWithRedo,
  flashbackJob,
  DOWNSTREAM_CLIENT,
  recoveryToolsOf,
} from './tools.ts';
import { isLostInDisaster } from '../servers/zones.ts';
import { infoOfChangefeed, sinkOfChangefeed, stateOfChangefeed } from '../servers/changefeeds.ts';
import { beginSwitchover, idleFailover } from './failover.ts';
import type { ActionHandlers, ActionPreconditionState } from '../actions/handler.ts';
import { whyProcessIsNotUp } from '../actions/refusals.ts';
import { expectedChangefeedState, hasPendingChangefeedRequests } from '../actions/capture-orders.ts';

export const DISASTER_HANDLERS = {
  disaster: {
    whyNot: (_, { scenario, commandState }) => {
      if (scenario.cluster.recovery === null && changefeedIntoDatabase(scenario) === null)
        return ['no.downstream'];
      return commandState.lost ? ['no.disaster-twice'] : null;
    },
    perform: (_, { scenario, world, commandState }) => {
      commandState.lost = true;
      for (const process of world.allProcesses())
        if (process.health !== 'down' && isLostInDisaster(process, scenario)) world.kill(process.id);
    },
  },
  recover: {
    whyNot: (action, state) =>
      whyNotItsParameters(action) ?? whyNotRecover(action.way, state) ?? whyNotThere(action, state),
    perform: (action, ctx) => {
      const { scenario, commandState } = ctx;
      const movesToRecovery = commandState.lost && scenario.cluster.recovery !== null;
      commandState.failover = { ...(commandState.failover ?? idleFailover()), moves: movesToRecovery };
      startRecovery(action, ctx);
    },
  },
  redoMeta: {
    whyNot: ({ storage }, { world }) =>
      metasIn(storage, world).length === 0 ? ['no.redo-meta', storage] : whyProcessIsNotUp(REDO_STORE, world),
    perform: ({ storage }, { world }) => {
      const { checkpointTs: checkpoint, resolvedTs: resolved } = metasIn(storage, world).reduce(mergeMeta);
      world.trace('', { kind: 'redo.meta-read', checkpoint, resolved });
    },
  },
  switchover: {
    whyNot: (_, state) => whyNotSwitchOver(state),
    perform: (_, ctx) => beginSwitchover(must([...ctx.commandState.changefeeds][0], 'changefeed'), ctx),
  },
  backup: {
    whyNot: (action, { world, commandState }) =>
      commandState.lost ? ['no.upstream-left'] : (whyNoRawRange(action) ?? whyNoSecondTool(world)),
    perform: (action, { scenario, world, commandState }) => {
      commandState.failover ??= idleFailover();
      startBackupOrRestore(action, scenario, world);
    },
  },
  restore: {
    whyNot: (action, state) => whyNoRawRange(action) ?? whyNotRestore(state),
    perform: (action, { scenario, world }) => startBackupOrRestore(action, scenario, world),
  },
} satisfies Partial<ActionHandlers>;

/** Actions that are refused after a switchover, because they write to the former upstream cluster or assume that it is the primary. */
const BEFORE_SWITCHOVER: ReadonlySet<ActionKind> = new Set<ActionKind>([
  'put',
  'delete',
  'cas',
  'batchPut',
  'batchDelete',
  'hotRegion',
  'txnBegin',
  'updateChangefeed',
  'splitSpans',
  'addCapture',
  'ddl',
  'disaster',
  'switchover',
  'backup',
  'restore',
]);

export function whyRefusedAfterSwitchover(
  kind: ActionKind,
  { commandState: { failover } }: ActionPreconditionState,
): RefusalStatement | null {
  if (failover === null || failover.switched === null) return null;
  if (kind === 'createChangefeed') return ['no.both-directions'];
  return BEFORE_SWITCHOVER.has(kind) || (kind === 'removeChangefeed' && failover.step !== 'idle')
    ? ['no.after-switchover']
    : null;
}

/**
 * Returns why a recovery tool's process cannot be restarted; null if it can, or if the process is not a tool. Only the newest tool can be
 * restarted. It then repeats its work, so the preconditions of its `restore` or `recover` command apply again.
 */
export function whyToolCannotRestart(
  process: ProcessId,
  state: ActionPreconditionState,
): RefusalStatement | null {
  const tools = recoveryToolsOf(state.world);
  const name = tools.find(({ id }) => id === process)?.tool.name;
  if (name === undefined) return null;
  if (tools.at(-1)?.id !== process) return ['no.tool-again', process];
  if (name === 'backup') return null;
  return name === 'restore' ? whyNotRestore(state) : whyNotRecover(name, state);
}

function whyNotItsParameters({
  way,
  mode,
  tso,
  storage,
  sink,
}: ActionOf['recover']): RefusalStatement | null {
  if (mode !== undefined && way !== 'undo') return ['no.parameter-of-way', 'mode', 'undo'];
  if (tso !== undefined && way !== 'flashback') return ['no.parameter-of-way', 'tso', 'flashback'];
  if (sink !== undefined && way !== 'redo') return ['no.parameter-of-way', 'sink', 'redo'];
  return storage !== undefined && way !== 'redo' ? ['no.parameter-of-way', 'storage', 'redo'] : null;
}

/**
 * Refuses to apply a redo log to any sink but its changefeed's. The log begins at the checkpoint, so another database would lack what came
 * before.
 */
function whyNotThere(
  { sink }: ActionOf['recover'],
  { scenario }: ActionPreconditionState,
): RefusalStatement | null {
  if (sink === undefined) return null;
  const target = parseSinkUri(sink);
  if (!target.ok) return ['no.sink', target.error];
  return sameDownstream(sink, changefeedWithRedo(scenario)?.sink ?? DEFAULT_SINK)
    ? null
    : ['no.redo-elsewhere'];
}

function whyNotRecover(way: RecoveryMethod, state: ActionPreconditionState): RefusalStatement | null {
  const { scenario, world, commandState } = state;
  if (!commandState.lost && way !== 'redo') return ['no.disaster'];
  if (!scenario.workload.some(writesRows)) return ['no.tables'];
  if (way === 'redo' && changefeedWithRedo(scenario) === null) return ['no.redo'];
  if (way !== 'redo' && changefeedWithSyncpoints(scenario) === null) return ['no.syncpoints'];
  const drillRefusal = commandState.lost ? null : whyNoDrill(state);
  if (drillRefusal !== null) return drillRefusal;
  const writer = whoMayWrite(state);
  if (writer !== null) return ['no.recovery-while-written', writer];
  if (way !== 'flashback' && flashbackJob(world) !== null) return ['no.end-of-flashback'];
  return way === 'redo' && commandState.failover?.wentBack === true ? ['no.redo-after-undo'] : null;
}

/**
 * Returns why a trial recovery from redo logs cannot start. While the upstream cluster is alive, every changefeed into the same downstream
 * must first be paused.
 */
function whyNoDrill(state: ActionPreconditionState): RefusalStatement | null {
  const { scenario, world, commandState } = state;
  const { id, sink = DEFAULT_SINK } = must(changefeedWithRedo(scenario), 'changefeed');
  if (!commandState.changefeeds.has(id) || commandState.generations.has(id)) return ['no.redo'];
  const runningChangefeed = [...commandState.changefeeds].find(
    (each) =>
      (each === id || sameDownstream(sink, sinkOfChangefeed(each, world))) &&
      !(
        expectedChangefeedState(each, state).state === 'stopped' &&
        stateOfChangefeed(each, world) === 'stopped'
      ),
  );
  return runningChangefeed === undefined ? null : ['no.redo-unpaused', runningChangefeed];
}

/**
 * Refuses actions that conflict with a trial recovery from redo logs that is under way. That recovery must end before its changefeed writes
 * again or its log is deleted.
 */
export function whyRefusedInRedoDrill(
  action: Action,
  { scenario, world }: ActionPreconditionState,
): RefusalStatement | null {
  if (
    action.do !== 'createChangefeed' &&
    action.do !== 'resumeChangefeed' &&
    action.do !== 'removeChangefeed'
  )
    return null;
  const tool = recoveryToolsOf(world).find(({ tool: { name }, working }) => working && name === 'redo');
  if (tool === undefined) return null;
  const sink = action.do === 'createChangefeed' ? action.sink : sinkOfChangefeed(action.changefeed, world);
  return sameDownstream(sink ?? DEFAULT_SINK, changefeedWithRedo(scenario)?.sink ?? DEFAULT_SINK)
    ? ['no.recovery-while-written', tool.id]
    : null;
}

/**
 * Returns a process that may still write downstream. A capture that outlives the disaster writes until its lease ends, and one with a
 * paused changefeed until it has closed its spans.
 */
function whoMayWrite(state: ActionPreconditionState): ProcessId | null {
  const { world, commandState } = state;
  const capture = captureProcesses(world).find((process) => {
    if (process.health === 'down') return false;
    const actor = captureActor(process);
    return commandState.lost
      ? actor.mayWrite
      : actor
          .status()
          .capture.spans.some(
            ({ changefeed }) => expectedChangefeedState(changefeed, state).state === 'stopped',
          );
  });
  const isFailingOver = commandState.failover !== null && commandState.failover.step !== 'idle';
  return (
    capture?.id ??
    recoveryToolsOf(world).find(({ working }) => working)?.id ??
    (isFailingOver ? DOWNSTREAM_CLIENT : null)
  );
}

function whyNotSwitchOver({
  scenario,
  world,
  commandState,
}: ActionPreconditionState): RefusalStatement | null {
  if (scenario.cluster.recovery === null) return ['no.downstream'];
  if (commandState.lost) return ['no.upstream-left'];
  if (scenario.cluster.tables !== undefined) return ['no.switchover-tables'];
  if (!scenario.workload.some(({ kind }) => kind === 'bank')) return ['no.tables'];
  if (hasReadWorkloads(scenario)) return ['no.switchover-readers'];
  if (clientProcesses(world).some((each) => each.health !== 'down' && clientActor(each).hasNamedTxn))
    return ['no.switchover-txn'];
  if (scenario.workload.some(({ kind }) => kind !== 'bank')) return ['no.switchover-raw'];
  const [id = '', other] = commandState.changefeeds;
  const changefeed = infoOfChangefeed(id, world);
  const carriesAll =
    changefeed?.startKey === '' &&
    changefeed.endKey === '' &&
    changefeed.targetTs === undefined &&
    writesToTikv(sinkOfChangefeed(id, world));
  const isOnlyFeed = other === undefined && !hasPendingChangefeedRequests({ scenario, world, commandState });
  return carriesAll && isOnlyFeed && stateOfChangefeed(id, world) === 'normal'
    ? null
    : ['no.switchover-feed'];
}

function whyNotRestore({ scenario, world, commandState }: ActionPreconditionState): RefusalStatement | null {
  if (scenario.cluster.recovery === null) return ['no.downstream'];
  const changefeed = [...commandState.changefeeds].find((id) => writesToTikv(sinkOfChangefeed(id, world)));
  return changefeed === undefined ? whyNoSecondTool(world) : ['no.restore-under-feed', changefeed];
}

function whyNoSecondTool(world: World): RefusalStatement | null {
  const workingTool = recoveryToolsOf(world).find(({ working }) => working);
  return workingTool === undefined ? null : ['no.second-tool', workingTool.id];
}

function whyNoRawRange({
  startKey = '',
  endKey = '',
}: ActionOf['backup' | 'restore']): RefusalStatement | null {
  const record = [startKey, endKey].find(isRecordKey);
  if (record !== undefined) return ['no.raw-range', record];
  return endKey !== '' && startKey >= endKey ? ['no.key-in-range', startKey, endKey] : null;
}

function metasIn(storage: string, world: World): readonly RedoMeta[] {
  const folder = storageFolderOf(storage) ?? '';
  if (!world.hasProcess(REDO_STORE) || changefeedOfFolder(folder) === '') return [];
  const store = objectStoreActor(world.process(REDO_STORE));
  return store
    .paths(folder)
    .filter(isMetaFile)
    .map((path) => readMeta(store.bodyOf(path) ?? ''));
}
