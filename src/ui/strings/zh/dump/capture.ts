import { formatUtc } from '../../../../dump/time.ts';
import { formatInteger, formatMib, formatDurationMs } from '../../../../dump/words/format.ts';
import type { captureSentences } from '../../../../dump/words/capture.ts';
import { formatRegionIdsZh } from './grammar.ts';

const changefeed = (id: string): string => (id === '?' ? '该 changefeed' : `changefeed \`${id}\``);

export const captureZh: typeof captureSentences = {
  'lag.stage': (table, ms, stage, addsMs) =>
    `表 ${table} 落后 ${formatDurationMs(ms)}，其中 ${stage} 占 ${formatDurationMs(addsMs)}。`,
  'lag.before-sink': (table, ms, addsMs) =>
    `表 ${table} 落后 ${formatDurationMs(ms)}，其中 ${formatDurationMs(addsMs)} 耗在 sink 之前的环节：TiKV、puller 或 sorter。`,
  'lag.stages': (source, puller, sorter, sink) =>
    `source ${formatDurationMs(source)}，puller ${formatDurationMs(puller)}，sorter ${formatDurationMs(sorter)}，sink ${formatDurationMs(sink)}。`,
  'lag.source': '进度最快的 Region 也有延迟，请排查 TiKV 和网络。',
  'lag.puller':
    '至少有一个 Region 的 resolved ts 不推进，其余 Region 正常。可通过含 `slow region` 的日志定位；v7.5 之前请查找 `region not receiving`。',
  'lag.sorter': '变更已到达，但积压在 sorter 中：sorter 磁盘慢，或 sink 未及时消费。',
  'lag.sink': '变更已到达，但尚未写入下游：下游慢、出错后正在重试，或被 DDL、syncpoint 阻塞。',
  'lag.of': (id) => `changefeed：\`${id}\`。`,
  'lag.unresolved': (region, ms) => `Region ${region} 的 resolved ts 已落后 ${formatDurationMs(ms)}。`,
  'lag.silent': (region, ms) =>
    `Region ${region} 已 ${formatDurationMs(ms)} 没有任何事件：订阅已失效。锁不会导致事件中断。`,
  'lag.table': (table) => `表 ${table} 的同步因此受阻。`,
  'lag.ddl': '该 Region 存放 DDL 任务列表，因此所有表的同步都会受阻。',
  'lag.events': '仍能收到事件，说明原因是存在锁，或 TiKV 的 resolver 卡住。',
  'lag.no-lock': 'TiCDC 没有找到可清理的锁。请在 TiKV 日志中查找 `the max gap of`。',
  'lag.fell-back': (region, ms) =>
    `Region ${region} 的 resolved ts 回退了 ${formatDurationMs(ms)}。TiCDC 会忽略此次回退；若持续出现，可能是 bug，请升级。`,
  'lag.gap': (region, ms, leads) =>
    `此 store 作为 ${leads ? 'leader' : 'follower'} 的 Region 中，Region ${region} 落后最多：${formatDurationMs(ms)}。`,
  'lag.lock': (key) => `上一次推进被 \`${key}\` 上的锁阻塞。`,
  'lag.memory-lock': (key) =>
    `上一次推进被 \`${key}\` 上的内存锁阻塞，此 store 作为 leader 的所有 Region 都受其影响。`,
  'lag.oldest-lock': (key) => `该 Region 最早的锁在 \`${key}\` 上。`,
  'lag.oldest-memory-lock': (key) => `此 store 最早的内存锁在 \`${key}\` 上。`,
  'lag.lock-ts': (ts, ms) => `所属事务的 start ts 为 \`${ts}\`（${formatUtc(ms)}）。`,
  'lag.lock-count': (count) => `该事务在此 Region 中持有 ${formatInteger(count)} 个锁。`,
  'lag.lock-gone': '锁已释放，该 Region 的进度会自行追上。',
  'feed.none': '没有 changefeed。',
  'feed.state': (id, state, ms) => `${changefeed(id)} 状态为 \`${state}\`，checkpoint 在 ${formatUtc(ms)}。`,
  'feed.no-checkpoint': (id, state) => `${changefeed(id)} 状态为 \`${state}\`，尚无 checkpoint。`,
  'feed.lag': (ms) => `比文本中最新的时间早 ${formatDurationMs(ms)}。`,
  'feed.sink': (ms) => `sink 占 ${formatDurationMs(ms)}。`,
  'feed.normal': '`normal` 只表示未因错误中止，不代表没有同步延迟。',
  'feed.error': (code) => `最近的错误是 \`${code}\`。`,
  'feed.hidden-error': '该 changefeed 出错后正在重试。文本中没有错误详情，请查看 owner 的日志。',
  'gc.feed': (id, ms, untilMs) =>
    `${changefeed(id)} 将 GC 阻塞在 ${formatUtc(ms)}，必须在 ${formatUtc(untilMs)} 之前恢复推进。`,
  'gc.feed-late': (id, untilMs) =>
    `${changefeed(id)} 本应在 ${formatUtc(untilMs)} 之前恢复推进，所需的历史版本可能已被回收。`,
  'gc.ttl': '这里按默认的 `gc-ttl` 24 小时计算。过期后只能重新创建。',
  'gc.tidb': (ms) =>
    ms === 0
      ? '`gc_worker` 尚未设置 safe point。'
      : `GC 仅受 TiDB 自身（\`gc_worker\`）限制，safe point 为 ${formatUtc(ms)}。`,
  'gc.life-time': '这通常是正常的。若落后时长远超 `tidb_gc_life_time`，请查找长事务。',
  'gc.unset': '对新集群或没有 TiDB 的集群，这是正常的；否则请检查 `tidb_gc_enable`。',
  'gc.holder': (service, ms) =>
    ms === 0
      ? `\`${service}\` 的 safe point 为 0，GC 被完全阻塞。`
      : `\`${service}\` 将 GC 阻塞在 ${formatUtc(ms)}。`,
  'gc.later': (service, ms) =>
    `\`${service}\` 的 safe point 比该时间晚${ms === 0 ? '不到 1 ms' : ` ${formatDurationMs(ms)}`}，未阻塞 GC。`,
  'gc.point': (service, ms) =>
    ms === 0 ? `\`${service}\` 的 safe point 为 0。` : `\`${service}\` 的 safe point 在 ${formatUtc(ms)}。`,
  'gc.part': '列表不完整，其他服务可能有更早的 safe point。',
  'gc.nobody': '没有服务阻塞 GC。',
  'gc.expires': (ms) => `若不续期，将于 ${formatUtc(ms)} 过期。`,
  'gc.for-ever': '该 safe point 永不过期。',
  'gc.expired': (service, ms) => `\`${service}\` 的 safe point 已于 ${formatUtc(ms)} 过期。`,
  'gc.not-run': '`gc_safe_point` 为 0：GC 尚未运行过。',
  'gc.no-timestamp': (text) => `\`gc_safe_point\` ${text} 不是时间戳，已忽略。`,
  'gc.lapses': (service, count) =>
    `\`${service}\` 续期不及时：若日志完整，其 safe point 失效了 ${count} 次。`,
  'gc.lapse': (fromMs, toMs) => `从 ${formatUtc(fromMs)} 到 ${formatUtc(toMs)}，其快照不受保护。`,
  'restart.scanned': (ids, ms) =>
    `${formatRegionIdsZh(ids)} 从订阅到增量扫描结束最长耗时 ${formatDurationMs(ms)}。`,
  'restart.queue': (count) =>
    `默认每个 store 同时扫描 ${count} 个 Region，其余排队。最后一个完成之前 checkpoint 不会推进。`,
  'restart.total': '粘贴 `pd-ctl store` 可估算总延迟。',
  'restart.rounds': (id, leaders, ms) =>
    `store ${id} 重启后，TiCDC 最多要重新扫描 ${formatInteger(leaders)} 个 Region：按每次扫描 1 秒估算，延迟为 ${formatDurationMs(ms)}。`,
  'restart.bytes': (mib, ms) =>
    `若扫描须发送全部 ${formatMib(mib)}，按默认限速至少需要 ${formatDurationMs(ms)}。`,
  'barrier.actor': (id, ms, executor) =>
    `actor ${id} 阻塞了 barrier：其 epoch 已持续 ${formatDurationMs(ms)}，正在 \`${executor}\` 中等待。`,
  'barrier.leaf': (name) => `最内层的调用是 \`${name}\`。`,
  'barrier.among': (count) => `该结论仅依据文本中的 ${count} 个 actor。`,
  'barrier.state-store': '所有繁忙的 actor 都在等待 state store，请从 state store 入手排查。',
  'barrier.elsewhere': '这些 actor 只是在等待其他 actor。请粘贴所有计算节点的 await-tree。',
};
