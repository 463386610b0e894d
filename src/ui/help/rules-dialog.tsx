import { Crosshair } from 'lucide-react';
import { Switch } from 'radix-ui';
import { useState } from 'react';
import type { RuleSet, SystemConfig } from '../../model/config.ts';
import { holds, RULES, withRule } from '../../scenario/rules/index.ts';
import { formatChanges, NO_CHANGES } from '../../scenario/document/variant.ts';
import { splitTerms } from '../glossary/split.ts';
import { openHunt } from '../state/navigate.ts';
import type { TermId } from '../strings/terms.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tellRule } from '../strings/index.ts';
import { Sheet } from '../widgets/dialog.tsx';
import type { ReplicationMode } from './replication-dial.tsx';
import { ReplicationDial } from './replication-dial.tsx';
import { Said } from '../glossary/term.tsx';

/** Protocol rules as switches. A change builds the run anew: a rule cannot be withdrawn from the past. */
export function RulesDialog() {
  const { engine, store, controller } = usePage();
  const scenario = useUi((state) => state.scenario);
  const [switched, setSwitched] = useState<RuleSet>(scenario?.rules ?? { off: [] });
  const before = scenario?.config.replication.mode ?? 'leader';
  const [mode, setMode] = useState(before);
  const [text, setText] = useState('');
  const close = () => store.setState({ dialog: null });
  const wanted = text.trim().toLowerCase();
  const rules = RULES.filter((rule) =>
    `${rule.id} ${rule.words} ${tellRule(rule)}`.toLowerCase().includes(wanted),
  );
  const same =
    scenario !== null &&
    mode === before &&
    RULES.every(({ id }) => holds(switched, id) === holds(scenario.rules, id));
  const apply = async () => {
    // Everything that the person did so far happens again, under the other rules.
    const whole = await engine.document();
    // Only now: a pause between closing and loading would be lost.
    close();
    const { versions } = store.getState();
    const loaded = await controller.load(
      { ...whole, rules: switched, config: withMode(whole.config, mode) },
      { at: null, selection: null, play: true },
    );
    if (loaded.ok) store.setState({ versions });
    else controller.toast('problem', loaded.error);
  };
  const seen = new Set<TermId>();
  return (
    <Sheet title={say.rules.title} intro={say.rules.intro} wide onClose={close}>
      <div className="sticky top-0 z-10 flex flex-wrap items-center gap-3 bg-panel pb-2">
        <input
          type="search"
          value={text}
          onChange={(event) => setText(event.target.value)}
          placeholder={say.rules.filter}
          aria-label={say.rules.filter}
          className="h-[30px] min-w-[180px] flex-1 rounded-md border border-line bg-paper px-2 text-sm placeholder:text-ink-3"
        />
        <button
          type="button"
          className="btn btn-ink"
          disabled={same}
          style={same ? { opacity: 0.45 } : {}}
          onClick={() => void apply()}
        >
          {say.rules.apply}
        </button>
        <button
          type="button"
          className="btn"
          disabled={same}
          style={same ? { opacity: 0.45 } : {}}
          onClick={() =>
            store.setState({
              dialog: 'compare',
              compared: changesOf(scenario?.rules, switched, mode === before ? [] : [mode]),
            })
          }
        >
          {say.rules.compare}
        </button>
      </div>
      {wanted === '' && scenario !== null && (
        <ReplicationDial cluster={scenario.cluster} mode={mode} onChange={setMode} />
      )}
      {rules.length === 0 && <p className="chart-voice py-4 text-[15px] text-ink-3">{say.rules.none}</p>}
      <ul>
        {rules.map((rule) => (
          <RuleRow
            key={rule.id}
            rule={rule}
            pieces={splitTerms(tellRule(rule), seen)}
            on={holds(switched, rule.id)}
            onSwitch={(on) => setSwitched(withRule(switched, rule.id, on))}
          />
        ))}
      </ul>
    </Sheet>
  );
}

function withMode(config: SystemConfig, mode: ReplicationMode): SystemConfig {
  return { ...config, replication: { ...config.replication, mode } };
}

/** The switches that were moved, as what another run does differently. */
function changesOf(before: RuleSet | undefined, after: RuleSet, modes: readonly ReplicationMode[]): string {
  const moved = RULES.filter(({ id }) => before !== undefined && holds(before, id) !== holds(after, id));
  const ids = (on: boolean) => moved.filter(({ id }) => holds(after, id) === on).map(({ id }) => id);
  const set = modes.map((mode) => `config.replication.mode=${mode}`);
  return formatChanges({ ...NO_CHANGES, on: ids(true), off: ids(false), set });
}

interface RowProps {
  readonly rule: (typeof RULES)[number];
  /** What the rule demands, with its terms marked. */
  readonly pieces: ReturnType<typeof splitTerms>;
  readonly on: boolean;
  readonly onSwitch: (on: boolean) => void;
}

function RuleRow({ rule, pieces, on, onSwitch }: RowProps) {
  const { store } = usePage();
  return (
    <li className="flex items-start gap-4 border-t border-hairline py-[7px]">
      <Switch.Root
        checked={on}
        aria-label={rule.id}
        onCheckedChange={onSwitch}
        className="relative mt-[2px] h-[18px] w-[32px] shrink-0 rounded-full border border-line bg-shade transition-colors data-[state=checked]:border-ink data-[state=checked]:bg-ink"
      >
        <Switch.Thumb className="block size-[12px] translate-x-[3px] rounded-full bg-ink-3 transition-transform data-[state=checked]:translate-x-[15px] data-[state=checked]:bg-on-ink" />
      </Switch.Root>
      <div className="min-w-0 flex-1 text-xs">
        <div className={on ? '' : 'text-warn'}>
          <Said pieces={pieces} />
        </div>
        <div className="num text-2xs text-ink-3">
          {rule.id} · <span className="font-sans">{say.rules.guards}</span> {rule.guards.join(', ')}
        </div>
      </div>
      {rule.guards.length > 0 && (
        <button
          type="button"
          className="btn btn-ghost shrink-0 px-[6px]"
          aria-label={say.hunt.forRule(rule.id)}
          title={say.hunt.forRule(rule.id)}
          onClick={() => openHunt(store, { rule: rule.id })}
        >
          <Crosshair size={14} aria-hidden="true" />
          <span className="max-sm:hidden">{say.hunt.title}</span>
        </button>
      )}
    </li>
  );
}
