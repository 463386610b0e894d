import { PATH_CAPTIONS } from '../../../../scenario/library/paths.ts';

/** The captions that the designs' paths add to their stories, by their English. */
export const PATH_CAPTIONS_ZH: ReadonlyMap<string, string> = new Map([
  [PATH_CAPTIONS.inherited, 'Region 3 继承了 max ts。store 2 成为它的 leader，并把时钟推到 max ts 之后。'],
  [PATH_CAPTIONS.early, '行离开得太早。有些转账 MySQL 只收到一半，总额因此出错。'],
  [PATH_CAPTIONS.held, '下一个 syncpoint 在 4 s。之后的变更会先被拦住。'],
  [PATH_CAPTIONS.pair, '之前的变更都已到达，这对时间戳已写入。没有任何变更越过 syncpoint。'],
  [PATH_CAPTIONS.halves, '没有任何变更越过 syncpoint。随后 capture B 断连，转账只到达一半。'],
  [PATH_CAPTIONS.reads, '工具在 TSO 映射中查到 syncpoint，再读取下游此后提交的变更。'],
  [PATH_CAPTIONS.back, 'Undo 从最新的提交开始逐个撤销，直到 syncpoint。'],
  [PATH_CAPTIONS.undone, '总额恢复正确。代价是丢掉 syncpoint 之后的所有事务。'],
]);
