import type { TranslationsFor } from '../../../../model/words/statement.ts';
import type { RecoveryToolSentences } from '../../../../model/words/tools.ts';

export const toolsZh: TranslationsFor<RecoveryToolSentences> = {
  'tool.no-syncpoint': '下游尚未写入任何 syncpoint',
  'tool.not-a-syncpoint': (tso, newest) =>
    `应为最近某个 syncpoint 的 secondary_ts，例如 ${newest}，实际为 ${tso}`,
  'tool.future': '不能 flashback 到未来的时间',
  'tool.collected': (wanted, safePoint) => (n) =>
    `${n.ts(wanted)} 的快照早于 GC safe point ${n.ts(safePoint)}`,
  'tool.no-inverse': (verb, table, ts, primaryTs) => (n) =>
    `${n.ts(primaryTs)} 的 syncpoint 之后执行过 ${table} 上的 ${verb}（${n.ts(ts)}），而 DDL 不产生可反向执行的行变更`,
  'tool.job-under-way': (verb, table, tso) => (n) =>
    `${n.ts(tso)} 有 DDL job 正在进行，不能 flashback：写入该 syncpoint 时，${table} 上的 ${verb} 正在执行`,
  'tool.drill-ddl': (ts) => (n) =>
    `日志中有 ${n.ts(ts)} 的 DDL，执行之后 changefeed 就无法写入更早的行：请等 checkpoint 越过该 DDL 后再演练`,
  'tool.sql-error': (error) => `数据库返回错误 ${error}`,
  'tool.no-redo-log': (storage) => `ErrRedoMetaFileNotFound：${storage} 中没有 redo log 的 meta 文件`,
  'tool.no-store': '对象存储没有响应',
  'tool.store-error': (error) => `对象存储返回 ${error}`,
  'tool.no-database': (server) => (n) => `${n.process(server)} 没有响应`,
  'tool.duplicate-entry': (key) => `ErrMySQLTxnError：Error 1062：${key} 主键重复`,
  'tool.backup-exists': (storage) => `${storage} 中已有 backupmeta：请换一个目录`,
  'tool.backup-locked': (storage) => `${storage} 中已有 backup.lock 与 sst 文件：请换一个目录`,
  'tool.no-backupmeta': (storage) => `无法加载 backupmeta：${storage} 中没有已完成的备份`,
  'tool.not-backed-up': '备份没有覆盖要恢复的范围',
  'tool.flush': (reason) => `无法刷新缓存的时间戳：${reason}`,
  'tool.checksum': (inFiles, inCluster) => `校验和不符：文件为 ${inFiles}，集群为 ${inCluster}`,
};
