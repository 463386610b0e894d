import type { Frame } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import type { Statement } from '../../model/words/index.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';

/**
 * Rewrites a cause to name a zone instead of its processes, if the zone has several stores and is cut off or without power at `at`.
 * Otherwise each Region would name a different store for the same fault.
 */
export function asZoneOutage(
  says: Statement,
  at: SimTime,
  { processes }: Pick<Frame, 'processes'>,
  commands: readonly ScenarioCommand[],
): Statement {
  const hasSeveralStores = (zone: string) =>
    processes.filter(({ kind, az }) => kind === 'store' && az === zone).length > 1;
  if (says[0] === 'cause.zone-cut-off' && hasSeveralStores(says[1])) return ['fault.zone-cut-off', says[1]];
  if (says[0] !== 'cause.down') return says;
  const named = says[1].split(', ');
  const zone = processes.find(({ id }) => id === named[0])?.az;
  const inZone = processes.filter(({ az }) => az === zone);
  const isInZone = (process: string) => inZone.some(({ id }) => id === process);
  const last = commands.findLast(
    (command) =>
      command.at <= at &&
      (command.do === 'killAz' || command.do === 'restartAz'
        ? command.az === zone
        : command.do === 'restart' && isInZone(command.process)),
  );
  return last?.do === 'killAz' && hasSeveralStores(last.az) && named.every(isInZone)
    ? ['cause.down', `az:${last.az}`]
    : says;
}
