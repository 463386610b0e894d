import { ACTION_DECLARATIONS } from '../../model/actions/index.ts';
import { type DraftAction, formatAction } from '../../scenario/actions/index.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import type { VariableField } from '../../scenario/trade-off/fields.ts';
import {
  isOneClickAction,
  type OfferedMenuAction,
  offerFormAction,
  offerOneClickAction as readyOffer,
} from '../offers/offer.ts';
import { formEn } from '../strings/en/form.ts';
import type { Strings } from '../strings/index.ts';
import {
  EMPTY_ACTION_DRAFTS,
  formFieldsForAction,
  actionOrFaultKind,
  actionKindStrings,
} from './form/fields.ts';

/** A row of the command palette. */
export interface CommandPaletteRow {
  readonly words: string;
  readonly hint: string;
  /** Extra search terms that match this row. */
  readonly searchWords?: string;
  readonly impossible: string;
  /** True for an action that would change nothing. It is listed only when it is searched for, to say so. */
  readonly isRedundant?: boolean;
  readonly group: keyof Strings['palette']['groups'];
  readonly offer?: OfferedMenuAction;
  /** Set on a setting's row, so that the row can be ranked by the search for settings. `name` is the setting's display name. */
  readonly setting?: { readonly field: VariableField; readonly name: string };
  readonly run: () => void;
}

/** Returns the text of a palette row that the search matches against. It is unique to the row. */
export function searchTextOfPaletteRow({ group, words, hint, searchWords = '' }: CommandPaletteRow): string {
  return `${words}\t${hint}\t${searchWords}\t${group}`;
}

/** Drops the row of an action kind if an offered action has the same label and hint. The offered row takes over its search terms. */
export function mergeRepeatedRows(rows: readonly CommandPaletteRow[]): CommandPaletteRow[] {
  const isSame = (a: CommandPaletteRow, b: CommandPaletteRow) => a.words === b.words && a.hint === b.hint;
  const declaredRows = rows.filter(({ group }) => group === 'declared');
  return rows.flatMap((row) => {
    if (declaredRows.includes(row))
      return rows.some((other) => other !== row && isSame(row, other)) ? [] : row;
    const kind = declaredRows.find((other) => isSame(row, other));
    return kind === undefined ? row : { ...row, searchWords: [row.searchWords, kind.searchWords].join(' ') };
  });
}

export function paletteRowForAction(
  offer: OfferedMenuAction,
  take: (offer: OfferedMenuAction) => void,
): CommandPaletteRow {
  const { words, impossible, group, action } = offer;
  const hint = isOneClickAction(offer) ? formatAction(action) : actionOrFaultKind(action);
  return {
    words,
    impossible,
    group,
    offer,
    hint,
    run: () => take(offer),
  };
}

/** Returns a palette row for every kind of action and fault. A row whose action has parameters opens a form for them. */
export function paletteRowsForActionKinds(
  take: (offer: OfferedMenuAction) => void,
  ask: (draft: DraftAction) => void,
): readonly CommandPaletteRow[] {
  return EMPTY_ACTION_DRAFTS.map((draft) => {
    const [title, , also = ''] = actionKindStrings(draft);
    const [english, , alsoEnglish = ''] = actionKindStrings(draft, formEn);
    const row = {
      group: 'declared',
      hint: actionOrFaultKind(draft),
      searchWords: `${also} ${english} ${alsoEnglish}`,
    } as const;
    const parameterlessAction = formFieldsForAction(draft).length === 0 ? parseAction(draft.do) : null;
    if (parameterlessAction?.ok === true)
      return {
        ...paletteRowForAction(readyOffer('processes', parameterlessAction.value, title, []), take),
        ...row,
      };
    const label = `${title} …`;
    const example = parseAction(ACTION_DECLARATIONS[draft.do].example);
    const offer = example.ok && offerFormAction('processes', draft, '', label, [], example.value);
    return {
      ...row,
      words: label,
      impossible: '',
      run: () => ask(draft),
      ...(offer && { offer: { ...offer, isAnyOfKind: true } }),
    };
  });
}
