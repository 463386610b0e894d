import type { ReadEvent } from '../../../../model/events/reads.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';
import { READ_METHODS_ZH } from '../words/clients.ts';

export const readLines: LogLinesFor<ReadEvent['kind']> = {
  'read.served': ({ reader, store, key, way, readTs }, n) =>
    `${n.process(reader)} 从 store ${store} 读到 ${key} 在 ${n.ts(readTs)} 的值（${READ_METHODS_ZH[way]}）`,
  'safe-ts.advanced': ({ region, store, ts, index }, n) =>
    `Region ${region}：store ${store} 的 safe ts 到了 ${n.ts(ts)}，对应日志 ${index}`,
  'safe-ts.reset': ({ region, store, ts, after }, n) =>
    `Region ${region}：${after === 'merge' ? '合并' : '快照'}之后 store ${store} ${ts === 0 ? '没有 safe ts' : `的 safe ts 是 ${n.ts(ts)}`}`,
};
