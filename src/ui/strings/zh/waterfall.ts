import type { WaterfallStrings } from '../en/waterfall.ts';

const OPS = { put: '写入', delete: '删除', cas: '比较并交换', txn: '事务' };

export const waterfallZh: WaterfallStrings = {
  missing: '这次运行中还没有这次写入：它发生在之后，或者某个操作改变了运行。',
  subject: (op, key) => (key === null ? `这次${OPS[op]}` : `对${key}的${OPS[op]}`),
  took: {
    acked: (time) => `用时 ${time}`,
    aborted: (time) => `在 ${time} 后中止`,
    failed: (time) => `在 ${time} 后失败`,
    unknown: (time) => `在 ${time} 后结束，没有得到响应`,
    waiting: (time) => `已等待 ${time}`,
  },
  ends: { acked: '已确认', aborted: '已中止', failed: '失败', unknown: '没有响应', waiting: '仍在等待' },
  sentence: (subject, took, retries, why) =>
    `${subject}${took}${retries === 0 ? '' : `，重试 ${retries} 次`}${why === null ? '' : `：${why}`}。`,
  hindered: (time, obstacle) => (time === null ? obstacle : `其中约 ${time}，${obstacle}`),
  lost: (time, error) => `错误“${error}”耗去 ${time}`,
  spent: (time, on) => `其中 ${time} 用于${on}`,
  waits: {
    lock: { name: '等锁', spent: '等锁' },
    backoff: { name: '退避', spent: '退避' },
    pd: { name: 'PD', spent: '等待 PD' },
    request: { name: '请求', spent: '网络传输和 store 中 Raft 之外的处理' },
    raft: { name: 'Raft', spent: '等待多数派落盘' },
    reply: { name: '应用并响应', spent: '应用日志并响应' },
  },
  steps: {
    lock: '等锁',
    backoff: '退避',
    pd: '向 PD 查询路由',
    request: '发送请求',
    raft: '复制',
    reply: '应用并响应',
  },
  phases: {
    'start-ts': '获取 start ts',
    idle: '空闲',
    read: '读取',
    lock: '加锁',
    'for-update-ts': '获取加锁用的时间戳',
    release: '释放锁',
    'min-commit-ts': '获取新的时间戳',
    prewrite: '预写',
    'commit-ts': '获取 commit ts',
    commit: '提交 primary',
    secondaries: '提交 secondary',
    rollback: '回滚',
    cleanup: '清理',
  },
  attempt: '尝试',
  failedWith: (step, error) => `${step}：${error}`,
  table: '耗时分解',
  began: (request, moment) => `请求 ${request}，发起于 ${moment}`,
  seek: (moment) => `跳到 ${moment}`,
  follow: '在集群图中跟踪',
  lag: {
    missing: '这次运行中还没有这段延迟：它发生在之后，或者某个操作改变了运行。',
    subjects: { changefeed: (id) => `changefeed ${id}`, view: (id) => `视图 ${id}` },
    sentence: (moment, subject, lag, causes) =>
      `在 ${moment}，${subject} 落后 ${lag}${causes.length === 0 ? '，与平时相同' : `：${causes.join('；')}`}。`,
    kinds: { usual: '平时的延迟', failure: '故障', step: '恢复或处理中' },
    usually: {
      changefeed: '健康集群中推进 resolved ts、写入下游和上报进度所需的时间',
      view: '健康集群中 changefeed 和下一个 checkpoint 所需的时间',
    },
    holds: (what) => `阻塞了：${what}`,
    heldFor: (what, time) => `${what}（约 ${time}）`,
    holdsInTurn: (each, others) =>
      `依次阻塞了：${each.join('、')}${others === 0 ? '' : `，另有 ${others} 项`}`,
    began: (moment) => `即 ${moment} 的一次变更所等待的时间`,
  },
};
