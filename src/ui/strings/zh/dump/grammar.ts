import { formatInteger, formatIds } from '../../../../dump/words/format.ts';
import type { Ids } from '../../../../dump/words/format.ts';

export const formatRegionIdsZh = (ids: Ids): string =>
  ids.length === 1
    ? `Region ${formatIds(ids)}`
    : `${formatInteger(ids.length)} 个 Region（${formatIds(ids)}）`;

const FLOWS: Readonly<Record<string, string>> = { read: '读取', write: '写入' };
export const trafficKindZh = (of: string): string => FLOWS[of] ?? '流量';
