import type { RegionRow } from '../../model/frame.ts';
import type {
  FollowerProgress,
  Inspection,
  InspectionFact,
  LogMatrix,
  LogMatrixRow,
  OfferedAction,
} from '../../model/inspection.ts';
import type { TextOrStatement, Statement } from '../../model/words/index.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { formatDuration } from '../../model/time.ts';
import type { Process } from '../../sim/process.ts';
import type { PeerDetail } from '../../systems/tikv/index.ts';
import { safeTsFacts } from '../reads/index.ts';
import { frameOf } from './frame.ts';
import {
  inspectorFact,
  inspectorLabel,
  asKnownTo,
  importedClusterFacts,
  untranslatedText,
  yesOrNo,
} from './inspection.ts';
import { storeIds, storeProcess, storeActor } from '../servers/stores.ts';
import { defaultMergeTarget } from '../actions/regions.ts';
import type { Run } from '../run/run.ts';
import { pdOf } from '../servers/pd.ts';
import { buildOfferedAction } from './offer.ts';
import { regionSpecOf } from '../../scenario/document/ids.ts';

/** How many log entries the inspector shows side by side, which is what fits its panel. */
const LOG_ENTRIES_SHOWN = 24;

interface Detail {
  readonly store: StoreId;
  readonly process: Process;
  readonly peer: PeerDetail;
}

export function inspectRegion(id: RegionId, run: Run): Inspection | null {
  const row = frameOf(run).regions.find((region) => region.id === id);
  if (row === undefined) return null;
  const details = detailsOf(row, run);
  return {
    ref: `region:${id}`,
    title: `Region ${id}`,
    subtitle: ['inspect.region', row.startWords, row.endWords, row.leader],
    facts: [
      ...importedClusterFacts(regionSpecOf(run.scenario.cluster, id)),
      ...regionFacts(row),
      ...safeTsFacts(row.id, null, run),
      ...(row.cluster === 'upstream' ? idleFacts(id, run) : []),
      ...raftFacts(row, details, run),
    ],
    log: logMatrix(row, details, run),
    actions: row.cluster === 'upstream' ? regionActions(row, run) : [],
  };
}

export function inspectPeer(region: RegionId, store: StoreId, run: Run): Inspection | null {
  const frame = frameOf(run);
  const peerRow = frame.peers.find((peer) => peer.region === region && peer.store === store);
  if (peerRow === undefined) return null;
  const row = frame.regions.find((each) => each.id === region);
  const process = run.world.process(storeProcess(store, run.world));
  const detail = storeActor(process).detail(region, 1, 0, run.world.now);
  const facts = [
    inspectorFact(
      'raft',
      'role',
      peerRow.member === 'voter'
        ? peerRow.role
        : ['inspect.role', peerRow.role, inspectorLabel(peerRow.member)],
      'role',
    ),
    inspectorFact('raft', 'peerId', peerRow.peer, 'peer'),
    inspectorFact('raft', 'term', peerRow.term, 'term'),
    inspectorFact(
      'raft',
      'follows',
      peerRow.lead === 0 ? inspectorLabel('nobody') : ['inspect.peer-name', peerRow.lead],
      'leader',
    ),
    inspectorFact('log', 'lastIndex', peerRow.last),
    inspectorFact('log', 'onDisk', peerRow.persisted, 'persisted'),
    inspectorFact('log', 'committed', peerRow.commit, 'committed'),
    inspectorFact('log', 'applied', peerRow.applied, 'applied'),
  ];
  if (peerRow.role === 'follower')
    facts.push(
      inspectorFact(
        'raft',
        'electionTimeoutLeft',
        `${Math.round(peerRow.electionLeft * 100)}%`,
        'election timeout',
      ),
    );
  if (peerRow.votesNeeded > 0) {
    facts.push(
      inspectorFact(
        'raft',
        'votes',
        ['inspect.votes', peerRow.votesGranted, peerRow.votesRejected, peerRow.votesNeeded],
        'vote',
      ),
    );
  }
  if (peerRow.note !== '') facts.push(inspectorFact('raft', 'now', peerRow.note));
  facts.push(...safeTsFacts(region, store, run));
  const details =
    detail === null ? [] : [...detailFacts(detail, peerRow.role === 'leader'), ...relayFacts(detail, run)];
  const actions = [
    buildOfferedAction(
      `lead Region ${region} from store ${store}`,
      { do: 'transferLeader', region, store },
      run,
    ),
  ];
  return {
    ref: `peer:${region}@${store}`,
    title: ['inspect.peer', region, store],
    subtitle: row === undefined ? peerRow.role : `${peerRow.role}, [${row.startWords}, ${row.endWords})`,
    // A dead store's `facts` are placeholders (a follower without a leader), so they are not marked as its last known state.
    facts: [
      ...(process.health === 'down' ? facts : asKnownTo(process, facts)),
      ...asKnownTo(process, details),
    ],
    log: row === undefined ? null : logMatrix(row, detailsOf(row, run), run),
    actions:
      row?.cluster === 'upstream'
        ? [...actions, ...regionActions(row, run).filter(({ action }) => action.do !== 'transferLeader')]
        : [],
  };
}

