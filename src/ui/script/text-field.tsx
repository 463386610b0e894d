import { useEffect, useEffectEvent, useState, type ChangeEvent, type KeyboardEvent } from 'react';
import { fail, type Result } from '../../base/result.ts';
import type { ScenarioTexts } from './authoring.ts';
import { usePage, useUi } from '../state/context.ts';
import { editStoryText } from './edit-story-text.ts';
import { getDraftText, setDraftText, useDraftText } from './use-draft.ts';

interface Props {
  /** The field's name in the key of its draft. Must be unique within the run. */
  readonly name: string;
  readonly value: string;
  /** Applies the trimmed text to the run's title, summary or captions, or returns an error message. */
  readonly edit: (texts: ScenarioTexts, text: string) => Result<ScenarioTexts>;
  /** If set, the field is a textarea with this many rows instead of a single line. */
  readonly rows?: number;
  readonly className: string;
  readonly 'aria-label': string;
  readonly placeholder?: string;
  readonly maxLength?: number;
}

/** A field that edits one text of the run, and applies it on blur. A rejected text stays in the field, with the reason below. */
export function TextField({ name, value, edit, rows, ...attributes }: Props) {
  const page = usePage();
  const work = useUi(({ history }) => history?.id);
  // Undo can change the text under an unsaved edit, so the edit's storage key also includes the text that it replaces.
  const keyOf = (replaced: string) => `${work}/${name}/${replaced}`;
  const key = keyOf(value);
  const draft = useDraftText(key);
  const [problem, setProblem] = useState('');
  const apply = async () => {
    const text = getDraftText(key);
    const isOpen = () => page.store.getState().history?.id === work;
    if (text === null || !isOpen()) return;
    const editResult = await editStoryText(page, (texts) => (isOpen() ? edit(texts, text.trim()) : fail('')));
    setProblem(editResult.ok ? '' : editResult.error);
    if (!editResult.ok || !isOpen()) return;
    // The user may have typed more while the edit was applied. Keep that text as a draft of the new value.
    const latestDraft = getDraftText(key);
    setDraftText(key, null);
    if (latestDraft !== null && latestDraft !== text) setDraftText(keyOf(text.trim()), latestDraft);
  };
  // Apply the typed but unsaved text on mount and unmount too: a field can be removed without a blur event, and be mounted again with such
  // text.
  const applyNewest = useEffectEvent(apply);
  useEffect(() => {
    queueMicrotask(() => void applyNewest());
    return () => void applyNewest();
  }, []);
  const fieldProps = {
    ...attributes,
    value: draft ?? value,
    autoComplete: 'off',
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) =>
      setDraftText(key, target.value === value ? null : target.value),
    onBlur: () => void apply(),
  };
  const applyOnEnter = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && !event.nativeEvent.isComposing) void apply();
  };
  return (
    <>
      {rows === undefined ? (
        <input {...fieldProps} onKeyDown={applyOnEnter} />
      ) : (
        <textarea {...fieldProps} rows={rows} />
      )}
      {draft !== null && problem !== '' && (
        <span className="w-full text-2xs whitespace-normal text-warn" role="alert">
          {problem}
        </span>
      )}
    </>
  );
}
