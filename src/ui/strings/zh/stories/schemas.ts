import type { SomeStories } from './words.ts';

export const SCHEMAS = {
  'ddl-every-kind': {
    title: '各种 schema 变更',
    shows:
      '行不断被插入、更新和删除，同时列、索引和表来来去去。每个变更都让它的表停在 barrier 上，MySQL 在与上游相同的两行之间执行它。',
    beats: {
      start: '钱在账户之间转移，流水表的行有增有删。每张表各是一个 span。',
      column: '添加了一列。流水表更晚的行要等 MySQL 有了这一列；账户表照常流动。',
      create: 'CREATE TABLE 挡住所有表。之后 owner 把新表交给一个 capture。',
      truncate: 'TRUNCATE 不删除任何行。流水表得到新的表 id，因而有了新的 span。',
      drained: 'MySQL 的表、列和行都与上游相同。点击 mysql-1 阅读语句。',
    },
  },
  'ddl-index-stops-checkpoint': {
    title: '一个索引让 checkpoint 停住',
    shows:
      'MySQL 为流水表建索引需要 14 秒。流水表的行一直在等，checkpoint 也一样，而账户表照常流动。如果下游是 TiDB，changefeed 只等 10 秒，然后不等索引建完就继续。',
    beats: {
      start: '两张表流入 MySQL：账户表和一张 140 万行的流水表。',
      index: 'checkpoint 到达了 ADD INDEX，MySQL 开始建索引。流水表更晚的行都在等待。',
      flows: '账户表的行仍然即时到达。但 checkpoint 停在索引处，延迟不断增长。',
      second: '流水表的第二个变更排在第一个之后。这张表的 barrier 仍在较早的那个上。',
      built: '索引建好了。积压的行随即发出，直到下一个 barrier。',
      drained: 'checkpoint 追上来了。什么也没丢，但在那 14 秒里，故障切换都要从索引处重来。',
    },
  },
  'ddl-behind-index': {
    title: '在索引后面等待',
    shows:
      'TiDB 建一个索引需要 26 秒，changefeed 等 10 秒后就继续。这张表的下一个变更要等索引建完。如果立即发送，它会在 TiDB 的队列里超时，每重试一次就再排一次队。',
    beats: {
      start: '两张表流入 TiDB：账户表和一张 260 万行的流水表。',
      index: 'TiDB 开始为流水表建索引，checkpoint 在等待。',
      alone: '10 秒后 changefeed 继续前进。TiDB 已保存这个 job，即使重启也会把它做完。',
      waits: 'TRUNCATE 会排在索引后面。owner 暂不发送它，每 5 秒问一次 TiDB 索引是否建完。',
      sent: '索引建好了。owner 这时才发送 TRUNCATE。',
      drained: 'TiDB 只执行了一次 TRUNCATE。changefeed 落后过，但从未出错。',
    },
  },
  'ddl-by-name': {
    title: '一张表被改名进入过滤规则',
    shows:
      'changefeed 按名字选表：bank 中除草稿表之外的所有表。流水表被 TRUNCATE 后它照样跟随。随后草稿表得到一个过滤规则接受的名字，changefeed 因而失败，因为 MySQL 从未听说过这张表。',
    beats: {
      start: '过滤规则是 bank.*, !bank.drafts。账户表和流水表有 span，草稿表没有。',
      truncate: 'TRUNCATE 给了流水表新的表 id。名字没变，所以 changefeed 继续跟随它。',
      renamed: '草稿表被改名为过滤规则接受的 orders。MySQL 没有可改名的表，所以 changefeed 失败。',
      cure: '运维人员在 MySQL 中建好草稿表，把旧名字加入过滤规则，然后恢复。',
      drained: 'MySQL 执行了 RENAME，并有了每一条订单。',
    },
  },
  'ddl-job-lock': {
    title: '所有表都在等，却没有 DDL 在执行',
    shows:
      'TiDB 服务器在提交 schema 变更时断开了连接，在 DDL job 表里留下一把锁。任何表都不能越过这把锁，因为那里可能提交一个 schema 变更。于是所有表都停住，而下游什么也没在执行。',
    beats: {
      start: '除了各张表，每个 capture 还订阅 DDL job 表。任何行都不能越过它的 resolved ts。',
      cut: '执行 schema 变更的服务器锁住了 job 所在的行，随后再也连不上它的 store。',
      waits: '两张表都已 resolved，却都在等待。owner 不知道有任何 schema 变更：只有那把锁表明可能会有。',
      resolved: '锁已超过 TTL，一个 capture 把它回滚。所有表恢复流动。',
      again: '链路恢复，服务器以更晚的 commit ts 完成了这个 job。',
    },
  },
  'ddl-lost-alter': {
    title: '丢失的 ALTER',
    shows:
      'owner 保存了 schema 变更处的 checkpoint，却在 MySQL 收到变更之前死掉。下一个 owner 无法知道它是否执行过，所以会执行它。若从 checkpoint 之后开始，就会永远跳过它。',
    beats: {
      start: 'capture-a 是 owner，负责执行 schema 变更。capture-b 写入行。',
      sent: 'etcd 已保存 ADD COLUMN 处的 checkpoint，owner 把它发出。它到 MySQL 的链路断了。',
      dies: 'owner 死了。checkpoint 只说明变更之前的行都已到达，对变更本身什么也没说。',
      again: '新 owner 发现保存的 barrier 等于 checkpoint，于是再次发送这个变更。',
      drained: 'MySQL 有了这一列，也有了用到它的行。',
    },
  },
  'ddl-paused-midway': {
    title: '在 TRUNCATE 途中暂停',
    shows:
      'owner 手头正有一条 TRUNCATE 时，changefeed 被暂停。恢复时 owner 必须从 etcd 重新开始。若沿用旧的表清单，它就永远不会拉取 TRUNCATE 生成的表。',
    beats: {
      start: 'capture-a 是 owner，负责执行 schema 变更。capture-b 写入行。',
      sent: 'TRUNCATE 给了流水表新的表 id。owner 把它发出，但到 MySQL 的链路断了。',
      paused: '运维人员暂停了 changefeed，一秒后又恢复。',
      again: 'owner 重新拉取并执行了 TRUNCATE。现在新表得到了 span。',
      drained: 'MySQL 有了 TRUNCATE 之后写入的每一行。',
    },
  },
  'ddl-truncated-twice': {
    title: '被清空两次',
    shows:
      'TRUNCATE 之后的新行已到达 MySQL，但 owner 卸任时 checkpoint 仍停在 TRUNCATE 处。保存的 barrier 告诉下一个 owner：TRUNCATE 已经结束。若再执行一次，新行就会被清掉。',
    beats: {
      start: 'capture-a 是 owner，负责执行 schema 变更。capture-b 写入行，它的汇报会变慢。',
      truncated: 'MySQL 执行了 TRUNCATE。在任何更晚的行发出之前，owner 先保存一个越过它的 barrier。',
      resigns: '新的行已在 MySQL 里，checkpoint 却仍在 TRUNCATE 处。新 owner 读到 barrier，不再重复执行。',
      drained: '流水表只被清空了一次，之后的每一行都在。',
    },
  },
  'ddl-column-first': {
    title: '比 DDL 先到的列',
    shows:
      'Canal-JSON 只把 schema 变更写入 partition 0。其他 partition 的读取方可能先遇到新列，必须有所准备。比这一列更早的行按它的默认值读取。',
    beats: {
      start: '行按主键分散到三个 partition。',
      column: 'ADD COLUMN 只进入 partition 0。另外两个里，带这一列的行直接跟在不带的行后面。',
      backlog: '消费者离开过一阵，现在逐个 partition 读取积压。它先遇到新列，之后才读到添加这一列的 DDL。',
      several: '一次五个变更。它们按 commit ts 的顺序逐个发送，这与版本号的顺序不同。',
      drained: '每条消息带的列，都是它的表在其 commit ts 时的列。',
    },
  },
} satisfies SomeStories;
