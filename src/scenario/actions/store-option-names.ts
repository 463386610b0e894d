import { PD_OPTIONS } from '../../model/settings/pd-options.ts';
import { STORE_OPTIONS } from '../../model/settings/store-options.ts';
import { didYouMean } from '../nearest-spelling.ts';

/**
 * The modelled settings that TiKV reads only when it starts: their fields are marked `online_config(skip)` or `online_config(hidden)`
 * (tikv: components/raftstore/src/store/config.rs, tikv: src/server/config.rs). Each has its path in `config`.
 */
const NEED_A_RESTART: Readonly<Record<string, string>> = {
  'raftstore.raft-base-tick-interval': 'raft.tickUs',
  'raftstore.raft-heartbeat-ticks': 'raft.heartbeatTicks',
  'raftstore.raft-election-timeout-ticks': 'raft.electionTicks',
  'raftstore.prevote': 'raft.preVote',
  'raftstore.hibernate-regions': 'raft.hibernate',
  'raftstore.leader-transfer-max-log-lag': 'raft.leaderTransferMaxLogLag',
  'raftstore.merge-max-log-gap': 'store.mergeMaxLogGap',
  'raftstore.raft-msg-flush-interval': 'store.pollUs',
  'raftstore.inspect-interval': 'store.slowWriteUs',
  'server.grpc-stream-initial-window-size': 'cdc.streamWindowBytes',
};

/** The modelled settings that TiKV changes at run time, and that are fixed for a simulated run. */
const FIXED_FOR_A_RUN: Readonly<Record<string, string>> = {
  'raftstore.raft-store-max-leader-lease': 'raft.leaderLeaseUs',
  'raftstore.raft-max-size-per-msg': 'raft.maxSizePerMsgBytes',
  'raftstore.raft-max-inflight-msgs': 'raft.maxInflightMsgs',
  'raftstore.raft-log-gc-tick-interval': 'raft.logGcTickUs',
  'raftstore.max-apply-unpersisted-log-limit': 'raft.maxApplyUnpersisted',
  'raftstore.merge-check-tick-interval': 'store.mergeCheckTickUs',
  'raftstore.peer-stale-state-check-interval': 'store.peerStaleCheckUs',
  'raftstore.abnormal-leader-missing-duration': 'store.abnormalLeaderMissingUs',
  'raftstore.max-leader-missing-duration': 'store.maxLeaderMissingUs',
  'raftstore.max-peer-down-duration': 'store.maxPeerDownUs',
  'raftstore.pd-heartbeat-tick-interval': 'store.regionHeartbeatUs',
  'raftstore.pd-store-heartbeat-tick-interval': 'store.storeHeartbeatUs',
  'coprocessor.region-split-size': 'store.regionSplitBytes',
  'resolved-ts.advance-ts-interval': 'reads.advanceTsIntervalUs',
  'pessimistic-txn.pipelined': 'txn.pessimisticLocks',
  'pessimistic-txn.in-memory': 'txn.pessimisticLocks',
};

/** Returns the one-line error for a `storeConfig` name that is not in `STORE_OPTIONS`. */
export function whyNotStoreOption(name: string): string {
  const isMeant = (full: string) => `.${full}`.endsWith(`.${name}`);
  const find = (table: typeof NEED_A_RESTART) => Object.entries(table).find(([full]) => isMeant(full));
  const [atStart, fixed] = [find(NEED_A_RESTART), find(FIXED_FOR_A_RUN)];
  if (atStart !== undefined)
    return `TiKV cannot change ${atStart[0]} online; set config.${atStart[1]} for the whole run`;
  if (fixed !== undefined)
    return `TiKV can change ${fixed[0]} online, but that is not simulated; set config.${fixed[1]} for the whole run`;
  if (PD_OPTIONS.some(isMeant)) return `${name} is a PD setting; use pdConfig`;
  const fullName = STORE_OPTIONS.find(isMeant);
  const hint = fullName === undefined ? didYouMean(name, STORE_OPTIONS) : ` (did you mean ${fullName}?)`;
  return `${JSON.stringify(name)} is not a setting that a simulated store can change online${hint || `; there are ${STORE_OPTIONS.join(', ')}`}`;
}
