import type { HistoryStrings } from '../../fork-strings.ts';

const OPS = { get: '读取', put: '写入', delete: '删除', cas: 'CAS' };
const ROLES = { leader: 'leader', follower: 'follower', candidate: '候选人', 'pre-candidate': '预候选人' };

export const raceHistoryStringsZh: HistoryStrings = {
  bars: {
    leads: ({ region, term }) => `Region ${region} 的 leader，term ${term}`,
    asks: ({ term }) => `请求投票，term ${term}`,
    uncommitted: ({ term }) => `term ${term} 内尚未提交日志`,
    lease: () => '租约：本地读',
    'leads-pd': () => 'PD 的 leader',
    owner: () => '自认为是 owner',
    replicates: (_, n) => `同步 ${n.key(n.harmedKey)}`,
    session: () => 'etcd 租约',
    down: () => '宕机',
    frozen: () => '暂停',
    fault({ says }, n) {
      switch (says[0]) {
        case 'fault.link-cut':
          if (says[3] !== 'one') return `与 ${n.otherEnd(says)} 断开`;
          return `${n.process(says[1]) === n.who ? '发往' : '来自'} ${n.otherEnd(says)} 的消息不通`;
        case 'fault.link-slow':
          if (says[3] !== 'one') return `与 ${n.otherEnd(says)} 的链路变慢`;
          return `${n.process(says[1]) === n.who ? '发往' : '来自'} ${n.otherEnd(says)} 的链路变慢`;
        case 'fault.worker-stalled':
          return `${says[2]} 线程卡住`;
        case 'fault.disk-stalled':
          return '磁盘卡住';
        case 'fault.disk-slow':
          return '磁盘变慢';
        default:
          return n.tell(says);
      }
    },
    splitting: ({ region }) => `正在分裂 Region ${region}`,
    merging: ({ region, index }) => `Region ${region} 自日志 ${index} 起合并中`,
    merged: ({ source, region }) => `已把 Region ${source} 并入 ${region}`,
    'no-replica': ({ region }) => `没有 Region ${region} 的副本`,
    snapshot: () => '快照尚未应用',
    scans: (_, n) => `为 ${n.subscriber} 做增量扫描`,
    subscription: ({ region }, n) => `向 ${n.subscriber} 推送 Region ${region}`,
    closed: () => '该订阅已关闭',
    'not-copied': ({ key, ts }, n) => `${n.ts(ts)} 的 ${n.key(key)} 不在下游`,
    'not-sent': ({ key, ts }, n) => `${n.ts(ts)} 的 ${n.key(key)} 尚未发送`,
    stamped: ({ ts }, n) => `写入持有 ${n.ts(ts)}`,
    request: ({ op, key }, n) => `对 ${n.key(key)} 的${OPS[op]}在等待`,
    lock: ({ startTs, key }, n) => `${n.txn(startTs)} 锁住 ${n.key(key)}`,
    'lost-lock': ({ startTs }, n) => `${n.txn(startTs)} 丢了锁仍在执行`,
  },
  marks: {
    'process.started': () => '启动',
    'tso.granted': ({ last, count }, n) => `分配 ${n.granted(last, count)}`,
    'tso.window-saved': ({ savedMs }) => `保存 ${savedMs} ms`,
    'ts.flushed': ({ ts }, n) => `新的时间戳：${n.ts(ts)}`,
    'ts.led': ({ clock }, n) => `时钟为 ${n.ts(clock)}`,
    'raft.role-changed': ({ role, term }) => `${ROLES[role]}，term ${term}`,
    'quorum.answered': ({ asker, reason }) => `${reason === null ? '投票给' : '拒绝投票给'} store ${asker}`,
    'region.updated': () => '应用分裂',
    'region.merge-committed': ({ source, region }) => `把 Region ${source} 并入 ${region}`,
    'region.merge-rolled-back': () => '回滚合并',
    'client.acked': ({ op, key, value }, n) =>
      op === 'get' || op === 'cas' ? `${OPS[op]} 得到 ${n.value(value)}` : `写入 ${n.key(key)}：已确认`,
    'client.failed': () => '请求失败',
    'client.unknown': () => '结果未知',
    'raw.refused': () => '拒绝写入',
    'raw.proposed': ({ key, value, ts, sourceTs }, n) =>
      `${value === null ? `删除 ${n.key(key)}` : `${n.key(key)} = ${n.value(value)}`}，${sourceTs > 0 ? `来自 ${n.ts(sourceTs)}` : n.ts(ts)}`,
    'txn.commit-proposed': ({ startTs, key, ts, sourceTs }, n) =>
      sourceTs > 0 ? `来自 ${n.ts(sourceTs)} 的副本` : `${n.txn(startTs)} 在 ${n.ts(ts)} 提交 ${n.key(key)}`,
    'txn.prewriting': ({ startTs }, n) => `${n.txn(startTs)} 预写`,
    'txn.read': ({ startTs, keys, values }, n) => `${n.txn(startTs)} 读到 ${n.rows(keys, values)}`,
    'txn.read-for-update': ({ startTs, keys, values }, n) => `${n.txn(startTs)} 读到 ${n.rows(keys, values)}`,
    'txn.rollback-proposed': ({ startTs }, n) => `回滚 ${n.txn(startTs)}`,
    'txn.waits': ({ startTs, holderTs }, n) => `${n.txn(startTs)} 等待 ${n.txn(holderTs)}`,
    'txn.deadlock': () => '发现死锁',
    'txn.locks-moved': () => '移交锁',
    'txn.refused': ({ error }) => `返回 ${error}`,
    'read.served': ({ readTs }, n) => `读取 ${n.ts(readTs)} 的快照`,
    'safe-ts.advanced': ({ ts }, n) => `safe ts ${n.ts(ts)}`,
    'safe-ts.reset': ({ ts }, n) => `safe ts ${n.ts(ts)}`,
    'cdc.unsubscribed': () => '一个订阅者离开',
    'cdc.snapshot-taken': ({ index }) => `快照位于日志 ${index}`,
    'cdc.sent': ({ key, ts }, n) => `发送 ${n.ts(ts)} 的 ${n.key(key)}`,
    'cdc.resolved': ({ ts }, n) => `resolved ts ${n.ts(ts)}`,
    'cdc.error': ({ error }) => `通知 capture：${error}`,
    'capture.gone': ({ capture }, n) => `${n.process(capture)} 已失联`,
    'capture.session-lost': () => '停止所有工作',
    'puller.resolved': ({ ts }, n) => `resolved ts ${n.ts(ts)}`,
    'sink.wrote': ({ key, ts }, n) => `写出 ${n.ts(ts)} 的 ${n.key(key)}`,
    'changefeed.checkpoint': ({ checkpoint }, n) => `checkpoint ${n.ts(checkpoint)}`,
    'changefeed.persisted': ({ checkpoint }, n) => `checkpoint ${n.ts(checkpoint)}`,
  },
  messages: {
    'raw.write': '写入',
    'cdc.register': '订阅请求',
    'cdc.resolved': 'resolved ts',
    'etcd.txn': '对 etcd 的写入',
    'kv.prewrite': '预写',
    'kv.commit': '提交',
    MsgHeartbeatResp: '心跳应答',
    MsgVote: '投票请求',
    MsgVoteResp: '选票',
    MsgApp: '日志追加',
    MsgAppResp: '追加应答',
  },
  onItsWay: (message, duration) => `${message}：途中 ${duration}`,
  overlaps: {
    leads: (region) => `Region ${region} 的 key 有两个 leader`,
    'leads-pd': '两个 PD leader',
    replicates: (key) => `两个 capture 同时持有 ${key}`,
  },
  ends: { leads: '卸任', lease: '租约结束', replicates: '停止', 'not-copied': '已到达下游', asks: '放弃' },
  noAnswer: '没有得到应答',
  withRule: '有这条规则',
};
