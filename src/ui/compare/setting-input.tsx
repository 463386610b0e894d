import { useRef } from 'react';
import { flushSync } from 'react-dom';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import {
  fieldText,
  searchFields,
  type VariableField,
  variableFieldsOf,
} from '../../scenario/trade-off/fields.ts';
import { nameOfField } from '../narration/field-name.ts';
import { say } from '../strings/index.ts';

const SUGGESTIONS_MAX = 5;

/** An input for `path=value`. Until it has an equals sign, its text is a search, and the settings that match are listed below. */
export function SettingInput({
  scenario,
  text,
  onChange,
}: {
  scenario: ScenarioDoc;
  text: string;
  onChange: (text: string) => void;
}) {
  const input = useRef<HTMLInputElement>(null);
  const nameOf = (path: string) => nameOfField(scenario, path);
  const isSearch = text.trim() !== '' && !text.includes('=');
  const suggestions = isSearch
    ? searchFields(variableFieldsOf(scenario), text, nameOf).slice(0, SUGGESTIONS_MAX)
    : [];
  // The scenario's value is filled in and selected, so that typing replaces it.
  const choose = ({ path, value }: VariableField) => {
    flushSync(() => onChange(`${path}=${fieldText(path, value)}`));
    input.current?.focus();
    input.current?.setSelectionRange(path.length + 1, input.current.value.length);
  };
  return (
    <>
      <input
        ref={input}
        aria-label={say.compare.value.set}
        className="field num min-w-0 flex-1 basis-[150px]"
        placeholder={say.compare.example.setting}
        value={text}
        onChange={(event) => onChange(event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || event.nativeEvent.isComposing || suggestions[0] === undefined) return;
          event.preventDefault();
          choose(suggestions[0]);
        }}
        spellCheck={false}
        autoComplete="off"
      />
      <div className="order-last grid min-w-0 basis-full empty:hidden">
        {suggestions.map((field) => (
          <button
            key={field.path}
            type="button"
            className="min-w-0 cursor-pointer truncate rounded-md px-2 py-1 text-left text-xs hover:bg-raised"
            onClick={() => choose(field)}
          >
            <b>{field.online?.name ?? (nameOf(field.path) || field.path)}</b>{' '}
            <span className="text-ink-2">{field.meaning}</span>
          </button>
        ))}
      </div>
    </>
  );
}
