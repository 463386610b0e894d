import { must } from '../../base/assert.ts';
import type { ActionOf } from '../../model/command.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { isRecordKey } from '../../model/record-key.ts';
import { hasSyncpointsOrRedo } from '../../model/recovery.ts';
import { rangesOverlap } from '../../model/region.ts';
import { serverTraitsOf } from '../../model/servers.ts';
import { withSinkParameter } from '../../model/sink-advice.ts';
import {
  DEFAULT_SINK,
  parseSinkUri,
  sameDownstream,
  sinkServerOf,
  sinkTraits,
} from '../../model/sink-uri.ts';
import { US_PER_MS } from '../../model/time.ts';
import { physicalMs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { parseRealTso } from '../../model/wire-time.ts';
import type { RealTsoText } from '../../model/wire-time.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { TICDC_ID } from '../../scenario/document/sinks.ts';
import { isLinkCut } from '../../sim/delivery-forecast.ts';
import type { World } from '../../sim/world.ts';
import { boundsByRegions, boundsByWrites, tsOfTarget } from '../../systems/ticdc/index.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { pdTimeUs } from '../run/monitors.ts';
import { WorldBuilder } from '../servers/builder.ts';
import {
  captureProcesses,
  cdcOwner,
  addCaptureToRunningCluster,
  nextCaptureId,
} from '../servers/captures.ts';
import { infoOfChangefeed, sinkOfChangefeed } from '../servers/changefeeds.ts';
import { pdOf } from '../servers/pd.ts';
import { recoveryToolsOf } from '../recovery/index.ts';
import { zoneIds } from '../servers/zones.ts';
import { expectedChangefeedState, whyNoSpanAtKey, whyCaptureTakesNoSpans } from './capture-orders.ts';
import { changefeedFilterField, whyFilterIsRefused } from './filters.ts';
import type { ActionHandlers, ActionPreconditionState } from './handler.ts';
import { schemaCopyTs } from './new-target.ts';
import type { SinkAndFilter } from './new-target.ts';
import { whyProcessIsNotUp, whyNoCapture, whyNoZone } from './refusals.ts';

/**
 * Handlers of the actions on changefeeds and captures. An action is validated against the state that pending operator requests will
 * produce.
 */
export const CHANGEFEED_HANDLERS = {
  createChangefeed: {
    whyNot: (
      { changefeed, startKey = '', endKey = '', sink, startTs, targetTs, filter },
      { scenario, world, commandState },
    ) => {
      const problem =
        whyNoSink(sink ?? DEFAULT_SINK, scenario, world) ??
        whyFilterIsRefused(changefeed, filter, { scenario, world, commandState }) ??
        whyNoStart(startTs, targetTs, { scenario, world, commandState });
      if (problem !== null) return problem;
      if (commandState.changefeeds.has(changefeed)) return ['no.changefeed-twice', changefeed];
      if (commandState.changefeeds.size >= LIMITS.changefeeds)
        return ['no.more-changefeeds', LIMITS.changefeeds];
      if (endKey !== '' && encodeRawKey(startKey) >= encodeRawKey(endKey))
        return ['no.key-in-range', startKey, endKey];
      return whyNoCapture(world);
    },
    whyNotAnew: ({ changefeed, sink = DEFAULT_SINK, startTs = 'now', targetTs }, { world, commandState }) => {
      if (!TICDC_ID.test(changefeed)) return ['no.changefeed-name', changefeed];
      const unreachable = whySinkIsUnreachable(sink, world);
      if (unreachable !== null) return unreachable;
      if (startTs === 'backup') return whyEndsBefore(targetTs, commandState.failover?.backupTs);
      return startTs === 'now' ? whyEndsBefore(targetTs, tsOf(pdTimeUs(world))) : null;
    },
    perform: ({ changefeed, startKey = '', endKey = '', startTs = 'now', sink, targetTs, filter }, ctx) => {
      const { commandState } = ctx;
      commandState.changefeeds = new Set([...commandState.changefeeds, changefeed]);
      const start = startOf(startTs, { sink, ...changefeedFilterField(filter) }, ctx);
      const generation = commandState.generations.get(changefeed) ?? 0;
      const spec = {
        id: changefeed,
        startKey,
        endKey,
        spans: 1,
        ...changefeedFilterField(filter),
        ...(sink === undefined ? {} : { sink }),
        startTs: start,
        ...(targetTs === undefined ? {} : { targetTs: tsOf(targetTs) }),
        ...(generation === 0 ? {} : { generation }),
      };
      ctx.give(['create', spec, commandState.jobs.length]);
    },
  },
  pauseChangefeed: {
    whyNot: ({ changefeed }, state) =>
      whyNoChangefeed(changefeed, state) ??
      (expectedChangefeedState(changefeed, state).state === 'stopped'
        ? ['no.changefeed-running', changefeed]
        : null),
    perform: ({ changefeed }, { give }) => give(['pause', changefeed]),
  },
  resumeChangefeed: {
    whyNot: ({ changefeed, overwriteCheckpointTs: from }, state) => {
      const refusal = whyNoChangefeed(changefeed, state);
      if (refusal !== null) return refusal;
      if (!hasStopped(changefeed, state)) return ['no.changefeed-stopped', changefeed];
      if (from === undefined) return null;
      if (from !== 'now' && isFuture(from, state.world)) return ['no.future-checkpoint'];
      return hasSyncpointsOrRedo(infoOfChangefeed(changefeed, state.world) ?? {})
        ? ['no.overwrite', changefeed]
        : null;
    },
    perform: ({ changefeed, overwriteCheckpointTs: from }, ctx) => {
      ctx.give(['resume', changefeed, from === undefined || from === 'now' ? from : tsOf(from)]);
    },
  },
  removeChangefeed: {
    whyNot: ({ changefeed }, state) => whyNoChangefeed(changefeed, state),
    perform: ({ changefeed }, ctx) => {
      const { commandState } = ctx;
      commandState.changefeeds = new Set([...commandState.changefeeds].filter((each) => each !== changefeed));
      const generation = (commandState.generations.get(changefeed) ?? 0) + 1;
      commandState.generations = new Map(commandState.generations).set(changefeed, generation);
      ctx.give(['remove', changefeed]);
    },
  },
  updateChangefeed: {
    whyNot: (action, state) => {
      const { changefeed, sink, targetTs, filter, workerCount } = action;
      const refusal = whyNoChangefeed(changefeed, state) ?? whyFilterIsRefused(changefeed, filter, state);
      if (refusal !== null) return refusal;
      // Like TiCDC, refuse to update a changefeed unless it is stopped or failed: ErrChangefeedUpdateRefused.
      if (!hasStopped(changefeed, state)) return ['no.changefeed-stopped', changefeed];
      if ((sink ?? targetTs ?? filter ?? workerCount) === undefined) return ['no.change'];
      if (workerCount !== undefined && sinkAfterUpdate(action, state) === undefined)
        return ['no.sink-workers', changefeed];
      if (sink === undefined) return null;
      // Refuse to move a changefeed with a redo log or syncpoints to another target: those would continue, although the downstream cluster
      // that they are for would get no more writes.
      if (
        !sameDownstream(sink, sinkOfChangefeed(changefeed, state.world)) &&
        hasSyncpointsOrRedo(infoOfChangefeed(changefeed, state.world) ?? {})
      )
        return ['no.redo-elsewhere'];
      return whyNoSink(sink, state.scenario, state.world);
    },
    whyNotAnew: ({ changefeed, sink, targetTs }, state) =>
      whyEndsBefore(targetTs, infoOfChangefeed(changefeed, state.world)?.startTs) ??
      whySinkIsUnreachable(
        sink ?? expectedChangefeedState(changefeed, state).info?.sink ?? DEFAULT_SINK,
        state.world,
      ),
    perform: (action, ctx) => {
      const { changefeed, targetTs, filter } = action;
      const sink = sinkAfterUpdate(action, ctx);
      const change = {
        ...changefeedFilterField(filter),
        ...(sink === undefined ? {} : { sink }),
        ...(targetTs === undefined ? {} : { targetTs: tsOf(targetTs) }),
      };
      ctx.give(['update', changefeed, change, ctx.commandState.jobs.length]);
    },
  },
  splitSpans: {
    whyNot: ({ changefeed, by, key }, state) => {
      const refusal = whyNoChangefeed(changefeed, state);
      if (refusal !== null) return refusal;
      const target = parseSinkUri(sinkOfChangefeed(changefeed, state.world));
      if (target.ok && sinkTraits(target.value).wholeTables) return ['no.whole-tables', changefeed];
      // The downstream cluster gets each transaction whole, so a table must stay in one span.
      if (key !== undefined && target.ok && target.value.kind === 'tikv' && isRecordKey(key))
        return ['no.whole-tables', changefeed];
      if (key !== undefined) return by === undefined ? null : ['no.change'];
      return boundsFor(changefeed, by, state.world).length === 0 ? ['no.second-region', changefeed] : null;
    },
    perform: ({ changefeed, by, key }, ctx) => {
      const { world } = ctx;
      const previousSplitKeys = expectedChangefeedState(changefeed, ctx).info?.splitKeys ?? [];
      const splitKeys = key === undefined ? boundsFor(changefeed, by, world) : [...previousSplitKeys, key];
      ctx.give(['update', changefeed, { splitKeys }, 0]);
    },
  },
  moveSpan: {
    whyNot: ({ changefeed, key, to }, state) =>
      whyNoTarget(to, state.world, changefeed) ??
      whyNoChangefeed(changefeed, state) ??
      whyNoSpanAtKey(changefeed, key, state),
    whyNotAnew: ({ to }, { world }) => whyCaptureTakesNoSpans(to, world),
    perform: ({ changefeed, key, to }, { give }) => give(['move', changefeed, key, to]),
  },
  drainCapture: {
    whyNot: ({ process }, { world }) =>
      whyNoTarget(process, world) ?? (captureProcesses(world).length < 2 ? ['no.other-capture'] : null),
    // TiCDC also refuses to drain the owner (tiflow: cdc/api/v1/api.go).
    whyNotAnew: ({ process }, { world }) =>
      cdcOwner(world) === process ? ['no.drain-owner', process] : whyCaptureTakesNoSpans(process, world),
    perform: ({ process }, { world, give }) => give(['drain', process, cdcOwner(world) === process]),
  },
  addCapture: {
    whyNot: ({ az: zone }, { scenario, world, commandState }) => {
      const { length } = captureProcesses(world);
      // A cluster that started without captures has no etcd for a new capture to join.
      if (length === 0) return ['no.captures'];
      if (commandState.lost) return ['no.upstream', nextCaptureId(world)];
      return (
        whyNoZone(zone, zoneIds(scenario, world)) ??
        (length < LIMITS.captures ? null : ['no.more-captures', LIMITS.captures])
      );
    },
    perform: ({ az: zone }, { scenario, world }) =>
      addCaptureToRunningCluster(zone, new WorldBuilder(scenario, world)),
    says: ({ az: zone }, world) => ['do.add-named-capture', nextCaptureId(world), zone],
  },
} satisfies Partial<ActionHandlers>;

function startOf(
  startTs: NonNullable<ActionOf['createChangefeed']['startTs']>,
  target: SinkAndFilter,
  state: ActionPreconditionState,
): Ts | 'now' | 'beginning' {
  const { commandState } = state;
  if (startTs === 'now') return schemaCopyTs(target, state) ?? startTs;
  if (startTs === 'beginning') return startTs;
  return startTs === 'backup' ? must(commandState.failover?.backupTs, 'backup ts') : tsOf(startTs);
}

/** Converts a time on PD's clock in µs, or a TSO, to a timestamp. */
function tsOf(moment: number | RealTsoText): Ts {
  return typeof moment === 'number' ? tsOfTarget(moment) : must(parseRealTso(moment), 'TSO of this run');
}

function isFuture(moment: number | RealTsoText, world: World): boolean {
  return (typeof moment === 'number' ? moment : physicalMs(tsOf(moment)) * US_PER_MS) > pdTimeUs(world);
}

function whyNoStart(
  startTs: ActionOf['createChangefeed']['startTs'],
  targetTs: number | RealTsoText | undefined,
  { world, commandState }: ActionPreconditionState,
): RefusalStatement | null {
  if (startTs === 'backup' && (commandState.failover?.backupTs ?? null) === null) return ['no.backup'];
  if (startTs === undefined || startTs === 'now' || startTs === 'beginning' || startTs === 'backup')
    return null;
  if (isFuture(startTs, world)) return ['no.future-start'];
  return whyEndsBefore(targetTs, tsOf(startTs));
}

/** Refuses a changefeed's target ts that is not after its start ts, as TiCDC does. An unresolved start ts is not checked. */
function whyEndsBefore(
  targetTs: number | RealTsoText | undefined,
  startTs: Ts | string | null | undefined,
): RefusalStatement | null {
  return targetTs !== undefined && typeof startTs === 'number' && tsOf(targetTs) <= startTs
    ? ['no.target-before-start']
    : null;
}

function whyNoChangefeed(
  changefeed: ChangefeedId,
  { world, commandState }: ActionPreconditionState,
): RefusalStatement | null {
  return (
    whyNoCapture(world, changefeed) ??
    (commandState.changefeeds.has(changefeed) ? null : ['no.changefeed', changefeed])
  );
}

/** Why `process` cannot be the capture that an action names; null if it can. */
function whyNoTarget(process: ProcessId, world: World, changefeed?: ChangefeedId): RefusalStatement | null {
  const refusal = whyNoCapture(world, changefeed);
  if (refusal !== null) return refusal;
  const captureIds = captureProcesses(world, changefeed).map(({ id }) => id);
  return captureIds.includes(process)
    ? whyProcessIsNotUp(process, world)
    : ['no.capture', process, captureIds.join(', ')];
}

/** Why a changefeed could not write to the sink URI `sink`; null if it could. */
function whyNoSink(sink: string, { cluster }: ScenarioDoc, world: World): RefusalStatement | null {
  const target = parseSinkUri(sink);
  if (!target.ok) return ['no.sink', target.error];
  if (cluster.recovery === null && target.value.kind === 'tikv') return ['no.downstream'];
  const restore = recoveryToolsOf(world).find(({ tool, working }) => working && tool.name === 'restore');
  if (restore !== undefined && target.value.kind === 'tikv') return ['no.recovery-while-written', restore.id];
  const server = sinkServerOf(target.value);
  if (server === null || !world.hasProcess(server.id)) return null;
  const { kind } = world.process(server.id);
  return kind === server.kind ? null : ['no.sink', `${server.id} is a ${serverTraitsOf(kind).name}`];
}

/**
 * Refuses a sink whose server is stopped or partitioned from the owner. TiCDC connects to the sink before it creates or updates a changefeed
 * (tiflow: cdc/api/v2/api_helpers.go).
 */
function whySinkIsUnreachable(sink: string, world: World): RefusalStatement | null {
  const target = parseSinkUri(sink);
  const id = target.ok ? sinkServerOf(target.value)?.id : undefined;
  if (id === undefined || !world.hasProcess(id)) return null;
  const server = world.process(id);
  const ownerId = cdcOwner(world);
  const owner = captureProcesses(world).find((capture) => capture.id === ownerId);
  const isPartitioned =
    owner !== undefined && (isLinkCut(world, owner, server) || isLinkCut(world, server, owner));
  return server.health !== 'up' || isPartitioned ? ['no.sink-unreachable', id] : null;
}

/** Returns a changefeed's sink URI after an update; undefined if the update leaves it alone, or sets workers on a sink that has none. */
function sinkAfterUpdate(
  { changefeed, sink, workerCount }: ActionOf['updateChangefeed'],
  state: ActionPreconditionState,
): string | undefined {
  if (workerCount === undefined) return sink;
  const uri = sink ?? expectedChangefeedState(changefeed, state).info?.sink ?? DEFAULT_SINK;
  const changed = withSinkParameter(uri, 'worker-count', String(workerCount));
  return changed.ok ? changed.value : undefined;
}

function hasStopped(changefeed: ChangefeedId, current: ActionPreconditionState): boolean {
  const { state } = expectedChangefeedState(changefeed, current);
  return state === 'stopped' || state === 'failed';
}

/** Returns the keys at which to split a changefeed into spans, from the Regions that PD knows or the keys written to them. */
function boundsFor(
  changefeed: ChangefeedId,
  by: 'regions' | 'written-keys' | undefined,
  world: World,
): readonly string[] {
  const { startKey = '', endKey = '' } = infoOfChangefeed(changefeed, world) ?? {};
  const range = {
    startKey: startKey === '' ? '' : encodeRawKey(startKey),
    endKey: endKey === '' ? '' : encodeRawKey(endKey),
  };
  const pd = pdOf(world).state;
  const regions = pd
    .regions()
    .filter(({ region }) => rangesOverlap(region, range))
    .toSorted((a, b) => (a.region.startKey < b.region.startKey ? -1 : 1))
    .map(({ region }) => ({
      startKey: region.startKey === '' ? '' : decodeRawKey(region.startKey),
      writtenKeys: pd.writtenKeysOf(region.id),
    }));
  const count = captureProcesses(world).filter(({ health }) => health === 'up').length;
  const bounds = (by === 'written-keys' ? boundsByWrites : boundsByRegions)(regions, count);
  const target = parseSinkUri(sinkOfChangefeed(changefeed, world));
  return target.ok && target.value.kind === 'tikv' ? bounds.filter((bound) => !isRecordKey(bound)) : bounds;
}
