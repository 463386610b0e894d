import type { NameWords } from '../../../../model/names.ts';
import { joinTsParts } from '../../../../model/ts.ts';

export const names: NameWords = {
  numberedZone: (number) => `可用区 ${number}`,
  unknownZone: (id) => `可用区 ${id}`,
  downstream: (server) => `下游 ${server}`,
  firstDownstreamStore: '下游 store',
  computeNode: (number, cluster) => `“${cluster}”的节点 ${number}`,
  account: (account) => `账户 ${account}`,
  fullTs: (ts) => joinTsParts(ts, ' ms，逻辑 '),
};
