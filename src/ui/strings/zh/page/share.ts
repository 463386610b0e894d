import type { Strings } from '../../index.ts';

export const share: Strings['share'] = {
  open: '分享与保存',
  notJson: (name, why) => `${name} 不是场景文档：${why}`,
  tooLarge: (name) => `${name} 超过场景文档的上限（4 MB）`,
  dropHere: '放下场景文档、pd-ctl 的输出或日志',
  openHere: '在 Raftide 中打开',
};
