import type { RunEvent } from '../../../../model/events/run.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const runLines: LogLinesFor<RunEvent['kind']> = {
  'run.drained': () => '写入已结束，也没有在途的变更，上下游此时必须一致',
  'run.recovered': () => '所有 Region 均可服务，进度已全部追平',
  'run.stuck': ({ words }) => `不再有任何进展：${words}`,
  'check.violated': ({ check, words }) => `检查 ${check} 未通过：${words}`,
};
