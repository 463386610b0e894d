import type { TranslationsFor } from '../../../../../model/words/statement.ts';
import type { LivenessViolations } from '../../../../../model/words/violations/liveness.ts';

export const livenessZh: TranslationsFor<LivenessViolations> = {
  'not-drained.unhealed': (what) => (n) => `运行无法进入稳定状态，${n.process(what)} 一直没有恢复`,
  'not-drained.region': (region) => `故障都已恢复，Region ${region} 仍不能服务`,
  'not-drained.delivery': (changefeed) => `故障都已恢复，${changefeed} 仍未追平`,
  'not-drained.recovery': '故障都已恢复，灾难恢复仍未结束',
  'not-drained.order': '故障都已恢复，仍有命令没有执行',
  'not-drained.request': '故障都已恢复，仍有请求没有结束',
  'not-drained.leak': (process) => (n) =>
    `运行已静止，${n.process(process)} 却始终没有释放内存配额、扫描线程或内存锁`,
  'replicas-differ.region': (region) => `故障都已恢复，Region ${region} 各副本的日志或数据仍不一致`,
};
