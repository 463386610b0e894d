import { PATH_CAPTIONS } from '../../../../scenario/library/paths.ts';

/** The captions that the designs' paths add to their stories, by their English. */
export const PATH_CAPTIONS_ZH: ReadonlyMap<string, string> = new Map([
  [PATH_CAPTIONS.inherited, 'Region 3 继承了 max ts。store 2 成为 leader，把时钟推进到 max ts 之后。'],
  [PATH_CAPTIONS.early, '变更过早输出。部分转账只有一半写入 MySQL，总额因此出错。'],
  [PATH_CAPTIONS.held, '下一个 syncpoint 在 4 s，此后的变更会暂缓发送。'],
  [PATH_CAPTIONS.pair, '此前的变更均已同步，上下游的时间戳已记录。没有变更越过 syncpoint。'],
  [PATH_CAPTIONS.halves, '没有变更越过 syncpoint。随后 capture B 断连，转账只同步了一半。'],
  [PATH_CAPTIONS.reads, '恢复工具从 TSO 映射查到 syncpoint，再读取下游此后提交的变更。'],
  [PATH_CAPTIONS.back, 'Undo 从最新的事务开始逐个回滚，直到 syncpoint。'],
  [PATH_CAPTIONS.undone, '总额恢复正确，代价是丢失 syncpoint 之后的所有事务。'],
]);
