import { US_PER_MS } from '../../../../model/time.ts';
import { span } from '../../../../model/words/amounts.ts';
import type { CaveatSentences } from '../../../../model/words/caveats.ts';
import type { WordsFor } from '../../../../model/words/statement.ts';

export const caveatsZh: WordsFor<CaveatSentences> = {
  'damage.disaster': (lost, torn) => `下游缺少 ${lost} 个已确认的事务，另有 ${torn} 个不完整`,
  'damage.unrecovered': (lost, torn, why) =>
    `下游缺少 ${lost} 个已确认的事务，另有 ${torn} 个不完整；恢复已放弃：${why}`,
  'damage.findings': (check, count, first) => `${check} 不再成立（${count} 处）：${first}`,
  'damage.left-behind': (count, keys) =>
    `下游集群有 ${count} 个 key 落后（${keys}）：被跳过的变更不会再由任何 changefeed 送达`,
  'damage.skipped': (changefeed, changes, count, keys) =>
    `changefeed ${changefeed} 跳过了 ${count} 个 key（${keys}）的 ${changes} 个变更`,
  'damage.ddl-skipped': (changefeed, count, changes) =>
    `changefeed ${changefeed} 的下游没有收到 ${count} 个表结构变更（${changes}）`,
  'damage.writes-lost': (writes, count, keys) =>
    `放弃了 ${count} 个 key（${keys}）的 ${writes} 次已确认的写入`,
  'damage.never-copied': (changefeed, count, keys) =>
    `数据库缺少 changefeed ${changefeed} 开始之前就存在的 ${count} 行（${keys}），对它们的更新没有效果`,
  'damage.not-carried': (changefeed, changes) =>
    `changefeed ${changefeed} 丢弃了 RawKV 的 ${changes} 个变更：其格式只支持表数据`,
  'damage.index-missing': (changefeed, table) =>
    `changefeed ${changefeed} 没有等 ${table} 上的索引建完就继续了，TiDB 还没有这个索引`,
  'damage.out-of-range': (changefeed, table, id, changes) =>
    `changefeed ${changefeed} 丢掉了 ${table} 及其后的 ${changes} 个变更：TRUNCATE 生成的 id ${id} 超出了 key 范围；改用过滤规则即可按表名匹配`,
  'damage.renamed-out': (changefeed, from, to, changes) =>
    `${from} 改名为过滤规则之外的 ${to} 之后，changefeed ${changefeed} 略过了它的 ${changes} 个变更`,
  'damage.taken-in-late': (changefeed, count, keys) =>
    `changefeed ${changefeed} 从未同步 ${count} 行（${keys}）的最后一次变更：过滤规则是后来才纳入那张表的`,
  'damage.name-taken': (changefeed, from, to) =>
    `changefeed ${changefeed} 的数据库没有给 ${from} 改名，仍保留着它的旧行：先前离开过滤规则的 ${to} 还在那里`,
  'unjudged.unfinished': (changefeed, changes) =>
    `changefeed ${changefeed} 没有完成最后 ${changes} 个变更，它的下游只比较到 checkpoint 为止`,
  'unjudged.memory': (atUs, untilUs) =>
    `内存预算在 ${span(atUs / US_PER_MS)} 时停止了运行（共 ${span(untilUs / US_PER_MS)}）`,
  'unjudged.script': (commands, firstUs) =>
    `运行已停止，脚本中从 ${span(firstUs / US_PER_MS)} 起的 ${commands} 条命令没有执行`,
  'unjudged.gave-up': (why) => `恢复已放弃：${why}`,
  'unjudged.refused': (action, why) => `命令 ${action} 被拒绝：${why}`,
  'unjudged.recovering': '恢复没有结束',
  'unjudged.unsafe-recovery': '有损恢复没有完成：有些 Region 可能仍未恢复多数派',
  'unjudged.rehearsal': '演练没有结束',
  'unjudged.idle': '还没有检查得出结论',
  'unjudged.old-reads': (answers) => `有 ${answers} 个响应早于 snapshot-isolation 保留的版本，未经检查`,
  'unjudged.rest': '运行在结束前没有静止下来',
  'unjudged.keys': (answers, count, keys) =>
    `${count} 个 key（${keys}）上未决的操作太多，linearizability 放弃了它们，${answers} 个响应未经检查`,
};
