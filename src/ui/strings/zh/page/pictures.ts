import type { pictures as english } from '../../en/pictures.ts';
import type { Said } from '../../said.ts';

export const pictures: Said<typeof english> = {
  pictures: {
    cluster: '各 store 及其副本',
    views: '各视图的数据延迟',
    clocks: {
      name: '按时间戳排列的时钟与版本',
      past: '历史版本',
      granted: '已分配',
      axis: '时间戳：毫秒 · 计数',
      unused: '未使用',
      leader: 'leader',
      jumped: '已前移',
      behind: (age) => `，落后 ${age}`,
      key: (key) => `键 ${key}`,
      stampedLater: '后写入，时间戳更大',
      stampedEarlier: '后写入，时间戳却更小',
      read: (key, value) => `读 ${key} → ${value}`,
    },
    sink: {
      name: (twice) => `sink 已写入的内容；${twice} 行重复`,
      kinds: { broker: 'Kafka', 'object-store': 'S3', 'sql-server': 'MySQL' },
      lag: (time) => [`延迟 ${time}`, time],
      partition: (number, isWide) => (isWide ? `分区 ${number}` : `P${number}`),
      rows: (rows) => `${rows} 行`,
      waiting: (rows) => `${rows} 行在等待`,
      twice: '重复发送',
      outOfOrder: '乱序',
      accounts: '账户',
      sum: '总额',
      offBy: (amount) => `相差 ${amount}`,
      legend: {
        broker: '方块：一条变更及其账户。竖条：watermark。',
        'object-store': '图标：数据文件。洋红条纹：重复的行。',
        'sql-server': '方块：一个事务。洋红：执行了两次。',
        several: '各下游已收到的内容及其延迟。',
      },
    },
    gate: {
      name: (states) => ['各表及其 DDL', ...states].join('；'),
      change: (table) => `变更表 ${table}`,
      gates: {
        closed: '等待',
        running: '执行中',
        open: '已完成',
        skipped: '被跳过',
        twice: '执行了两次',
        refused: '无法回退',
        replayed: '已重做',
      },
      running: (time) => `已执行 ${time}`,
      jobs: 'DDL job 表',
      lock: '一把锁阻塞所有表',
      lockHolds: 'DDL job 表中的一把锁阻塞了所有表',
      checkpoint: 'Checkpoint',
      now: '现在',
      ago: (seconds) => `${seconds} 秒前`,
      waiting: (rows) => `${rows} 条变更在等待`,
      early: (rows) => `${rows} 条提前发出`,
      lost: (rows) => `${rows} 条未能同步`,
      paused: '已暂停',
      index: (column) => `索引(${column})`,
      lacks: (part) => `缺 ${part}`,
      rowsOf: (rows, upstream) => `${rows} / ${upstream} 行`,
      failed: '已失败',
      leftOut: '已被过滤',
      noTable: '没有这张表',
      noDdl: '无 DDL',
    },
    spans: {
      name: '各 span 由哪个 capture 写入',
      target: '下游',
      holdings: {
        prepares: '准备中',
        writes: '写入',
        stops: '仍在写入',
        frozen: '已冻结',
        orphan: '无人写入',
      },
      idle: '空闲',
      waits: '等待',
      drained: '已排空',
      load: (rows) => [`${rows} 行/秒`, `${rows}/s`],
      fenced: (rows) => [`✕ Fenced：下游拒绝了 ${rows} 行过期数据`, `✕ ${rows} 行被拒绝`],
      twoWriters: '同时写入',
      move: (range) => `迁移 span（${range}）`,
      to: (capture) => `迁至 ${capture}`,
    },
    relay: {
      name: (paid, usd) => `${paid} 份跨区流量，每月 $${usd}`,
      direct: '全由 leader 发送',
      relayed: '在可用区内转发',
      against: (title, usd) => `${title}（否则为 $${usd}）`,
      roles: { leader: 'leader', relay: 'agent', follower: 'follower', learner: 'learner', empty: '无副本' },
      paid: (copies) => `${copies} 份跨区流量`,
      table: 'leader 的可用区表',
      zoneRow: (zone, stores, agent) =>
        `${zone}：store ${stores.join('、')}${agent === null ? '' : ` → agent ${agent}`}`,
      entries(first, last) {
        if (last < first) return '无';
        return first === last ? `日志 ${first}` : `日志 ${first} 至 ${last}`;
      },
      carries: (entries) => `携带：${entries}`,
      passOn: (store, entries) => `转给 store ${store}：${entries}`,
      fromLog: (store) => `取自 store ${store} 自己的日志`,
      reads: (store) => `store ${store} 正在等待磁盘`,
      aMonth: '每月',
      move: '把 leader 迁移到另一个 voter',
      to: (store) => `让 store ${store} 成为 leader`,
    },
    alerts: {
      name: '告警规则及其指标与阈值',
      reading: (value, condition) => `${value}，${condition} 时触发`,
      silent: '未触发',
      pending: (heldS, forS) => `已持续 ${heldS}/${forS} 秒`,
      firing: '告警中',
    },
    lists: {
      keys: (start, end) => {
        if (start === '') return end === '' ? '所有键' : `${end} 之前的键`;
        return end === '' ? `从 ${start} 起的键` : `键 ${start} 到 ${end}`;
      },
      ledBy: (store) => `leader：${store}`,
      noLeader: '没有 leader',
      saved: '已保存的进度',
    },
    copies: {
      capture: 'capture',
      upstream: '上游',
      keys: (keys) => `${keys} 个键`,
      compared: (equal, stale, missing, extra) =>
        [
          `${equal} 个一致`,
          stale > 0 && `${stale} 个较旧`,
          missing > 0 && `${missing} 个缺失`,
          extra > 0 && `${extra} 个多余`,
        ]
          .filter((part) => part !== false)
          .join('，'),
    },
  },
};
