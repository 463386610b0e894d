import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import { say } from '../strings/index.ts';
import { isOneClickAction } from './offer.ts';
import type { OfferedMenuAction, OfferedOneClickAction } from './offer.ts';

/** The most common kinds of action, ordered so that each reverse takes the place of the action that it undoes. */
export const COMMON_ACTION_KINDS = [
  'txnCommit',
  'txnRollback',
  'kill',
  'terminate',
  'restart',
  'pause',
  'resume',
  'partition-az',
  'reconnect',
  'killAz',
  'restartAz',
  'slow-disk',
  'speedUp',
  'heal',
] as const;

/**
 * Returns the few actions most often done to a process, a zone, a target or a transaction, and their reverses. Each has a word or two as
 * its `label`.
 */
export function commonOfferedActions(
  frame: Frame,
  judged: readonly OfferedMenuAction[],
): (OfferedOneClickAction & { readonly label: string })[] {
  const possible = judged.filter(isOneClickAction).filter(({ impossible }) => impossible === '');
  const isDown =
    possible.every(({ action }) => action.do !== 'kill') ||
    possible.some(({ action }) => action.do === 'restart');
  return COMMON_ACTION_KINDS.flatMap((kind) => {
    const matchingOffer = possible.find(({ action }) => kindOf(action, frame) === kind);
    return matchingOffer === undefined || (isDown && kind === 'slow-disk')
      ? []
      : { ...matchingOffer, label: say.offers.labels[kind] };
  });
}

function kindOf(action: Action, { faults }: Frame): string {
  if (action.do === 'fault') return action.fault;
  if (action.do !== 'heal') return action.do;
  return healLabelKeyOf(faults.find(({ id }) => id === action.id)?.fault ?? '');
}

/** Returns the key of the label for healing a kind of fault. */
export function healLabelKeyOf(fault: string): 'reconnect' | 'speedUp' | 'heal' {
  if (fault === 'partition-az') return 'reconnect';
  return fault === 'slow-disk' ? 'speedUp' : 'heal';
}
