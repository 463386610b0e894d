import type { explain as english } from '../../en/explain.ts';
import type { Said } from '../../said.ts';

export const explain: Said<typeof english> = {
  rules: {
    areas: {
      raft: 'Raft 与 Region',
      timestamps: '时间戳',
      txn: '事务',
      capture: '变更捕获',
      schemas: '表结构',
      recovery: '灾备',
      streaming: '物化视图',
    },
    area: '领域',
    search: (rules) => `搜索 ${rules} 条规则`,
    breakIt: '破坏它',
    replicationArea: '复制',
    compareOne: '对比',
    actions: (id) => `${id} 的更多操作`,
    intro: '协议的安全规则。关掉一条，运行会在没有它的情况下重新开始：写在旁边的检查应当发现损害。',
    on: '开',
    off: '关',
    guards: '由其守护',
    filter: '查找规则',
    none: '没有匹配的规则。',
    replication: {
      name: '发往其他可用区的写入',
      modes: {
        leader: 'leader 自己发给每个副本，TiKV 就是这样。',
        broadcast: '每个可用区一份，收到的副本再转发。',
        ranges: '每个可用区一份，只在接得上时转发。',
        forward: '每个可用区一份，离开过的副本由邻居补齐。',
        pull: '每个可用区一份，那里的其他副本自己去要。',
      },
      saved: (percent) =>
        percent === 0
          ? '这里可用区之间减少 0 %：没有哪个可用区会收到两次写入。'
          : `这里可用区之间约减少 ${percent} %。`,
    },
  },
  fidelity: {
    title: '模拟了什么、简化了什么、没有什么',
    about: '关于 Raftide',
    is: 'Raftide 是 TiKV 与 TiCDC 的确定性模拟器，涵盖跨可用区的 Raft、时间戳、事务、变更同步和容灾。你可以观察协议、破坏它，再把整个过程作为链接发给别人。',
    isNot:
      '它是在浏览器中运行的模型，不含真实系统的代码。页面上的时间和大小都按假设的开销模拟得出，适合相互对比，不能用于容量规划。',
    modelled: '已模拟',
    simplified: '有简化',
    ignored: '未包含',
    open: '模拟了什么，没有模拟什么',
  },
  glossary: {
    title: '术语表',
    intro: '本页所用的术语，以及它们的出处。',
    search: '查找术语',
    found: (count) => `${count} 个术语`,
    none: '没有术语包含这些词。',
    all: '全部术语',
    areas: {
      raft: 'Raft',
      region: 'store 与 Region',
      time: '时间戳',
      write: '写与事务',
      cdc: 'TiKV 中的变更捕获',
      ticdc: 'capture 与下游集群',
      run: '运行与检查',
    },
  },
  help: {
    title: '图与按键',
    legend: '怎样读这幅图',
  },
};
