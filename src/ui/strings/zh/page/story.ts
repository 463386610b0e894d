import type { story as english } from '../../en/story.ts';
import type { Said } from '../../said.ts';

const store = (id: number): string => `[[store:${id}|store ${id}]]`;

const regions = (ids: readonly number[]): string => {
  const refs = ids.map((id) => `region:${id}`).join(' ');
  return `[[${refs}|${ids.length > 4 ? `${ids.length} 个 Region` : `Region ${ids.join('、')}`}]]`;
};

const tenths = (us: number): string => `${(us / 1e6).toFixed(1)} 秒`;

export const story: Said<typeof english> = {
  story: {
    opening: (zones) =>
      zones === 1
        ? '一个数据中心，一个数据库。'
        : `${zones} 个数据中心，一个数据库。每个数据中心都有全部数据的一份副本。`,
    regions: (count) => `数据分为 ${count} 个 Region。每个 Region 中填满的副本是 leader，它接受写入。`,
    died: (id, led, healed, mine) => {
      const what = mine ? `你杀死了 ${store(id)}。` : `${store(id)} 崩溃了。`;
      if (led.length === 0) return `${what}它不是任何 Region 的 leader，所有写入照常进行。`;
      return `${what}它是 ${regions(led)} 的 leader：它们的写入${healed ? '曾经等待' : '必须等待'}。`;
    },
    stuck: (id, stuck, all, mine) =>
      `${mine ? `你杀死了 ${store(id)}。` : `${store(id)} 崩溃了。`}${stuck === all ? '每个' : `${stuck} 个`} Region 都失去了多数副本：在其中一个回来之前，那里的写入都得不到答复。`,
    vote: (id, region, needed, voters, has) =>
      `${store(id)} 想成为 ${regions([region])} 的 leader。它需要 ${voters} 票中的 ${needed} 票。${has ? '它得到了。' : ''}`,
    recovered: (us, waited, doubtful) => {
      const leaders = `${tenths(us)}后选出了新 leader。`;
      if (waited === 0) return `${leaders}没有写入需要等待。`;
      if (doubtful === 0) return `${leaders}${waited} 个写入等待过，没有一个丢失。`;
      return `${leaders}${waited} 个写入等待过；其中 ${doubtful} 个没有答复，可能已写入，也可能没有。`;
    },
    caughtUp: (us) => `远处的第二个集群曾落后 ${tenths(us)}，现在已经追上。`,
    back: (id, level) =>
      `${store(id)} 回来了。${level ? '其他 store 已把它错过的内容发给它。' : '其他 store 正在把它错过的内容发给它。'}`,
    youRestarted: (id, level) =>
      `你重新启动了 ${store(id)}。${level ? '它已有错过的每个写入。' : '其他 store 正在把它错过的内容发给它。'}`,
    cutOff: (zone, name, lost, healed) => {
      const what = `[[az:${zone}|${name}]] 与其他数据中心断开。`;
      if (lost.length === 0) return `${what}其他数据中心照常工作。`;
      return `${what}${regions(lost)} ${healed ? '在别处选出了新 leader' : '需要在别处选出新 leader'}。`;
    },
    reconnected: (zone, name) => `[[az:${zone}|${name}]] 重新连接。`,
    faultBegan: (what, lost) =>
      `${what}。${lost.length === 0 ? '每个 Region 都保有 leader。' : `${regions(lost)} 更换了 leader。`}`,
    faultOver: (what) => `已结束：${what}。`,
    pdMoved: (us) => `发放时间戳的 PD 的 leader 也在那里。${tenths(us)}后另一个成员接替了它。`,
    pdGone: (running, members, served) => {
      const what =
        members === 1
          ? 'PD 已宕机：没有谁发放时间戳。'
          : `PD 没有多数派：${members} 个成员中只有 ${running} 个在运行。`;
      return `${what}${served ? '读照常进行；写也照常，直到 store 用完手中的时间戳。' : 'Region 也都没有多数派，所以什么都得不到答复。'}`;
    },
    pdBack: (members) => (members === 1 ? 'PD 回来了。' : 'PD 又有了多数派。'),
    broken: (what) => `[[|一个承诺被打破。]]${what}。`,
    latest: (what) => `最近的操作：${what}。`,
    yourTurn: '轮到你了。杀死一个 store，断开一个数据中心，看看系统能承受什么。',
    leads: 'leader',
    owner: 'owner',
    serverDown: '宕机',
    serverPaused: '冻结',
    rate: (perSecond) => `${perSecond}/秒`,
    noLeader: '没有 leader',
    staleLeader: '过时的 leader',
    stale: '已过时',
    votes: (granted, needed) => `${needed} 票中已得 ${granted} 票`,
    isDown: (id) => `store ${id} 已宕机`,
    isPaused: (id) => `store ${id} 已冻结`,
    cut: '已断开',
    chart: '复制到远处的第二个集群',
    chartBack: '复制回第一个集群',
    upstream: '上游',
    chartTo: (targets) => `写入 ${targets}`,
    notDrawn: '更早的写入未画出',
    spans: (count) => `${count} 个 span`,
    learner: 'learner',
    chartBare: '写入',
    now: '现在',
    atOnce: '立即得到答复的写入',
    thatWaits: '等待中的写入',
    behind: '落后',
    wait: (count) => `${count} 个写入在等待`,
    slower: (times) =>
      times === 1
        ? '与实际一样快'
        : times > 1
          ? `比实际慢 ${times} 倍`
          : `比实际快 ${Math.round(1 / times)} 倍`,
    down: (name) => `${name} 崩溃`,
    comesBack: (name) => `${name} 回来了`,
    look: '页面外观',
    looks: { story: '故事', instruments: '仪表' },
    showLook: { story: '显示故事视图', instruments: '显示全部仪表' },
    view: '故事',
    fullScreen: '全屏',
    captions: '说明',
    caption: (index, words) => `说明 ${index}：${words}`,
    previous: '上一条说明',
    next: '下一条说明',
    kill: (id) => `杀死 store ${id}`,
    restart: (id) => `重新启动 store ${id}`,
    compareWays: '比较各种恢复方式',
    cutZone: (name) => `断开${name}`,
    reconnect: (name) => `重新连接${name}`,
    map: (title) => `${title}的 store 与 Region`,
  },
};
