import type { Strings } from '../../index.ts';

export const rules: Strings['rules'] = {
  areas: {
    raft: 'Raft 与 Region',
    timestamps: '时间戳',
    txn: '事务',
    capture: '变更捕获',
    schemas: '表结构',
    recovery: '容灾',
    streaming: '物化视图',
  },
  area: '领域',
  search: (count) => `搜索 ${count} 条规则`,
  breakIt: '看反例',
  replicationArea: '复制',
  compareOne: '如果……？',
  actions: (id) => `${id} 的更多操作`,
  intro: '协议的安全规则。关闭一条规则后会重新运行，对应的检查应能发现由此造成的问题。',
  on: '开',
  off: '关',
  guards: '对应检查',
  filter: '查找规则',
  none: '没有匹配的规则。',
  replication: {
    name: '发往其他可用区的写入',
    modes: {
      leader: '由 leader 直接发给每个副本，即 TiKV 的现行做法。',
      broadcast: '每个可用区只发一份，由收到的副本在区内转发。',
      ranges: '每个可用区只发一份，只转发给日志匹配的副本。',
      forward: '每个可用区只发一份，落后的副本由同区副本补齐。',
      pull: '每个可用区只发一份，同区的其他副本主动拉取。',
    },
    saved: (percent) =>
      percent === 0
        ? '此场景的跨区流量减少 0%：没有可用区会重复收到同一次写入。'
        : `此场景的跨区流量约减少 ${percent}%。`,
  },
};

export const fidelity: Strings['fidelity'] = {
  title: '模拟范围：已模拟、有简化、未包含',
  about: '关于 Raftide',
  is: 'Raftide 是 TiKV 与 TiCDC 的确定性模拟器，涵盖跨可用区的 Raft、时间戳、事务、变更同步和容灾。你可以观察协议、关闭规则，再把整个过程作为链接发给别人。',
  isNot:
    '它是在浏览器中运行的模型，不含真实系统的代码。页面上的时间和大小都按假设的开销模拟得出，适合相互对比，不能用于容量规划。',
  modelled: '已模拟',
  simplified: '有简化',
  ignored: '未包含',
  open: '模拟了什么，没有模拟什么',
};

export const glossary: Strings['glossary'] = {
  title: '术语表',
  intro: '本页所用的术语及其出处。',
  search: '查找术语',
  found: (count) => `${count} 个术语`,
  none: '没有匹配的术语。',
  all: '全部术语',
  areas: {
    raft: 'Raft',
    region: 'store 与 Region',
    time: '时间戳',
    write: '写入与事务',
    cdc: 'TiKV 中的变更捕获',
    ticdc: 'capture 与下游集群',
    run: '运行与检查',
  },
};

export const help: Strings['help'] = {
  title: '图例与快捷键',
  legend: '图例',
  letterKeys: '将字母、数字和符号用作快捷键',
};
