import { formatDuration, US_PER_S } from '../../../../model/time.ts';
import type { ActionSentences } from '../../../../model/actions/index.ts';
import type { ReadPolicy } from '../../../../model/reads.ts';
import { formatStaleness } from '../../../../model/words/amounts.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

const REPLICAS: Readonly<Record<ReadPolicy['replicaRead'], string>> = {
  leader: '从 leader ',
  follower: '从 follower ',
  'leader-and-follower': '从任意副本',
  'prefer-leader': '优先从 leader ',
  'closest-replicas': '从最近的副本',
  learner: '从 learner ',
};

/** Chinese descriptions of the actions that can be done to a run. */
export const actionsZh: TranslationsFor<ActionSentences> = {
  'do.split-region': (region, key) => (n) => `在 ${JSON.stringify(key)} 处分裂 ${n.region(region)}`,
  'do.split-region-in-the-middle': (region) => (n) => `从数据中间分裂 ${n.region(region)}`,
  'do.merge-region': (region, target) => (n) => `把 ${n.region(region)} 并入 ${n.region(target)}`,
  'do.merge-region-into-neighbour': (region) => (n) => `把 ${n.region(region)} 并入相邻的 Region`,
  'do.transfer-leader': (region, store) => (n) => `把 ${n.region(region)} 的 leader 迁移到 ${n.store(store)}`,
  'do.add-replica': (region, store) => (n) => `在 ${n.store(store)} 上为 ${n.region(region)} 增加副本`,
  'do.remove-replica': (region, store) => (n) => `移除 ${n.region(region)} 在 ${n.store(store)} 上的副本`,
  'do.move-replica': (region, from, to) => (n) =>
    `把 ${n.region(region)} 的副本从 ${n.store(from)} 迁移到 ${n.store(to)}`,

  'do.remove-operator': (region) => (n) => `移除 PD 对 ${n.region(region)} 的 operator`,
  'do.label-store': (store, zone) => (n) => `把 ${n.store(store)} 的标签设为 ${n.bareZone(zone)}`,
  'do.place-leaders': (zone, where) => (n) =>
    where === 'any'
      ? `取消${n.zone(zone)} 的 leader 规则`
      : `将 leader 限制在${n.zone(zone)} ${where === 'in' ? '之内' : '之外'}`,
  'do.switch-scheduler': (name, state) => `${state === 'on' ? '打开' : '关闭'} PD 的 ${name}`,

  'do.set-pd-option': (name, value) => `把 PD 的 ${name} 设为 ${value}`,

  'do.delete-store': (store) => (n) => `下线 ${n.store(store)}`,
  'do.cancel-delete-store': (store) => (n) => `取消下线 ${n.store(store)}`,
  'do.add-store': (zone) => (n) => `在${n.zone(zone)} 增加一个 store`,
  'do.evict-leaders': (store) => (n) => `驱逐 ${n.store(store)} 上的 leader`,
  'do.add-store-at': (store) => (n) => `在 ${n.store(store)} 的地址上增加一个 store`,
  'do.let-lead': (store) => (n) => `停止驱逐 ${n.store(store)} 上的 leader`,
  'do.set-store-option': (name, value, store, missedBy) => (n) =>
    `把${store === null ? '所有 store' : ` ${n.store(store)}`} 的 ${name} 设为 ${value}` +
    (missedBy.length === 0 ? '' : `（store ${missedBy.join('、')} 未运行，未能生效）`),
  'do.rolling-restart': '滚动重启所有 store',
  'do.remove-failed-stores': (stores) => `放弃 store ${stores}，视为永久丢失`,
  'do.lose-disk': (store) => (n) => `损毁 ${n.store(store)} 的磁盘`,

  'do.kill': (process) => (n) => `终止 ${n.process(process)}`,
  'do.terminate': (process) => (n) => `优雅关闭 ${n.process(process)}`,
  'do.restart': (process) => (n) => `重启 ${n.process(process)}`,
  'do.pause': (process) => (n) => `暂停 ${n.process(process)}`,
  'do.resume': (process) => (n) => `恢复 ${n.process(process)}`,
  'do.kill-zone': (zone) => (n) => `让${n.zone(zone)} 整体宕机`,
  'do.restart-zone': (zone) => (n) => `重启${n.zone(zone)}`,

  'do.disaster': '永久摧毁上游集群',
  'do.switchover': '切换到下游集群',
  'do.redo-meta': (storage) => `读取 ${storage} 中的 redo log 的进度`,
  'do.backup': (storage) => `把 RawKV 数据备份到 ${storage}`,
  'do.restore': (storage) => `恢复 ${storage} 中的备份`,
  'do.recover': (way) => `恢复下游集群（${way}）`,

  'do.typed': (text) => text,

  'do.set-reads': (reader, when, replicas) =>
    `让读客户端 ${reader} ${replicas === null ? '' : REPLICAS[replicas]}读${when ?? ''}`,
  'do.txn-begin': (txn, mode, process) => (n) =>
    `${process === null ? '' : `在 ${n.process(process)} 上`}开始${mode === 'pessimistic' ? '悲观' : '乐观'}事务“${txn}”`,
  'do.txn-update': (txn, account, rows) =>
    `在“${txn}”中更新账户 ${rows === 1 ? account : `${account} 到 ${account + rows - 1}`}`,
  'do.txn-transfer': (txn, amount, from, to) => `在“${txn}”中从账户 ${from} 向账户 ${to} 转 ${amount}`,
  'do.txn-commit': (txn) => `提交“${txn}”`,
  'do.txn-rollback': (txn) => `回滚“${txn}”`,
  'do.read': (reader, key, store) => (n) =>
    `让读客户端 ${reader} ${store === null ? '' : `从 ${n.store(store)} `}读 ${JSON.stringify(key)}`,
  'as-of.present': '当前的数据',
  'as-of.past': (us) => ` ${formatStaleness(us)} 之前的数据`,
  'as-of.within': (us) => `至多 ${formatStaleness(us)} 之前的数据`,
  'as-of.bounded': '延迟有界的数据',
  'as-of.exact': '延迟固定的数据',

  'do.create-changefeed': (changefeed) => `创建 changefeed ${changefeed}`,
  'do.pause-changefeed': (changefeed) => `暂停 changefeed ${changefeed}`,
  'do.resume-changefeed': (changefeed) => `恢复 changefeed ${changefeed}`,
  'do.remove-changefeed': (changefeed) => `删除 changefeed ${changefeed}`,
  'do.update-changefeed': (changefeed) => `更改 changefeed ${changefeed}`,
  'do.set-workers': (changefeed, count) => `把 changefeed ${changefeed} 的 worker-count 设为 ${count}`,
  'do.split-spans': (changefeed) => `重新划分 ${changefeed} 的 span`,
  'do.move-span': (changefeed, key, to) => (n) =>
    key === ''
      ? `把 ${changefeed} 的第一个 span 迁移到 ${n.process(to)}`
      : `把 ${changefeed} 中包含 ${JSON.stringify(key)} 的 span 迁移到 ${n.process(to)}`,
  'do.add-capture': (zone) => (n) => `在${n.zone(zone)} 增加一个 capture`,
  'do.add-named-capture': (process, zone) => (n) => `在${n.zone(zone)} 增加 ${n.process(process)}`,
  'do.ddl': (verb, table) => `在 ${table} 上执行 ${verb}`,
  'do.drain-capture': (process) => (n) => `把所有 span 从 ${n.process(process)} 移走`,

  'do.resign-owner': '让 capture 的 owner 退位',
  'do.resign-pd-leader': '让 PD leader 退位',
  'do.resign-pd-member': (leader) => (n) => `让 ${n.process(leader)} 辞去 PD leader`,

  'do.begin-fault': (id, fault) => `注入故障 ${id}：${fault}`,
  'do.begin-fault-of-kind': (id, kind) => `注入故障 ${id}：${kind}`,
  'do.reroll': (salt) => `从此刻起改用另一组随机数（第 ${salt} 个分支）`,
  'do.continue-run': '继续运行',
  'do.set-load': (times) => (times === 0 ? '停止负载' : `把负载设为 × ${times}`),
  'do.hot-region': (region, perSecond, forUs) => (n) =>
    `让 ${n.region(region)} 成为热点：每秒写入 ${perSecond} 次，持续 ${forUs / US_PER_S} s`,
  'do.expect-recovery': '要求集群恢复',
  'do.heal-fault': (id) => `解除故障 ${id}`,

  'do.drop-message': (message) => `丢弃${message}`,
  'do.delay-message': (message, byUs) => `把${message}延迟 ${formatDuration(byUs)}`,
  'do.duplicate-message': (message, laterUs) =>
    `把${message}重复发送一次${laterUs === 0 ? '' : `，晚 ${formatDuration(laterUs)}`}`,
  'message.number': (message) => `消息 ${message} `,
  'message.on-its-way': (label, from, to) => (n) =>
    `从 ${n.process(from)} 到 ${n.process(to)} 的消息 ${label} `,
  'do.sql': (text) => `执行 ${text}`,
  'do.slow-view': (name, rowUs) => `让 ${name} 每行耗时 ${formatDuration(rowUs)}`,
  'do.fail-actor': (name) => `让 ${name} 的 actor 失败`,
  'do.unregister-node': (process) => (n) => `注销 ${n.process(process)}`,
  'do.fail-upload': (process) => (n) => `让 ${n.process(process)} 的下一次上传失败`,
  'do.fail-commit': '让下一次提交失败',
};
