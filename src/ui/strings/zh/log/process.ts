import type { ProcessEvent } from '../../../../model/events/process.ts';
import type { LinesFor } from '../../../../model/words/log/lines.ts';

export const processLines: LinesFor<ProcessEvent['kind']> = {
  'process.started': ({ process, incarnation }) =>
    incarnation > 1 ? `${process} 重新启动（第 ${incarnation} 次启动）` : `${process} 启动`,
  'process.crashed': ({ process, panic }) =>
    panic === undefined ? `${process} 崩溃：没有写入磁盘的都丢失了` : `${process} panic 退出：“${panic}”`,
  'process.paused': ({ process }) => `${process} 冻结：它什么也不做，但别人仍以为它在运行`,
  'process.resumed': ({ process }) => `${process} 从冻结处继续`,
  'net.dropped': ({ message, from, to, reason }) => `从 ${from} 到 ${to} 的 ${message} 丢失：${reason}`,
  'net.connection-lost': ({ from, to }) => `从 ${from} 到 ${to} 的连接断开`,
  'fault.began': ({ id, words }) => `故障“${id}”开始：${words}`,
  'fault.healed': ({ id, words }) => `故障“${id}”已治愈：${words}`,
  'command.applied': ({ words }) => `命令：${words}`,
  'command.refused': ({ action, reason }) => `命令：无法执行 ${action}：${reason}`,
};
