import { samePlain } from '../../base/same.ts';
import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import { blocksRequests } from '../../model/operator-priority.ts';
import { takesClicks } from '../base/playable.ts';
import { allOffers } from './offers.ts';

/** Whether a suggested action can be done now, as far as a frame tells: an offer that is refused is worse than none. */
export function isPossible(frame: Frame, action: Action): boolean {
  if (!takesClicks(frame)) return false;
  if (action.do === 'heal') return frame.faults.some(({ id }) => id === action.id);
  if (action.do === 'fault') return !frame.faults.some(({ id }) => id === action.id);
  if ('region' in action && isBusy(frame, Number(action.region))) return false;
  const same = allOffers(frame).filter((offer) => offer.action.do === action.do);
  const found = same.find((offer) => samePlain(offer.action, action));
  if (found !== undefined) return found.impossible === '';
  // What menus offer about things that are there, and not about this one, cannot be done to it.
  return !('process' in action || 'region' in action) || same.length === 0;
}

/** PD or a leader is at work on the Region: whatever else is asked for has to wait. */
function isBusy(frame: Frame, region: RegionId): boolean {
  return (
    frame.peers.some((peer) => peer.region === region && peer.note === 'transferring') ||
    frame.pd.some(({ operators }) => operators.some((operator) => blocksRequests(operator, region)))
  );
}
