import type { TranslationsFor } from '../../../../model/words/statement.ts';
import type { WorkloadSentences, YcsbMix } from '../../../../model/words/workloads.ts';

/** Chinese descriptions of the workloads. */
export const workloadsZh: TranslationsFor<WorkloadSentences> = {
  'workload.bank': (threads, accounts, transfers, sums) =>
    `${threads} 个线程，${accounts} 个账户：${transfers}% 转账，${sums}% 求总和`,
  'workload.counter': (threads, keys, readBack) =>
    `${threads} 个线程 × ${keys} 个 key：put v，put v+1${readBack === 1 ? '，再读回' : ''}`,
  'workload.journal': (threads, rows) => `${threads} 个线程在每张表的 ${rows} 行中插入、更新和删除`,
  'workload.journal-of': (threads, rows, tables) =>
    `${threads} 个线程在 ${tables} 的 ${rows} 行中插入、更新和删除`,
  'workload.ranges': (threads, ranges) => `${threads} 个线程按权重读写 ${ranges} 个 key 范围`,
  'workload.mixed': (threads, keys, puts, deletes, gets) =>
    `${threads} 个线程，${keys} 个 key：${puts}% put，${deletes}% delete，${gets}% get`,
  'workload.append': (threads, lists) => `${threads} 个线程在事务中读取和追加 ${lists} 个列表`,
  'workload.reads': (threads, keys, accounts) =>
    `${threads} 个线程每次读取 ${accounts} 个账户中的 ${keys} 个`,
  'workload.locks': (threads, locks) => `${threads} 个线程用 compare-and-swap 取得和释放 ${locks} 个锁`,
  'workload.ycsb': (mix, threads, records, opsPerS) =>
    `YCSB ${mix.toUpperCase()}：${threads} 个线程，${records} 条记录：${MIXES[mix]}，${opsPerS === 0 ? '不限速' : `每秒 ${opsPerS} 次操作`}`,
};

const MIXES: Readonly<Record<YcsbMix, string>> = {
  a: '50% 读，50% 更新，zipfian',
  b: '95% 读，5% 更新，zipfian',
  c: '100% 读，zipfian',
  d: '95% 读，5% 插入，latest',
  f: '50% 读，50% 读-改-写，zipfian',
};
