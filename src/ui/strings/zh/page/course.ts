import { tenths } from '../../format.ts';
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
    see: '运行看看',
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
    chapters: {
      write: {
        title: '一次写入，三份副本',
        teaser: '写入何时才安全？',
        intro:
          '每个 Region 是一个 Raft 组：leader 把写入追加到日志，再发给两个 follower。表格显示各 store 上的这份日志。',
        question: 'store 2 和 store 3 的磁盘即将卡住。新的写入会怎样？',
        options: { one: '一块磁盘就够', wait: '等待第二块磁盘', fail: '立即失败' },
        task: '两块磁盘仍然卡着。恢复其中一块，看等待中的写入提交。',
      },
      leader: {
        title: 'leader 宕机',
        teaser: '哪些 Region 会停？',
        intro:
          '六个 Region 分布在三个 store 上。每一列是一个 Region，深色格子是它的 leader，接收它的全部写入。',
        question: 'store 3 即将宕机。哪些 Region 会停止接收写入？',
        options: {},
        task: '还剩两个 store。再杀掉一个（点它两次），看只剩一个副本能否选出 leader。',
      },
      split: {
        title: 'Region 的分裂与合并',
        teaser: '热点 Region 在哪里分裂？',
        intro: '所有请求都发往一个 Region，所以只有一个 store 在工作。它对被读的键采样。',
        question: '这个 Region 太忙了。store 会在哪里把它分裂？',
        options: { edge: '紧挨最热的键', reads: '把读请求分成两半的位置', never: '不分裂：它很小' },
        task: '用下面的按钮：分裂一个 Region，移动一个 leader，再合并两个 Region。图表显示各自的代价。',
      },
      clock: {
        title: '现在几点？',
        teaser: '写入会落到过去吗？',
        intro: '读返回时间戳最大的版本。每个 store 用自己的混合逻辑时钟（HLC）给写入打时间戳。',
        question: 'store 2 即将成为 leader，而它的时钟落后 3 秒。它的下一次写入得到什么时间戳？',
        options: { before: '早于 v1', after: '晚于 v1', refused: '没有：写入被拒绝' },
        task: '拖动时钟下方的第一个手柄，让 store 2 晚些断开。它的时钟要跳的距离就变短了。',
      },
      resolved: {
        title: '什么算完整？',
        teaser: '一个 Region 卡住，谁在等？',
        intro: 'changefeed 按时间戳顺序把所有写入复制到第二个集群。它只能复制已成定局的部分。',
        question: 'Region 2 即将停止 apply 写入。谁的变更不再到达第二个集群？',
        options: { nobody: '都照常到达', region: '只有 Region 2 的', all: '所有 Region 的' },
        task: '让 Region 3 也卡住。checkpoint 不会因此落后更多：只有最慢的 Region 起作用。',
      },
      capture: {
        title: 'capture 宕机',
        teaser: '下一个从哪里开始？',
        intro: '各 capture 把键分成若干 span。其中的 owner 分配 span 并保存 checkpoint。',
        question: 'capture B 即将带着未发出的行宕机。capture A 会从哪里继续它的 span？',
        options: { beginning: '从头开始', checkpoint: '从 checkpoint', resolved: '从 B 收到的最后一行之后' },
        task: '把一个 span 拖到另一个 capture。新的先做准备，等旧的停下之后才写入。',
      },
      sink: {
        title: 'Kafka、S3、MySQL',
        teaser: '丢失、重复，还是恰好一次？',
        intro: '这个 changefeed 把银行的转账写入一个 Kafka topic。同一账户的所有变更进入同一个分区。',
        question: 'capture A 即将崩溃。它最近的变更会到达 Kafka 几次？',
        options: { lost: '有些永远到不了', once: '恰好一次', twice: '有些到达两次' },
        task: '沿分区下方的线拖动这次崩溃。它离上一个 checkpoint 越远，重复发送的就越多。',
      },
      disaster: {
        title: '数据中心起火',
        teaser: '钱还对得上吗？',
        intro: '转账在十个账户之间移动资金，所以总额不变。changefeed 把它们复制到第二个集群。',
        question: '第一个集群即将被毁。第二个集群里有什么？',
        options: { same: '全部数据', older: '较旧的状态，总额正确', wrong: '错误的总额' },
        task: '把灾难拖到别的时刻，观察总额。然后点播放：undo 会回到最后一个 syncpoint。',
      },
      zones: {
        title: '为可用区付费',
        teaser: '账单能减半吗？',
        intro: '云厂商对可用区之间的每个字节计费。这里每个可用区有同一个 Region 的两个副本。',
        question: 'leader 只向每个可用区发一份，由那里的副本转发。这能省下多少账单？',
        options: { little: '几乎不省', half: '大约一半', most: '几乎全部' },
        task: '杀掉一个转发者（点 store 2 两次）。leader 随后把那个可用区的一份直接发给 learner。',
      },
      views: {
        title: '保持新鲜的视图',
        teaser: '谁在等那个慢的？',
        intro: '两个流式数据库计算同样的物化视图。查询看到的是视图上一个 checkpoint 时的内容。',
        question: '一个视图即将变慢。在全局 checkpoint 下，哪些视图会落后？',
        options: { none: '都不会', one: '只有慢的那个', all: '全部' },
        task: '让第一个集群的每个视图各自提交：把它的 checkpoint 范围设为“view”。',
      },
    },
    answers: {
      write: (during, before, us) =>
        `只有一块磁盘工作的 ${tenths(us)} 里，${during} 次写入得到确认，而此前是 ${before} 次。写入落到三块磁盘中的两块才算安全。`,
      leader: (stopped) =>
        stopped.length === 0
          ? '没有 Region 失去 leader。'
          : `只有 store 3 领导的停了：${stopped.map(({ id, us }) => `Region ${id} 停了 ${tenths(us)}`).join('，')}，直到选举结束。`,
      split: (key, percent) =>
        key === null ? '这个 Region 没有分裂。' : `它在键 ${key} 处分裂，左边有 ${percent} % 的读请求。`,
      noWrite: '第二次写入没有得到确认。',
      clock: (former, later) =>
        `v1 的时间戳是 ${former}，v2 的是 ${later}。新 leader 打的时间戳必须晚于本 Region 之前的所有写入。`,
      resolved: (stuck, regions, us) =>
        `${regions} 个 Region 中有 ${stuck} 个卡住，整个 checkpoint 落后 ${tenths(us)}：它不能超过最低的 resolved ts。`,
      capture: (start, resolved) =>
        `A 从时间戳 ${start} 继续，尽管 B 已收到 ${resolved} 之前的一切。只有 checkpoint 之前的确定已写入。`,
      sink: (twice, lost) =>
        `${twice} 条变更到达了两次，${lost === 0 ? '没有账户过时' : `${lost} 个账户还不是最新`}。投递语义是至少一次。`,
      disaster: (after, before, lost, torn) =>
        `账户总额是 ${after}，原来是 ${before}：丢失 ${lost} 笔转账，${torn} 笔只到达一部分。`,
      zones: (direct, relayed, percent) =>
        `账单从每月 $${direct} 降到 $${relayed}，少了 ${percent} %。确认消息仍要跨可用区。`,
      views: (global, partial, all) =>
        `全局 checkpoint 下，${all} 个视图中有 ${global} 个落后。每个视图各自 checkpoint 时是 ${partial} 个。`,
    },
  },
};
