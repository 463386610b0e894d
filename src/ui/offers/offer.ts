import type { Action } from '../../model/command.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { Draft } from '../../scenario/actions/index.ts';
import { formatAction } from '../../scenario/actions/index.ts';

interface Common {
  readonly words: string;
  /** Why it cannot be done, or ''. The engine's refusals are added by `withRefusals`. */
  readonly impossible: string;
  readonly about: readonly EntityRef[];
  readonly group: 'messages' | 'reads' | 'regions' | 'processes' | 'faults' | 'data';
}

/** A click carries it out. */
export interface ReadyOffer extends Common {
  readonly action: Action;
  /** Further actions of the same click. */
  readonly also?: readonly Action[];
  readonly asks: null;
}

/** A click opens the palette, where the parameter `asks` is typed. */
export interface AskingOffer extends Common {
  readonly action: Draft;
  readonly asks: 'key' | 'byUs' | 'stalenessUs';
  /** A complete action, which the engine judges in place of the draft. */
  readonly example: Action;
}

/** An action with its label. Offers are listed from a frame alone, so that menus open at once. */
export type Offer = ReadyOffer | AskingOffer;

export function offer(
  group: Offer['group'],
  action: Action,
  words: string,
  about: readonly EntityRef[],
  impossible = '',
): ReadyOffer {
  return { group, action, words, impossible, about, asks: null };
}

export function askingOffer(
  group: Offer['group'],
  action: Draft,
  asks: AskingOffer['asks'],
  words: string,
  about: readonly EntityRef[],
  example: Action,
): AskingOffer {
  return { group, action, words, impossible: '', about, asks, example };
}

export function isReady(each: Offer): each is ReadyOffer {
  return each.asks === null;
}

/** What the palette begins with, for the person to go on: `splitRegion region=2 key=`. */
export function textToFinish({ action, asks }: AskingOffer): string {
  return `${formatAction(action)} ${asks}=`;
}
