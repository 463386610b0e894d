import type { QuizQuestion, QuizQuestionId } from '../../../../scenario/library/lessons/questions.ts';

export const lessonQuestionsZh: Record<QuizQuestionId, Pick<QuizQuestion, 'asks' | 'options'>> = {
  write: {
    asks: 'store 3 的磁盘即将恢复，改为 **leader** 自己的磁盘卡住。下一次写入会怎样？',
    options: {
      disk: ['等 leader 的磁盘', '响应确实由 leader 返回，但它只是三个副本之一，任意两个落盘即可。'],
      election: [
        '等新 leader 选出',
        'leader 宕机才会重新选举。这个 leader 仍在与 follower 通信，不会触发选举。',
      ],
      answered: ['照常返回成功', '两个 follower 都已落盘，这就够了。'],
    },
  },
  leader: {
    asks: '**leader** store 1 即将宕机。客户端的下一次写入要等多久？',
    options: {
      trip: ['一次往返', '选出新 leader 确实差不多这么快，但要先等某个 follower 的选举定时器超时。'],
      heartbeat: ['一次心跳', '丢一次心跳可能只是网络延迟，follower 至少要等五个心跳周期。'],
      timeout: ['大约一秒', '正在等待的这次写入将耗时 1.1 s，大部分时间都在等选举超时。'],
      back: ['等到 store 1 恢复', '单机系统只能等待恢复。这里还剩两个副本，可以选出新 leader。'],
    },
  },
  split: {
    asks: '**store 1** 即将分裂热点 Region。刚分裂完时，它承担多少负载？',
    options: {
      all: ['全部', '只有 leader 处理请求，而分裂不会迁移 leader。'],
      half: ['一半', '现在确实有两个 Region 了。但分裂不会搬迁数据，两个 leader 仍在同一个 store 上。'],
      third: ['三分之一', '三个 store 都存有数据，但只有 leader 处理请求，而分裂不会迁移 leader。'],
    },
  },
  clock: {
    asks: 'store 2 即将成为 leader，但**它的时钟**仍然连不上 PD。v2 会得到什么时间戳？',
    options: {
      own: ['本地时钟的时间', '确实用本地时钟，但直接使用会让 v2 比 v1 还旧，因此要先把时钟推进到 v1 之后。'],
      above: ['略大于 v1', '时间戳不必是真实时间，只需大于本 Region 之前的所有时间戳。'],
      now: ['真实的时间', '那样顺序也对。但只有 PD 知道真实的时间，而 store 2 连不上 PD。'],
      refused: ['没有 PD 无法分配', '从 PD 取时间戳的 store 确实会停下。使用 HLC 则可以自行生成。'],
    },
  },
  resolved: {
    asks: 'Region 2 即将卡住。对 **Region 1** 的写入会怎样？',
    options: {
      copied: ['照常同步', 'Region 1 确实正常。但同步按时间戳顺序进行，而 Region 2 可能还有更早的写入。'],
      held: ['暂时无法同步', 'Region 1 照常响应写入，但同步不能越过最小的 resolved ts。'],
      unanswered: ['无法返回', '客户端不用等。各 Region 独立提交，只有同步才需要等待所有 Region。'],
    },
  },
  capture: {
    asks: 'capture B 在同步途中宕机了。其他 capture 会从哪里继续同步**它的表**？',
    options: {
      checkpoint: ['从 checkpoint', '这是唯一保存下来的进度。B 的其他状态都随宕机丢失了。'],
      arrived: [
        '从已送达的最后一行之后',
        '这样能少做些重复工作，但系统只保存 checkpoint，不记录哪些行已送达。',
      ],
      received: [
        '从 B 收到的最后一行之后',
        'B 确实收到了这些行，但只存在内存中。从这里继续，未发出的行就会丢失。',
      ],
    },
  },
  sink: {
    asks: '每笔转账都完整地位于一个 SQL 事务中。capture A 即将宕机。**总额**会出错吗？',
    options: {
      atomic: [
        '不会：事务是原子的',
        '每一笔确实是原子的。但接管的 capture 会重放旧的转账，导致旧余额与新余额并存。',
      ],
      replay: ['不会：重放是幂等的', '重放结束后确实如此。但在重放期间，旧余额会覆盖较新的余额。'],
      forever: ['会，且无法恢复', '旧余额确实会覆盖较新的。但重放会继续，把较新的再写一遍。'],
      passing: ['会，但只是暂时的', '重放结束之前，可能读到一个从未存在过的状态。'],
    },
  },
  disaster: {
    asks: '**capture B** 即将被隔离。如果上游随后被毁，下游会有什么？',
    options: {
      same: ['全部数据', '每笔转账都已在两个副本落盘，但两个副本都在上游，而同步是异步的。'],
      older: ['较旧的状态，总额正确', '这需要两个 capture 恰好停在同一笔转账上，但它们的进度各不相同。'],
      wrong: ['错误的总额', '跨两个 capture 的转账需要两者都写入，而现在只有 capture A 还在写。'],
    },
  },
  views: {
    asks: '慢视图“levels”读取 **“accounts”**，而且越来越落后。“accounts”要为此付出什么？',
    options: {
      stale: ['同样出现延迟', '如果所有视图一起提交，确实会这样。但这里它不必等待“levels”。'],
      log: ['保留越来越长的日志', '“levels”落后越多，“accounts”要为它保留的就越多。'],
      nothing: ['不受影响', '它确实没有延迟，但“levels”仍需要每条变更，未消费的都得保留。'],
    },
  },
  zones: {
    asks: '远端可用区的 **agent** 省下了流量，却多了一跳。客户端的写入会慢多少？',
    options: {
      none: ['不会变慢', '这里由 agent 转发的只有 learner，而写入不必等待 learner。'],
      hop: ['慢一跳', 'learner 确实晚一跳才收到。但 learner 没有投票权，写入不必等待。'],
      twice: ['慢一倍', '一跳确实变成了两跳，但只是对 learner 而言。voter 仍然直接从 leader 收到。'],
    },
  },
};
