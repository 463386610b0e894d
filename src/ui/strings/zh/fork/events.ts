import { formatDuration } from '../../../../model/time.ts';
import type { FaultStatement } from '../../../../model/words/faults.ts';
import type { TargetWriteEvent, EventCardStrings, ForkFormatters } from '../../fork-strings.ts';

const STATES: Readonly<Record<string, string>> = {
  normal: '开始运行',
  stopped: '被暂停',
  failed: '因错误而停止',
};

function linkFault(says: FaultStatement, n: ForkFormatters): string | null {
  if (says[0] !== 'fault.link-cut' && says[0] !== 'fault.link-slow') return null;
  const [from, to] = [says[1], says[2]].map(n.process);
  const link = says[3] === 'one' ? `从 ${from} 到 ${to} 的` : `${from} 与 ${to} 之间的`;
  return says[0] === 'fault.link-cut' ? `${link}链路中断` : `${link}消息延迟 ${formatDuration(says[4])}`;
}

const describeArrival = (event: TargetWriteEvent, n: ForkFormatters) => {
  const [key, ts] = n.change(event);
  return `${n.who} 收到 ${key} 在 ${ts} 的变更`;
};

export const eventCardStringsZh: EventCardStrings = {
  'fault.began': ({ says }, n) => linkFault(says, n) ?? n.tell(says),
  'process.crashed': ({ process }, n) => `${n.process(process)} 崩溃`,
  'process.paused': ({ process }, n) => `${n.process(process)} 暂停`,
  'process.resumed': ({ process }, n) => `${n.process(process)} 恢复运行`,
  'process.started': ({ process, incarnation }, n) =>
    `${n.process(process)} ${incarnation > 1 ? '重启' : '启动'}`,
  'pd.elected': (_, n) => `${n.who} 成为 PD 的 leader`,
  'pd.stepped-down': (_, n) => `${n.who} 卸任 PD 的 leader`,
  'tso.granted': ({ last, count }, n) => `${n.who} 分配时间戳 ${n.granted(last, count)}`,
  'tso.window-saved': ({ savedMs }, n) => `${n.who} 已把 ${savedMs} ms 保存为时间戳上界`,
  'ts.flushed': ({ ts }, n) => `${n.who} 从 PD 取得新的时间戳：${n.ts(ts)}`,
  'ts.flush-failed': (_, n) => `${n.who} 未能从 PD 取得新的时间戳`,
  'ts.led': ({ region, clock }, n) => `${n.who} 担任 Region ${region} 的 leader，时钟为 ${n.ts(clock)}`,
  'gc.collected': ({ safePoint }, n) => `${n.who} 回收了 ${n.ts(safePoint)} 之前的旧版本`,
  'raft.role-changed': ({ region, role, term }, n) =>
    `${n.who} 在 term ${term} 成为 Region ${region} 的 ${role}`,
  'raft.applied': ({ from, terms }, n) =>
    `${n.who} apply 了 term ${terms[n.entry - from]} 的第 ${n.entry} 条日志`,
  'raft.snapshot-sent': ({ region, to }, n) => `${n.who} 向 store ${to} 发送 Region ${region} 的快照`,
  'queue.watermark': ({ partition, ts }, n) => `水位表示分区 ${partition} 在 ${n.ts(ts)} 及之前是完整的`,
  'raft.snapshot-applied': ({ region }, n) => `${n.who} 通过快照得到 Region ${region}`,
  'quorum.answered': ({ asker, term, reason }, n) =>
    `${n.who} 在 term ${term} ${reason === null ? '' : '拒绝'}投票给 store ${asker}`,
  'region.split-proposed': ({ region, newRegion }, n) =>
    `${n.who} 开始从 Region ${region} 分裂出 Region ${newRegion}`,
  'region.updated': ({ region }, n) => `${n.who} apply 了 Region ${region} 的分裂`,
  'region.merge-prepared': ({ region, index }, n) =>
    `${n.who} 在第 ${index} 条日志处对 Region ${region} 执行 PrepareMerge`,
  'region.merge-committed': ({ region, source }, n) => `${n.who} 把 Region ${source} 合并进 Region ${region}`,
  'region.merge-rolled-back': ({ region }, n) => `${n.who} 回滚了 Region ${region} 的合并`,
  'region.destroyed': ({ region }, n) => `${n.who} 销毁了自己的 Region ${region} 副本`,
  'region.store-not-match': ({ meantFor }, n) => `${n.who} 拒绝了一个发给 ${n.process(meantFor)} 的请求`,
  'client.invoked': ({ op, key, value }, n) =>
    op === 'get'
      ? `${n.who} 请求读取 ${n.key(key)}`
      : `${n.who} 请求把 ${n.key(key)} ${op === 'cas' ? '交换' : '设'}为 ${n.value(value)}`,
  'client.acked': ({ op, key, value }, n) =>
    ({
      get: `${n.who} 读取 ${n.key(key)}，得到 ${n.value(value)}`,
      cas: `${n.who} 得知它对 ${n.key(key)} 的交换读到了 ${n.value(value)}`,
      put: `${n.who} 得知对 ${n.key(key)} 的写入已完成`,
      delete: `${n.who} 得知 ${n.key(key)} 已删除`,
    })[op],
  'client.unknown': ({ key }, n) => `${n.who} 报告对 ${n.key(key)} 的操作结果未知`,
  'raw.locked': ({ ts }, n) => `${n.who} 为一次写入取用时间戳 ${n.ts(ts)}`,
  'raw.stamped': ({ ts }, n) => `${n.who} 给一次写入分配时间戳 ${n.ts(ts)}`,
  'raw.proposed': ({ key, value, ts, sourceTs, region }, n) =>
    sourceTs > 0
      ? `${n.who} 收到 ${n.ts(sourceTs)} 的${value === null ? `删除：${n.key(key)}` : `写入：${n.key(key)} = ${n.value(value)}`}`
      : `${n.who} 以时间戳 ${n.ts(ts)} ${value === null ? `删除 ${n.key(key)}` : `写入 ${n.key(key)} = ${n.value(value)}`}${n.hasRegions ? `（Region ${region}）` : ''}`,
  'raw.refused': (_, n) => `${n.who} 拒绝了一次写入`,
  'txn.begun': ({ startTs }, n) => `${n.txn(startTs)} 在 ${n.ts(startTs)} 开始`,
  'txn.read': ({ startTs, keys, values }, n) =>
    `${n.txn(startTs)} 按 ${n.ts(startTs)} 读到 ${n.rows(keys, values)}`,
  'txn.read-for-update': ({ startTs, keys, values }, n) =>
    `${n.txn(startTs)} 为更新而读到 ${n.rows(keys, values)}`,
  'txn.prewrite-proposed': ({ startTs, key, primary }, n) =>
    `${n.txn(startTs)} 对 ${key === primary ? `primary key ${n.keyName(key)}` : n.key(key)} 做 prewrite，以锁住它`,
  'txn.commit-proposed': ({ startTs, key, value, ts, sourceTs }, n) =>
    sourceTs > 0
      ? `${n.who} 在 ${n.ts(ts)} 提交了 ${n.key(key)} 在 ${n.ts(sourceTs)} 的副本`
      : `${n.txn(startTs)} 在 ${n.ts(ts)} 提交${value === null ? `对 ${n.key(key)} 的删除` : ` ${n.key(key)} = ${n.value(value)}`}`,
  'txn.rollback-proposed': ({ startTs, key }, n) => `${n.txn(startTs)} 在 ${n.key(key)} 上被回滚`,
  'txn.rollback-record-proposed': ({ startTs, key }, n) =>
    `${n.who} 在 ${n.key(key)} 上记下 ${n.txn(startTs)} 已回滚`,
  'txn.locked': ({ startTs, key, kept }, n) =>
    `${n.txn(startTs)} 锁住 ${n.key(key)}${kept === 'memory' ? '，锁只在内存中' : ''}`,
  'txn.waits': ({ startTs, key, holderTs }, n) =>
    `${n.txn(startTs)} 等待 ${n.txn(holderTs)} 持有的 ${n.key(key)}`,
  'txn.deadlock': (_, n) => `${n.who} 发现死锁，并让一个请求失败`,
  'txn.locks-lost': ({ region }, n) => `${n.who} 丢失了 Region ${region} 的内存锁`,
  'txn.locks-moved': (_, n) => `${n.who} 移交了它的内存锁`,
  'txn.refused': ({ error }, n) => `${n.who} 返回错误 ${error}`,
  'read.served': ({ key, readTs }, n) => `${n.who} 按 ${n.ts(readTs)} 读取 ${n.key(key)}`,
  'safe-ts.advanced': ({ region, ts }, n) =>
    `${n.who} 认定 Region ${region} 在 ${n.ts(ts)} 之前是完整的（safe ts）`,
  'safe-ts.reset': ({ region, ts, after }, n) =>
    `${after === 'merge' ? '合并' : '快照'}之后，Region ${region} 的 safe ts 为 ${n.ts(ts)}`,
  'cdc.subscribed': ({ region, capture, checkpointTs }, n) =>
    `${n.process(capture)} 从 ${n.ts(checkpointTs)} 起订阅 Region ${region}`,
  'cdc.sent-txn': ({ key, oldValue }, n) =>
    `${n.who} 把 ${n.key(key)} 的变更发给 capture，旧值为 ${n.value(oldValue)}`,
  'txn.prewriting': ({ startTs }, n) => `${n.txn(startTs)} 请求 leader 锁住它的 key`,
  'cdc.unsubscribed': ({ region }) => `一个订阅者离开 Region ${region}`,
  'cdc.snapshot-taken': ({ region, index }) => `快照包含 Region ${region} 到第 ${index} 条日志为止的数据`,
  'cdc.sent': ({ key, ts, oldValue, from }, n) =>
    `${n.who} 把${from === 'scan' ? '扫描到的' : ''} ${n.key(key)} 在 ${n.ts(ts)} 的变更发给 capture${oldValue === undefined ? '' : `，旧值为 ${n.value(oldValue)}`}`,
  'cdc.resolved': ({ ts }, n) => `${n.who} 承诺 ${n.ts(ts)} 及之前不再有变更（resolved ts）`,
  'cdc.error': ({ region, error }, n) => `${n.who} 以 ${error} 终止了 Region ${region} 的一个订阅`,
  'cdc.sink-memory': ({ used }, n) => `${n.who} 积压了 ${used} 字节未发出的变更`,
  'owner.elected': (_, n) => `${n.who} 成为 owner`,
  'capture.gone': ({ capture }, n) => `${n.who} 得知 ${n.process(capture)} 已失去租约`,
  'capture.session-lost': (_, n) => `${n.who} 停止了全部工作`,
  'span.table-state': ({ span, checkpoint }, n) =>
    `${n.who} 从 ${n.ts(checkpoint)} 开始同步 ${span} 范围的 key`,
  'puller.resolved': ({ ts }, n) => `${n.who} 认为 ${n.ts(ts)} 及之前不再有变更`,
  'puller.lock-resolved': ({ key }, n) => `${n.who} 清理了 ${n.key(key)} 上的锁`,
  'sink.wrote': ({ key, ts }, n) => `${n.who} 把 ${n.key(key)} 在 ${n.ts(ts)} 的变更写到下游`,
  'sink.flushed': ({ ts }, n) => `${n.who} 报告 ${n.ts(ts)} 及之前的变更已写入`,
  'changefeed.checkpoint': ({ changefeed, checkpoint }, n) =>
    `${changefeed} 的 checkpoint 表示 ${n.ts(checkpoint)} 及之前已全部同步`,
  'changefeed.persisted': ({ process, checkpoint }, n) =>
    `${n.process(process)} 已保存 checkpoint ${n.ts(checkpoint)}`,
  'changefeed.state-changed': ({ changefeed, state }) =>
    `changefeed ${changefeed} ${STATES[state] ?? `进入 ${state} 状态`}`,
  'ddl.done': ({ verb, table, ts, version }, n) =>
    `${table} 上的 ${verb} 在 ${n.ts(ts)} 提交，${verb.startsWith('TRUNCATE') ? '用一张新表取代了它' : `版本为 ${version}`}`,
  'ddl.sent': ({ verb }, n) => `${n.who} 把 ${verb} 发往下游`,
  'ddl.postponed': ({ verb }, n) => `${n.who} 暂缓发送 ${verb}`,
  'ddl.queued': ({ verb }, n) => `${n.who} 把 ${verb} 排在索引之后`,
  'ddl.applied': ({ verb, table }, n) => `${n.who} 在 ${table} 上执行 ${verb}`,
  'sql.committed': describeArrival,
  'queue.appended': describeArrival,
  'storage.put': describeArrival,
  'syncpoint.written': ({ primaryTs, secondaryTs }, n) =>
    `syncpoint 表示下游在 ${n.ts(secondaryTs)} 等于上游在 ${n.ts(primaryTs)}`,
  'syncpoint.repeated': ({ primaryTs }, n) => `${n.who} 保留了 ${n.ts(primaryTs)} 已有的 syncpoint`,
  'redo.durable': ({ resolved }, n) => `redo log 表示它在 ${n.ts(resolved)} 及之前是完整的`,
  'stream.defined': ({ view }) => `视图 “${view}” 被创建`,
  'stream.injected': ({ epoch, views }, n) => `${n.who} 向 ${views.join('、')} 发出 barrier ${epoch}`,
  'stream.arrived': ({ view, epoch, input }) => `视图 “${view}” 的输入 ${input} 收到 barrier ${epoch}`,
  'stream.took': ({ view, input }) => `视图 “${view}” 从输入 ${input} 继续取行`,
  'stream.committing': (_, n) => `${n.who} 开始提交一个 checkpoint`,
  'stream.committed': ({ view, epoch }) => `视图 “${view}” 提交 epoch ${epoch}`,
  'stream.truncated': ({ view, epoch }, n) => `${n.who} 把 “${view}” 的日志截断到 epoch ${epoch}`,
  'stream.restarting': ({ culprit }, n) => `${n.who} 在 ${n.process(culprit)} 出错后重启视图`,
  'stream.opening': ({ view, epoch }) => `视图 “${view}” 从 epoch ${epoch} 重新开始`,
};
