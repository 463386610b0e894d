import type { Names } from '../../../../model/names.ts';
import { formatDuration } from '../../../../model/time.ts';
import type { FaultSentences, LinkDirections } from '../../../../model/words/faults.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

/** The Chinese names of the kinds of write that a fault can affect. */
const WRITE_KIND_LABELS = {
  all: '写入',
  rows: '行的写入',
  'schema-changes': '表结构变更',
  metadata: '元数据的写入',
};

export const faultsZh: TranslationsFor<FaultSentences> = {
  'fault.zone-cut-off': (zone) => (n) => `${n.zone(zone)} 被网络隔离`,
  'fault.link-cut': (from, to, ways) => (n) => `${link(n, from, to, ways)} 网络分区`,
  'fault.link-slow': (from, to, ways, addUs) => (n) =>
    `${link(n, from, to, ways)} 延迟增加 ${formatDuration(addUs)}`,
  'fault.link-lossy': (from, to, ways, lossPpm) => (n) =>
    `${link(n, from, to, ways)} 在 ${lossPpm / 10_000}% 的消息上重置`,
  'fault.disk-slow': (process, addUs, io) => (n) =>
    `${n.process(process)} 的每次${io === 'all' ? '写盘' : ' fsync '}耗时增加 ${formatDuration(addUs)}`,
  'fault.target-error': (process, error, on, percent, aboveBytes) => (n) =>
    `${n.process(process)} 对${aboveBytes === 0 ? '' : `超过 ${aboveBytes} 字节的`}${WRITE_KIND_LABELS[on]}${percent === 100 ? '' : `中的 ${percent}% `}返回错误“${error}”`,
  'fault.disk-lies': (process) => (n) => `${n.process(process)} 的磁盘确认了尚未写入的数据`,
  'fault.disk-stalled': (process, io) => (n) =>
    `${n.process(process)} 的${io === 'all' ? '整块' : ''}磁盘卡住`,
  'fault.clock-skewed': (process, offsetUs, driftPpm) => (n) => {
    const error =
      offsetUs === 0 ? '准确' : `${offsetUs > 0 ? '快' : '慢'} ${formatDuration(Math.abs(offsetUs))}`;
    return `${n.process(process)} 的时钟${error}${driftPpm === 0 ? '' : `，并以 ${driftPpm} ppm 漂移`}`;
  },
  'fault.worker-stalled': (process, lane, region) => (n) =>
    `${n.process(process)} 的 ${lane} worker ${region === 0 ? '' : `对 ${n.region(region)} `}卡住`,
};

function link(n: Names, from: string, to: string, ways: LinkDirections): string {
  return `${n.process(from)} ${ways === 'one' ? '→' : '↔'} ${n.process(to)}`;
}
