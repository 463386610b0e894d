import { brief, tenths } from '../../format.ts';
import type { course as english } from '../../en/course.ts';
import type { Said } from '../../said.ts';

export const course: Said<typeof english> = {
  course: {
    title: '课程：从一次写入到整个数据中心被毁',
    about: '共 10 章，约 25 分钟。每章依次观看、预测、动手，再关闭一条规则看后果。',
    finished: '你已学完全部十章。可以通过下面的故事深入了解。',
    begin: '开始课程',
    resume: (chapter) => `继续第 ${chapter} 章`,
    done: '已完成',
    chapter: (number, all, title) => `${number}/${all} ${title}`,
    parts: '本章的各部分',
    names: { watch: '观看', predict: '预测', do: '动手', break: '反例' },
    toQuestion: '进入问题',
    guess: '你的猜测',
    toAnswer: '跳到答案',
    right: '答对了。',
    wrong: '不完全对。',
    isRight: '正确答案：',
    isWrong: '错误选项：',
    toTask: '轮到你了',
    doIt: '替我操作',
    toBreak: '关闭一条规则试试',
    next: '下一章',
    finish: '完成课程',
    scene: {
      name: '客户端的写入，以及各 store 的保存情况',
      client: '客户端',
      write: (write) => `写入 ${write}`,
      waits: (time) => `已等 ${time}`,
      ok: (time) => `OK，用时 ${time}`,
      store: (id) => `Store ${id}`,
      roles: { leader: 'leader', follower: 'follower', candidate: 'candidate', down: '宕机' },
      disk: '磁盘',
      stalls: '磁盘卡住',
      stall: (id) => `让 store ${id} 的磁盘卡住`,
      notYet: '还没有',
      disks: (saved, all) => `${saved}/${all} 块磁盘`,
      enough: '达到多数：返回成功',
      tooFew: '不足多数：继续等待',
    },
    chapters: {
      write: {
        title: '一次写入，三份副本',
        teaser: '写入何时才安全？',
        question: '现在 leader 自己的磁盘卡住了。下一次写入会怎样？',
        options: { disk: '等 leader 的磁盘', election: '等新 leader 选出', answered: '照常返回成功' },
        replies: {
          disk: '响应确实由 leader 返回，但 leader 只是 3 个副本之一，任意 2 个落盘即可。',
          election: 'leader 宕机才会重新选举。这个 leader 仍在与 follower 通信，不会触发选举。',
        },
        task: '试着阻塞一次写入：点击磁盘使其卡住或恢复，然后写入。',
        taskDone: '两块磁盘卡住时，写入被阻塞。第二个副本落盘后，写入立即返回。',
        breaks: '两块磁盘卡住，客户端写入 a=4，然后断电。',
      },
      leader: {
        title: 'leader 宕机',
        teaser: 'store 宕机的影响有多大？',
        question: 'store 3 是 Region 6 的 leader，即将宕机。这个 Region 的写入要等多久？',
        options: { trip: '一次往返', heartbeat: '一次心跳', timeout: '大约一秒', back: '等到 store 3 恢复' },
        replies: {
          trip: '投票确实只需一次往返。但宕机不会有通知，要先等某个 follower 选举超时。',
          heartbeat: '丢一次心跳可能只是网络延迟，follower 至少要等 5 个心跳周期。',
          back: '单机系统只能等待恢复。这里还剩 2 个副本，可以选出新 leader。',
        },
        task: '还剩 2 个 store。再终止一个（点击两次），看单个副本能否选出 leader。',
        breaks: '再看另一场选举：store 3 请求投票，但日志中缺少最新的写入。',
      },
      split: {
        title: 'Region 的分裂与合并',
        teaser: '分裂改变了什么？',
        question: 'store 1 即将分裂热点 Region。刚分裂完时，store 1 承担多少负载？',
        options: { all: '全部', half: '一半', third: '三分之一' },
        replies: {
          half: '现在确实有两个 Region 了。但分裂不会搬迁数据，两个 leader 仍在同一个 store 上。',
          third: '三个 store 都存有数据，但只有 leader 处理请求，而分裂不会迁移 leader。',
        },
        task: 'PD 已迁走一个 leader。选中一个 Region，点击“展开日志”，再分裂或合并：每一步都是一条日志。',
        breaks: '再看另一次分裂：读请求还在慢 store 上等待，要读的 key 已划入另一个 Region。',
      },
      clock: {
        title: '现在几点？',
        teaser: '写入的时间戳以谁为准？',
        question: 'store 2 即将成为 leader，但时钟慢了 3 秒。v2 会得到什么时间戳？',
        options: {
          own: '本地时钟的时间',
          above: '略大于 v1',
          now: '真实的时间',
          refused: '没有 PD 无法分配',
        },
        replies: {
          own: '确实用本地时钟，但直接使用会让 v2 比 v1 还旧，因此要先把时钟推进到 v1 之后。',
          now: '那样顺序也对。但只有 PD 知道真实的时间，而 store 2 连不上 PD。',
          refused: '从 PD 取时间戳的 store 确实会停下。使用 HLC 则可以自行生成。',
        },
        task: '拖动时间轴上的第一个标记（手机上在“脚本”中修改），推迟隔离 store 2，时钟需要前移的幅度就会变小。',
        breaks: '同样的场景，但新 leader 不推进自己的时钟。',
      },
      resolved: {
        title: '数据何时才完整？',
        teaser: '一个 Region 卡住，会影响谁？',
        question: 'Region 2 即将卡住。对 Region 1 的写入会怎样？',
        options: { copied: '照常同步', held: '暂时无法同步', unanswered: '无法返回' },
        replies: {
          copied: 'Region 1 确实正常。但同步按时间戳顺序进行，而 Region 2 可能还有更早的写入。',
          unanswered: '客户端不用等。各 Region 独立提交，只有同步才需要等待所有 Region。',
        },
        task: 'Region 2 带条纹的日志在等待应用。让 Region 3 也卡住，checkpoint 不会落后更多，因为只取决于最慢的 Region。',
        breaks: '再看一个场景：写入刚取得时间戳就卡住了，只有锁能阻止 resolved ts 越过它。',
      },
      capture: {
        title: 'capture 宕机',
        teaser: '接管后从哪里继续？',
        question: 'capture B 即将宕机，还有变更没有发出。capture A 会从哪里继续同步？',
        options: {
          checkpoint: '从 checkpoint',
          arrived: '从已送达的最后一行之后',
          received: '从 B 收到的最后一行之后',
        },
        replies: {
          arrived: '这样能少做些重复工作，但系统只保存 checkpoint，不记录哪些行已送达。',
          received: 'B 确实收到了这些行，但只存在内存中。从这里继续，未发出的行就会丢失。',
        },
        task: '把一个 span 拖到另一个 capture。新 capture 先做准备，等原 capture 停止后才开始写入。',
        breaks: '同样的场景，但 capture A 从 B 收到的最后一行之后开始。',
      },
      sink: {
        title: '同步到 MySQL',
        teaser: '宕机后，下游会读到什么？',
        question: '每笔转账是一个 SQL 事务。capture A 即将宕机。总额会出错吗？',
        options: {
          atomic: '不会：事务是原子的',
          replay: '不会：重放是幂等的',
          forever: '会，且无法恢复',
          passing: '会，但只是暂时的',
        },
        replies: {
          atomic: '每一笔确实是原子的。但接管的 capture 会重放旧的转账，导致旧余额与新余额并存。',
          replay: '重放结束后确实如此。但在重放期间，旧余额会覆盖较新的余额。',
          forever: '旧余额确实会覆盖较新的。但重放会继续，把较新的再写一遍。',
        },
        task: '把宕机标记拖到其他时刻，观察总额。再点击播放，重放结束后总额就会恢复正确。',
        breaks: '再看一个场景：转账同步到下游集群，且允许 sink 拆分事务。',
      },
      disaster: {
        title: '数据中心起火',
        teaser: '还剩下什么？',
        question: '上游集群即将被毁。下游集群里有什么？',
        options: { same: '全部数据', older: '较旧的状态，总额正确', wrong: '错误的总额' },
        replies: {
          same: '每笔转账都已在两个副本落盘，但两个副本都在上游，而同步是异步的。',
          older: '在最后一个 syncpoint 确实如此。但此后各 capture 进度不同，部分转账只同步了一半。',
        },
        task: '把灾难标记拖到其他时刻，观察总额。再点击播放，undo 会回滚到最后一个 syncpoint。',
        breaks: '再看另一种方案：变更先写入 redo log，再同步到下游。这次 redo log 的存储发生了故障。',
      },
      zones: {
        title: '跨可用区成本',
        teaser: '节省流量，代价是什么？',
        question: '每个可用区的 agent 省下了流量，却多了一跳。写入会慢多少？',
        options: { none: '不会变慢', hop: '慢一跳', twice: '慢一倍' },
        replies: {
          hop: 'learner 确实晚一跳才收到。但 learner 没有投票权，写入不必等待。',
          twice: '一跳确实变成了两跳，但只是对 learner 而言。voter 仍然直接从 leader 收到。',
        },
        task: '终止一个 agent（点击 store 2 两次），leader 会改为直接向该可用区的 learner 发送日志。',
        breaks: '再看一个场景：5 个副本都是 voter，而一个 agent 连不上由它转发的副本。',
        leadsTo: '读请求也会跨可用区。接着看：',
      },
      views: {
        title: '视图的实时性',
        teaser: '慢视图会拖累谁？',
        question: '第二个数据库里每个视图各自提交。join 变慢后，其上游视图会怎样？',
        options: { stale: '同样出现延迟', log: '保留越来越长的日志', nothing: '不受影响' },
        replies: {
          stale: '第一个数据库的视图一起提交，确实会这样。第二个数据库的视图不必等待 join。',
          nothing: '上游视图确实没有延迟，但 join 仍需要每条变更，未消费的都得保留。',
        },
        task: '让第一个数据库的每个视图各自提交：把 checkpoint 范围设为“view”。',
        breaks: '再看只有一个数据库的场景：同一个 barrier 从两路输入到达慢 join 的时间不同。',
      },
    },
    answers: {
      noWrite: '这次写入没有得到确认。',
      write: (us, disks) => `客户端在 ${brief(us)} 后得到 OK，此时 3 个副本中有 ${disks} 个已落盘。`,
      leader: (us, heartbeatUs, timeoutUs) =>
        `Region 6 有 ${tenths(us)} 无法写入。心跳间隔为 ${brief(heartbeatUs)}，至少 ${tenths(timeoutUs)} 收不到心跳才会发起选举。`,
      split: (led, regions, percent) =>
        `${regions} 个 Region 中有 ${led} 个的 leader 在 store 1 上。PD 迁走 leader 之前，store 1 承担 ${percent} % 的负载。`,
      clock: (former, later) =>
        `v1 的时间戳是 ${former}，v2 的是 ${later}。新 leader 分配的时间戳必须大于本 Region 之前的所有写入。`,
      resolved: (answered, copied) =>
        `Region 1 完成了 ${answered} 次写入，其中 ${copied} 次已同步。changefeed 不能越过最小的 resolved ts。`,
      capture: (startUs, arrivedUs, unsentUs) =>
        `A 从落后 ${tenths(startUs)} 的位置开始：重发已送达的 ${tenths(arrivedUs)} 的变更，并重新拉取其后 B 已收到的 ${tenths(unsentUs)} 的变更。`,
      sink: (sum, expected, wrongUs) =>
        `重放使总额变成 ${sum}，而不是 ${expected}。总额出错的时间共计 ${tenths(wrongUs)}。`,
      rightSum: (sum) => `总额始终是 ${sum}。`,
      disaster: (after, before, lost, torn) =>
        `账户总额是 ${after}，而不是 ${before}：丢失 ${lost} 笔转账，${torn} 笔只同步了一部分。`,
      zones: (relayed, direct, percent) =>
        `使用 agent 时写入耗时 ${relayed}，不使用时为 ${direct}，流量费用降低了 ${percent} %。`,
      views: (fresh, logs) =>
        `${logs.length} 个上游视图中有 ${fresh} 个没有延迟，分别为 join 保留了 ${logs.join(' 和 ')} 的日志。`,
    },
  },
};
