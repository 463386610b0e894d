import type { DdlEvent } from '../../../../model/events/ddl.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const ddlLines: LogLinesFor<DdlEvent['kind']> = {
  'ddl.submitted': ({ version, sql }) => `第 ${version} 条 DDL 已提交执行：${sql}`,
  'ddl.done': ({ verb, table, ts }, n) => `${table} 上的 ${verb} 于 ${n.ts(ts)} 在上游完成`,
  'ddl.followed': ({ changefeed, filter }) =>
    `Changefeed ${changefeed} 同步各表的 DDL${filter === undefined ? '' : `：${filter.join(', ')}`}`,
  'ddl.pulled': ({ changefeed, verb, table, ts, global }, n) =>
    `Changefeed ${changefeed}：${table} 上的 ${verb} 使${global ? '所有表' : '该表'}暂停在 ${n.ts(ts)}`,
  'ddl.sent': ({ changefeed, process, verb, table }, n) =>
    `Changefeed ${changefeed}：checkpoint 已到达 ${table} 上的 ${verb}，${n.process(process)} 将其发往下游`,
  'ddl.postponed': ({ changefeed, process, verb, table }, n) =>
    `Changefeed ${changefeed}：TiDB 正在为 ${table} 建索引，${n.process(process)} 暂不发送该表的 ${verb}`,
  'ddl.queued': ({ process, verb, table }, n) =>
    `${n.process(process)} 把 ${table} 上的 ${verb} 排在加索引之后`,
  'ddl.failed': ({ changefeed, verb, table, error }) =>
    `Changefeed ${changefeed} 将再次发送 ${table} 上的 ${verb}：${error}`,
  'ddl.applied': ({ changefeed, process, verb, table, error }, n) =>
    error === null
      ? `${n.process(process)} 已收到 ${changefeed} 发来的 ${table} 上的 ${verb}`
      : `${n.process(process)} 对 ${table} 上的 ${verb} 返回 ${error}，${changefeed} 视之为成功`,
  'ddl.finished': ({ changefeed, verb, table, waited }) =>
    `Changefeed ${changefeed} ${waited ? '已处理完' : '不再等待'} ${table} 上的 ${verb}`,
};