/** Lists a Region's voters and learners, with both configurations during joint consensus. */
function memberFacts({ region, status }: PeerDetail): InspectionFact[] {
  const { config } = status;
  const names = (ids: readonly number[]): TextOrStatement =>
    ids.length === 0
      ? inspectorLabel('nobody')
      : ids
          .map((id) => {
            const store = region.peers.find((peer) => peer.id === id)?.storeId;
            return store === undefined ? `peer ${id}` : `store ${store}`;
          })
          .join(', ');
  const isJoint = config.outgoing.length > 0;
  const facts = [
    inspectorFact('members', isJoint ? 'votersToCome' : 'voters', names(config.incoming), 'joint consensus'),
  ];
  if (isJoint) {
    facts.push(
      inspectorFact('members', 'votersUntilThen', names(config.outgoing), 'joint consensus'),
      inspectorFact('members', 'toAgree', inspectorLabel('bothMajorities'), 'joint consensus'),
    );
  }
  if (config.learners.length > 0)
    facts.push(inspectorFact('members', 'learners', names(config.learners), 'learner'));
  if (config.learnersNext.length > 0)
    facts.push(inspectorFact('members', 'learnersToCome', names(config.learnersNext), 'learner'));
  return facts;
}

/** What the leader knows of each follower, one line each. */
function progressFacts({ region, peer, status }: PeerDetail): InspectionFact[] {
  return status.progress
    .filter((pr) => pr.id !== peer)
    .map((pr) => {
      const store = region.peers.find((each) => each.id === pr.id)?.storeId ?? 0;
      const { match, next, state, inflight, paused, pendingSnapshot, recentActive } = pr;
      const statement: Statement = [
        'inspect.progress',
        match,
        next,
        state,
        inflight,
        paused,
        pendingSnapshot,
        recentActive,
      ];
      return inspectorFact('progress', untranslatedText(`store ${store}`), statement, 'Progress');
    });
}

/** Lists the store from which each replica gets its entries; empty unless follower replication is on. */
function relayFacts({ region, peer, status }: PeerDetail, run: Run): InspectionFact[] {
  if (run.scenario.config.replication.mode === 'leader') return [];
  const storeOf = (id: number): StoreId => region.peers.find((each) => each.id === id)?.storeId ?? 0;
  return status.progress
    .filter((pr) => pr.id !== peer)
    .map((pr) =>
      inspectorFact(
        'getsEntries',
        untranslatedText(`store ${storeOf(pr.id)}`),
        sourceOf(pr, storeOf(pr.agent)),
      ),
    );
}

/** Describes where a follower gets its entries. `agentStore` is the store of the follower that relays entries to it, if there is one. */
function sourceOf(
  { state, agent, direct }: PeerDetail['status']['progress'][number],
  agentStore: StoreId,
): Statement {
  if (state === 'snapshot' && agent !== 0) return ['inspect.snapshot-from', agentStore];
  if (direct !== null) return ['inspect.from-leader', direct];
  return agent === 0 ? inspectorLabel('fromLeaderAsRelay') : ['inspect.from-relay', agentStore];
}

