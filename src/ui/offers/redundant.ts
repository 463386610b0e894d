import type { Frame } from '../../model/frame.ts';
import { isOneClickAction, type OfferedMenuAction } from './offer.ts';

/** True if the menu action would change nothing, such as a restart of a running store. */
export function isRedundantAction(offer: OfferedMenuAction, frame: Frame): boolean {
  if (!isOneClickAction(offer)) return false;
  const { action } = offer;
  const healthOf = (process: string) => frame.processes.find(({ id }) => id === process)?.health;
  const stateOf = (changefeed: string) => frame.changefeeds.find(({ id }) => id === changefeed)?.state;
  const inZone = (zone: string) => frame.processes.filter(({ az }) => az === zone);
  switch (action.do) {
    case 'kill':
      return healthOf(action.process) === 'down';
    case 'restart':
      return frame.processes.some(
        ({ id, health, isStopping }) => id === action.process && health === 'up' && !isStopping,
      );
    case 'terminate':
    case 'pause':
      return healthOf(action.process) !== 'up';
    case 'resume':
      return healthOf(action.process) !== 'paused';
    case 'killAz':
      return inZone(action.az).every(({ health, kind }) => health === 'down' || kind === 'client');
    case 'restartAz':
      return inZone(action.az).every(({ health }) => health !== 'down');
    case 'transferLeader':
      return frame.regions.some(({ id, leader }) => id === action.region && leader === action.store);
    case 'pauseChangefeed':
      return stateOf(action.changefeed) === 'stopped';
    case 'resumeChangefeed':
      return stateOf(action.changefeed) === 'normal';
    case 'setLoad':
      return frame.load.times === action.times;
    case 'fault':
      return frame.faults.some(({ id }) => id === action.id);
    case 'moveSpan':
    case 'setReads':
      // Until the engine has checked them, `moveSpan` and `setReads` are marked impossible only if they would change nothing.
      return offer.impossible !== '';
    default:
      return false;
  }
}
