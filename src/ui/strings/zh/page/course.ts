import { brief, tenths } from '../../format.ts';
import type { course as english } from '../../en/course.ts';
import type { Said } from '../../said.ts';

export const course: Said<typeof english> = {
  course: {
    title: '课程：从一次写入到整个数据中心被毁',
    about: '共十章，约 25 分钟。每章都是：观看、预测、动手、破坏一条规则。',
    finished: '你已学完全部十章。下面的故事讲得更深。',
    begin: '开始课程',
    resume: (chapter) => `继续第 ${chapter} 章`,
    done: '已完成',
    chapter: (number, all, title) => `${number}/${all} ${title}`,
    parts: '本章的各部分',
    names: { watch: '观看', predict: '预测', do: '动手', break: '破坏' },
    toQuestion: '跳到问题',
    guess: '你的猜测',
    toAnswer: '跳到答案',
    right: '答对了。',
    wrong: '不完全对。',
    isRight: '正确答案：',
    isWrong: '猜错的：',
    toTask: '轮到你了',
    doIt: '替我操作',
    toBreak: '现在破坏一条规则',
    next: '下一章',
    finish: '完成课程',
    scene: {
      name: '客户端的写入，以及各 store 存下了哪些',
      client: '客户端',
      write: (write) => `写入 ${write}`,
      waits: (time) => `已等 ${time}`,
      ok: (time) => `OK，用时 ${time}`,
      store: (id) => `Store ${id}`,
      roles: { leader: 'leader', follower: 'follower', candidate: '候选者', down: '宕机' },
      disk: '磁盘',
      stalls: '磁盘卡住',
      stall: (id) => `让 store ${id} 的磁盘卡住`,
      notYet: '还没有',
      disks: (saved, all) => `${saved}/${all} 块磁盘`,
      enough: '已是多数：leader 答复',
      tooFew: '还不够：客户端在等',
    },
    chapters: {
      write: {
        title: '一次写入，三份副本',
        teaser: '写入何时才安全？',
        intro: '用慢动作跟随一次写入：进入内存，落到磁盘，再回到客户端。',
        question: '现在 leader 自己的磁盘卡住了。下一次写入会怎样？',
        options: { disk: '等 leader 的磁盘', election: '等另一个 leader', answered: '照常得到答复' },
        replies: {
          disk: '答复确实由 leader 给出，但它的磁盘只是三块之一。任意两块就能让写入安全。',
          election: '宕机的 leader 会被换掉。可这一个仍在与 follower 通信，所以没有人发起选举。',
        },
        task: '让一次写入等待。点击磁盘使它卡住或恢复，然后写入。',
        taskDone: '两块磁盘卡住时，写入就会等待。第二块磁盘一存下它，它就得到答复。',
        breaks: '两块磁盘卡住，客户端写入 a=4，然后断电。',
      },
      leader: {
        title: 'leader 宕机',
        teaser: '一个 store 宕机，代价是什么？',
        intro:
          '六个 Region 分布在三个 store 上。每一列是一个 Region，各有自己的日志，深色格子是它的 leader。',
        question: 'store 3 是 Region 6 的 leader，即将宕机。这个 Region 的写入要等多久？',
        options: { trip: '一次往返', heartbeat: '一次心跳', timeout: '大约一秒', back: '等到 store 3 回来' },
        replies: {
          trip: '投票本身差不多就这么快。但没有人会收到宕机通知：得先等某个 follower 的计时器走完。',
          heartbeat: '确实少了一次心跳，但它也可能只是迟到。follower 要等五次或更多。',
          back: '单台服务器只能等它回来。这里还剩两个副本，它们会选出 leader。',
        },
        task: '还剩两个 store。再杀掉一个（点它两次），看只剩一个副本能否选出 leader。',
        breaks: '新的运行，另一场选举：store 3 请求投票，但它的日志缺少最新的写入。',
      },
      split: {
        title: 'Region 的分裂与合并',
        teaser: '分裂改变了什么？',
        intro: '所有请求都发往一个 Region。持续过忙的 Region 会被 store 分裂。',
        question: 'store 1 即将分裂它的热点 Region。刚分裂完，它还承担多少负载？',
        options: { all: '全部', half: '一半', third: '三分之一' },
        replies: {
          half: '现在确实有两个 Region 了。但分裂不搬动任何东西，两个 leader 仍在同一个 store 上。',
          third: '三个 store 都存有数据，但只有 leader 处理请求，而分裂不移动 leader。',
        },
        task: 'PD 现在移走了一个 leader。用下面的按钮分裂、移动、合并。图表显示各自的代价。',
        breaks: '新的运行，另一次分裂：一个读请求在慢的 store 上等待，而它的键移到了另一个 Region。',
      },
      clock: {
        title: '现在几点？',
        teaser: '谁的时钟给写入打时间戳？',
        intro: '读返回时间戳最大的版本。每个 store 用自己的混合逻辑时钟（HLC）给写入打时间戳。',
        question: 'store 2 即将成为 leader，而它的时钟停在 3 秒前。它给 v2 打什么时间戳？',
        options: {
          own: '它时钟上的时间',
          above: '紧接在 v1 之后',
          now: '真实的时间',
          refused: '没有 PD 就打不了',
        },
        replies: {
          own: '它用的确实是自己的时钟，但那样 v2 会被 v1 挡住。所以它先把时钟拨过 v1。',
          now: '那样顺序也对。但只有 PD 知道真实的时间，而 store 2 连不上它。',
          refused: '从 PD 取时间戳的 store 确实会停下。有了 HLC，它自己接着计数。',
        },
        task: '拖动时钟下方的第一个手柄，让 store 2 晚些断开。它的时钟要跳的距离就变短了。',
        breaks: '同一次运行，但新 leader 不拨动它的时钟。',
      },
      resolved: {
        title: '什么算完整？',
        teaser: '一个 Region 卡住，谁在等？',
        intro: 'changefeed 把三个 Region 的写入复制到第二个集群。',
        question: 'Region 2 即将卡住。对 Region 1 的写入会怎样？',
        options: { copied: '照常被复制', held: '被扣住，暂不复制', unanswered: '得不到答复' },
        replies: {
          copied: 'Region 1 确实健康。但复制按时间戳顺序进行，而 Region 2 还可能带来更早的写入。',
          unanswered: '确实有东西在等，但不是客户端。每个 Region 各自提交，只有复制需要全部 Region。',
        },
        task: '让 Region 3 也卡住。checkpoint 不会因此落后更多：只有最慢的 Region 起作用。',
        breaks: '在新的运行里，一次写入刚取得时间戳就卡住了。只有一把锁能让 resolved ts 留在它之下。',
      },
      capture: {
        title: 'capture 宕机',
        teaser: '下一个从哪里开始？',
        intro: '各 capture 把键分成若干 span。每个 capture 接收自己 span 的行，再发往第二个集群。',
        question: 'capture B 即将带着未发出的行宕机。capture A 会从哪里开始？',
        options: {
          checkpoint: '从 checkpoint',
          arrived: '从已送达的最后一行之后',
          received: '从 B 收到的最后一行之后',
        },
        replies: {
          arrived: '那样能省些工作，但没有人记录哪些行已送达。保存下来的只有 checkpoint。',
          received: 'B 确实到了那里，但只在它的内存里。它还没发出的行会丢失。',
        },
        task: '把一个 span 拖到另一个 capture。新的先做准备，等旧的停下之后才写入。',
        breaks: '同一次运行，但 capture A 从 B 收到的最后一行之后开始。',
      },
      sink: {
        title: 'MySQL 里的副本',
        teaser: '崩溃之后，读者看到什么？',
        intro: '这个 changefeed 把银行的转账写入 MySQL，那里有人把所有账户加总。',
        question: '每笔转账是一个 SQL 事务。capture A 即将崩溃。总额会出错吗？',
        options: {
          atomic: '不会：事务是原子的',
          replay: '不会：重放不改变什么',
          forever: '会，永远错下去',
          passing: '会，错一阵子',
        },
        replies: {
          atomic: '每一笔确实是原子的。但下一个 capture 会重复旧的转账，让旧余额与新余额并存。',
          replay: '重放结束后确实如此。在那之前，它用旧余额覆盖较新的余额。',
          forever: '旧余额确实会覆盖较新的。但重放会继续，把较新的再写一遍。',
        },
        task: '把崩溃拖到别的时刻，观察总额。然后点播放：重放一结束，总额就对了。',
        breaks: '在新的运行里，银行被复制到第二个集群，而 sink 可以把一笔转账拆开来写。',
      },
      disaster: {
        title: '数据中心起火',
        teaser: '还剩下什么？',
        intro: '转账在十个账户之间移动资金。changefeed 把它们复制到第二个集群。',
        question: '第一个集群即将被毁。第二个集群里有什么？',
        options: { same: '全部数据', older: '较旧的状态，总额正确', wrong: '错误的总额' },
        replies: {
          same: '每笔转账都安全地存在两块磁盘上，但两块都在第一个集群里。复制要晚一些。',
          older: '最后一个 syncpoint 确实如此。此后每个 capture 按自己的节奏写，把转账撕成了两半。',
        },
        task: '把灾难拖到别的时刻，观察总额。然后点播放：undo 会回到最后一个 syncpoint。',
        breaks: '新的运行换一种办法：redo log，每条变更先写入它，再复制。它的存储出了故障。',
      },
      zones: {
        title: '为可用区付费',
        teaser: '省下账单，代价是什么？',
        intro: '云厂商对可用区之间的每个字节计费。这里每个可用区有同一个 Region 的两个副本。',
        question: '每个可用区的转发者省下了流量，却多了一跳。写入会慢多少？',
        options: { none: '一点不慢', hop: '慢这一跳', twice: '慢一倍' },
        replies: {
          hop: 'learner 确实晚一跳才收到。但它们没有投票权，所以没有写入会等它们。',
          twice: '一跳确实变成了两跳，但只是对 learner 而言。voter 仍然直接从 leader 收到。',
        },
        task: '杀掉一个转发者（点 store 2 两次）。leader 随后把那个可用区的一份直接发给 learner。',
        breaks: '在新的运行里，五个副本都有投票权，而一个转发者连不上它后面的副本。',
      },
      views: {
        title: '保持新鲜的视图',
        teaser: '谁为慢视图付出代价？',
        intro: '两个流式数据库计算同样的物化视图。join 视图“alike”读取另外两个视图。',
        question: '第二个数据库里每个视图各自提交。join 变慢了，它读取的视图会怎样？',
        options: { stale: '也变得陈旧', log: '保留越来越长的日志', nothing: '毫无察觉' },
        replies: {
          stale: '在所有视图一起提交的第一个数据库里确实如此。在第二个里，它们不等 join。',
          nothing: '它们确实保持新鲜，但 join 仍需要每条变更。它还没读的，它们都得留着。',
        },
        task: '让第一个数据库的每个视图各自提交：把它的 checkpoint 范围设为“view”。',
        breaks: '新的运行只有一个数据库：慢的 join 从两个输入先后收到同一个 barrier。',
      },
    },
    answers: {
      noWrite: '这次写入没有得到确认。',
      write: (us, disks) => `客户端在 ${brief(us)} 后得到 OK，此时 3 块磁盘中有 ${disks} 块存下了它。`,
      leader: (us, heartbeatUs, timeoutUs) =>
        `Region 6 有 ${tenths(us)} 不接收写入。心跳每 ${brief(heartbeatUs)} 一次，沉默至少 ${tenths(timeoutUs)} 才会选举。`,
      split: (led, regions, percent) =>
        `${regions} 个 Region 中 store 1 领导 ${led} 个，承担 ${percent} % 的负载，直到 PD 移走一个 leader。`,
      clock: (former, later) =>
        `v1 的时间戳是 ${former}，v2 的是 ${later}。新 leader 打的时间戳必须晚于本 Region 之前的所有写入。`,
      resolved: (answered, copied) =>
        `Region 1 答复了 ${answered} 次写入，其中 ${copied} 次被复制。changefeed 不能超过它最低的 resolved ts。`,
      capture: (start, arrived, received) =>
        `A 从时间戳 ${start} 开始，尽管直到 ${arrived} 的行已送达，而 B 已收到 ${received} 之前的一切。`,
      sink: (worst, expected, wrongUs) =>
        `重放使总额变成 ${worst}，而不是 ${expected}。它错了 ${tenths(wrongUs)}。`,
      rightSum: (sum) => `总额始终是 ${sum}。`,
      disaster: (after, before, lost, torn) =>
        `账户总额是 ${after}，而不是 ${before}：丢失 ${lost} 笔转账，${torn} 笔只到达一部分。`,
      zones: (relayed, direct, percent) =>
        `有转发时一次写入用 ${relayed}，没有时用 ${direct}，而账单少了 ${percent} %。`,
      views: (fresh, logs) =>
        `它的 ${logs.length} 个输入中有 ${fresh} 个是新鲜的，它们为 join 保留了 ${logs.join(' 和 ')} 的日志。`,
    },
  },
};