function voteFacts({ region, status }: PeerDetail): InspectionFact[] {
  return status.votes.map(({ id, granted }) => {
    const store = region.peers.find((each) => each.id === id)?.storeId ?? 0;
    return inspectorFact(
      'votes',
      untranslatedText(`store ${store}`),
      inspectorLabel(granted ? 'for' : 'against'),
      'vote',
    );
  });
}

/** Lists a peer's details. `leads` comes from the frame, because a dead store's leftover state may still say that it leads. */
function detailFacts(detail: PeerDetail, leads: boolean): InspectionFact[] {
  const facts = [
    inspectorFact('epoch', 'confVer', detail.region.epoch.confVer, 'RegionEpoch'),
    inspectorFact('epoch', 'version', detail.region.epoch.version, 'RegionEpoch'),
    inspectorFact('cdc', 'observed', yesOrNo(detail.observed), 'observe id'),
  ];
  if (leads) {
    facts.push(
      inspectorFact(
        'leader',
        'leaseLeft',
        detail.leaseLeftUs === 0 ? inspectorLabel('noLease') : formatDuration(detail.leaseLeftUs),
        'lease',
      ),
      inspectorFact(
        'leader',
        'mayStampWrites',
        inspectorLabel(detail.synced ? 'yes' : 'awaitsTimestamps'),
        'causal timestamp',
      ),
    );
  }
  facts.push(...memberFacts(detail), ...progressFacts(detail), ...voteFacts(detail));
  if (detail.merging !== 0) facts.push(inspectorFact('merge', 'into', `Region ${detail.merging}`, 'merge'));
  return facts;
}

/** Lists why each of PD's checkers leaves the Region unchanged. */
function idleFacts(id: RegionId, { world }: Run): InspectionFact[] {
  return pdOf(world)
    .state.idleAbout(id, world.now)
    .map(([name, why]) => inspectorFact('nothingToDo', untranslatedText(name), why));
}

function regionFacts(row: RegionRow): InspectionFact[] {
  const facts = [
    inspectorFact('range', 'from', row.startWords),
    inspectorFact('range', 'to', row.endWords),
    inspectorFact('epoch', 'confVer', row.confVer, 'RegionEpoch'),
    inspectorFact('epoch', 'version', row.version, 'RegionEpoch'),
    inspectorFact('replicas', 'stores', row.stores.join(', '), 'peer'),
    inspectorFact(
      'replicas',
      'leader',
      row.leader === 0 ? inspectorLabel('none') : `store ${row.leader}`,
      'leader',
    ),
    inspectorFact('data', 'keys', row.keys),
    inspectorFact('data', 'bytes', row.bytes),
    inspectorFact('data', 'writesPerSecond', row.writeQps),
    inspectorFact('data', 'readsPerSecond', row.readQps),
    inspectorFact('tide', 'largestAppliedTs', ['inspect.ts', row.maxTs], 'Ts'),
    inspectorFact('tide', 'resolvedTs', ['inspect.ts', row.resolvedTs], 'resolved ts'),
    inspectorFact('tide', 'checkpoint', ['inspect.ts', row.checkpointTs], 'checkpointTs'),
    inspectorFact('tide', 'locks', row.inFlightTotal, 'memory lock'),
  ];
  if (row.cause !== undefined) facts.push(inspectorFact('tide', 'heldBy', row.cause.says, 'resolved ts'));
  for (const { lock, key, ts, sinceUs } of row.inFlight.slice(0, 5)) {
    const [group, term] = IN_FLIGHT[lock];
    facts.push(
      inspectorFact(
        group,
        untranslatedText(key),
        ['inspect.lock', ['inspect.ts', ts], formatDuration(sinceUs)],
        term,
      ),
    );
  }
  return facts;
}

/** For each kind of lock: the inspector group that lists it, and its term in the glossary. */
const IN_FLIGHT = {
  memory: ['memoryLocks', 'memory lock'],
  transaction: ['transactionLocks', 'start ts'],
  none: ['unappliedWrites', 'resolved ts'],
} as const;

