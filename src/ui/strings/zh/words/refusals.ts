import { namesInList } from '../../../../model/names.ts';
import { formatTimeToMs } from '../../../../model/time.ts';
import type { ExpectationSentences, RefusalSentences } from '../../../../model/words/refusals.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

const HEALTH: Readonly<Record<string, string>> = { up: '在运行', down: '已宕机', paused: '已暂停' };

/** Chinese text for the reasons why an action is refused. */
export const refusalsZh: TranslationsFor<RefusalSentences & ExpectationSentences> = {
  'no.etcd-process': (members) => `此场景的 etcd 内嵌在 PD 中，请使用 ${members}`,
  'no.process': (process, all) => `进程 ${JSON.stringify(process)} 不存在，可选的有 ${all}`,
  'no.zones-left': (most) => `一次运行最多支持 ${most} 个可用区`,
  'no.labels': (text) =>
    `标签格式应如 host=h7,engine=tiflash，不能重复，也不能包含 zone，实际为 ${JSON.stringify(text)}`,
  'no.leader-zone-change': (zone, where) => (n) =>
    where === 'any'
      ? `没有为 ${n.bareZone(zone)} 添加过 leader 规则`
      : `leader 已被限制在 ${n.bareZone(zone)} ${where === 'in' ? '之内' : '之外'}`,
  'no.store-for-rule': (zone, rule) => (n) =>
    `${n.bareZone(zone)} 没有可放置 voter 的 store，PD 拒绝：rule '${rule}' from rule group 'pd' can not match any store`,
  'no.voter-in-rules': (zone) => (n) =>
    `${n.bareZone(zone)} 之外没有可当 leader 的副本，PD 拒绝：needs at least one leader or voter`,
  'no.default-rule': 'max-replicas 设置的是放置规则 pd/default 的副本数，但该规则不存在或未对所有 key 生效',
  'no.voter-on-tiflash': (store) => `store ${store} 是 TiFlash 节点，只能放置 learner`,
  'no.zone': (zone, all) => `可用区 ${JSON.stringify(zone)} 不存在，可选的有 ${all}`,
  'no.process-health': (process, health) => (n) => `${n.process(process)} ${HEALTH[health] ?? health}`,
  'no.process-already': (process, health) => (n) => `${n.process(process)} ${HEALTH[health] ?? health}`,
  'no.process-stopping': (process) => (n) => `${n.process(process)} 已在关闭中`,
  'no.graceful-shutdown': (process) => (n) =>
    `这里只有 capture、store 和 PD 成员能优雅关闭，请直接终止 ${n.process(process)}`,
  'no.process-runs': (process) => (n) => `${n.process(process)} 正在运行`,
  'no.process-not-paused': (process) => (n) => `${n.process(process)} 未暂停`,
  'no.zone-all-down': (zone) => (n) => `${n.zone(zone)} 中没有运行中的进程`,
  'no.zone-none-down': (zone) => (n) => `${n.zone(zone)} 中没有宕机的进程`,

  'no.but-one-of': (reason, all) => `${reason}；可用的有 ${all}`,
  'no.region': (region) => `Region ${region} 不存在`,
  'no.region-busy': (region, operator) => `Region ${region} 正在执行其他调度：${operator}`,
  'no.region-after': (region) => `Region ${region} 是最后一个 Region，请指定合并的目标 Region`,
  'no.merge-into-itself': (region) => `Region ${region} 不能与自身合并`,
  'no.adjacent-regions': (region, target) => `Region ${region} 与 ${target} 不相邻`,
  'no.learners': (region) => `Region ${region} 带有 learner，不能合并`,
  'no.leader': (region) => `PD 尚未收到 Region ${region} 的 leader 心跳`,
  'no.leader-running': (region, process, health) => (n) =>
    `Region ${region} 没有 leader：${n.process(process)} ${HEALTH[health] ?? health}`,
  'no.key-in-region': (key, region, startKey, endKey) =>
    `key ${JSON.stringify(key)} 不能用来分裂 Region ${region}：应大于 ${startKey} 且小于 ${endKey}`,
  'no.peer': (region, store) => `Region ${region} 在 store ${store} 上没有副本`,
  'no.peer-twice': (region, store) => `Region ${region} 在 store ${store} 上已有副本`,
  'no.learner-leads': (region, store) => `Region ${region} 在 store ${store} 上的副本是 learner`,
  'no.leader-twice': (region, store) => `Region ${region} 的 leader 已在 store ${store} 上`,
  'no.voter-twice': (region, store) => `Region ${region} 在 store ${store} 上的副本已是 voter`,
  'no.voter-left': (region, store) => `store ${store} 上的副本是 Region ${region} 的最后一个 voter`,
  'no.stable-peers': (region) => `Region ${region} 正在变更成员，处于 Joint Consensus 状态`,
  'no.joint-state': (region) => `Region ${region} 未处于 Joint Consensus 状态`,
  'no.label-change': (store, zone) => (n) => `store ${store} 的 zone 标签已是 ${n.bareZone(zone)}`,
  'no.store': (store) => `上游集群中不存在 store ${store}`,
  'no.store-gone': (store) => `store ${store} 已永久下线，状态为 Tombstone`,
  'no.store-stays': (store, state) => `store ${store} 已处于 ${state} 状态`,
  'no.store-leaves': (store) => `store ${store} 未处于下线过程中`,
  'no.stores-left': (store, left, replicas) =>
    `下线 store ${store} 后只剩 ${left} 个 store，无法放置 ${replicas} 个副本，请先扩容`,
  'no.free-address': (holder) => (n) =>
    `duplicated store address：该地址正被 ${n.process(holder)} 使用，待其变为 Tombstone 后才能复用`,
  'no.address-in-zone': (store, zone) => (n) => `store ${store} 所在的机器位于${n.zone(zone)}`,
  'no.more-changefeeds': (max) => `一次运行最多同时支持 ${max} 个 changefeed`,
  'no.more-captures': (max) => `一次运行最多支持 ${max} 个 capture`,
  'no.store-ids-left': (max) => `上游集群的 store 数量（含已下线的）已达上限 ${max}`,
  'no.eviction': (store) => `当前没有针对 store ${store} 的 leader 驱逐调度`,
  'no.eviction-twice': (store) => `已有针对 store ${store} 的 leader 驱逐调度`,
  'no.upstream': (process) => (n) => `上游集群已损毁，${n.process(process)} 不再可用`,
  'no.disaster': '上游集群尚未发生灾难，请先执行 disaster',
  'no.disaster-twice': '上游集群已经损毁',
  'no.recovery-while-written': (writer) => (n) => `${n.process(writer)} 可能仍在写入下游集群，请先将其停止`,
  'no.redo-elsewhere': 'redo log 和 syncpoint 只适用于所属 changefeed 写入的下游',
  'no.redo-unpaused': (changefeed) => `${changefeed} 未暂停，请先暂停或执行 disaster`,
  'no.redo-meta': (storage) => `ErrRedoMetaFileNotFound：${storage} 中没有 redo log 的 meta 文件`,
  'no.redo-after-undo': '下游集群已回滚到某个 syncpoint，而 redo log 的起点可能晚于该位置',
  'no.end-of-flashback': 'flashback 已经开始且无法取消，请先重新执行以完成 flashback',
  'no.parameter-of-way': (parameter, way) => `参数 ${parameter} 仅适用于 way=${way}`,
  'no.tables': '此操作仅适用于表，但当前没有负载写入表；RawKV 数据请使用 backup 和 restore',
  'no.upstream-left': '此操作依赖上游集群，但上游集群已经损毁',
  'no.switchover-feed':
    '主备切换要求有且只有一个 changefeed，且该 changefeed 正在运行、未设置 target ts，并将所有 key 同步到下游集群',
  'no.switchover-tables': '配置了 cluster.tables 的场景不支持主备切换，因为下游集群不能自行执行 DDL',
  'no.switchover-raw': '只有 bank 负载可以切换到下游集群，但当前还有负载在写入 RawKV 数据',
  'no.switchover-readers': '读客户端不能切换到下游集群',
  'no.switchover-txn': '仍有命名事务未结束，请先提交或回滚',
  'no.bank': '命名事务需要操作账户，但此场景没有 bank 负载',
  'no.txn-client': (process, all) => (n) =>
    `${n.process(process)} 不是 bank 负载所在集群的客户端，可选的有 ${all}`,
  'no.txn': (txn) => `事务 ${txn} 尚未开始，请先执行 txnBegin txn=${txn}`,
  'no.txn-name': (txn) => `事务名 ${txn} 已被使用，请换一个名称`,
  'no.txn-ended': (txn) => `已对事务 ${txn} 发起提交或回滚`,
  'no.account': (account, all) => `账户 ${account} 不存在，可选的有 ${all}`,
  'no.txn-transfer': '转账必须同时指定 to 和 amount，且不能指定 rows',
  'no.txn-same-account': (account) => `账户 ${account} 不能向自身转账，to 必须是其他账户`,
  'no.reader': (reader, all) =>
    all === '' ? '此场景没有 reads 负载' : `读客户端 ${reader} 不存在，可选的有 ${all}`,
  'no.read-policy': '没有要修改的内容，请指定 replicaRead、stalenessUs 或 bounded',
  'no.record-key': (key) => `读客户端只能读取 t1_r3 这样的表记录，而 ${JSON.stringify(key)} 是 RawKV 的 key`,
  'no.after-switchover': '主备切换开始后，上游集群已成为备集群，不能执行此操作',
  'no.both-directions': '主备切换后只能运行反向的 changefeed；未开启 BDR 模式时，双向复制会导致变更循环同步',
  'no.in-bdr-mode': 'BDR 模式下，两个集群之间固定有两个 changefeed，可以暂停和恢复，但不能修改',
  'no.second-tool': (tool) => (n) => `${n.process(tool)} 仍在运行，同一时刻只能执行一个备份或恢复任务`,
  'no.tool-again': (tool) => (n) => `${n.process(tool)} 已被之后的任务取代，请重新执行相应的命令`,
  'no.raw-range': (key) => `应为 RawKV 的 key，实际为表记录 ${key}`,
  'no.restore-under-feed': (changefeed) =>
    `${changefeed} 会写入下游集群，此时恢复备份会用旧值覆盖已同步的新值`,
  'no.backup': '没有已完成的备份',
  'no.future-start': 'start-ts 必须小于当前 TSO',
  'no.future-checkpoint': 'ErrCliCheckpointTsIsInFuture：overwrite-checkpoint-ts 必须小于当前 TSO',
  'no.overwrite': (changefeed) =>
    `${changefeed} 开启了 syncpoint 或 redo log，修改 checkpoint 会使其记录上游从未出现过的状态`,
  'no.target-before-start': 'ErrTargetTsBeforeStartTs：changefeed 的结束时间早于开始时间',
  'no.redo': '没有 changefeed 开启 redo log，请为 changefeed 设置 redo',
  'no.syncpoints': '没有 changefeed 开启 syncpoint，请为 changefeed 设置 syncpointIntervalUs',
  'no.disk': (process) => (n) => `${n.process(process)} 的磁盘已丢失，请新增一个 store，再下线该 store`,
  'no.store-given-up': (process) => (n) =>
    `${n.process(process)} 已被判定为永久故障，状态为 Tombstone，PD 不允许其再次启动`,
  'no.recovery-twice': 'Unsafe Recovery 正在进行',
  'no.store-failed': (store) => `PD 仍能收到 store ${store} 的心跳，该 store 没有故障`,
  'no.stores-named': '请指定 store，例如 stores=2,3',
  'no.rolling-twice': '滚动重启正在进行',
  'no.store-option-value': (name, value, min, max) =>
    `${name} 不能设为 ${JSON.stringify(value)}：应为 ${min} 到 ${max} 之间${/\d$/.test(max) ? '的整数' : '、带单位的值'}`,
  'no.store-runs': '没有正在运行的 store',
  'no.store-leads': (store) =>
    `其他 store 都在驱逐 leader，下线 store ${store} 后将没有 store 可以放置 leader`,

  'no.pd-leader': 'PD 没有 leader',
  'no.pd-majority': (running, members) => `PD 的 ${members} 个成员中只有 ${running} 个在运行，无法构成多数派`,
  'no.other-pd-member': 'PD 只有一个成员',
  'no.operator': (region) => `PD 没有针对 Region ${region} 的 operator`,
  'no.scheduler-change': (name, state) => `${name} 已${state === 'on' ? '开启' : '关闭'}`,

  'no.captures': '此集群没有 capture',
  'no.running-capture': '没有运行中的 capture',
  'no.capture': (process, all) => `capture ${JSON.stringify(process)} 不存在，可选的有 ${all}`,
  'no.other-capture': '没有其他 capture',
  'no.owner': 'capture 集群没有 owner',
  'no.drain-state': (id, state) => `TiCDC 只排空 normal 状态的 changefeed，而 ${id} 处于 ${state} 状态`,
  'no.drain-owner': (process) => (n) => `TiCDC 不能排空 owner，请先让 ${n.process(process)} 放弃 owner 身份`,
  'no.capture-drained': (process) => (n) => `${n.process(process)} 已排空，重启之前不再接收 span`,
  'no.spans-in-state': (changefeed, state) => `${changefeed} 处于 ${state} 状态，没有 span`,
  'no.done-by-owner': 'owner 尚未完成该操作',
  'no.saved-by-etcd': '尚未保存到 etcd',
  'no.saved-by-pd': 'PD 尚未保存该修改',
  'no.operator-end': 'PD 的 operator 尚未完成',
  'no.rolling-end': '仍有 store 尚未重启',
  'no.operator-kept': 'PD 的原 leader 失效，operator 随之丢失',
  'no.schema-to-copy': '有 DDL 正在执行，暂时无法将表复制到下游',
  'no.answer-yet': (process) => (n) => `${n.process(process)} 尚未收到响应`,
  'no.answer-before-crash': (process) => (n) => `${n.process(process)} 在收到响应之前宕机，结果未知`,
  'no.sink': (problem) => problem,
  'no.downstream': '没有可作为同步目标的下游集群',
  'no.changefeed': (changefeed) => `changefeed ${JSON.stringify(changefeed)} 不存在`,
  'no.changefeed-name': (changefeed) =>
    `TiCDC 不接受名称 ${JSON.stringify(changefeed)}：只能包含字母和数字，可用单个连字符连接，例如 my-feed`,
  'no.changefeed-twice': (changefeed) => `changefeed ${JSON.stringify(changefeed)} 已存在`,
  'no.changefeed-running': (changefeed) => `${changefeed} 已停止`,
  'no.changefeed-stopped': (changefeed) => `${changefeed} 未停止`,
  'no.change': '请指定要修改的内容',
  'no.job-table': '只有配置了 cluster.tables 的场景才能执行 DDL，例如 ddl-index-stops-checkpoint',
  'no.table': (table, tables) => `表 ${table} 不存在，可选的有 ${tables}`,
  'no.table-twice': (table) => `${table} 已存在`,
  'no.column': (table, column, columns) => `${table} 中不存在非主键列 ${column}，可选的有 ${columns}`,
  'no.column-twice': (table, column) => `${table} 中已存在列 ${column}`,
  'no.index-twice': (table, column) => `${table} 的列 ${column} 上已有索引`,
  'no.ddl-tables': (op) =>
    op === 'renameTable' ? 'renameTable 需要为每张表指定一个新名称' : `${op} 只能指定一张表`,
  'no.filter-tables': '只有配置了 cluster.tables 的场景才能设置过滤规则，例如 ddl-by-name',
  'no.filter-fixed': (changefeed) =>
    `不能修改 ${changefeed} 的过滤规则，否则其 redo log、syncpoint 或视图会缺少新规则增减的表的数据`,
  'no.ddl-needs': (op, parameter) => `${op} 需要参数 ${parameter}`,
  'no.ddl-takes': (op, parameter) => `${op} 不支持参数 ${parameter}`,
  'no.accounts-needed': 'bank 负载依赖表 bank.accounts 及其数据和原有的列',
  'no.last-column': (table) => `${table} 必须至少保留一个非主键列`,
  'no.more-ids': '一次运行最多支持 995 张表，每张表最多 250 列',
  'no.sink-unreachable': (server) => (n) =>
    `无法连接 ${n.process(server)}，而 TiCDC 在创建或更新 changefeed 前会先连接下游`,
  'no.sink-workers': (changefeed) => `${changefeed} 的 sink 没有 worker-count；应为 mysql:// 或 tidb:// sink`,
  'no.whole-tables': (changefeed) => `${changefeed} 的 sink 只支持整表同步，不能把表拆分为多个 span`,
  'no.second-region': (changefeed) => `${changefeed} 的范围内没有可用于拆分的 Region 边界`,
  'no.key-in-range': (startKey, endKey) => `范围 [${startKey}, ${endKey}) 为空`,
  'no.span': (changefeed, key) => `${changefeed} 中没有包含 ${JSON.stringify(key)} 的 span`,

  'no.message': (message) => `消息 ${message} 当前不在传输中`,
  'no.message-arrives': (message) => `消息 ${message} 本就无法送达`,
  'no.message-sender': (from) => (n) => `${n.process(from)} 已宕机，其连接会在这条消息之后关闭`,
  'no.message-twice': (label) => `${label} 所在的流不会重复投递消息，只有 Raft 消息可以重复`,

  'no.endless-load': '有负载不会结束，运行无法进入稳定状态，请为该负载设置 endAtUs',
  'no.raw-keys-in': (region) => `该负载写入 raw key，而 Region ${region} 存放的是表数据，或范围太窄`,
  'no.load-threads': (times, threads, max) =>
    `× ${times} 需要 ${threads} 个客户端线程，而一次运行最多 ${max} 个`,
  'no.continued': '本次运行已经延长过',
  'no.recovery-demanded': 'expectRecovery 正在等待负载结束',
  'no.run-left': '运行已结束，请先回退到之前的时刻再操作',
  'no.commands-left': (max) => `一次运行最多支持 ${max} 条命令`,
  'no.argument': (problem) => problem,
  'no.history': '本次运行未保留历史记录，无法修改',
  'no.moment': (action, at, untilUs) =>
    `无法在 ${formatTimeToMs(at)} 执行 ${action}：运行的时间范围是 0 到 ${formatTimeToMs(untilUs)}`,

  'no.fault': (id) => `故障 ${JSON.stringify(id)} 当前未生效`,
  'no.link-to-itself': (process) => (n) => `链路两端都是 ${n.process(process)}，应为两个不同的进程`,
  'no.talk': (from, to, through) => (n) =>
    `${n.process(from)} 与 ${n.process(to)} 只通过 ${n.process(through)} 通信，请改用 ${n.process(from)} 与 ${n.process(through)} 之间的链路`,
  'no.disk-of': (process, all) => (n) =>
    `${n.process(process)} 没有自己的磁盘，可选的有 ${namesInList(all, n).join(', ')}`,
  'no.store-fault': (process, all) => (n) =>
    `此故障仅适用于 store，而 ${n.process(process)} 不是 store，可选的有 ${namesInList(all, n).join(', ')}`,
  'no.target-fault': (process, all) => (n) =>
    `此故障仅适用于 changefeed 下游的数据库、消息队列或 bucket，不适用于 ${n.process(process)}；${all === '' ? '此集群没有这类下游' : `可选的有 ${namesInList(all, n).join(', ')}`}`,
  'no.target-error': (process, error, all) => (n) =>
    `${n.process(process)} 不会返回错误 ${error}，可选的有 ${all}`,
  'no.target-metadata': (process) => (n) =>
    `${n.process(process)} 是数据库，不接收元数据，应为 on=all、rows 或 schema-changes`,
  'no.faults': (reason) =>
    `${reason}，也没有其他生效的故障；请先注入一个，例如 fault id=f1 fault=slow-disk process=store-1`,
  'no.fault-twice': (id) => `故障 ${JSON.stringify(id)} 已经生效，请先恢复该故障或使用其他 ID`,
  'no.fault-kind': (kind, all) => `故障类型 ${JSON.stringify(kind)} 不存在，可选的有 ${all}`,
  'no.fault-parameter': (kind, name, all) =>
    `故障 ${kind} 不支持参数 ${JSON.stringify(name)}，可选的有 ${all}`,
  'no.fault-value': (kind, name, expected) => `故障 ${kind} 缺少参数 ${name}，应为${expected}`,
  'no.fault-value-like': (kind, name, expected, got) =>
    `故障 ${kind} 的参数 ${name} 应为${expected}，实际为 ${got}`,
  'expected.zone': '可用区（如 az-1）',
  'expected.process': '进程（如 store-1）',
  'expected.process-or-zone': '进程（如 store-1）或可用区（如 az:az-1）',
  'expected.one-of': (all) => `以下之一：${all}`,
  'expected.number': (min, max) => ` ${min} 到 ${max} 之间的整数`,
  'expected.duration': '整数微秒值或时长（如 300ms），且不超过 1 小时',
  'expected.signed-duration': '整数微秒值或时长（如 300ms、-2s），且不超过 1 小时',
};
