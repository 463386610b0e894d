import type { Strings } from '../../en/index.ts';

export const causes: Pick<Strings, 'causes'> = {
  causes: {
    log: {
      of: (region, store) => `Region ${region} 在 store ${store} 上的日志`,
      entry: (index, name, state, isCommitted) =>
        `条目 ${index}，${name}：${state}${isCommitted ? '，已提交' : ''}`,
      overwrote: (name) => `覆盖了 ${name}`,
      states: { disk: '已落盘', memory: '仅在内存', lost: '已丢失', missing: '缺失' },
      committed: '已提交',
      term: (term) => `任期 ${term}`,
      termBegins: (term) => `任期 ${term} 开始`,
      admin: '管理命令',
    },
  },
};
