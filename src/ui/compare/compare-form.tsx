import { X } from 'lucide-react';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { ruleHolds, RULES } from '../../scenario/rules/index.ts';
import type { VariantChanges } from '../../scenario/document/variant.ts';
import { applyVariantChanges } from '../../scenario/document/variant.ts';
import { crossZoneSavingShare } from '../../scenario/document/zone-saving.ts';
import { addFieldPathHintToError, fieldText, type VariableField } from '../../scenario/trade-off/fields.ts';
import { say, translateRule } from '../strings/index.ts';
import { SettingSearch } from '../widgets/setting-search.tsx';
import { withoutFlags } from '../base/without-flags.ts';
import { Select, CodeInput, Button } from '../widgets/controls.tsx';

type Kind = keyof (typeof say)['compare']['kinds'];

const KINDS: readonly Kind[] = ['set', 'off', 'on', 'seed', 'generation', 'replication'];
const FIELDS = ['off', 'on', 'set', 'do'] as const;

/** The form that collects the changes that make a run's variant. Each change is validated before it is added. */
export function CompareForm({
  scenario,
  changes,
  onChange,
}: {
  scenario: ScenarioDoc;
  changes: VariantChanges;
  onChange: (changes: VariantChanges) => void;
}) {
  const [kind, setKind] = useState<Kind>('set');
  const [text, setText] = useState('');
  const [problem, setProblem] = useState('');
  const opposites = oppositesOf(scenario);
  const rules = new Map(
    RULES.filter(({ id }) => ruleHolds(scenario.rules, id) === (kind === 'off')).map((each) => [
      each.id as string,
      translateRule(each),
    ]),
  );
  const byRule = kind === 'off' || kind === 'on';
  const [rule, setRule] = useState('');
  const chosenRuleId = rules.has(rule) ? rule : ([...rules.keys()][0] ?? '');
  const isModeSetting = kind === 'generation' || kind === 'replication';
  const enteredText = byRule ? chosenRuleId : text.trim();
  const changeText = kind === 'seed' ? `seed=${enteredText || otherSeed(scenario)}` : enteredText;
  const value = isModeSetting ? opposites[kind].setting : changeText;
  const addChange = (event: { preventDefault(): void }) => {
    event.preventDefault();
    const field = isModeSetting || kind === 'seed' ? 'set' : kind;
    if (value === '' || changes[field].includes(value)) return;
    // A setting's new value replaces its former one.
    const keptChanges = changes[field].filter((each) => pathOf(each) !== pathOf(value));
    const next = { ...changes, [field]: [...keptChanges, value] };
    const variantResult = applyVariantChanges(scenario, next);
    setProblem(
      variantResult.ok ? '' : addFieldPathHintToError(scenario, next.set, withoutFlags(variantResult.error)),
    );
    if (!variantResult.ok) return;
    setText('');
    onChange(next);
  };
  return (
    <form onSubmit={addChange} className="contents" noValidate>
      <Select
        aria-label={say.compare.what}
        className="field"
        value={kind}
        options={KINDS}
        labelOf={(id) => say.compare.kinds[id]}
        onChange={setKind}
      />
      {byRule && (
        <Select
          aria-label={say.compare.rule}
          className="field max-w-full min-w-0 flex-1 basis-[150px]"
          value={chosenRuleId}
          options={[...rules.keys()]}
          labelOf={(id) => `${id} · ${rules.get(id)}`}
          onChange={setRule}
        />
      )}
      {isModeSetting && (
        <span className="min-w-0 flex-1 basis-[150px] text-xs text-ink-2">{opposites[kind].words}</span>
      )}
      {kind === 'set' && <SettingInput scenario={scenario} text={text} onChange={setText} />}
      {kind === 'seed' && (
        <CodeInput
          aria-label={say.compare.value.seed}
          className="field num w-[80px] min-w-0"
          placeholder={String(otherSeed(scenario))}
          value={text}
          onChange={setText}
        />
      )}
      <Button type="submit">{say.compare.add}</Button>
      {problem !== '' && (
        <p className="order-last basis-full text-2xs text-warn" role="alert">
          {problem}
        </p>
      )}
      <ChangeList changes={changes} onChange={onChange} />
    </form>
  );
}

/** An input for a setting, as `path=value`. Until the text has an equals sign, it searches the settings. */
function SettingInput({
  scenario,
  text,
  onChange,
}: {
  scenario: ScenarioDoc;
  text: string;
  onChange: (text: string) => void;
}) {
  const input = useRef<HTMLInputElement>(null);
  // The scenario's value is filled in and selected, so that typing replaces it.
  const choose = ({ path, value }: VariableField) => {
    flushSync(() => onChange(`${path}=${fieldText(path, value)}`));
    input.current?.focus();
    input.current?.setSelectionRange(path.length + 1, input.current.value.length);
  };
  return (
    <SettingSearch
      ref={input}
      scenario={scenario}
      label={say.compare.value.set}
      value={text}
      query={text.trim() === '' || text.includes('=') ? null : text}
      onValueChange={onChange}
      onChoose={choose}
    />
  );
}

const pathOf = (change: string): string =>
  (change.split('=')[0] ?? '').trim().replaceAll(/\[(\d+)\]/g, '.$1');

function otherSeed({ seed }: ScenarioDoc): number {
  return (seed % Number.MAX_SAFE_INTEGER) + 1;
}

/** Returns, for timestamp generation and for replication mode, the setting that the scenario does not use, with its label. */
function oppositesOf({ config, cluster }: ScenarioDoc) {
  const words = say.compare;
  const generation = config.causalTs.generation === 'hlc' ? 'batch-tso' : 'hlc';
  const mode = config.replication.mode === 'leader' ? 'broadcast' : 'leader';
  return {
    generation: { setting: `config.causalTs.generation=${generation}`, words: words.generation[generation] },
    replication: {
      setting: `config.replication.mode=${mode}`,
      words:
        mode === 'leader'
          ? words.replication.leader
          : words.replication.broadcast(Math.round(100 * crossZoneSavingShare(cluster))),
    },
  };
}

function ChangeList({
  changes,
  onChange,
}: {
  changes: VariantChanges;
  onChange: (changes: VariantChanges) => void;
}) {
  return (
    <ul className="flex flex-wrap gap-[6px] empty:hidden">
      {FIELDS.flatMap((field) =>
        changes[field].map((each) => {
          const changeLabel = say.compare.changes[field](each);
          return (
            <li
              key={`${field} ${each}`}
              className="flex items-center gap-1 rounded-full border border-line bg-raised py-[2px] pr-[3px] pl-[10px] text-xs"
            >
              <span className="num">{changeLabel}</span>
              <Button
                look="ghost"
                className="min-h-[20px] rounded-full px-1"
                aria-label={say.compare.remove(changeLabel)}
                onClick={() =>
                  onChange({ ...changes, [field]: changes[field].filter((one) => one !== each) })
                }
              >
                <X size={12} />
              </Button>
            </li>
          );
        }),
      )}
    </ul>
  );
}
