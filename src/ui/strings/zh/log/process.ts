import { storeOptionText } from '../../../../model/settings/store-options.ts';
import type { ProcessEvent } from '../../../../model/events/process.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const processLines: LogLinesFor<ProcessEvent['kind']> = {
  'process.started': ({ process, incarnation }) =>
    incarnation > 1 ? `${process} 重新启动（第 ${incarnation} 次启动）` : `${process} 启动`,
  'process.crashed': ({ process, panic, isGraceful }) => {
    if (panic !== undefined) return `${process} panic 退出：“${panic}”`;
    return isGraceful ? `${process} 已正常关闭并退出` : `${process} 崩溃，未落盘的数据丢失`;
  },
  'process.paused': ({ process }) => `${process} 冻结：进程停止处理，但其他节点仍认为其存活`,
  'process.resumed': ({ process }) => `${process} 恢复运行`,
  'store.configured': ({ store, name, value, was }) =>
    `store ${store} 把 ${name} 从 ${storeOptionText(name, was)} 改为 ${storeOptionText(name, value)}`,
  'net.dropped': ({ message, from, to, reason }) => `从 ${from} 到 ${to} 的 ${message} 丢失：${reason}`,
  'net.waiting': ({ message, from, to }) => `${from} 的 ${message} 在等待：暂时无法到达 ${to}`,
  'net.resumed': ({ from, to, messages }) => `${from} 重新连通 ${to}，送达 ${messages} 条等待中的消息`,
  'net.connection-lost': ({ from, to }) => `从 ${from} 到 ${to} 的连接断开`,
  'fault.began': ({ id, words }) => `故障“${id}”开始：${words}`,
  'fault.healed': ({ id, words }) => `故障“${id}”已解除：${words}`,
  'command.applied': ({ words }) => `命令：${words}`,
  'command.refused': ({ action, reason }) => `命令：无法执行 ${action}：${reason}`,
};
