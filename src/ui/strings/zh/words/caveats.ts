import { US_PER_MS } from '../../../../model/time.ts';
import { formatRoundedMs } from '../../../../model/words/amounts.ts';
import type { CaveatSentences } from '../../../../model/words/caveats.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

export const caveatsZh: TranslationsFor<CaveatSentences> = {
  'damage.disaster': (lost, torn) => `下游缺少 ${lost} 个已确认的事务，另有 ${torn} 个不完整`,
  'damage.unrecovered': (lost, torn, why) =>
    `下游缺少 ${lost} 个已确认的事务，另有 ${torn} 个不完整；恢复已放弃：${why}`,
  'damage.entries-forgotten': (process, entries) => (n) =>
    `${n.process(process)} 发生 panic：其磁盘丢失了 ${entries} 条已确认的日志`,
  'damage.changes-forgotten': (changefeed, server, changes, keys) => (n) =>
    `${n.process(server)} 的磁盘丢失了 changefeed ${changefeed} 已送达的 ${changes} 个变更（${keys}）`,
  'damage.not-backed-up': (writes, keys) => `恢复的备份缺少 ${writes} 次在备份开始后才生效的写入（${keys}）`,
  'damage.left-behind': (count, keys) =>
    `下游集群有 ${count} 个 key 落后（${keys}）：被跳过的变更不会再由任何 changefeed 送达`,
  'damage.skipped': (changefeed, changes, count, keys) =>
    `changefeed ${changefeed} 跳过了 ${count} 个 key（${keys}）的 ${changes} 个变更`,
  'damage.ddl-skipped': (changefeed, count, changes) =>
    `changefeed ${changefeed} 的下游没有收到 ${count} 个 DDL（${changes}）`,
  'damage.writes-lost': (writes, count, keys) =>
    `放弃了 ${count} 个 key（${keys}）的 ${writes} 次已确认的写入`,
  'damage.never-copied': (changefeed, count, keys) =>
    `数据库缺少 changefeed ${changefeed} 开始之前就存在的 ${count} 行（${keys}），对这些行的更新未生效`,
  'damage.not-carried': (changefeed, changes) =>
    `changefeed ${changefeed} 丢弃了 RawKV 的 ${changes} 个变更：其格式只支持表数据`,
  'damage.index-missing': (changefeed, table) =>
    `changefeed ${changefeed} 未等 ${table} 上的索引创建完成就继续同步，TiDB 中尚无该索引`,
  'damage.out-of-range': (changefeed, table, id, changes) =>
    `changefeed ${changefeed} 不再同步 ${table}，遗漏了该表后续的 ${changes} 个变更：TRUNCATE 生成的 id ${id} 超出了 key 范围；改用过滤规则即可按表名匹配`,
  'damage.renamed-out': (changefeed, from, to, changes) =>
    `${from} 改名为过滤规则之外的 ${to} 之后，changefeed ${changefeed} 未同步该表的 ${changes} 个变更`,
  'damage.taken-in-late': (changefeed, count, keys) =>
    `changefeed ${changefeed} 从未同步 ${count} 行（${keys}）的最后一次变更：该表在此之后才被纳入过滤规则`,
  'damage.name-taken': (changefeed, from, to) =>
    `changefeed ${changefeed} 的下游数据库未重命名 ${from}，旧数据仍然保留：先前移出过滤范围的 ${to} 在下游依然存在`,
  'unjudged.unfinished': (changefeed, changes) =>
    `changefeed ${changefeed} 尚未同步最后 ${changes} 个变更，下游数据只校验到 checkpoint 为止`,
  'unjudged.memory': (atUs, untilUs) =>
    `内存用量达到上限，运行在 ${formatRoundedMs(atUs / US_PER_MS)} 时停止（原定 ${formatRoundedMs(untilUs / US_PER_MS)}）`,
  'unjudged.script': (commands, firstUs) =>
    `运行已停止，脚本中从 ${formatRoundedMs(firstUs / US_PER_MS)} 起的 ${commands} 条命令没有执行`,
  'unjudged.gave-up': (why) => `恢复已放弃：${why}`,
  'unjudged.refused': (action, why) => `命令 ${action} 被拒绝：${why}`,
  'unjudged.recovering': '恢复没有结束',
  'unjudged.unsafe-recovery': '有损恢复没有完成：有些 Region 可能仍未恢复多数派',
  'unjudged.rehearsal': '试运行没有结束',
  'unjudged.idle': '各项检查均尚未得出结论',
  'unjudged.old-reads': (answers) => `有 ${answers} 个响应早于 snapshot-isolation 保留的版本，未经检查`,
  'unjudged.rest': '运行结束时系统仍未稳定',
  'unjudged.keys': (answers, count, keys) =>
    `${count} 个 key（${keys}）上未决的操作太多，linearizability 检查已跳过这些 key，${answers} 个响应未经检查`,
};
