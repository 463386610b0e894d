import { storeOptionText } from '../../../../model/settings/store-options.ts';
import type { ProcessEvent } from '../../../../model/events/process.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const processLines: LogLinesFor<ProcessEvent['kind']> = {
  'process.started': ({ process, incarnation }, n) =>
    incarnation > 1
      ? `${n.process(process)} 重新启动（第 ${incarnation} 次启动）`
      : `${n.process(process)} 启动`,
  'process.crashed': ({ process, panic, isGraceful }, n) => {
    if (panic !== undefined) return `${n.process(process)} panic 退出：“${panic}”`;
    return isGraceful
      ? `${n.process(process)} 已正常关闭并退出`
      : `${n.process(process)} 崩溃，未落盘的数据丢失`;
  },
  'process.paused': ({ process }, n) => `${n.process(process)} 冻结：进程停止处理，但其他节点仍认为其存活`,
  'process.resumed': ({ process }, n) => `${n.process(process)} 恢复运行`,
  'store.configured': ({ store, name, value, was }) =>
    `store ${store} 把 ${name} 从 ${storeOptionText(name, was)} 改为 ${storeOptionText(name, value)}`,
  'net.dropped': ({ message, from, to, reason }, n) =>
    `从 ${n.process(from)} 到 ${n.process(to)} 的 ${message} 丢失：${reason}`,
  'net.waiting': ({ message, from, to }, n) =>
    `${n.process(from)} 的 ${message} 在等待：暂时无法到达 ${n.process(to)}`,
  'net.resumed': ({ from, to, messages }, n) =>
    `${n.process(from)} 重新连通 ${n.process(to)}，送达 ${messages} 条等待中的消息`,
  'net.connection-lost': ({ from, to }, n) => `从 ${n.process(from)} 到 ${n.process(to)} 的连接断开`,
  'fault.began': ({ id, words }) => `故障“${id}”开始：${words}`,
  'fault.healed': ({ id, words }) => `故障“${id}”已解除：${words}`,
  'command.applied': ({ words }) => `命令：${words}`,
  'command.refused': ({ action, reason }) => `命令：无法执行 ${action}：${reason}`,
};
