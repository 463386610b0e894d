import type { courseStringsEn as english } from '../../en/course.ts';
import type { TranslationOf } from '../../translation-of.ts';

export const courseStringsZh: TranslationOf<typeof english> = {
  course: {
    title: '课程',
    about: '先学基础，再看五个设计与各自替代方案的对比。数据来自模拟，使用快速定时器。',
    basics: {
      name: '基础',
      question: '三台服务器如何协同工作？',
      about: '写入、选举、分裂与合并。无需预备知识。',
    },
    found: (count) => `${count} 节课`,
    begin: '开始课程',
    progress: (done, all) => `已完成 ${done} 步，共 ${all} 步`,
    next: (lesson) => `下一课：${lesson}`,
    finish: '完成课程',
    finished: '你已学完全部六课。可以通过下面的故事深入了解。',
    guess: '你的猜测',
    right: (option) => `答对了：“${option}”。`,
    wrong: (option, guess) => `不太对，答案是“${option}”。你选的是“${guess}”。`,
    scene: {
      name: '客户端的写入，以及各 store 的保存情况',
      client: '客户端',
      waits: (time) => `已等 ${time}`,
      ok: (time) => `OK ${time}`,
      store: (id) => `Store ${id}`,
      roles: { leader: 'leader', follower: 'follower', candidate: 'candidate', down: '宕机' },
      disk: '磁盘',
      stalls: '卡住',
      notYet: '还没有',
      copies: { ignored: '已作废', fresh: '刚补上' },
      timer: '定时器',
      ranOut: '已超时',
      says: { heartbeat: '我还在', vote: '请投我一票' },
      sends: (write) => `给你 ${write}`,
      yes: '同意',
      no: '拒绝',
      refusals: {
        log: '拒绝：我的日志比你新',
        voted: '拒绝：我已投过票',
        'hears-leader': '拒绝：leader 还在',
        'vote-ban': '拒绝：我刚重启',
      },
      counts: {
        disks: {
          tally: (yes, all) => `${yes}/${all} 块磁盘`,
          enough: '达到多数：返回成功',
          tooFew: '不足多数：继续等待',
        },
        votes: {
          tally: (yes, all) => `${yes}/${all} 票`,
          enough: '达到多数：当选',
          tooFew: '不足多数：不能当选',
        },
        running: {
          tally: (yes, all) => `${yes}/${all} 存活`,
          enough: '达到多数：可以有 leader',
          tooFew: '不足多数：选不出 leader',
        },
      },
      reads: '没有这条规则，之后读到的是',
      instead: (write) => `而不是 ${write}`,
    },
  },
};
