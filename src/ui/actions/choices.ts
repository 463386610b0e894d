import { type DraftAction, formatAction } from '../../scenario/actions/index.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import { formerLabel } from '../offers/former-label.ts';
import { isReady, type Offer, offer as readyOffer } from '../offers/offer.ts';
import { formEn } from '../strings/en/form.ts';
import type { Strings } from '../strings/index.ts';
import { EMPTY_DRAFTS, fieldsOf, kindOf, actionKindStrings } from './form/fields.ts';

/** A row of the command palette. */
export interface Choice {
  readonly words: string;
  readonly hint: string;
  /** Extra search terms that match this row. */
  readonly searchWords?: string;
  readonly impossible: string;
  readonly group: keyof Strings['palette']['groups'];
  readonly offer?: Offer;
  readonly run: () => void;
}

/** Returns the text of a palette row that the search matches against. It is unique to the row. */
export function searchTextOf({ group, words, hint, searchWords = '' }: Choice): string {
  return `${words}\t${hint}\t${searchWords}\t${group}`;
}

export function choiceOf(offer: Offer, take: (offer: Offer) => void): Choice {
  const { words, impossible, group, action } = offer;
  const hint = isReady(offer) ? formatAction(action) : kindOf(action);
  return { words, impossible, group, offer, hint, searchWords: formerLabel(offer), run: () => take(offer) };
}

/** Returns a palette row for every kind of action and fault. A row whose action has parameters opens a form for them. */
export function declaredChoices(
  take: (offer: Offer) => void,
  ask: (draft: DraftAction) => void,
): readonly Choice[] {
  return EMPTY_DRAFTS.map((draft) => {
    const [title, , also = ''] = actionKindStrings(draft);
    const [english, , alsoEnglish = ''] = actionKindStrings(draft, formEn);
    const row = {
      group: 'declared',
      hint: kindOf(draft),
      searchWords: `${also} ${english} ${alsoEnglish}`,
    } as const;
    const whole = fieldsOf(draft).length === 0 ? parseAction(draft.do) : null;
    return whole?.ok === true
      ? { ...choiceOf(readyOffer('processes', whole.value, title, []), take), ...row }
      : { ...row, words: `${title} …`, impossible: '', run: () => ask(draft) };
  });
}
