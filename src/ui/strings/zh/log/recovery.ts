import type { RecoveryEvent } from '../../../../model/events/recovery.ts';
import type { RecoveryPhase } from '../../../../model/recovery.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

const PHASES: Readonly<Record<RecoveryPhase, (count: number) => string>> = {
  'read-changes': () => '读取此后写到下游的内容',
  'write-back': (rows) => `写回 ${rows} 行`,
  'read-log': (files) => `读取 redo log 的 ${files} 个文件`,
  'apply-log': (rows) => `写入 ${rows} 行`,
  'lock-regions': () => '禁止每个 Region 的读写',
  rewrite: (regions) => `让 store 重写 ${regions} 个 Region`,
  'stop-writes': () => '让应用停止写入',
  drain: () => '等待 checkpoint 越过最后一次写入',
  reverse: () => '删除 changefeed，以便建立反向同步',
  'restore-files': (files) => `恢复 ${files} 个文件`,
  'first-commit': () => '把应用切换到下游集群',
};

export const recoveryLines: LogLinesFor<RecoveryEvent['kind']> = {
  'syncpoint.written': ({ changefeed, primaryTs, secondaryTs }, n) =>
    `Changefeed ${changefeed}：下游在 ${n.ts(secondaryTs)} 与上游在 ${n.ts(primaryTs)} 一致，这对时间戳已记录到下游`,
  'syncpoint.repeated': ({ changefeed, primaryTs, ignoredTs }, n) =>
    `Changefeed ${changefeed}：${n.ts(primaryTs)} 的 syncpoint 已有记录，${n.ts(ignoredTs)} 被忽略`,
  'redo.durable': ({ changefeed, checkpoint, resolved }, n) =>
    `Changefeed ${changefeed}：redo log 已写到 ${n.ts(resolved)}，${n.ts(checkpoint)} 之后的内容仍需保留`,
  'redo.meta-read': ({ checkpoint, resolved }) =>
    `redo log 记录了 checkpoint-ts:${checkpoint}, resolved-ts:${resolved}`,
  'recovery.began': ({ process, way, claimedTs }, n) =>
    `${n.process(process)} 开始把下游集群恢复到上游在 ${n.ts(claimedTs)} 的状态（${way}）`,
  'recovery.phase': ({ process, phase, keys }, n) => `${n.process(process)} ${PHASES[phase](keys)}`,
  'recovery.refused': ({ process, reason }, n) => `${n.process(process)} 拒绝执行，未改动数据：${reason}`,
  'recovery.failed': ({ process, reason }, n) => `${n.process(process)} 失败：${reason}`,
  'recovery.ended': ({ process, claimedTs }, n) =>
    `${n.process(process)} 完成：下游集群与上游在 ${n.ts(claimedTs)} 的状态一致`,
  'recovery.reversed': ({ changefeed }) => `Changefeed ${changefeed} 将把变更从下游集群同步回原上游`,
  'recovery.served': ({ client }, n) => `${n.process(client)} 在下游集群提交了一个事务：服务已恢复`,
  'backup.began': ({ process, storage, backupTs }, n) =>
    `${n.process(process)} 把 RawKV 数据备份到 ${storage}，backup ts 为 ${n.ts(backupTs)}`,
  'backup.ended': ({ process, backupTs, files, keys, bytes }, n) =>
    `${n.process(process)} 完成备份：[backup-total-regions=${files}] [backup-ts=${backupTs}] [total-kv=${keys}] [total-kv-size=${bytes}B]`,
  'backup.restored': ({ process, backupTs, keys }, n) =>
    `${n.process(process)} 从 ${n.ts(backupTs)} 的备份恢复了 ${keys} 个 key`,
};
