import type { TranslationsFor } from '../../../../../model/words/statement.ts';
import type { SchemaViolations } from '../../../../../model/words/violations/schemas.ts';

export const schemasZh: TranslationsFor<SchemaViolations> = {
  'ddl-order.row-early': (changefeed, key, ts, verb, table, jobTs) => (n) =>
    `Changefeed ${changefeed} 在 ${table} 上更早的 ${verb}（${n.ts(jobTs)}）到达之前，就写入了 ${n.ts(ts)} 的 ${key}`,
  'ddl-order.row-late': (changefeed, key, ts, verb, table, jobTs) => (n) =>
    `Changefeed ${changefeed} 直到 ${table} 上更晚的 ${verb}（${n.ts(jobTs)}）之后，才写入 ${n.ts(ts)} 的 ${key}`,
  'ddl-once.again': (changefeed, verb, table, jobTs, server, rowTs) => (n) =>
    `Changefeed ${changefeed} 把 ${table} 上的 ${verb}（${n.ts(jobTs)}）再次发给 ${n.process(server)}，而下游数据已同步到 ${n.ts(rowTs)}`,
  'ddl-once.piled-up': (changefeed, verb, table, jobTs, server, copies) => (n) =>
    `Changefeed ${changefeed} 把 ${table} 上的 ${verb}（${n.ts(jobTs)}）在 ${n.process(server)} 的加索引任务之后排队了 ${copies} 次，每一次都会被执行`,
  'ddl-complete.lost': (changefeed, checkpoint, verb, table, jobTs) => (n) =>
    `Changefeed ${changefeed} 的 checkpoint 已是 ${n.ts(checkpoint)}，但 ${table} 上的 ${verb}（${n.ts(jobTs)}）从未到达下游`,
  'tables-covered.checkpoint': (changefeed, ts, table, id) => (n) =>
    `Changefeed ${changefeed} 的 checkpoint 已是 ${n.ts(ts)}，但没有 span 把 ${table}（表 ${id}）同步到该位置`,
  'tables-covered.unchosen': (changefeed, table, ts) => (n) =>
    `Changefeed ${changefeed} 发出了 ${table} 在 ${n.ts(ts)} 的变更，但过滤规则排除了这张表`,
  'tables-covered.redo': (changefeed, ts, table, id) => (n) =>
    `${changefeed} 的 redo log 声称已到 ${n.ts(ts)}，但没有 span 把 ${table}（表 ${id}）拉取到该位置`,
};
