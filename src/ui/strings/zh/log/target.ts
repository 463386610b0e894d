import type { TargetEvent } from '../../../../model/events/target.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const targetLines: LogLinesFor<TargetEvent['kind']> = {
  'queue.appended': ({ process, topic, partition, offset, messages, keys }, n) =>
    `${n.process(process)} 向 ${topic} 的分区 ${partition} 从 offset ${offset} 起追加 ${messages} 条消息，含 ${keys.length} 个变更`,
  'queue.watermark': ({ changefeed, topic, partition, ts }, n) =>
    `Changefeed ${changefeed}：分区 ${partition} 中的 watermark 表示 ${n.ts(ts)} 之前的变更都已在 ${topic} 中`,
  'sql.committed': ({ process, changefeed, statements, keys }, n) =>
    `${n.process(process)} 提交了 ${changefeed} 的 ${statements} 条语句，含 ${keys.length} 个变更`,
  'target.refused': ({ process, changefeed, write, error }, n) =>
    `${n.process(process)} 拒绝了 ${changefeed} 的${{ rows: '行', 'schema-changes': ' DDL', metadata: '元数据' }[write]}：${error}`,
  'storage.deleted': ({ process, path }, n) => `${n.process(process)} 删除 ${path}`,
  'storage.put': ({ process, path, bytes, keys }, n) =>
    `${n.process(process)} 保存了 ${path}：${bytes} 字节${keys.length === 0 ? '' : `，${keys.length} 个变更`}`,
};
