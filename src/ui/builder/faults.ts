import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import { isReady, type ReadyOffer } from '../offers/offer.ts';
import { allOffers } from '../offers/offers.ts';

/** What can be dropped on the timeline, each with the actions and faults that it stands for. `more` has all others. */
const CHIPS = {
  kill: ['kill', 'killAz'],
  cut: ['partition-az', 'cut-link'],
  slow: ['slow-disk', 'stall-disk', 'slow-link', 'lossy-link', 'pause'],
  error: ['target-error'],
  split: ['splitRegion', 'mergeRegion'],
  leader: ['transferLeader'],
  repair: ['restart', 'restartAz', 'resume', 'heal'],
  more: [],
} as const satisfies Record<string, readonly string[]>;

export type Chip = keyof typeof CHIPS;
export const CHIP_IDS: readonly Chip[] = [
  'kill',
  'cut',
  'slow',
  'error',
  'split',
  'leader',
  'repair',
  'more',
];

/** What a chip can do at the moment of `frame`. What is impossible then is left out. */
export function offersOf(chip: Chip, frame: Frame): readonly ReadyOffer[] {
  const rank = ({ action }: ReadyOffer): number => kindsOf(chip).indexOf(kindOf(action));
  return allOffers(frame)
    .filter(isReady)
    .filter(({ action, impossible }) => impossible === '' && chipOf(action) === chip)
    .sort((a, b) => rank(a) - rank(b));
}

function chipOf(action: Action): Chip {
  return CHIP_IDS.find((chip) => kindsOf(chip).includes(kindOf(action))) ?? 'more';
}

function kindsOf(chip: Chip): readonly string[] {
  return CHIPS[chip];
}

function kindOf(action: Action): string {
  return action.do === 'fault' ? action.fault : action.do;
}
