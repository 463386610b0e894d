import { formatUtc } from '../../../../dump/time.ts';
import { formatNames, formatInteger, formatIds, formatDurationMs } from '../../../../dump/words/format.ts';
import type { logSentences } from '../../../../dump/words/logs.ts';
import { formatRegionIdsZh } from './grammar.ts';

const changefeed = (id: string): string => (id === '?' ? '某个 changefeed' : `changefeed \`${id}\``);
const table = (id: string): string => (id === '' ? '某张表' : `表 ${id} `);

export const logsZh: typeof logSentences = {
  'topic.warnings': '日志中的其他警告和错误',
  'log.count': (count, isError, message) =>
    `${formatInteger(count)} 条${isError ? '错误' : '警告'}：\`${message}\`。`,
  'pd.lease-lost': (count) =>
    `PD leader 失去了租约${count > 1 ? `（${formatInteger(count)} 次）` : ''}。选出新 leader 之前无法分配时间戳，事务会停顿。`,
  'pd.lease-fsync': (ms) =>
    `当时 PD 的 etcd 有一次 fsync 耗时 ${formatDurationMs(ms)}，导致租约无法续期。请检查 PD 的磁盘。`,
  'pd.slow-fsync': (ms) =>
    `etcd 有一次 fsync 耗时 ${formatDurationMs(ms)}。在 PD 上，fsync 超过 leader 的租约会触发重新选举。`,
  'log.between': (fromMs, toMs) =>
    formatUtc(fromMs) === formatUtc(toMs)
      ? `时间为 ${formatUtc(toMs)}。`
      : `从 ${formatUtc(fromMs)} 到 ${formatUtc(toMs)}。`,
  'log.regions': (ids) => `涉及 ${formatRegionIdsZh(ids)}。`,
  'log.stores': (ids) => `涉及 store ${formatIds(ids)}。`,
  'log.changefeeds': (ids) => `涉及 changefeed：${formatNames(ids)}。`,
  'log.codes': (codes) => `错误码：${formatNames(codes)}。`,
  'log.at': (ms) => `该日志行的时间是 ${formatUtc(ms)}。`,
  'log.over': (ms) => `较新的数据表明该问题已恢复。${formatUtc(ms)} 的日志显示：`,
  'log.earlier': (ms, ageMs) =>
    `该问题可能已恢复：最后一条相关日志在 ${formatDurationMs(ageMs)} 之前。${formatUtc(ms)} 的日志显示：`,
  'log.quiet': '没有日志行被标记为警告或错误。',
  'log.leaderless': (ids) => `${formatRegionIdsZh(ids)} 有副本找不到 leader。`,
  'log.leaderless-why':
    '可能是多数 voter 已丢失，也可能是该副本被隔离或已被移除。可用 `pd-ctl region ID` 确认。',
  'lag.named': (region) => `TiCDC 日志显示 Region ${region} 的 resolved ts 落后。`,
  'lag.scanned':
    '增量扫描已完成，说明该 Region 被锁阻塞，或 TiKV 的事件流已停滞。请在 TiKV 日志中查找 `the max gap of`。',
  'lag.unscanned': (region) => `Region ${region} 的增量扫描尚未完成。`,
  'lag.subscribed': (ms) => `TiCDC 在 ${formatDurationMs(ms)} 之前订阅了该 Region。`,
  'lag.scan-queue':
    '扫描任务仍在 TiKV 中排队，或需要读取的数据量较大。扫描完成前，该 Region 的 resolved ts 不会推进。',
  'lag.long-scan': (ids, ms) =>
    `${formatRegionIdsZh(ids)} 的增量扫描已用时 ${formatDurationMs(ms)} 且仍在进行。结束之前 checkpoint 不会推进。`,
  'wait.table': (id, ms) => `表 ${id} 从 TiKV 到达时已落后 ${formatDurationMs(ms)}。`,
  'wait.scans': (count) => `${formatInteger(count)} 个订阅的增量扫描尚未完成。`,
  'wait.ddl': (ms) => `TiCDC 的 DDL 拉取进度落后 ${formatDurationMs(ms)}，所有表都因此等待。`,
  'wait.ddl-why':
    '某个存放 DDL 任务的 Region 仍在扫描，或其 resolved ts 不推进。可通过含 `slow region` 的日志定位。',
  'wait.barrier': (isSyncpoint, ms) =>
    `${formatDurationMs(ms)} 之前的一个 ${isSyncpoint ? 'syncpoint' : 'DDL'} 阻塞了 checkpoint。`,
  'wait.reach': '相关的表尚未全部到达该位置。数量见 `coverage` 字段。',
  'wait.write': '所有表都已到达该位置，正在写入下游，请排查下游。',
  'wait.pass': '已写入，但部分表尚未确认。',
  'wait.holes': (id) => `${table(id)}的部分 key 范围没有对应的 Region 订阅。`,
  'wait.holes-why':
    'Region 分裂或 leader 切换后短暂出现属于正常现象。若持续出现，说明 PD 中没有这些 key 对应的 Region 或 leader。',
  'wait.unscheduled': (id) => `checkpoint 不推进，因为${table(id)}没有被 capture 完整同步。`,
  'wait.heartbeat':
    'checkpoint 不推进，因为有 capture 没有向该 changefeed 的 maintainer 上报。具体节点见 `node` 字段。',
  'wait.bootstrap': 'checkpoint 不推进，因为该 changefeed 的 maintainer 还没有收到所有 capture 的响应。',
  'wait.behind': (ms) => `目前已落后 ${formatDurationMs(ms)}。`,
  'wait.memory': (isPaused) =>
    `log puller ${isPaused ? '已暂停' : '曾暂停，现已恢复'}：其内存配额用尽，说明 event store 的写入速度跟不上变更流入的速度。`,
  'wait.event-service':
    '变更已在 event store 中但尚未发出：扫描慢，或 sink 慢导致 changefeed 的内存配额用尽。',
  'feed.error-at': (ms) => `发生于 ${formatUtc(ms)}。`,
  'feed.recovered': '其 checkpoint 已越过该错误的时间，说明已恢复。',
  'gc.session': (ms, ageMs) =>
    `一个开始于 ${formatUtc(ms)} 的事务或查询阻塞了 GC，已运行 ${formatDurationMs(ageMs)}。`,
  'gc.find-session': (tso) =>
    `请在 \`information_schema.cluster_tidb_trx\`（\`ID\`）或 \`cluster_processlist\`（\`TxnStart\`）中查找 start ts ${tso}。`,
  'gc.service': (ms, ageMs) =>
    `TiCDC 或 BR 之类的服务将 GC 阻塞在 ${formatUtc(ms)}，即 ${formatDurationMs(ageMs)} 之前。`,
  'gc.which-service': '可用 `pd-ctl service-gc-safepoint` 查看具体是哪个服务。',
  'gc.skipped':
    'safe point 不会推进，因此 TiDB 跳过了 GC。调大 `tidb_gc_life_time` 之后的一段时间内这是正常的。',
  'gc.stays': (ms) => `safe point 停在 ${formatUtc(ms)}。`,
  'gc.off': 'GC 已关闭（`tidb_gc_enable`）。',
  'gc.failed': '一轮 GC 失败，因此没有回收任何数据。',
  'gc.failed-why': '每轮 GC 先清理所有 Region 中的旧锁：只要有一个 Region 无响应，本轮就会失败。',
  'gc.busy': (ms) => `一轮 GC ${ms === 0 ? '' : `已运行 ${formatDurationMs(ms)}，`}仍未结束，下一轮在等待。`,
  'gc.round': (atMs, ms) => `日志中最后一轮 GC 在 ${formatUtc(atMs)}，其 safe point 为 ${formatUtc(ms)}。`,
  'gc.old': (ms) =>
    `该 safe point 已落后 ${formatDurationMs(ms)}。若 \`tidb_gc_life_time\` 没有这么长，请在 TiDB 日志中查找 \`blocked by a running session\` 和 \`requires an earlier safe point\`。`,
  'gc.feed-expired': (id) => `${changefeed(id)} 已失败：落后超过了 \`gc-ttl\`。`,
  'gc.feed-lost': (id) => `${changefeed(id)} 无法继续：GC 已越过其 checkpoint。`,
  'gc.needs': (ms) => `该 changefeed 需要 ${formatUtc(ms)} 之后的历史版本。`,
  'gc.anew': '若所需的版本已被回收，就只能从备份恢复下游，再从该位置重新创建 changefeed。',
  'gc.not-yet': (ms) => `目前尚未回收：GC 停在 ${formatUtc(ms)}。`,
  'gc.failed-holds': '在 v6.5.3 和 v7.1 之前，失败的 changefeed 不会阻塞 GC。',
  'barrier.shared': (count, ms) =>
    `barrier 并非被单个 actor 阻塞：${formatInteger(count)} 个 actor 都在等待 state store，其 epoch 已持续 ${formatDurationMs(ms)}。`,
  'barrier.calls': (names) => `这些 actor 在 ${formatNames(names)} 中等待。`,
  'barrier.several': (ids, ms) =>
    `actor ${formatIds(ids)} 共同阻塞了 barrier：其 epoch 已持续 ${formatDurationMs(ms)}。`,
};
