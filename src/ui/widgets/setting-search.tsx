import { Command } from 'cmdk';
import { useMemo, type ComponentProps } from 'react';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { searchFields, variableFieldsOf, type VariableField } from '../../scenario/trade-off/fields.ts';
import { nameOfField } from '../narration/field-name.ts';
import { say } from '../strings/index.ts';

interface Props extends ComponentProps<typeof Command.Input> {
  readonly scenario: ScenarioDoc;
  readonly label: string;
  /** What to search for; null while the field shows a setting that has been chosen. */
  readonly query: string | null;
  readonly onChoose: (field: VariableField) => void;
}

/** The search for a setting, by its name here or in the real system, its path or its meaning. */
export function SettingSearch({ scenario, label, query, onChoose, ...input }: Props) {
  const fields = useMemo(() => variableFieldsOf(scenario), [scenario]);
  const nameOf = (path: string) => nameOfField(scenario, path);
  const words = say.tradeOff.card;
  return (
    <Command shouldFilter={false} label={label} className="setting-search">
      <Command.Input
        className="field num"
        placeholder={words.search}
        // While no results are listed, keep Enter from the search, so that it submits the surrounding form.
        onKeyDown={(event) => query === null && event.key === 'Enter' && event.stopPropagation()}
        {...input}
      />
      <Command.List hidden={query === null} onMouseDown={(event) => event.preventDefault()}>
        <Command.Empty>{words.nothing}</Command.Empty>
        {query !== null &&
          searchFields(fields, query, nameOf).map((field) => (
            <Command.Item key={`${query} ${field.path}`} value={field.path} onSelect={() => onChoose(field)}>
              <b>{nameOf(field.path) || field.online?.name || field.path}</b> <small>{field.meaning}</small>
            </Command.Item>
          ))}
      </Command.List>
    </Command>
  );
}
