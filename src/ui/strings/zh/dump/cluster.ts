import { formatUtc } from '../../../../dump/time.ts';
import {
  formatBytes,
  formatDollars,
  formatInteger,
  formatMib,
  formatIds,
  formatDurationMs,
} from '../../../../dump/words/format.ts';
import type { clusterSentences } from '../../../../dump/words/cluster.ts';
import { formatRegionIdsZh } from './grammar.ts';

const formatHoldings = (replicas: number | null, mib: number | null, leaders: number | null): string =>
  [
    replicas !== null && `${formatInteger(replicas)} 个副本${mib === null ? '' : `（${formatMib(mib)}）`}`,
    leaders !== null && `${formatInteger(leaders)} 个 leader`,
  ]
    .filter(Boolean)
    .join('、');

export const clusterZh: typeof clusterSentences = {
  'all.healthy': (count) =>
    `每个 Region 都有 leader 和足够的 voter，没有副本失联或落后（已检查 ${formatInteger(count)} 个）。`,
  'all.holes': (ids) => `${formatRegionIdsZh(ids)} 附近的 key 范围存在空洞，PD 中没有对应的 Region。`,
  'region.no-majority': (ids) => `${formatRegionIdsZh(ids)} 的 voter 已不足多数派，无法读写。`,
  'region.no-leader': (ids) => `${formatRegionIdsZh(ids)} 在 PD 中没有 leader 记录。`,
  'pd.few-leaders': 'PD 统计到的 leader 数远少于 Region 数。',
  'pd.undercounted': '实际值可能更高：许多 Region 在 PD 中没有 leader 记录，未被计入。',
  'pd.restarted':
    'PD 可能刚重启：leader 上报之前 PD 没有其记录，但写入仍可能正常。请一分钟后重新粘贴；若仍缺少 leader，请查看 TiKV 日志。',
  'region.few-voters': (ids, wanted) => `${formatRegionIdsZh(ids)} 的 voter 少于 ${wanted} 个。`,
  'region.down': (ids, on) => `${formatRegionIdsZh(ids)} 有副本失联，位于 store ${formatIds(on)}。`,
  'region.pending': (ids, on) => `${formatRegionIdsZh(ids)} 有副本落后，位于 store ${formatIds(on)}。`,
  'region.waits': (ids) => `${formatRegionIdsZh(ids)} 须计入落后的副本才能构成多数派，写入需等待该副本追上。`,
  'all.halted': '`halt-scheduling` 为 true，PD 不做任何修复和均衡。',
  'region.answers': (id, living, voters, leader) =>
    `Region ${id} 可用：${voters} 个 voter 中 ${living} 个存活，leader 在 store ${leader}。`,
  'region.recover':
    '请恢复 voter 所在的 store。仅当这些 store 确实无法恢复时才使用 `unsafe remove-failed-stores`，该操作可能丢失已写入的数据。',
  'region.check': (what, found) => `\`region check ${what}\` 找到 ${formatInteger(found)} 个 Region。`,
  'region.check-late': '副本失联 10 分钟后 leader 才会上报。没有 leader 的 Region 不会上报。',
  'store.up': (count) => `所有 store 均为 Up（已检查 ${count} 个）。`,
  'store.state': (id, state, replicas, leaders) =>
    `store ${id} 处于 ${state}。${(replicas ?? leaders) === null ? '' : `据 PD 统计，该 store 上有 ${formatHoldings(replicas, null, leaders)}。`}`,
  'store.no-heartbeat': 'PD 中没有该 store 的心跳记录，而其他 store 都有。',
  'store.silent': (ms) => `已失联 ${formatDurationMs(ms)}。`,
  'store.replaced': (ms) =>
    `store 失联 ${formatDurationMs(ms)}（\`max-store-down-time\`）后，若有其他 store 可接收，PD 会补上其副本。`,
  'store.being-replaced': '若有其他 store 可接收，PD 现在就会补上其副本。',
  'store.full': (id, freeMib, mib, ratio) =>
    `store ${id} 已被判定为空间不足，不再接收副本：${formatMib(mib)} 中剩余 ${formatMib(freeMib)}（\`low-space-ratio\` ${ratio}）。`,
  'offline.no-leader': (id, ids) =>
    `store ${id} 停在 Offline，因为 ${formatRegionIdsZh(ids)} 没有 leader。PD 只能通过 leader 迁移副本。`,
  'offline.few-stores': (id, up, wanted) =>
    `store ${id} 停在 Offline：没有 store 能接收其副本。需要另有 ${wanted} 个 Up 的 store，现有 ${up} 个。`,
  'offline.no-target': (id, ids) =>
    `store ${id} 停在 Offline：没有 store 能接收 ${formatRegionIdsZh(ids)}。其余 store 已有副本、已满，或违反约束或 \`isolation-level\`。`,
  'offline.no-limit': (id) => `store ${id} 停在 Offline：\`replica-schedule-limit\` 为 0。`,
  'offline.switched-off': (id, name, value) => `store ${id} 停在 Offline：\`${name}\` 为 ${value}。`,
  'offline.empty': (id) =>
    `store ${id} 处于 Offline，副本数为 0。若状态长时间不变，可用 \`region store ${id}\` 排查原因。`,
  'offline.uncounted': (id) =>
    `store ${id} 处于 Offline。文本中没有剩余副本数，请粘贴完整的 \`pd-ctl store\`。`,
  'offline.left': (id, replicas, mib, leaders) =>
    `store ${id} 正在迁出数据，还剩 ${formatHoldings(replicas, mib, leaders)}。`,
  'offline.keep-running': '变为 Tombstone 之前请勿关闭。',
  'offline.target': (region, store) => `Region ${region} 可以迁往 store ${store}。`,
  'offline.sending': (count) => `该 store 正在发送 ${count} 个快照。`,
  'offline.again': '10 分钟后再粘贴一次该 store 的输出，即可根据差值估算剩余时间。',
  'offline.rate': (moved, ms, leftMs) =>
    `${formatDurationMs(ms)} 内迁出了 ${formatInteger(moved)} 个副本。照此速度还需 ${formatDurationMs(leftMs)}。`,
  'offline.still': (ms) =>
    `${formatDurationMs(ms)} 内副本数没有下降。请在 PD 日志中查找 \`operator timeout\`。`,
  'all.zone': (zone, stop, move) =>
    `若 ${zone} 宕机，${formatInteger(stop)} 个 Region 停止服务${move === null ? '' : `，${formatInteger(move)} 个 leader 迁移`}。`,
  'all.any-store': '任意一个 store 宕机都不会让 Region 停止服务。',
  'all.any-pair': '任意两个 store 宕机都不会让 Region 停止服务。',
  'all.pairs': (a, b, most, least) =>
    `若两个 store 宕机，${least === most ? '' : `${formatInteger(least)} 到 `}${formatInteger(most)} 个 Region 停止服务。最坏的组合是 ${a} 和 ${b}。`,
  'loss.zone': (zone, stop) => `若 ${zone} 宕机，至少 ${formatInteger(stop)} 个 Region 停止服务。`,
  'loss.fragile': (ids, on) =>
    `${formatRegionIdsZh(ids)} 已没有冗余的 voter。请保持 store ${formatIds(on)} 运行。`,
  'loss.lagging': (ids, on) =>
    `在落后的副本追上之前，${formatRegionIdsZh(ids)} 没有冗余的 voter。请保持 store ${formatIds(on)} 运行。`,
  'loss.waits': (ids) => `但届时 ${formatRegionIdsZh(ids)} 的写入要等落后的副本追上。`,
  'loss.moves-unknown': '无法确定有多少 leader 会迁移。',
  'loss.besides': (count) => `不含现已失去多数派的 ${formatInteger(count)} 个 Region。`,
  'loss.zone-bounds': (zone, least, most, all) =>
    `若 ${zone} 宕机，约 ${formatInteger(all)} 个 Region 中有 ${least === most ? '' : `${formatInteger(least)} 到 `}${formatInteger(most)} 个停止服务。`,
  'loss.store-bounds': (id, least, most, all) =>
    `若 store ${id} 也宕机，约 ${formatInteger(all)} 个 Region 中有 ${least === most ? '' : `${formatInteger(least)} 到 `}${formatInteger(most)} 个停止服务。`,
  'loss.spread': (stop) => `若副本已尽量分散，则为 ${formatInteger(stop)} 个。`,
  'loss.counted': (replicas) => `按各 store 的计数估算，每个 Region ${replicas} 个副本。`,
  'all.traffic': (crossing, written) =>
    `每分钟写入 ${formatBytes(written)}，复制产生 ${formatBytes(crossing)} 跨可用区流量。`,
  'traffic.price': (usd, perGb) => `按每 GB $${perGb} 计，30 天花费 ${formatDollars(usd)}。`,
  'traffic.from': (zone, count) => `${zone} 发出 ${formatBytes(count)}。`,
  'traffic.logical': '以上为逻辑字节数，实际流量会因 Raft 开销而增加、因压缩而减少。不含读取和客户端流量。',
  'traffic.no-writes': '文本中没有写入量，无法估算跨可用区流量。',
  'slow.stalled': (id, ms, entries) =>
    `store ${id} 处理 ${entries} 条日志却停顿了 ${formatDurationMs(ms)}：磁盘或 CPU 卡住了。`,
  'slow.busy': (id, ms, entries) =>
    `store ${id} 处理一批 ${formatInteger(entries)} 条日志用了 ${formatDurationMs(ms)}：可能过载。`,
  'slow.look': (ms) => `请查看 ${formatUtc(ms)} 前一小段时间的磁盘延迟。`,
  'slow.everybody': 'leader 在该 store 上的 Region 都会被阻塞，访问这些 Region 的请求也随之等待。',
  'slow.score': (id, score, leaders) =>
    `store ${id} 的 slow score 为 ${score}${leaders === null ? '' : `，有 ${formatInteger(leaders)} 个 leader`}。`,
  'slow.evicts': '`evict-slow-store-scheduler` 只在分数达到 100 且仅有一个慢 store 时才驱逐 leader。',
};
