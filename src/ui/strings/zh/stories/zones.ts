import type { StoryTranslations } from './words.ts';

export const ZONE_STORIES_ZH = {
  'fr-three-az-learners': {
    english: 'a903973f',
    title: 'Follower Replication：每个可用区只发一份',
    shows:
      '每个可用区有一个 voter 和一个 TiFlash learner。通常 leader 要向其他可用区的 4 个副本分别发送日志，这些流量都要计费。这里每个可用区只发一份，由当地的 voter（即 agent）转发。跨区流量减半，learner 的延迟增加不到 1 毫秒。',
    beats: {
      start: 'store 1、2、3 上是 voter，store 4、5、6 上是 TiFlash learner。',
      relayed:
        'leader 向其他每个可用区只发一份日志，由当地的 voter（agent）转发给 learner，各副本直接向 leader 确认。',
      agent: 'learner 不能担任 agent。试试同区的 voter 宕机后会怎样。',
    },
  },
  'fr-2-2-1': {
    english: 'ccb0d94',
    title: '三可用区五副本',
    shows:
      '可用区 1、2 各有 2 个 voter，可用区 3 有 1 个。leader 在可用区 1 时，跨区发送从 3 份减为 2 份；同区 2 个副本加上最快的远端副本即构成多数派，提交延迟不变。leader 在可用区 3 时，则从 4 份减为 2 份。',
    beats: {
      start: '5 个副本按 2 + 2 + 1 分布，leader 在 store 1 上。',
      relayed: '有 2 个副本的远端可用区由其中一个转发，只有 1 个副本的则由 leader 直接发送。',
      moved: 'leader 已迁到可用区 3，因此另外两个可用区各有一个 agent。',
    },
  },
  'fr-agent-crash': {
    english: '9d40215b',
    title: 'agent 宕机',
    shows:
      '负责向 store 4 转发的 store 3 宕机，未转发的日志丢失，leader 却以为还在途中。store 4 拒绝下一次追加后，leader 在两个往返内补齐缺口，并改为直接发送。已确认的写入不会丢失。',
    beats: {
      start: 'store 3 接收发往可用区 2 的日志，并转发给 store 4。',
      crashed: 'store 3 宕机，未转发的日志随之丢失。leader 立即发现连接断开，改为直接发给 store 4。',
      back: 'store 3 恢复。追上进度后，该可用区又只需一份日志。',
    },
  },
  'fr-agent-partition': {
    english: '4fe984ea',
    title: 'agent 被网络隔离',
    shows:
      'leader 与 store 3 之间的链路静默丢包。leader 仍让 store 3 转发，正常的 store 4 因此收不到日志，只能靠每次心跳补齐，直到 leader 放弃 store 3。这是提案中的设计；设置 config.replication.afterMiss=direct 后，首次出现缺口就改为直接发送。',
    beats: {
      start: 'store 3 接收发往可用区 2 的日志，并转发给 store 4。',
      cut: 'store 1 与 3 之间的链路断开。store 4 与 leader 连接正常，但日志要经 store 3 转发，每次都要等心跳才能补齐。',
      healed: '链路恢复。等 store 3 追上进度，该可用区又只需一份数据。',
    },
  },
  'fr-async-fetch': {
    english: 'a0d89b46',
    title: 'agent 从磁盘读取日志',
    shows:
      'store 5 宕机 2 秒，落后数百条日志。leader 让同区的 store 2 补发，而这些日志需要先从磁盘读出。TiKV 会丢弃非 leader 副本的这类读取结果。设置 config.replication.logReads=dropped 后补发不会成功，下次心跳时 leader 只能全部跨区重发。',
    beats: {
      start: 'store 2 把日志转发给同区 store 5 上的 learner。',
      away: 'store 5 宕机，日志持续增长。',
      back: 'store 5 恢复，从同区副本获取缺失的日志，无需再次跨区传输。',
    },
  },
  'fr-zone-change': {
    english: 'ce730f5b',
    title: '副本迁移与 label 配置错误',
    shows:
      '副本从可用区 2 迁到可用区 3，agent 随之调整。随后 store 6 被误标为与 leader 同区，各 store 从 PD 更新 label 后，leader 改为直接向其发送。由谁转发取决于 label，流量费用却取决于机器的实际位置。',
    beats: {
      start: '可用区 1、2 各有 2 个副本，可用区 3 有 1 个。store 6 是空节点。',
      moved: 'PD 迁移了一个副本。有 2 个副本的远端可用区使用 agent，只有 1 个的由 leader 直接发送。',
      labelled:
        'store 6 被标为可用区 1，各 store 在 1 秒内得知。该区的 leader 将其视为同区节点而直接发送，实际却是跨区流量。',
    },
  },
  'fr-vs-leader': {
    english: '78798f7a',
    title: '区内转发让跨区流量减半',
    shows:
      '3 个 voter 和 3 个 learner 承受稳定负载，对比是否开启 Follower Replication（config.replication.mode）。写入延迟不变，跨区流量减半，代价是远端 learner 多一跳区内延迟。',
    beats: {
      start: '每个可用区有一个 voter 和一个 learner。跨可用区的流量按量计费。',
      links: 'leader 向其他每个可用区只发一份日志，由当地的 follower 转发。没有 agent 时要发两份。',
      end: '吞吐和延迟不变，跨区流量约减少一半。',
    },
  },
  'fr-late-read': {
    english: '8dd753dd',
    title: '为已退位的 leader 转发',
    shows:
      'store 5 恢复后，leader（store 1）让 store 2 补发日志，读盘需要 4 秒。期间 store 1 宕机、store 3 当选，该请求随之作废（R-RELAY-TERM）。若仍然发送，store 5 会跟随旧 leader，可能覆盖新 leader 依赖的日志。',
    beats: {
      start: 'store 2 把日志转发给同区 store 5 上的 learner。',
      away: 'store 5 宕机，错过了随后的写入。',
      back: 'store 5 恢复。leader 让 store 2 补发日志，store 2 开始读盘。',
      dead: 'store 1 宕机，store 2 仍在读取要代发的日志。',
      read: '4 秒后读取完成，但 leader 已经更换，store 2 不再发送。',
    },
  },
  'fr-trouble': {
    english: 'b687035e',
    title: '演练场：Follower Replication',
    shows:
      '3 个可用区共 5 个 voter 和 1 个 learner。日志保留得很少，宕机过的副本需要从同区获取快照。用 sweep --nemesis 运行时，agent 会宕机、被隔离或被标错 label，最终所有副本的日志和数据必须一致。',
    beats: {
      start: 'store 3、4、6 位于可用区 2，由其中一个接收并转发日志。可以注入故障试试。',
      short: '日志保留得很少，副本宕机几秒就需要快照。',
      over: '负载结束。故障全部恢复后，同一 Region 各副本的日志和数据将达到一致。',
    },
  },
  'fr-own-ack': {
    english: '96e5c152',
    title: 'agent 不得代替其他副本确认',
    shows:
      'store 3 负责向 store 4 转发，但两者断连，其他 follower 也不可达。副本只能为自己确认（R-RELAY-OWN-ACK）。若 store 3 代为确认，leader 会误以为达到多数派，下一任 leader 就会缺少已确认的写入。',
    beats: {
      start: '共 5 个副本，store 3 向 store 4 转发日志。',
      cut: '从现在起，store 1 的日志只能到达 store 3。',
      dark: 'store 1 和 3 断电。新值只在 2 个副本上，从未返回成功。',
      asked: '其余 3 个副本构成多数派，所有已确认的写入都必须还在。',
    },
  },
} satisfies StoryTranslations;
