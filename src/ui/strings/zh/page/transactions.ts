import type { transactionStringsEn as english } from '../../en/transactions.ts';
import { briefDuration, bytes, formatCount } from '../../format.ts';
import type { TranslationOf } from '../../translation-of.ts';
import { marked } from '../../marked.ts';

const txnLink = (txn: string) => marked`[[txn:${txn}|“${txn}”]]`;
const formatAccounts = (first: number, rows: number) =>
  rows === 1 ? `账户 ${first}` : `账户 ${first} 至 ${first + rows - 1}`;

export const transactionStringsZh: TranslationOf<typeof english> = {
  txn: {
    spoken: (name) => `事务 ${name}`,
    quoted: (name) => `“${name}”`,
    account: (account) => `账户 ${account}`,
    rows: (rows) => `${formatCount(rows)} 行`,
    size: (rows, size) => `${formatCount(rows)} 行，${bytes(size)}`,
    transfer: (from, to) => `转账 ${from}→${to}`,
    commit: (txn) => `提交“${txn}”`,
    rollBack: (txn) => `回滚“${txn}”`,
    lockRow: (txn) => `在“${txn}”中再锁一行 …`,
    killClient: (txn, client) => `终止“${txn}”的客户端 ${client}`,
    labels: { lockRow: '再锁一行 …', killClient: '终止其客户端' },
    waitForEnd: (txn) => `其他事务要等到“${txn}”结束。`,
    why: { noClient: '没有运行中的客户端' },
    modes: { optimistic: '乐观事务', pessimistic: '悲观事务' },
    protocols: { onePc: '一阶段提交', async: '异步提交', twoPc: '两阶段提交' },
    state: {
      of: (name, state) => `${name}：${state}`,
      begins: '正在开始',
      reads: '正在读',
      locks: '正在加锁',
      idle: (us) => `已开启 ${briefDuration(us)}，空闲`,
      waits: (row) => `等待${row}`,
      deadlock: '死锁，失败',
      commits: '正在提交',
      prewritten: (done, rows) => `已 prewrite ${formatCount(done)} / ${formatCount(rows)} 行`,
      committed: '已提交',
      locksLeft: (locks) => `已提交，还剩 ${formatCount(locks)} 个锁`,
      rollsBack: '正在回滚',
      gone: '客户端已退出',
    },
    lock: {
      kinds: { memory: '内存中的悲观锁', logged: '悲观锁', prewritten: 'prewrite 锁', lost: '已丢失的锁' },
      spoken: (kind, rows, owner, store, isPrimary) =>
        `${owner} 的${kind}：${rows}，store ${store}${isPrimary ? '，primary' : ''}`,
      inMemory: (row) => `${row}，仅在内存`,
      lost: (row) => `${row}：已丢失`,
      waitsFor: (owner) => `等待 ${owner}`,
      deadlock: '死锁',
    },
    legend: {
      title: '锁 · 点击即可跟踪',
      hollow: '悲观锁：阻塞写入',
      solid: 'prewrite 锁：还阻塞水位',
      primary: '主锁',
      short: ['悲观锁', 'prewrite 锁'],
    },
    tide: {
      cannotPass: (owner) => `水位受阻于 ${owner}`,
      heldFor: (us) => `已阻塞 ${briefDuration(us)}`,
      by: (locks, owner) => `${owner} 的 ${formatCount(locks)} 个 prewrite 锁`,
      byShort: (owner) => `${owner} 的锁`,
      passed: (owner) => ['水位已越过', `${owner} 的锁。`],
      holds: (owner) => `“${owner}”阻塞`,
      locksHold: '锁阻塞',
    },
    way: {
      prewritten: (n, all) => [`已有 ${n} / ${all} 行，但还没有提交`, '还没有提交'],
      committed: (n, all) => [`已有 ${n} / ${all} 行，已提交`, '已提交'],
      lacks: (owner, rows) => `：${rows.join('、')} 还是 ${owner} 之前的值`,
      arrived: (owner, rows) => `：已有 ${owner} 对${rows.join('、')} 的修改`,
    },
    ledger: { title: '余额', spoken: (account, balance) => `账户 ${account}：${balance}` },
    strip: {
      title: '事务',
      following: (name) => `跟踪 ${name}`,
      stop: '停止跟踪',
      latest: '跟踪最新的事务',
      notYet: '该事务尚未开始。',
      unknown: '当前没有该事务的记录。',
      none: '还没有具名事务开始。',
      startTs: '开始 ts',
      commitTs: '提交 ts',
      waits: '应用在等待',
      waited: '应用等待了',
      toCome: '尚未发生',
      after: '之后',
      ends: { committed: '已提交', aborted: '已回滚', unknown: '结果未知', abandoned: '客户端已退出' },
      steps: {
        earlier: ['先前的尝试', '已回滚'],
        'start-ts': ['开始 ts', 'PD'],
        read: ['读', '不加锁'],
        lock: ['加锁', 'leader'],
        wait: ['等待', '等锁'],
        idle: ['空闲', '应用'],
        'fresh-ts': ['新的 ts', 'PD'],
        prewrite: ['prewrite', '经过 Raft'],
        'commit-primary': ['提交 primary', '经过 Raft'],
        rollback: ['回滚', '释放锁'],
        abandoned: ['没有客户端', '锁还在'],
        'one-phase': ['直接提交', '一轮 Raft'],
        commit: ['发出提交', '到各 leader'],
        tide: ['水位越过', '每个 Region'],
        sink: ['sink 写入', '所有行'],
      },
      lock: (row) => `锁 ${row}`,
      waitFor: (row) => `等待 ${row}`,
      first: (steps) => `前 ${steps} 步`,
      kept: { memory: '内存', log: 'Raft' },
      seen: (seen, rows) => `下游可见 ${formatCount(seen)} / ${formatCount(rows)} 行`,
      pieces: (pieces) => (pieces === 1 ? '整体，一个事务' : `分成 ${formatCount(pieces)} 批`),
    },
    line: {
      now: '现在',
      heartbeats: '心跳',
      locks: (rows) => [`悲观锁：仅写${rows === 1 ? '这一行' : '这些行'}的事务等待`, '悲观锁', '锁'],
      waits: (owner, us) => [`等待 ${owner}，${briefDuration(us)}`, `等待 ${briefDuration(us)}`, '等待'],
      holds: (us) => [
        `prewrite 锁阻塞水位，${briefDuration(us)}`,
        `阻塞水位，${briefDuration(us)}`,
        briefDuration(us),
      ],
      delivery: (us) => [`到 sink，${briefDuration(us)}`, '到 sink', 'sink'],
      ahead: ['提交', '水位', 'sink'],
      lost: '锁丢失',
    },
    did: {
      txnBegin: (txn) => `开始了${txnLink(txn)}`,
      txnCommit: (txn) => `要求${txnLink(txn)}提交`,
      txnRollback: (txn) => `要求${txnLink(txn)}回滚`,
      update: (txn, first, rows) => `让${txnLink(txn)}更新${formatAccounts(first, rows)}`,
      transfer: (txn, amount, from, to) => `让${txnLink(txn)}从账户 ${from} 向 ${to} 转 ${amount}`,
      hold: (txn, first, rows) => `用${txnLink(txn)}去锁${formatAccounts(first, rows)}`,
      large: (txn, rows, size) =>
        `用${txnLink(txn)}写入 ${formatCount(rows)} 行${size === 0 ? '' : `，共 ${bytes(size)}`}`,
    },
    steps: {
      txnBegin: '从 PD 取得开始 ts',
      txnUpdate: '已加锁',
      txnCommit: '已提交',
      txnRollback: '已回滚',
      failed: '失败',
    },
    answered: {
      locked: (us) => `${briefDuration(us)} 后加锁成功。`,
      committed: (us, protocol) =>
        `事务在 ${briefDuration(us)} 后提交${protocol === null ? '' : `，采用${protocol}`}。`,
      rolledBack: (us) => `用时 ${briefDuration(us)}。`,
      failed: (us, error) => `事务在 ${briefDuration(us)} 后失败：${error}。`,
    },
    outcome: {
      split: (n) => `内存中的 ${formatCount(n)} 个锁随 key 进入新 Region。`,
      transfer: (n) => `内存中的 ${formatCount(n)} 个锁先写入了 Raft 日志。`,
      merge: (n) => `内存中的 ${formatCount(n)} 个锁在合并前写入了 Raft 日志。`,
      lost: (n) => `内存中的 ${formatCount(n)} 个锁丢失了。`,
      kept: '没有锁丢失。',
      left: (n) => `${formatCount(n)} 个锁失去了客户端，要等 TTL 过期后有事务遇到它们才会清除。`,
    },
    result: {
      delivered: (txn, tookUs, laterUs) =>
        `“${txn}”用 ${briefDuration(tookUs)} 提交，MySQL 在 ${briefDuration(laterUs)} 后收到。`,
      held: (txn, rows, openUs, heldUs) =>
        `“${txn}”有 ${formatCount(rows)} 行，开启了 ${briefDuration(openUs)}，${heldUs === 0 ? '从未阻塞水位' : `阻塞水位 ${briefDuration(heldUs)}`}。`,
      victim: (txn, us) => `“${txn}”造成了循环等待，在 ${briefDuration(us)} 内被回滚。`,
      survivor: (txn, us) => `“${txn}”等待 ${briefDuration(us)} 后提交。`,
      kept: (txn, kept, locks, waiters, us) =>
        `“${txn}”的 ${locks} 个锁保住了 ${kept} 个，${waiters} 个事务为此至少等待了 ${briefDuration(us)}。`,
      lost: (txn, locks, error) =>
        `“${txn}”丢失了 ${locks} 个锁，${error === null ? '仍然提交了' : `以 ${error} 失败`}。`,
      pieces: (database, rows, pieces, us) =>
        `${database} ${pieces === 1 ? '用一个事务' : `在 ${briefDuration(us)} 内分 ${pieces} 批`}收到这 ${formatCount(rows)} 行。`,
    },
  },
};
