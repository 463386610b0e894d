import type { Action } from '../../model/command.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { Draft } from '../../scenario/actions/index.ts';

interface Common {
  readonly words: string;
  /** Its words up to release 0.5, where `formerWords` cannot derive them. */
  readonly formerly?: string;
  /** The part of its words that tells it from offers of its kind, where its action does not have that in words. */
  readonly detail?: string;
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

/** A click opens the form, with the focus on the parameter `asks`. */
export interface AskingOffer extends Common {
  readonly action: Draft;
  readonly asks: string;
  /** A complete action, which the engine judges in place of the draft. */
  readonly example: Action;
}

/** What a form opens with. */
export type Question = Pick<AskingOffer, 'action'> & Partial<Pick<AskingOffer, 'asks'>>;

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
