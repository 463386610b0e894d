import { useState } from 'react';
import { must } from '../../../base/assert.ts';
import type { Frame } from '../../../model/frame.ts';
import type { DraftAction } from '../../../scenario/actions/index.ts';
import { usePage } from '../../state/context.ts';
import { type FieldTexts, initialFieldTexts } from './field-texts.ts';
import { presentValueOf } from './present-value.ts';

/** The texts in a form's fields. In a form that changes a setting, the field `value` starts from the value in force. */
export function useFieldTexts(draft: DraftAction, frame: Frame) {
  const { store } = usePage();
  const [scenario] = useState(() => must(store.getState().scenario, 'the scenario of a form'));
  const presentIn = (texts: FieldTexts) => presentValueOf({ ...texts, do: draft.do }, scenario, frame);
  const withPresentValue = (texts: FieldTexts): FieldTexts => {
    const value = presentIn(texts)?.text;
    return value === undefined ? texts : { ...texts, value };
  };
  const [entries, setEntries] = useState(() => {
    const texts = initialFieldTexts(draft, frame);
    return 'value' in draft ? texts : withPresentValue(texts);
  });
  const present = presentIn(entries);
  /** Sets one field's text, and returns the names of the fields that have changed. */
  const edit = (name: string, text: string): string[] => {
    const texts = { ...entries, [name]: text };
    // Choosing another setting fills in that setting's current value. So does choosing another store, unless the user has typed a value.
    const startsAnew =
      present !== null && (name === 'name' || (name === 'store' && entries['value'] === present.text));
    setEntries(startsAnew ? withPresentValue(texts) : texts);
    return startsAnew ? [name, 'value'] : [name];
  };
  return { entries, setEntries, edit, present };
}
