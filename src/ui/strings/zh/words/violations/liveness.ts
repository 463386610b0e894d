import type { WordsFor } from '../../../../../model/words/statement.ts';
import type { LivenessViolations } from '../../../../../model/words/violations/liveness.ts';

export const livenessZh: WordsFor<LivenessViolations> = {
  'not-drained.unhealed': (what) => `运行静止不下来，而 ${what} 一直没有被治愈或恢复`,
  'not-drained.region': (region) => `故障都已治愈，Region ${region} 仍不能服务`,
  'not-drained.delivery': (changefeed) => `故障都已治愈，${changefeed} 仍追不上`,
  'not-drained.recovery': '故障都已治愈，灾难恢复仍未结束',
  'not-drained.order': '故障都已治愈，仍有命令没有执行',
  'not-drained.request': '故障都已治愈，仍有请求没有结束',
  'not-drained.leak': (process) => `运行已静止，${process} 却始终没有归还内存配额、扫描线程或内存锁`,
  'replicas-differ.region': (region) => `故障都已治愈，Region ${region} 各副本的日志或数据仍不相同`,
};
