import type { shell as english } from '../../en/shell.ts';
import type { Said } from '../../said.ts';

export const shell: Said<typeof english> = {
  app: {
    name: 'Raftide',
    pageTitle: (story) => `${story} · Raftide`,
    home: 'Raftide，全部故事',
    loading: '正在搭建集群 …',
    working: '正在重新推演 …',
  },
  header: {
    find: '查找操作',
    edit: '编辑',
    share: '分享',
    menu: '菜单',
    stories: '故事与课程',
    hints: {
      edit: '可用区、负载、故障',
      inspect: '粘贴 pd-ctl 的输出',
      layouts: '逐一对比每种故障',
      share: '图片、影片、文件、嵌入',
    },
    colours: '配色',
    themeNames: { system: '系统', light: '浅色', dark: '深色', contrast: '高对比' },
    release: '版本',
    stamp: '指纹',
    hunt: '寻找故障',
    huntHere: '在这个场景中寻找故障',
    backToHunt: '回到故障搜索',
    inspect: '你的集群',
    layouts: '部署方案',
    newScenario: '新建场景',
    editScenario: '编辑这个场景',
    damage: '数据受损',
    lostInDisaster: '灾难中丢失了数据',
    notJudged: '未能全部检查',
    alerts: (count) => `${count} 个告警`,
    fingerprint: '到此为止发生的一切的指纹：同一次运行在任何地方都得到同一个值',
    rulesOff: (count) => `关掉了 ${count} 条`,
    help: '按键与帮助',
    copyLink: '复制链接',
    copied: '链接已复制：这个版本的 Raftide 会原样重放它。',
    theme: { system: '配色：跟随系统', light: '配色：浅色', dark: '配色：深色', contrast: '配色：高对比度' },
    language: '语言',
  },
  live: {
    leads: (store, region) => `store ${store} 领导 Region ${region}。`,
    noLeader: (region) => `Region ${region} 没有 leader：将要选举。`,
    violated: (check) => `被违反：${check}。`,
    ended: (checks) => `运行已结束：${checks}。`,
    moreLeaders: (count) => `另有 ${count} 次 leader 变化。`,
    moreActions: (count) => `另有 ${count} 项操作。`,
    more: (count) => `另有 ${count} 条。`,
  },
  link: {
    otherRelease: (theirs, ours, seconds) =>
      `这个链接是用 Raftide ${theirs} 生成的。在 ${ours} 中，运行${seconds === null ? '可能' : `从约 ${seconds} s 起`}有所不同。`,
    toGet: (tag) =>
      `要看发送者的运行，${tag === null ? '' : `可以从 git 标签 ${tag} 启动 Raftide，或`}请对方将它分享为单个 HTML 文件。`,
    isOld: (release) => `这是 Raftide ${release}，为已有链接而保留的旧版本。`,
    openIn: (release) => `在 ${release} 中打开`,
    differs: (seconds) =>
      `这个链接是用另一个版本的模型生成的：从 ${seconds} s（或稍早）起，这次运行与发送者看到的不同。`,
    mayDiffer: '这个链接是用较早的版本生成的：这次运行可能与发送者看到的不同。',
  },
  errors: {
    engineStopped: '引擎已停止',
    badLink: (why) => `这个链接打不开：${why.replace(/^link: /, '')}。现在显示默认故事。`,
    clipboard: '浏览器不允许复制；链接在此：',
    troubles: {
      bug: {
        title: '模拟器在这里出错了',
        text: '这是 Raftide 的错误，不是被模拟的系统的错误。下面的链接会到达同一时刻。',
      },
      unfetched: {
        title: '页面的一部分没有到达',
        text: '连不上服务器，或者它已有更新的 Raftide。服务器有响应时请重新加载页面。你的运行会保留。',
      },
      ended: { title: '浏览器结束了模拟', text: '内存不足时浏览器会这样做。你的运行和所有操作都已保留。' },
    },
    crashReload: '重新加载页面',
    crashCopy: '复制能重现它的链接',
    crashRestart: '重新开始',
    crashRestartAt: (moment) => `从 ${moment} 重新开始`,
    close: '关闭',
    ignored: (names) => `链接中有这个版本读不懂的部分：${names}。`,
    secretsDropped: (fields) =>
      `链接会被分享，因此已从 ${fields} 中删除密码、密钥或令牌。如果别人也有这个链接或文件，请更换它。`,
    unknownTime: (text) => `${text} 不是像 12.5s 这样的时刻`,
    notReady: '还没有载入任何东西',
    unknownSpec: '应为故事的 id、一个链接，或一份场景文档',
  },
};
