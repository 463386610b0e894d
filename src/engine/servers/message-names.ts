import type { MessageType } from '../../raft/index.ts';
import type { Message } from '../../sim/actor.ts';
import type { EtcdRaft } from '../../systems/etcd/msg.ts';
import type { RaftBatch, RawWrite } from '../../systems/tikv/msg.ts';

/**
 * The names that messages have in the real systems. They come from kvproto (`kvrpcpb`, `pdpb`, `cdcpb`, `deadlock`, `raft_serverpb` and
 * `eraftpb`), etcd's `rpc.proto`, tiflow's `table_schedule.proto`, and RisingWave's `stream_service`, `stream_plan`, `task_service` and `meta`.
 */

/** RPCs whose two messages end in `Request` and `Response`, by the kind of the request. */
const RPC_NAMES: Readonly<Record<string, string>> = {
  'pd.region-heartbeat': 'RegionHeartbeat',
  'pd.store-heartbeat': 'StoreHeartbeat',
  'pd.register-store': 'PutStore',
  'pd.get-stores': 'GetAllStores',
  'pd.get-members': 'GetMembers',
  'pd.ask-split': 'AskBatchSplit',
  'pd.report-split': 'ReportBatchSplit',
  'pd.tso': 'Tso',
  'pd.scan-regions': 'ScanRegions',
  'pd.update-safe-point': 'UpdateServiceGCSafePoint',
  'pd.get-gc-safe-point': 'GetGCSafePoint',
  'pd.report-safe-ts': 'ReportMinResolvedTs',
  'raw.get': 'RawGet',
  'raw.batch-get': 'RawBatchGet',
  'raw.cas': 'RawCAS',
  'kv.get': 'Get',
  'kv.prewrite': 'Prewrite',
  'kv.commit': 'Commit',
  'kv.rollback': 'BatchRollback',
  'kv.pessimistic-lock': 'PessimisticLock',
  'kv.pessimistic-rollback': 'PessimisticRollback',
  'kv.check-txn-status': 'CheckTxnStatus',
  'kv.check-secondary-locks': 'CheckSecondaryLocks',
  'kv.resolve-lock': 'ResolveLock',
  'kv.scan-lock': 'ScanLock',
  'kv.txn-heart-beat': 'TxnHeartBeat',
  'kv.prepare-flashback': 'PrepareFlashbackToVersion',
  'kv.flashback': 'FlashbackToVersion',
  'kv.detect': 'Deadlock',
  'kv.detect-clean-up': 'Deadlock',
  'raft.gc-peer': 'MsgGcPeer',
  'cdc.register': 'ChangeData',
  'cdc.deregister': 'ChangeData',
  'cdc.check-leader': 'CheckLeader',
  'etcd.txn': 'Txn',
  'etcd.range': 'Range',
  'etcd.watch': 'Watch',
  'etcd.watch-cancel': 'Watch',
  'etcd.grant': 'LeaseGrant',
  'etcd.revoke': 'LeaseRevoke',
  'etcd.keep-alive': 'LeaseKeepAlive',
  'ticdc.dispatch-table': 'MsgDispatchTable',
  'stream.inject': 'InjectBarrier',
  'stream.inject-barrier': 'InjectBarrier',
  'stream.barrier-complete': 'BarrierComplete',
  'stream.heartbeat': 'Heartbeat',
  'stream.subscribe': 'Subscribe',
};

const OTHER_MESSAGE_NAMES: Readonly<Record<string, string>> = {
  'pd.operator-step': 'RegionHeartbeatResponse',
  'raft.pre-transfer': 'MsgTransferLeader',
  'raft.pre-transfer-response': 'MsgTransferLeader',
  'raft.want-rollback': 'MsgWantRollbackMerge',
  'raft.check-stale-peer': 'MsgCheckStalePeer',
  'raft.hibernate-ask': 'MsgHibernateRequest',
  'raft.hibernate-answer': 'MsgHibernateResponse',
  'cdc.events': 'ChangeDataEvent',
  'cdc.resolved': 'ResolvedTs',
  'etcd.watch-events': 'WatchResponse',
  'ticdc.heartbeat': 'MsgHeartbeat',
  'ticdc.heartbeat-response': 'MsgHeartbeatResponse',
  'stream.collected': 'BarrierCompleteResponse',
  'stream.barrier': 'Barrier',
  'stream.credit': 'Permits',
  'stream.version': 'SubscribeResponse',
};

/** The Raft core uses etcd's names. TiKV has others for these types. `MsgBroadcast` is from the RFC, which names no reply to it. */
const TIKV_RAFT: Readonly<Partial<Record<MessageType, string>>> = {
  MsgProp: 'MsgPropose',
  MsgApp: 'MsgAppend',
  MsgAppResp: 'MsgAppendResponse',
  MsgVote: 'MsgRequestVote',
  MsgVoteResp: 'MsgRequestVoteResponse',
  MsgPreVote: 'MsgRequestPreVote',
  MsgPreVoteResp: 'MsgRequestPreVoteResponse',
  MsgHeartbeatResp: 'MsgHeartbeatResponse',
  MsgSnap: 'MsgSnapshot',
  MsgBroadcastResp: '',
};

/** The name of a Raft message between TiKV's stores; '' if it has none. */
export function tikvRaftNameOf(type: MessageType): string {
  return TIKV_RAFT[type] ?? type;
}

/**
 * Returns a message's name in the real system; '' if it has none. A Raft batch is named by its first message. A reply that answers several
 * kinds of request has a name only if its `request` is given.
 */
export function realNameOf(message: Message, request?: Message): string {
  const { kind } = message;
  switch (kind) {
    case 'etcd.raft':
      return (message as EtcdRaft).message.type;
    case 'raft.batch': {
      const [first] = (message as RaftBatch).items;
      return first === undefined ? '' : tikvRaftNameOf(first.message.type);
    }
    case 'raw.write': {
      const { pairs } = message as RawWrite;
      const deleteCount = pairs.filter(({ value }) => value === null).length;
      // No real request has both puts and deletes.
      if (deleteCount > 0 && deleteCount < pairs.length) return '';
      return `Raw${pairs.length > 1 ? 'Batch' : ''}${deleteCount > 0 ? 'Delete' : 'Put'}Request`;
    }
    case 'raw.scan':
      // A scan of versions stands for a backup's request.
      return 'versions' in message ? '' : 'RawScanRequest';
    case 'raw.write-response':
    case 'raw.scan-response':
    case 'kv.flashback-response':
      return request === undefined ? '' : realNameOf(request).replace(/Request$/, 'Response');
    default: {
      const call = RPC_NAMES[kind.replace(/-(request|response)$/, '')];
      if (call === undefined) return OTHER_MESSAGE_NAMES[kind] ?? '';
      return call + (kind.endsWith('-response') ? 'Response' : 'Request');
    }
  }
}
