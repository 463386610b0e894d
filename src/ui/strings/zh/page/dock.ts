import type { Strings } from '../../index.ts';
import { marked } from '../../marked.ts';

export const dock: Strings['dock'] = {
  title: '工具',
  tools: {
    checks: '检查',
    log: '日志',
    messages: '消息',
    inspector: '检视',
    rules: '规则',
    tries: '缓解措施',
    variant: '换一个参数或规则',
    range: '参数的一组取值',
    timers: '超时',
    script: '脚本',
    servers: '服务器',
    tracks: '时间线',
    heat: '热力图',
    recovery: '容灾',
    console: '控制台',
  },
  whatIf: '如果……？',
  examples: {
    tries: '终止、重启、驱逐，还是等待？',
    variant: '磁盘更慢、关闭 pre-vote、换随机种子',
    range: '租约从 2 s 到 20 s，权衡得失',
  },
  wholeCluster: '整个集群',
  tall: '占满窗口高度',
  open: '打开工具',
  close: '收起工具',
  height: '工具区的高度',
  heightHint: '拖动，或用方向键。双击或 Enter 恢复默认高度。',
  resetHeight: '恢复工具区的高度',
  narrowed: '列出的内容',
  run: '运行',
};

export const timers: Strings['timers'] = {
  title: '超时',
  names: { watchable: '缩短', real: '生产环境' },
  buttons: { watchable: '缩短的超时', real: '生产环境的超时' },
  changes: (changes) => `另改 ${changes} 项`,
  label: (name) => `超时：${name}`,
  about: '超时的取值',
  hints: {
    watchable: '超时缩短后，选举、租约和心跳约为生产环境的十倍快。请勿引用这些时长。',
    real: '用 TiKV、PD 和 TiCDC 的默认超时重新运行。',
  },
  race: '这个场景演示一次竞态，换用这些超时设置后可能不会出现。',
  keepSpeed: '网络和磁盘的速度不变。',
  stretched: '在生产环境超时下，脚本拉长为十倍。',
  imported: '导入的集群保留自己的超时设置。',
  byDefault: (value) => `（默认 ${value}）`,
  thisRun: '本次运行',
  rows: {
    election: '选举超时',
    lease: 'leader 租约',
    resolvedTs: 'resolved ts 发送间隔',
    session: 'capture 的会话',
    storeDown: 'store 宕机判定时限',
  },
  between: (least, most) => `${least} 至 ${most}`,
  all: (settings) => `与生产环境不同的全部 ${settings} 项设置`,
};

export const waiting: Strings['waiting'] = {
  opening: (title, moment) => marked`正在运行[[|${title}]]，直到 ${moment}。`,
  starting: (title) => marked`正在启动[[|${title}]]。`,
  seeking: (moment) => `正在运行到 ${moment}。`,
  of: (moment) => `/ ${moment}`,
  progress: (moment) => `正在前往 ${moment}`,
  left: (seconds) => (seconds < 60 ? `还剩 ${seconds} 秒` : `还剩 ${Math.ceil(seconds / 60)} 分钟`),
  fromStart: '从头观看',
  stop: '停在这里',
  tool: '运行到指定时刻后，这里才会显示内容。',
  twin: '正在计算另一次运行 …',
};

export const script: Strings['script'] = {
  commands: '命令',
  none: '还没有对这次运行做任何操作。在集群图上每操作一次，就会添加一条命令。',
  yours: '你的',
  testWrite: '测试写入',
  edit: (words) => `修改：${words}`,
  remove: (words) => `删除：${words}`,
};
