import { num, some } from '../../../../dump/words/figures.ts';
import type { Ids } from '../../../../dump/words/figures.ts';

export const regions = (ids: Ids): string =>
  ids.length === 1 ? `Region ${some(ids)}` : `${num(ids.length)} 个 Region（${some(ids)}）`;
export const flow = (of: string): string => (of === 'read' ? '读取' : of === 'write' ? '写入' : '流量');
