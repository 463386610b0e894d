import type { Strings } from '../../index.ts';

export const app: Strings['app'] = {
  name: 'Raftide',
  tagline: 'TiKV 与 TiCDC 模拟器',
  pageTitle: (story) => (story === '' ? 'Raftide' : `${story} · Raftide`),
  home: 'Raftide，全部场景',
  loading: '正在搭建集群 …',
  working: '正在重放 …',
};

export const header: Strings['header'] = {
  find: '查找操作',
  edit: '编辑',
  share: '分享',
  menu: '菜单',
  lessons: '讲解',
  explain: '讲解这个界面',
  explainTakes: '1 分钟',
  hints: {
    edit: '可用区、负载、故障',
    inspect: '粘贴 pd-ctl 的输出',
    layouts: '逐一对比每种故障',
    share: '图片、视频、文件、嵌入',
  },
  colours: '配色',
  themeNames: { system: '系统', light: '浅色', dark: '深色', contrast: '高对比' },
  release: '版本',
  stamp: '指纹',
  hunt: '搜索故障',
  huntHere: '在这个场景中搜索故障',
  backToHunt: '回到故障搜索',
  inspect: '你的集群',
  layouts: '拓扑',
  destinations: '更多内容',
  builder: '搭建集群',
  editScenario: '编辑这个场景',
  damage: '数据受损',
  causedAt: (moment) => `发生于 ${moment}`,
  lostInDisaster: '灾难中丢失了数据',
  notJudged: '未能全部检查',
  alerts: (count) => `${count} 个告警`,
  fingerprint: '截至当前所有事件的指纹。同一次运行在任何机器上的指纹都相同',
  rulesAreOff: (ids) => `本次运行关闭了规则 ${ids.join('、')}。`,
  rulesOff: (count) => `已关闭 ${count} 条`,
  help: '快捷键与帮助',
  copyLink: '复制链接',
  about: '关于',
  copiedLocal: '链接已复制，但这个地址只能在本机打开。要发给别人，请在“分享”中保存为一个 HTML 文件。',
  copied: '链接已复制，用当前版本的 Raftide 打开即可原样重放。',
  theme: { system: '配色：跟随系统', light: '配色：浅色', dark: '配色：深色', contrast: '配色：高对比度' },
  language: '语言',
};

export const live: Strings['live'] = {
  leads: (store, region) => `store ${store} 成为 Region ${region} 的 leader。`,
  noLeader: (region) => `Region ${region} 没有 leader，即将重新选举。`,
  violated: (check) => `检查未通过：${check}。`,
  ended: (checks) => `运行已结束：${checks}。`,
  moreLeaders: (count) => `另有 ${count} 次 leader 变化。`,
  moreActions: (count) => `另有 ${count} 项操作。`,
  more: (count) => `另有 ${count} 条。`,
};

export const link: Strings['link'] = {
  otherRelease: (theirs, ours, seconds) =>
    `这个链接是用 Raftide ${theirs} 生成的。在 ${ours} 中，运行${seconds === null ? '可能' : `从约 ${seconds} s 起`}有所不同。`,
  toGet: (tag) =>
    `要看发送者的运行，${tag === null ? '' : `可以从 git 标签 ${tag} 或 docs/internals/releasing.md 列出的提交启动 Raftide，也可以`}请对方导出为单个 HTML 文件。`,
  isOld: (release) => `这是 Raftide ${release}，为已有链接而保留的旧版本。`,
  openIn: (release) => `在 ${release} 中打开`,
  differs: (seconds) =>
    `这个链接是用另一个版本的模型生成的：从 ${seconds} s（或稍早）起，这次运行与发送者看到的不同。`,
  mayDiffer: '这个链接是用较早的版本生成的：这次运行可能与发送者看到的不同。',
};

export const errors: Strings['errors'] = {
  engineStopped: '引擎已停止',
  badLink: (why) => `无法打开链接：${why.replace(/^link: /, '')}。现在显示默认场景。`,
  clipboard: '浏览器不允许复制，请手动复制链接：',
  troubles: {
    bug: {
      title: '模拟器在这里出错了',
      text: '这是 Raftide 自身的 bug，与被模拟的系统无关。用下面的链接可以复现。',
    },
    unfetched: {
      title: '部分页面加载失败',
      text: '无法连接服务器，或服务器上的 Raftide 已升级。请在服务器恢复后刷新页面，当前运行会保留。',
    },
    ended: { title: '模拟被浏览器终止', text: '这通常是因为内存不足。当前运行和所有操作都已保留。' },
  },
  part: {
    title: (name) => `${name}无法显示`,
    text: '这是 Raftide 自身的 bug。当前运行和粘贴的内容都已保留。',
    page: '页面',
    screen: '此界面',
    dialog: '此对话框',
    retry: '重试',
    leave: '返回运行',
  },
  crashReload: '重新加载页面',
  crashCopy: '复制复现链接',
  crashRestart: '重新开始',
  crashRestartAt: (moment) => `从 ${moment} 重新开始`,
  close: '关闭',
  ignored: (names) => `链接中有当前版本无法识别的内容：${names}。`,
  secretsDropped: (fields) =>
    `链接会被分享，因此已从 ${fields} 中删除密码、密钥或令牌。如果别人也有这个链接或文件，请更换相应的凭据。`,
  unknownTime: (text) => `${text} 不是有效的时刻，格式如 12.5s`,
  unlinked: '这次运行太大，无法放进链接，因此当前地址只在本标签页有效。可以在“分享”中存为文件。',
  unlinkedElsewhere: '这次运行太大，无法放进链接，只保留在原来的标签页中，请改为打开它的文件',
  notKept: '浏览器没有空间保存这次运行。离开前请在“分享”中存为文件。',
  stepsLost: '运行已恢复，但浏览器没有保留可供撤销和重做的步骤。',
  notReady: '尚未加载任何场景',
  unknownSpec: '应为场景 id、链接或场景文档',
};
