import type { Strings } from '../../index.ts';
import { briefDuration, formatCount, secondsWithTenths } from '../../format.ts';
import { NAMED_LEADERS_MAX } from '../../en/result.ts';

export const result: Strings['result'] = {
  title: '结果',
  next: (title) => `下一个：${title}`,
  nextShort: '下一个',
  sentence: (figures, verdict) => `${figures}；${verdict}。`,
  alone: (clause) => `${clause}。`,
  and: (first, second) => `${first}，${second}`,
  held: (checks, guard) => `适用的 ${checks} 项检查全部通过${guard === null ? '' : `，包括“${guard}”`}`,
  degraded: (guard) => `没有违反任何不变量${guard === null ? '' : `（“${guard}”通过）`}，但运行已降级`,
  placement: ({ regions, regionsAtFirst, stores, zones, replicas, leaders }) =>
    `结束时有 ${regions} 个 Region${regions === regionsAtFirst ? '' : `（起初 ${regionsAtFirst} 个）`}，分布在 ${zones} 个可用区的 ${stores} 个 store 上${regions > 2 ? `；每个 store 有 ${[...new Set(replicas)].join(' 到 ')} 个副本、${[...new Set(leaders)].join(' 到 ')} 个 leader` : ''}。`,
  withCaveat: '检查全部通过，但请留意上方的警告',
  violated: (checks) => `${checks} 项检查未通过`,
  stamped: (key, ts) => `${key} 只有一次写入得到确认，时间戳为 ${ts}`,
  counter: (holding, keys, copied) =>
    `${keys} 个 key 中有 ${holding} 个的值为 v + 1${copied === null ? '' : `，${copied} 个与下游一致`}`,
  clocks: (key, former, last) => `对 ${key} 的最后两次写入，时间戳依次为 ${former} 和 ${last}`,
  sink: (targets, rows, twice) =>
    `${targets === 1 ? '' : `${targets} 个`}下游收到 ${rows} 行，其中 ${twice} 行重复`,
  schemaChanges: (arrived, all) => `${all} 条 DDL 中有 ${arrived} 条同步到下游`,
  tableRows: (there, upstream) => `下游的表有 ${there} 行，上游有 ${upstream} 行`,
  backwards: (times) => `消费者有 ${times} 次在新版本之后读到旧版本`,
  sum: (sum, expected) =>
    `账户总额为 ${sum}${expected === null || expected === sum ? '' : `，而不是 ${expected}`}`,
  lost: (lost, torn) => `丢失 ${lost} 个事务${torn === 0 ? '' : `，${torn} 个只同步了一部分`}`,
  lagPeak: (worstUs, recoveredInUs) =>
    `同步延迟达到 ${secondsWithTenths(worstUs)}${recoveredInUs === null ? '' : `，${secondsWithTenths(recoveredInUs)} 后恢复`}。`,
  lagWithoutPeak: (worstUs, usualUs) =>
    `同步延迟最多为 ${secondsWithTenths(worstUs)}${secondsWithTenths(usualUs) === secondsWithTenths(worstUs) ? '' : `，中位数为 ${secondsWithTenths(usualUs)}`}。`,
  read: (key, value, isNewest) =>
    `对 ${key} 的最后一次读取${value === null ? '没有读到值' : `返回“${value}”`}${isNewest ? '，即最新的已确认值' : ''}。`,
  merges: (committed, rolledBack) => `${committed} 次合并已提交，${rolledBack} 次已回滚。`,
  leaders: (region, wins, failed) => {
    const leadersText = wins.map(({ store, term }) => `store ${store}（任期 ${term}）`).join('、');
    const manyLeadersText =
      wins.length > NAMED_LEADERS_MAX ? `选出了 ${wins.length} 次 leader` : `的 leader 依次是 ${leadersText}`;
    return `Region ${region} ${wins.length === 1 ? `只有过一个 leader：${leadersText}` : manyLeadersText}${failed === 0 ? '' : `；${failed} 次选举没有选出 leader`}。`;
  },
  lock: (taken, shared) =>
    `共加锁 ${formatCount(taken)} 次，${shared === 0 ? '从未同时有两个持有者' : `其中 ${formatCount(shared)} 次锁仍被其他线程持有`}。`,
  batch: (key, values, read) =>
    `同一批请求向 key ${key} 依次写入${values.map((value) => `“${value}”`).join('、')}，随后的读请求${read === null ? '没有读到值' : `返回“${read}”`}。`,
  readers: (readers) =>
    `读延迟的中位数：${readers.map(({ id, medianUs }) => `“${id}” ${briefDuration(medianUs)}`).join('，')}。`,
  alerts: (fired, rules) =>
    fired.length === 0
      ? `${rules} 条告警规则都没有触发。`
      : `${rules} 条告警规则中有 ${fired.length} 条触发：${fired.map(({ alert, at }) => `${alert}（${secondsWithTenths(at)}）`).join('、')}。`,
  joins: (joins) =>
    `这个 join ${joins.map(({ policy, epochs }) => `在“${policy}”下读 epoch ${epochs.join(' 与 ')}`).join('，')}。`,
  pdLeaders: (members) =>
    members.length > NAMED_LEADERS_MAX
      ? `PD 选出了 ${members.length} 次 leader。`
      : `PD 的 leader 依次是 ${members.join('、')}。`,
  log: (stores, entry) => `${stores} 个运行中的副本均已确认日志提交到第 ${entry} 条`,
};
