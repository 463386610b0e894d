import type { pictures as english } from '../../en/pictures.ts';
import type { Said } from '../../said.ts';

export const pictures: Said<typeof english> = {
  pictures: {
    cluster: '各 store 及其副本',
    views: '各视图的数据年龄',
    script: '脚本：把一个步骤拖到别的时刻',
    when: (command) => `时刻：${command}`,
    clocks: {
      name: '按时间戳排列的时钟与版本',
      past: '这个键的过去',
      granted: '已分配',
      unused: '未使用',
      leader: 'leader',
      jumped: '向前跳',
      behind: (age) => `，落后 ${age}`,
      key: (key) => `键 ${key}`,
      stampedLater: '写得更晚，时间戳也更晚',
      stampedEarlier: '写得更晚，时间戳却更早',
      read: (key, value) => `读 ${key} → ${value}`,
    },
    sink: {
      name: (twice) => `sink 已写入的内容；${twice} 行到达了两次`,
      kinds: { broker: 'Kafka', 'object-store': 'S3', 'sql-server': 'SQL' },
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
        'object-store': '纸页：数据文件。洋红条纹：重复的行。',
        'sql-server': '方块：一个事务。洋红：执行了两次。',
        several: '各目标已收到的内容及其延迟。',
      },
    },
    spans: {
      name: '哪个 capture 写哪个 span',
      target: '目标',
      holdings: {
        prepares: '准备中',
        writes: '写入',
        stops: '仍在写入',
        frozen: '已冻结',
        orphan: '无人写入',
      },
      twoWriters: '两个写入者',
      move: (range) => `移动 span（${range}）`,
      to: (capture) => `移到 ${capture}`,
    },
    relay: {
      name: (paid, usd) => `${paid} 份计费拷贝，每月 $${usd}`,
      direct: 'leader 发送每一份',
      relayed: '在可用区内转发',
      against: (title, usd) => `${title}（否则为 $${usd}）`,
      roles: { leader: 'leader', relay: '转发者', follower: 'follower', learner: 'learner', empty: '无副本' },
      paid: (copies) => `${copies} 份计费拷贝`,
      aMonth: '每月',
      move: '把 leader 移到另一个 voter',
      to: (store) => `让 store ${store} 成为 leader`,
    },
    alerts: {
      name: '告警规则及其指标与阈值',
      reading: (value, condition) => `${value}，${condition} 时触发`,
      silent: '未触发',
      pending: (heldS, forS) => `已持续 ${heldS}/${forS} 秒`,
      firing: '告警中',
    },
    copies: {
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