/** Lists the Raft group's state as its leader sees it, and each replica's term and vote. */
function raftFacts(row: RegionRow, details: readonly Detail[], run: Run): InspectionFact[] {
  const facts: InspectionFact[] = [];
  const leader = details.find(({ store }) => store === row.leader);
  if (leader !== undefined) {
    const leaseLeftUs = leader.peer.leaseLeftUs;
    facts.push(
      inspectorFact('raft', 'term', leader.peer.status.term, 'term'),
      inspectorFact(
        'raft',
        'leaseLeft',
        leaseLeftUs === 0 ? inspectorLabel('noLease') : formatDuration(leaseLeftUs),
        'lease',
      ),
      ...memberFacts(leader.peer),
      ...progressFacts(leader.peer),
      ...relayFacts(leader.peer, run),
    );
  }
  for (const { store, peer } of details) {
    const { term, vote } = peer.status;
    facts.push(
      inspectorFact('votes', untranslatedText(`store ${store}`), ['inspect.vote', vote, term], 'vote'),
    );
  }
  return facts;
}

function regionActions(row: RegionRow, run: Run): OfferedAction[] {
  const { id } = row;
  const actions = [
    buildOfferedAction(`split Region ${id} in the middle`, { do: 'splitRegion', region: id }, run),
  ];
  const rows = pdOf(run.world).state.regions();
  const index = rows.findIndex(({ region }) => region.id === id);
  const leftNeighbour = rows[index - 1]?.region;
  const mergeTarget = defaultMergeTarget(id, run.world);
  if (mergeTarget !== null)
    actions.push(
      buildOfferedAction(
        `merge into Region ${mergeTarget.id}, the next one`,
        { do: 'mergeRegion', region: id, target: mergeTarget.id },
        run,
      ),
    );
  if (index > 0 && leftNeighbour !== undefined) {
    actions.push(
      buildOfferedAction(
        `merge into Region ${leftNeighbour.id}, the one before`,
        { do: 'mergeRegion', region: id, target: leftNeighbour.id },
        run,
      ),
    );
  }
  for (const store of row.stores) {
    actions.push(
      buildOfferedAction(
        `transfer the leader to store ${store}`,
        { do: 'transferLeader', region: id, store },
        run,
      ),
    );
  }
  const stores = storeIds(run.world);
  for (const to of stores.filter((store) => !row.stores.includes(store))) {
    actions.push(
      buildOfferedAction(`add a replica on store ${to}`, { do: 'addPeer', region: id, store: to }, run),
    );
    for (const from of row.stores) {
      const label = `move the replica on store ${from} to store ${to}`;
      actions.push(buildOfferedAction(label, { do: 'movePeer', region: id, from, to }, run));
    }
  }
  for (const store of row.stores)
    actions.push(
      buildOfferedAction(
        `remove the replica from store ${store}`,
        { do: 'removePeer', region: id, store },
        run,
      ),
    );
  return actions;
}

/* ---- the raft logs side by side ------------------------------------------------------------------------------ */

function detailsOf(row: RegionRow, run: Run): Detail[] {
  const details: Detail[] = [];
  for (const store of row.stores) {
    const process = run.world.process(storeProcess(store, run.world));
    const peer = storeActor(process).detail(row.id, 1, 0, run.world.now);
    if (peer !== null) details.push({ store, process, peer });
  }
  return details;
}

function logMatrix(row: RegionRow, details: readonly Detail[], run: Run): LogMatrix | null {
  if (details.length === 0) return null;
  const last = Math.max(...details.map(({ peer }) => peer.status.lastIndex));
  const first = Math.max(1, last - LOG_ENTRIES_SHOWN + 1);
  const leader = details.find(({ store }) => store === row.leader);
  const rows = details.map(({ store, process, peer }): LogMatrixRow => {
    const detail = storeActor(process).detail(row.id, first, last - first + 1, run.world.now) ?? peer;
    const leaderProgress =
      leader === undefined || leader.store === store
        ? undefined
        : leader.peer.status.progress.find(({ id }) => id === detail.peer);
    return {
      store,
      leader: leader?.store === store,
      terms: detail.terms,
      commit: detail.status.commit,
      applied: detail.applied,
      persisted: detail.persisted,
      progress: leaderProgress === undefined ? null : followerProgress(leaderProgress),
    };
  });
  return { first, rows };
}

function followerProgress(seen: PeerDetail['status']['progress'][number]): FollowerProgress {
  const { match, next, state, inflight, paused, pendingSnapshot, recentActive } = seen;
  return { match, next, state, inflight, paused, pendingSnapshot, recentActive };
}
