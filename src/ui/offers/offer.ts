import type { Action } from '../../model/command.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { DraftAction } from '../../scenario/actions/index.ts';

interface Common {
  readonly words: string;
  /** The part of the label that distinguishes this menu entry from others of its kind, if the action itself lacks that text. */
  readonly detail?: string;
  /** Why the action cannot be done, or '' if it can. The engine's refusals are added by `markRefusedActions`. */
  readonly impossible: string;
  readonly about: readonly EntityRef[];
  readonly group: 'messages' | 'reads' | 'regions' | 'processes' | 'faults' | 'data';
}

/** A menu entry with a complete action, which a click runs at once. */
export interface OfferedOneClickAction extends Common {
  readonly action: Action;
  /** Further actions that the same click runs. */
  readonly also?: readonly Action[];
  readonly asks: null;
}

/** A menu entry that needs input: a click opens the action's form, with the focus on the parameter `asks`. */
export interface OfferedFormAction extends Common {
  readonly action: DraftAction;
  readonly asks: string;
  /** A complete action that the engine checks in place of the incomplete draft. */
  readonly example: Action;
  /** True if the form leaves every parameter open, so that a refusal counts only if it holds for any values. */
  readonly isAnyOfKind?: true;
}

/** The initial state of an action form: a draft action, and the parameter to focus. */
export type ActionFormRequest = Pick<OfferedFormAction, 'action'> & Partial<Pick<OfferedFormAction, 'asks'>>;

/** A menu entry: an action with its label. Entries are listed from a frame alone, so that menus open at once. */
export type OfferedMenuAction = OfferedOneClickAction | OfferedFormAction;

export function offerOneClickAction(
  group: OfferedMenuAction['group'],
  action: Action,
  words: string,
  about: readonly EntityRef[],
  impossible = '',
): OfferedOneClickAction {
  return { group, action, words, impossible, about, asks: null };
}

/** Makes a one-click entry in the menus' group `processes`. */
export const offerProcessAction = offerOneClickAction.bind(null, 'processes');

export function offerFormAction(
  group: OfferedMenuAction['group'],
  action: DraftAction,
  asks: OfferedFormAction['asks'],
  words: string,
  about: readonly EntityRef[],
  example: Action,
): OfferedFormAction {
  return { group, action, words, impossible: '', about, asks, example };
}

export function isOneClickAction(each: OfferedMenuAction): each is OfferedOneClickAction {
  return each.asks === null;
}
