import type { Strings } from '../../index.ts';

export const compare: Strings['compare'] = {
  intro:
    '运行两次：一次保持原样，一次按你的选择修改。随机种子相同时，请求序列也相同。只有重复运行时能复现的差异才算数。',
  sides: { a: '这次运行', b: '变体' },
  openVariant: '打开变体',
  what: '变体的改动',
  kinds: {
    off: '关闭一条规则',
    on: '开启已关闭的规则',
    generation: '换一种时间戳方案',
    replication: '跨可用区复制方式',
    seed: '换一个随机种子',
    set: '修改参数',
  },
  rule: '规则',
  generation: { hlc: '混合时钟（最初的提案）', 'batch-tso': '从 PD 批量获取（实际采用）' },
  replication: {
    broadcast: (percent) =>
      percent === 0
        ? '每个可用区一份：此场景没有重复发送，无法节省流量'
        : `每个可用区一份：跨区流量约减少 ${percent}%`,
    leader: 'leader 直接发给每个副本（TiKV 的现行做法）',
  },
  example: {
    off: (rule) => `关闭 ${rule} 会出什么问题？`,
    on: (rule) => `开启 ${rule} 会有什么变化？`,
    fairLocking: (isOn) => `${isOn ? '开启' : '关闭'}公平锁会有什么变化？`,
    slowDisks: (ms) => `如果每块磁盘都慢 ${ms} ms 会怎样？`,
  },
  value: { seed: '随机种子', set: '设置' },
  add: '添加',
  remove: (words) => `移除 ${words}`,
  changes: {
    off: (value) => `关闭 ${value}`,
    on: (value) => `开启 ${value}`,
    set: (value) => value,
    do: (value) => value,
  },
  afterEnd: (until, end) => `${until} 晚于运行的结束时刻 ${end}。`,
  until: '直到',
  nothing: '选择变体的改动，或运行一个示例：',
  working: (percent) => `正在运行两组：${percent}%`,
  violates: (ids) => `违反 ${ids}`,
  firstAt: (at, words) => `最早在 ${at}：${words}`,
};
