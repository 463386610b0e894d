import { blocksUntilUserActs } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { outcomeOf } from '../outcome/outcome.ts';
import type { ChangefeedPosition } from '../outcome/positions.ts';
import { readClientsStateOf } from '../reads/index.ts';
import { rehearsalProgressOf } from '../run/rehearsal.ts';
import { sinkTargetRows } from '../servers/targets.ts';
import type {
  ChangefeedRow,
  Frame,
  LoadRow,
  PeerRow,
  ProcessRow,
  RegionRow,
  StoreRow,
  TablesRow,
} from '../../model/frame.ts';
import { initialTables } from '../../model/catalogue.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { describeBoundary } from '../../model/key.ts';
import type { KeyRange, Region } from '../../model/region.ts';
import { isVoter, rangesOverlap } from '../../model/region.ts';
import { RegionTable } from '../../model/region-table.ts';
import { minTs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { World } from '../../sim/world.ts';
import type { CaptureStatus } from '../../systems/ticdc/index.ts';
import type { LedRegion, StoreStatus } from '../../systems/tikv/index.ts';
import { connectionBacklogRows, inFlightMessageRows } from '../servers/in-flight-messages.ts';
import type { Run } from '../run/run.ts';
import { captureActor, capturesByCluster, captureRows, captureProcesses } from '../servers/captures.ts';
import { clientActors } from '../servers/clients.ts';
import { etcdRow } from '../servers/etcd.ts';
import { hasDisk, isStore, storeActor } from '../servers/stores.ts';
import { pdLeader, pdOf, pdRows } from '../servers/pd.ts';
import { transactionsForFrame } from '../servers/transactions.ts';
import { tsLagUs } from '../run/monitors.ts';
import { usdPerMonth } from '../analysis/bill.ts';
import { NO_CHECK_RESULTS } from '../analysis/check-results.ts';
import type { CheckResults } from '../analysis/check-results.ts';
import { zonesOf } from '../servers/zones.ts';
import { streamRows } from '../streaming/index.ts';
import {
  markLateCaptures,
  markLateChangefeeds,
  pdOutageCause,
  markLateRegions,
  markLateViews,
} from './late.ts';
import { pendingTimersAndQuorums } from './waits.ts';
import { hasReadWorkloads, hasTransactions } from '../../scenario/workloads/traits.ts';
import { whyActionIsImpossible } from '../actions/index.ts';
import { undoProgressOf } from '../recovery/index.ts';
import { plannedWritesPerS } from '../../scenario/workloads/planned-rate.ts';
import { writeRateOf } from '../run/write-rate.ts';
import { changefeedRange } from '../run/changefeed-range.ts';
import { followerRelayRowOf } from './relaying.ts';

/** Builds the snapshot of a run that the UI draws (a frame) at the current time: plain rows, made from each server's status. */
export function frameOf(run: Run): Frame {
  const { world, watch, schedule, scenario } = run;
  const checkResults = run.checker?.checkResults(run) ?? NO_CHECK_RESULTS;
  const stores = storeStatuses(world);
  const changefeeds = changefeedRows(run);
  const regions = regionRows(stores, changefeeds, run);
  const replicationRates = watch.rates.replication();
  const relayedRegion = scenario.config.replication.mode === 'leader' ? undefined : regions[0];
  const causeContext = new CauseSearchContext(run);

  const { outcome, caveats } = outcomeOf(run, checkResults, causeContext);
  const waitCauses = new Map(
    outcome.delivery.flatMap(({ id, kind, cause }) =>
      kind === 'changefeed' && cause !== null ? [[id, cause] as const] : [],
    ),
  );
  return {
    at: world.now,
    validUntil: run.state === 'running' ? Math.max(world.now, run.nextAt) : scenario.untilUs,
    traceLength: world.traceLength,
    fingerprint: world.fingerprint.hex(),
    run: run.state,
    azs: zonesOf(scenario, world),
    processes: processRows(run),
    stores: stores.map((shown) => storeRow(shown, world)),
    peers: allPeerRows(stores, regions),
    regions:
      waitCauses.size === 0
        ? regions
        : markLateRegions(regions, (row) => causeOver(row, waitCauses, run), causeContext),
    ...inFlightMessageRows(world),
    backlogs: connectionBacklogRows(world),
    pd: pdRows(world),
    pdCause: pdOutageCause(causeContext),
    shortage: run.schedule.lost ? null : (run.watch.shortages.at(-1) ?? null),
    etcd: etcdRow(world),
    captures: markLateCaptures(captureRows(world), waitCauses, causeContext),
    targets: sinkTargetRows(run, checkResults.targets),
    tables: sqlTablesRowOf(run, checkResults),
    changefeeds: markLateChangefeeds(changefeeds, waitCauses, causeContext),
    streams:
      scenario.cluster.streaming === undefined
        ? []
        : markLateViews(streamRows(scenario, world), outcome.delivery),
    workloads: clientActors(world).flatMap((client) => client.status()),
    load: { ...loadOf(run), ...(areAllBlocked(regions, outcome) && { writesPerS: 0 }) },
    sinkBacklogs: checkResults.backlogs,
    reads: hasReadWorkloads(scenario) ? readClientsStateOf(run, causeContext) : null,
    transactions: hasTransactions(scenario) ? transactionsForFrame(world) : null,
    downstream:
      checkResults.comparison === null ? null : { ...checkResults.comparison, drained: watch.rest.drained },
    outcome,
    checks: checkResults.checks,
    // Omit the warning that the checks had nothing to judge: every run begins that way, and the run's outcome reports it anyway.
    caveats: caveats.filter(({ why }) => why !== 'idle'),
    alerts: checkResults.alerts,
    alertGauges: checkResults.alertGauges,
    recovery: checkResults.recovery,
    recoverability: checkResults.recoverability,
    undo: undoProgressOf(world),
    rehearsal: rehearsalProgressOf(watch.rehearsal),
    census: checkResults.counts,
    faults: schedule.faults,
    ...pendingTimersAndQuorums(run, regions),
    links: watch.rates.links().map((link) => ({
      ...link,
      usdPerMonth: link.from === link.to ? 0 : usdPerMonth(link.bytesPerS, scenario),
      ...world.conditions.link('', link.from, '', link.to),
    })),
    replication:
      replicationRates === null
        ? null
        : {
            copies: replicationRates.copies,
            usdPerMonth: usdPerMonth(replicationRates.acrossZonesPerS, scenario),
            ...(relayedRegion && { relaying: followerRelayRowOf(world, relayedRegion) }),
          },
  };
}

/** True if every upstream Region is blocked until an operator acts. The average write rate would take a while to drop to 0. */
function areAllBlocked(regions: readonly RegionRow[], { service }: Frame['outcome']): boolean {
  const blocked = new Set(
    service.waits.flatMap((wait) => (blocksUntilUserActs(wait.cause) ? wait.regions : [])),
  );
  return blocked.size > 0 && regions.every(({ id, cluster }) => cluster !== 'upstream' || blocked.has(id));
}

export function loadOf({ scenario, schedule: { load }, watch }: Run): LoadRow {
  const { times, since } = load ?? { times: 1, since: 0 };
  return {
    times,
    plannedPerS: plannedWritesPerS(scenario),
    // Without load, only the newest samples count. A mean would keep the writes that were still under way for seconds.
    ...writeRateOf(watch.writeTotals, times === 0 ? Infinity : since),
  };
}

/**
 * The SQL tables in a snapshot of the run; null without `cluster.tables`. The committed state comes from the checks, so it dates from their
 * last sample.
 */
export function sqlTablesRowOf(
  run: Run,
  checkResults: CheckResults = run.checker?.checkResults(run) ?? NO_CHECK_RESULTS,
): TablesRow | null {
  const { tables } = run.scenario.cluster;
  if (tables === undefined) return null;
  return {
    submitted: run.schedule.schema,
    ...(checkResults.tables ?? {
      catalogue: { initial: initialTables(tables), jobs: [] },
      rows: {},
      filters: [],
    }),
  };
}

/* ---- stores, peers, Regions ---------------------------------------------------------------------------- */

interface ShownStore {
  readonly status: StoreStatus;
  readonly health: ProcessRow['health'];
  readonly fsyncUs: number | null;
}

function storeStatuses(world: World): ShownStore[] {
  const shown: ShownStore[] = [];
  for (const process of world.allProcesses()) {
    if (!isStore(process)) continue;
    shown.push({
      status: storeActor(process).status(world.now),
      health: process.health,
      fsyncUs: process.fsyncUs,
    });
  }
  return shown;
}

function storeRow({ status, health, fsyncUs }: ShownStore, world: World): StoreRow {
  const { id, process, cluster } = status.store;
  const storeStatus = cluster === 'upstream' ? pdOf(world).state.storeStatus(id) : null;
  const row = {
    ...status.store,
    health,
    fsyncUs,
    diskLost: health === 'down' && !hasDisk(world.process(process)),
    service: storeStatus?.state ?? ('Up' as const),
    evicted: storeStatus?.evicted ?? false,
  };
  if (health !== 'down') return row;
  return {
    ...row,
    leaders: 0,
    raftLogQueue: 0,
    applyQueue: 0,
    cdcQueue: 0,
    cdcQuotaUsed: 0,
    tsCached: 0,
  };
}

function allPeerRows(stores: readonly ShownStore[], regions: readonly RegionRow[]): PeerRow[] {
  const rows = { upstream: new Map<RegionId, RegionRow>(), recovery: new Map<RegionId, RegionRow>() };
  for (const row of regions) rows[row.cluster].set(row.id, row);
  return stores.flatMap((shown) => {
    const ownRanges = new Map<RegionId, PeerRow['own']>();
    for (const { region } of shown.status.regions) {
      const { id, startKey, endKey, epoch } = region;
      const row = rows[shown.status.store.cluster].get(id);
      if (row?.version !== epoch.version || row.startKey !== startKey || row.endKey !== endKey)
        ownRanges.set(id, { startKey, endKey, version: epoch.version });
    }
    if (ownRanges.size === 0) return peerRows(shown);
    return peerRows(shown).map((peer) => {
      const ownRange = ownRanges.get(peer.region);
      return ownRange === undefined ? peer : { ...peer, own: ownRange };
    });
  });
}

/** Returns a store's peers. A dead store has lost its memory, so its replicas are shown as followers without a leader. */
function peerRows({ status, health }: ShownStore): readonly PeerRow[] {
  if (health !== 'down') return status.peers;
  return status.peers.map((peer) => ({
    ...peer,
    role: 'follower',
    lead: 0,
    electionLeft: 1,
    votesGranted: 0,
    votesRejected: 0,
    votesNeeded: 0,
    leaseUntil: 0,
    note: '',
  }));
}

interface Best {
  readonly region: Region;
  readonly led: LedRegion;
  /** The store of the Region's leader; 0 if no running store leads it. */
  readonly leader: StoreId;
}

function regionRows(
  stores: readonly ShownStore[],
  changefeeds: readonly ChangefeedRow[],
  run: Run,
): RegionRow[] {
  const rows: RegionRow[] = [];
  for (const cluster of ['upstream', 'recovery'] as const) {
    const clusterStores = stores.filter(({ status }) => status.store.cluster === cluster);
    const runningStores = clusterStores.filter(({ health }) => health !== 'down');
    const table = new RegionTable<Best>();
    const sourceStores = runningStores.length > 0 ? runningStores : clusterStores;
    const bests = bestOf(sourceStores);
    for (const best of bests) table.upsert(best);
    // Put back Regions that the table dropped because their leader has not applied its split yet, and so overlaps the new Region. The
    // followers know the remaining range.
    for (const best of bests)
      if (table.byId(best.region.id) === null)
        table.upsert({ ...best, region: newestOf(best.region, sourceStores) });
    for (const best of table.all())
      rows.push(regionRow(best, cluster, cluster === 'upstream' ? changefeeds : [], run));
  }
  return rows;
}

/** Returns each Region as its leader has it, or else as the replica with the newest epoch does. Sorted with older epochs first. */
function bestOf(stores: readonly ShownStore[]): Best[] {
  const bestByRegion = new Map<RegionId, Best>();
  for (const { status, health } of stores) {
    for (const replica of status.regions) {
      const leader = replica.leader && health !== 'down' ? status.store.id : 0;
      const currentBest = bestByRegion.get(replica.region.id);
      if (currentBest === undefined || beats(replica, leader, currentBest))
        bestByRegion.set(replica.region.id, { region: replica.region, led: replica, leader });
    }
  }
  return [...bestByRegion.values()].sort(
    (a, b) => a.region.epoch.version - b.region.epoch.version || a.region.id - b.region.id,
  );
}

function newestOf(region: Region, stores: readonly ShownStore[]): Region {
  return stores
    .flatMap(({ status }) => status.regions)
    .reduce(
      (newest, { region: own }) =>
        own.id === region.id && own.epoch.version > newest.epoch.version ? own : newest,
      region,
    );
}

function beats(led: LedRegion, leader: StoreId, known: Best): boolean {
  if ((leader !== 0) !== (known.leader !== 0)) return leader !== 0;
  if (leader !== 0) return led.term > known.led.term;
  const { epoch } = led.region;
  const otherEpoch = known.region.epoch;
  return (
    epoch.version > otherEpoch.version ||
    (epoch.version === otherEpoch.version && epoch.confVer > otherEpoch.confVer)
  );
}

function regionRow(
  { region, led, leader }: Best,
  cluster: RegionRow['cluster'],
  changefeeds: readonly ChangefeedRow[],
  run: Run,
): RegionRow {
  const hasLeader = leader !== 0;
  const resolvedTs = hasLeader ? led.resolvedTs : TS_ZERO;
  const checkpointTs = checkpointOver(region, changefeeds, run);
  const publishedTs = run.watch.published.of(region.id);
  // If the checkpoint has passed the Region's resolved ts, its keys are no longer captured, as with a dropped table.
  const isCaptured = checkpointTs !== TS_ZERO && checkpointTs <= publishedTs;
  return {
    id: region.id,
    cluster,
    startKey: region.startKey,
    endKey: region.endKey,
    startWords: describeBoundary(region.startKey, 'start'),
    endWords: describeBoundary(region.endKey, 'end'),
    confVer: region.epoch.confVer,
    version: region.epoch.version,
    leader,
    stores: region.peers.map((peer) => peer.storeId),
    ...(!region.peers.every(isVoter) && { learners: region.peers.filter((peer) => !isVoter(peer)).length }),
    maxTs: led.maxTs,
    resolvedTs,
    ...(isCaptured && publishedTs > resolvedTs && { publishedTs }),
    checkpointTs,
    inFlight: hasLeader ? led.inFlight : [],
    inFlightTotal: hasLeader ? led.inFlightTotal : 0,
    heldBy: hasLeader ? led.heldBy : ['held.no-leader'],
    hasTwoKeys: led.hasTwoKeys,
    keys: led.keys,
    bytes: led.bytes,
    ...run.watch.rates.region(region.id),
  };
}

/** The smallest checkpoint of the changefeeds that cover the Region. */
function checkpointOver(region: Region, changefeeds: readonly ChangefeedRow[], run: Run): Ts {
  let checkpoint: Ts | null = null;
  for (const row of changefeeds) {
    const range = changefeedRange(row.id, run);
    if (range === null || !rangesOverlap(region, range)) continue;
    checkpoint = checkpoint === null ? row.checkpointTs : minTs(checkpoint, row.checkpointTs);
  }
  return checkpoint ?? TS_ZERO;
}

/** Returns why the first waiting changefeed that covers the Region waits; null if there is none. */
function causeOver(region: KeyRange, waiting: ReadonlyMap<string, Cause>, run: Run): Cause | null {
  for (const [id, cause] of waiting) {
    const range = changefeedRange(id, run);
    if (range !== null && rangesOverlap(region, range)) return cause;
  }
  return null;
}

/* ---- the other servers ------------------------------------------------------------------------------------ */

function processRows({ world, scenario, schedule }: Run): ProcessRow[] {
  const rows: ProcessRow[] = [];
  for (const process of world.allProcesses()) {
    const { id, kind, cluster, zone, health } = process;
    const isGone =
      health === 'down' &&
      whyActionIsImpossible({ do: 'restart', process: id }, schedule.preconditionState(scenario, world)) !==
        null;
    rows.push({
      id,
      kind,
      cluster,
      az: zone,
      health,
      clockOffsetUs: world.wallOffsetUs(process),
      ...(isGone && { isGone }),
      ...(process.shutdown === 'stays-down' && { isStopping: true }),
    });
  }
  return rows;
}

/** Returns the changefeeds as the owner has them, or without an owner as last persisted. Lags are measured now, with PD's clock. */
export function changefeedRows({ world, watch }: Run): ChangefeedRow[] {
  const pdNowUs = world.now + world.wallOffsetUs(world.process(pdLeader(world)));
  const lag = (ts: Ts): number | null => {
    const lagUs = tsLagUs(pdNowUs, ts);
    return lagUs < 0 ? null : lagUs;
  };
  return capturesByCluster(world).flatMap((cluster, i): ChangefeedRow[] => {
    let ownedChangefeeds: CaptureStatus['changefeeds'] = null;
    for (const process of cluster) {
      if (process.health !== 'down')
        ownedChangefeeds = captureActor(process).status().changefeeds ?? ownedChangefeeds;
    }
    ownedChangefeeds ??= [...watch.positions.changefeeds]
      .filter(([id]) => captureProcesses(world, id)[0] === cluster[0])
      .map(([id, position]) => ownerless(id, position));
    return ownedChangefeeds.map((row) => ({
      ...row,
      ...(i === 0 ? {} : { copiesBack: true }),
      ...slowestSpanOf(row),
      checkpointLagUs: lag(row.checkpointTs),
      resolvedLagUs: lag(row.resolvedTs),
    }));
  });
}

function slowestSpanOf({ heldBy }: Pick<ChangefeedRow, 'heldBy'>): Pick<ChangefeedRow, 'slowestSpan'> {
  const reason = heldBy.find((each) => each[0] === 'held.span');
  return reason === undefined ? {} : { slowestSpan: reason[1] };
}

function ownerless(id: string, { checkpoint, resolved }: ChangefeedPosition): ChangefeedRow {
  return {
    id,
    state: 'no owner',
    checkpointTs: checkpoint,
    resolvedTs: resolved,
    checkpointLagUs: null,
    resolvedLagUs: null,
    spans: [],
    heldBy: [['held.no-owner']],
  };
}
