import type { hunt as english } from '../../en/hunt.ts';
import type { Said } from '../../said.ts';

export const hunt: Said<typeof english> = {
  hunt: {
    titleIn: (scenario) => `寻找故障：${scenario}`,
    stop: '停止',
    huntOn: '继续寻找',
    watch: '观看它出错',
    sentence: {
      hunting: '正在尝试随机故障，[[|直到某次运行出错]]。',
      huntingWithout: '规则已关闭。正在逐个尝试，[[|直到某次运行出错]]。',
      nothing: (count) => `${count} 次运行中没有发现问题。[[|这并不能证明什么。]]`,
      stoppedAtOnce: '还没有运行结束就已停止。',
      nothingMore: (count) => `之后的 ${count} 次运行没有再出错。`,
      shrinking: (run, steps) => `第 ${run} 次运行在 ${steps} 步之后出错。[[|最少需要几步？]]`,
      enough: (steps) => (steps === 0 ? '仅凭负载就足够了。' : `${steps} 步就足够了。`),
      inevitable: (moment, all) => `[[|从 ${moment} 起，${all} 个未来全部出错。]]`,
      always: (all) => `[[|从一开始，${all} 个未来就全部出错。]]`,
      chance: '[[|直到最后一刻，仍有未来得以幸免。]]',
      both: (first, second) => `${first}${second}`,
      broken: (why) => `无法继续寻找：${why}`,
    },
    dots: {
      name: '搜索',
      note: (failed, all) => `${all} 次运行中 ${failed} 次出错`,
      run: (run, base, outcome) => `第 ${run} 次运行，基于 ${base}：${outcome}`,
      outcomes: {
        clean: '正常',
        failed: '出错',
        unrelated: '规则开启时同样出错',
        'not-at-rest': '未能恢复平静',
      },
      hint: '每个点是一次运行。点击即可观看。',
      unrelated: (run, check) =>
        `第 ${run} 次运行在规则开启时也违反 ${check}：这是已知漏洞，或 Raftide 的缺陷。`,
    },
    shrink: {
      name: '精简',
      waiting: '还没有出错的运行',
      note: (run, all, left) => `第 ${run} 次运行：共 ${all} 步，剩 ${left} 步`,
      steps: '出错运行的步骤',
      folded: (count) => `另外 ${count} 步`,
      loadAlone: '这次运行没有任何故障或操作就出错了。',
      tried: (kinds) => `目前已尝试 ${kinds} 种故障或操作。`,
    },
    damage: {
      name: '损害',
      waiting: '暂无',
      at: (moment) => `最早出现在 ${moment}`,
      above: (lag, seconds) => `${lag}超过 ${seconds} s`,
      noticed: '客户端或目标系统能够察觉。',
      unnoticed: '客户端和目标系统都没有察觉：只是内部的不变式被破坏了。',
      control: '开启规则后，同样的步骤不会造成损害。',
    },
    harm: {
      name: '会造成危害吗？',
      hunting: (count) => `正在寻找客户端或目标系统能够察觉的运行：已运行 ${count} 次。`,
      stopped: (count) => `对危害的寻找在 ${count} 次运行后停止。`,
      none: (count) => `${count} 次运行中没有发现客户端或目标系统能够察觉的危害。这并不能证明什么。`,
      found: (steps, moment) => `会。在另一次 ${steps} 步的运行中，客户端或目标系统在 ${moment} 能够察觉。`,
      watch: '观看危害',
    },
    futures: {
      name: '从何时起已无法避免？',
      note: (count) => `从每个时刻起，用不同的随机数运行 ${count} 个未来。这是证据，不是证明。`,
      waiting: '某次运行出错并精简之后，它的各个未来会显示在这里。',
      afterHarm: '寻找危害结束之后，各个未来会显示在这里。',
      stopped: '还没有运行各个未来就已停止。',
      later: '之后的步骤',
      laters: { dropped: '去掉', kept: '保留' },
      justBefore: (moment) => `${moment} 之前一瞬`,
      open: (when, failed, all) =>
        `从 ${when} 起，${all} 个未来中 ${failed} 个出错。观看其中${failed < all ? '幸免的' : ''}一个。`,
      seconds: (figure) => `${figure} s`,
    },
    goal: {
      name: '寻找',
      violation: '被违反的检查',
      lags: { write: '写入延迟', 'resolved-ts': 'resolved ts 延迟', checkpoint: 'checkpoint 延迟' },
      above: '超过',
    },
  },
};
