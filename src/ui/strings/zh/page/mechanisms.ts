import type { Strings } from '../../index.ts';
import { formatCount } from '../../../../model/words/amounts.ts';

const rows = (count: number) => `${formatCount(count)} 行`;

export const paths: Strings['paths'] = {
  title: '工作原理',
  of: (design) => `${design}：工作原理`,
  nextStep: (name) => `下一步：${name}`,
  claims: '论断',
  toClaims: '哪些论断成立？',
  steps: {
    basics: { 1: '写入', 2: '断电', 3: '选举', 4: '投票', 5: '分裂', 6: '合并' },
    'rawkv-cdc': { 1: '问题', 2: 'Max ts', 3: '反例', 4: '验证', 5: '结果' },
    ticdc: { 1: '问题', 2: 'Sorter', 3: '反例', 4: 'Sink', 5: '结果', 6: '重放' },
    undo: { 1: '问题', 2: 'TSO 映射', 3: 'Undo', 4: '反例', 5: '结果' },
    'partial-checkpoints': { 1: '问题', 2: 'Epoch', 3: '反例', 4: '故障', 5: '结果' },
    'follower-replication': { 1: '问题', 2: 'Agent', 3: '故障', 4: '反例', 5: '结果' },
  },
};

export const lesson: Strings['lesson'] = {
  screen: '讲解',
  go: '继续',
  again: '重新开始',
  back: '上一步',
  everything: '显示完整界面',
  backTo: '返回讲解',
  restored: '已恢复本课原来的运行，你的修改不在其中。',
  missed: (captions) =>
    `以下字幕绑定的事件没有发生，本课已将其略过：“${captions.join('”、“')}”。字幕仍保留在“脚本”中，可以重新绑定。`,
  leave: '返回你的运行',
  openPage: '打开完整页面',
  yourTurn: '轮到你了',
  upstreamLost: '上游已丢失',
  replica: (region, store) => `${store} 上的 Region ${region}`,
  stops: '讲解进度',
  stop: (number, count) => `第 ${number} 步，共 ${count} 步`,
};

export const sorter: Strings['sorter'] = {
  name: 'Sorter',
  open: '查看 sorter',
  title: '该 span 的 sorter',
  inside: (capture) => `位于 ${capture}`,
  nobody: '没有运行中的 capture 负责这个 span',
  described: (depth, watermark) => `该 span 的 sorter 中有 ${rows(depth)}，水位在 ${watermark}。`,
  wait: () => '行在等待',
  rows,
  newer: (count) => `另有 ${formatCount(count)} 个`,
  newerUp: '较新 ↑',
  watermark: '水位',
  complete: '以下已到齐',
  resolved: (ts) => `resolved ${ts}`,
  lowest: (ts) => `resolved ${ts}，最小`,
  scanning: '增量扫描中',
  states: { waiting: '', coming: '在途', early: '提前输出' },
  sentAsSql: '发出的 SQL',
  sent: '已发出',
  sum: '总额为',
  missing: (key) => `缺少 ${key}`,
  more: (count) => `+ ${rows(count)}`,
  held: (count, why) => `水位下有 ${rows(count)}无法发出：${why}`,
};

export const histories: Strings['histories'] = {
  described: (torn, missing) =>
    `syncpoint 之后两个集群的提交：下游有 ${torn} 个事务不完整，缺少 ${missing} 个。`,
  lost: '上游已丢失',
  upstream: '上游',
  txns: '事务，每格一行',
  downstream: '下游',
  sums: '每次提交后的总额',
  sizes: '每次提交的行数',
  map: 'TSO 映射',
  syncpoint: 'Syncpoint',
  none: '还没有 syncpoint',
  equal: '此处数据一致',
  due: '下一个',
  dueSyncpoint: '下一个 syncpoint',
  cross: (count) => `${rows(count)}越过分界线`,
  counts: { whole: '完整', torn: '不完整', missing: '缺失', coming: '未到达' },
  now: '当前',
  undone: '已撤销',
  sum: '下游总额',
  shouldBe: (sum) => `应为 ${sum}`,
  isRight: '与上游一致',
  rows,
  ways: {
    reverse: ['Undo', '从最新的提交开始，', '依次写回旧值'],
    collapse: ['Undo', '一次写回', '每一行最早的旧值'],
    flashback: ['Flashback', '让 syncpoint 时的版本', '重新成为最新版本'],
    redo: ['Redo', '补上 redo log 中', '记录的提交'],
  },
  reads: '正在读取 syncpoint 之后的变更 …',
  awaitsLock: '正在等待 changefeed 提交到一半时留下的锁。锁过期后才会被清理。',
  waits: '恢复尚未开始。',
  card: (number) => `Undo ${number}`,
  states: { next: '待执行', running: '执行中', done: '✓ 完成' },
};

export const epochs: Strings['epochs'] = {
  name: 'Epoch',
  query: '查询',
  states: {
    committed: '已提交',
    logged: '已提交，留在日志中',
    ready: '已完成，未提交',
    waits: 'barrier 排队中',
    none: '',
  },
};

export const maxTs: Strings['maxTs'] = {
  tag: (ts) => `max ts ${ts}`,
  none: '没有 max ts',
  plusOne: 'max ts + 1',
  jumped: (age) => `向前跳了 ${age}`,
  from: { log: '来自日志', snapshot: '来自快照', split: '分裂时继承', merge: '合并时取得' },
  holding: (holding, keys) => `${formatCount(keys)} 个中 ${formatCount(holding)} 个为 v + 1`,
};
