import { utc } from '../../../../dump/time.ts';
import { num, size, span } from '../../../../dump/words/figures.ts';
import type { captureWords } from '../../../../dump/words/capture.ts';
import { regions } from './grammar.ts';

export const captureZh: typeof captureWords = {
  'lag.stage': (table, ms, stage, addsMs) =>
    `表 ${table} 落后 ${span(ms)}，其中 ${stage} 占 ${span(addsMs)}。`,
  'lag.before-sink': (table, ms, addsMs) =>
    `表 ${table} 落后 ${span(ms)}，其中 ${span(addsMs)} 在 sink 之前：TiKV、puller 或 sorter。`,
  'lag.stages': (source, puller, sorter, sink) =>
    `source ${span(source)}，puller ${span(puller)}，sorter ${span(sorter)}，sink ${span(sink)}。`,
  'lag.source': '连最新的 Region 也落后：请查看 TiKV 和网络。',
  'lag.puller':
    '至少有一个 Region 的 resolved ts 不推进，而其他的在推进。含 `slow region` 的日志行会指出它；v7.5 之前请查找 `region not receiving`。',
  'lag.sorter': '变更已到达并在 sorter 中等待：其磁盘慢，或 sink 不取走它们。',
  'lag.sink': '变更已到达但未写出：下游慢、错误在重试，或被 DDL、syncpoint 挡住。',
  'lag.of': (changefeed) => `changefeed：\`${changefeed}\`。`,
  'lag.unresolved': (region, ms) => `Region ${region} 的 resolved ts 已落后 ${span(ms)}。`,
  'lag.silent': (region, ms) =>
    `Region ${region} 已 ${span(ms)} 没有任何事件：订阅已失效。锁不会让事件中断。`,
  'lag.table': (table) => `它拖住了表 ${table}。`,
  'lag.ddl': '它存放 DDL 任务列表，因此所有表都在等待。',
  'lag.events': '事件仍在到达，因此是锁或 TiKV 中卡住的 resolver 拖住了它。',
  'lag.no-lock': 'TiCDC 没有找到可清理的锁。请在 TiKV 日志中查找 `the max gap of`。',
  'lag.fell-back': (region, ms) =>
    `Region ${region} 的 resolved ts 回退了 ${span(ms)}。TiCDC 会忽略它；若持续出现，可能是 bug，请升级。`,
  'lag.gap': (region, ms, leads) =>
    `此 store 作为 ${leads ? 'leader' : 'follower'} 的 Region 中，Region ${region} 落后最多：${span(ms)}。`,
  'lag.lock': (key) => `上一次尝试停在 \`${key}\` 的锁上。`,
  'lag.lock-gone': '锁现已消失，该 Region 会追上来。',
  'feed.none': '没有 changefeed。',
  'feed.state': (id, state, ms) => `changefeed \`${id}\` 状态为 \`${state}\`，checkpoint 在 ${utc(ms)}。`,
  'feed.lag': (ms) => `比文本中最新的时间早 ${span(ms)}。`,
  'feed.sink': (ms) => `sink 占 ${span(ms)}。`,
  'feed.normal': '`normal` 只表示没有被错误中止，不表示跟得上。',
  'feed.error': (code) => `最近的错误是 \`${code}\`。`,
  'feed.hidden-error': '它在重试一个此文本未显示的错误。owner 的日志里有。',
  'gc.feed': (id, ms, untilMs) =>
    `changefeed \`${id}\` 把 GC 挡在 ${utc(ms)}。它必须在 ${utc(untilMs)} 之前恢复推进。`,
  'gc.feed-late': (id, untilMs) =>
    `changefeed \`${id}\` 本应在 ${utc(untilMs)} 之前恢复推进：它需要的版本可能已被回收。`,
  'gc.ttl': '这里按默认的 `gc-ttl` 24 小时计算。过期后只能重新创建。',
  'gc.tidb': (ms) => `只有 TiDB 自己（\`gc_worker\`）挡着 GC，位置在 ${utc(ms)}。`,
  'gc.life-time': '这通常是正常的。若落后时长远超 `tidb_gc_life_time`，请查找长事务。',
  'gc.holder': (service, ms) => `\`${service}\` 把 GC 挡在 ${utc(ms)}。`,
  'gc.later': (service, ms) =>
    `\`${service}\` 比它晚${ms === 0 ? '不到 1 ms' : ` ${span(ms)}`}，没有挡住 GC。`,
  'gc.point': (service, ms) => `\`${service}\` 的 safe point 在 ${utc(ms)}。`,
  'gc.part': '列表不完整：其他服务可能有更早的。',
  'gc.nobody': '没有服务挡住 GC。',
  'gc.expires': (ms) => `若不续期，将于 ${utc(ms)} 过期。`,
  'gc.for-ever': '它永不过期。',
  'gc.expired': (service, ms) => `\`${service}\` 的 safe point 已于 ${utc(ms)} 过期。`,
  'gc.not-run': '`gc_safe_point` 为 0：GC 尚未运行过。',
  'gc.no-timestamp': (text) => `\`gc_safe_point\` ${text} 不是时间戳，已忽略。`,
  'gc.lapses': (service, count) =>
    `\`${service}\` 续期太晚：若日志没有缺行，其 safe point 失效了 ${count} 次。`,
  'gc.lapse': (fromMs, toMs) => `从 ${utc(fromMs)} 到 ${utc(toMs)}，其快照不受保护。`,
  'restart.scanned': (ids, ms) => `${regions(ids)} 从订阅到增量扫描结束最多用了 ${span(ms)}。`,
  'restart.queue': (count) =>
    `默认每个 store 同时扫描 ${count} 个 Region，其余排队。最后一个完成之前 checkpoint 不会推进。`,
  'restart.total': '粘贴 `pd-ctl store` 可估算总延迟。',
  'restart.rounds': (id, leaders, ms) =>
    `store ${id} 重启后，TiCDC 最多要重新扫描 ${num(leaders)} 个 Region：若每次扫描一秒，延迟为 ${span(ms)}。`,
  'restart.bytes': (mib, ms) => `若扫描须发送全部 ${size(mib)}，按默认限速至少需要 ${span(ms)}。`,
  'barrier.actor': (id, ms, executor) =>
    `actor ${id} 拖住了 barrier：其 epoch 已持续 ${span(ms)}，正在 \`${executor}\` 中等待。`,
  'barrier.leaf': (name) => `最内层的调用是 \`${name}\`。`,
  'barrier.among': (count) => `这是根据文本中的 ${count} 个 actor 判断的。`,
  'barrier.state-store': '所有忙碌的 actor 都在等待 state store：请查看它。',
  'barrier.elsewhere': '这些 actor 只是在等待别的 actor。请粘贴所有计算节点的 await-tree。',
};
