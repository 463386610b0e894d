import type { OfferedMenuAction } from './offer.ts';

const RENAMED: readonly (readonly [today: RegExp, formerly: string])[] = [
  [/^Move leader/, 'Transfer leader'],
  [/^Freeze/, 'Pause'],
  [/^Cut off (.+)/, 'Cut $1 off from the others'],
  [/^Slow down/, 'Slow'],
  [/^Power off (.+) \(/, 'Take $1 down ('],
  [/^Power on (.+)/, 'Bring $1 up again'],
  [/node (\d+) of “(.+)”/, '$2-compute-$1'],
  [/^迁移 leader：(.+) 到/, '把 $1 的 leader 迁移到'],
  [/^冻结/, '暂停'],
  [/^拖慢链路 (.+)/, '增加链路 $1 的延迟'],
  [/断电（/, '整体宕机（'],
  [/^给 (.+) 通电/, '重新启动 $1'],
  [/添加 capture$/, '增加一个 capture'],
  [/“(.+)”的节点 (\d+)/, '$1-compute-$2'],
];

/** Returns a menu action's label as it was up to release 0.5. The search and `demo.choose` still accept the old label. */
export function legacyMenuLabel({ words, formerly }: OfferedMenuAction): string {
  const withIds = words.replace(/capture [A-Z]\b/, (name) => name.toLowerCase().replace(' ', '-'));
  return formerly ?? RENAMED.reduce((text, [today, former]) => text.replace(today, former), withIds);
}
