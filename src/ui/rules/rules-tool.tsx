import { ChevronDown } from 'lucide-react';
import { Switch as Toggle } from 'radix-ui';
import { useState } from 'react';
import { formatChanges, NO_VARIANT_CHANGES } from '../../scenario/document/variant.ts';
import { ruleHolds, RULES, withRuleSwitched } from '../../scenario/rules/index.ts';
import type { RuleSpec } from '../../scenario/rules/rule.ts';
import { rulesSwitchedOff } from '../../scenario/rules/switched-off.ts';
import { splitTerms } from '../glossary/split.ts';
import { TextPiecesWithTerms } from '../glossary/term.tsx';
import { usePage, useUi } from '../state/context.ts';
import { openFailureHunt, showBrokenRule } from '../state/navigate.ts';
import { rerun } from '../state/rerun.ts';
import { ruleById } from '../state/rules.ts';
import { stateWithToolOpen } from '../state/tools.ts';
import { say, translateRule } from '../strings/index.ts';
import type { TermId } from '../strings/terms.ts';
import { Button } from '../widgets/controls.tsx';
import { MenuItem, MenuLabel, MenuButton } from '../widgets/menu.tsx';
import { Switch } from '../widgets/switch.tsx';
import { type RuleArea, RULE_AREAS, areaOfRule } from './areas.ts';
import { ReplicationModeSelect } from './replication-mode-select.tsx';
import { searchRules } from './search.ts';

/**
 * The dock's tool that switches protocol rules on and off. A rule cannot change in the middle of a run, so a switch reruns the scenario up
 * to the same moment.
 */
export function RulesTool() {
  const { controller } = usePage();
  const scenario = useUi((state) => state.scenario);
  const original = useUi((state) => state.original);
  const [area, setArea] = useState<RuleArea | 'replication'>('raft');
  const [text, setText] = useState('');
  if (scenario === null) return null;
  const { config, rules: switched } = scenario;
  const words = say.rules;
  const query = text.trim();
  const rules = query === '' ? RULES.filter((rule) => areaOfRule(rule) === area) : searchRules(query);
  const disabledRules = rulesSwitchedOff(switched, original?.rules ?? switched);
  const offIn = (id: RuleArea) =>
    RULES.filter((rule) => areaOfRule(rule) === id && disabledRules.includes(rule.id)).length;
  const chips = RULE_AREAS.map((id) => ({
    id,
    words: offIn(id) === 0 ? words.areas[id] : `${words.areas[id]} · ${say.header.rulesOff(offIn(id))}`,
  }));
  const seenTerms = new Set<TermId>();
  const showsModeSelect = query === '' && area === 'replication';

  return (
    <div className="flex h-full min-h-0 flex-col max-tablet-sm:overflow-y-auto" data-view="rules">
      <div className="tool-head rules-head">
        <Switch
          className="chips"
          label={words.area}
          chosen={query === '' ? area : null}
          onChoose={(id) => {
            setArea(id);
            setText('');
          }}
          choices={[...chips, { id: 'replication' as const, words: words.replicationArea }]}
        />
        <input
          type="search"
          value={text}
          onChange={(event) => setText(event.target.value)}
          placeholder={words.search(RULES.length)}
          aria-label={words.filter}
          className="field ml-auto w-[128px] min-w-[128px] max-w-[220px] flex-1 placeholder:text-ink-3"
        />
      </div>
      <div className="min-h-0 flex-1 px-[14px] tablet-sm:overflow-y-auto">
        {showsModeSelect && (
          <ReplicationModeSelect
            cluster={scenario.cluster}
            mode={config.replication.mode}
            onChange={(mode) =>
              void rerun(controller, (open) => ({
                config: { ...open.config, replication: { ...open.config.replication, mode } },
              }))
            }
          />
        )}
        {!showsModeSelect && rules.length === 0 && <p className="tool-empty chart-voice">{words.none}</p>}
        <ul>
          {rules.map((rule) => (
            <RuleRow
              key={rule.id}
              rule={rule}
              pieces={splitTerms(translateRule(rule), seenTerms)}
              on={ruleHolds(switched, rule.id)}
              onSwitch={(on) =>
                void rerun(controller, (open) => ({ rules: withRuleSwitched(open.rules, rule.id, on) }))
              }
            />
          ))}
        </ul>
        {!showsModeSelect && (
          <p className="border-t border-hairline py-2 text-2xs text-ink-3">{words.intro}</p>
        )}
      </div>
    </div>
  );
}

interface RuleRowProps {
  readonly rule: RuleSpec;
  /** The safety rule's description, split so that its glossary terms can be marked. */
  readonly pieces: ReturnType<typeof splitTerms>;
  readonly on: boolean;
  readonly onSwitch: (on: boolean) => void;
}

function RuleRow({ rule, pieces, on, onSwitch }: RuleRowProps) {
  const { store } = usePage();
  const words = say.rules;
  const compare = () =>
    store.setState({
      variantFlags: formatChanges({ ...NO_VARIANT_CHANGES, [on ? 'off' : 'on']: [rule.id] }),
      ...stateWithToolOpen('variant'),
    });
  return (
    <li className="flex flex-wrap items-center gap-x-3 border-t border-hairline py-[3px]">
      <Toggle.Root
        checked={on}
        aria-label={rule.id}
        onCheckedChange={onSwitch}
        className="relative h-[17px] w-[30px] shrink-0 rounded-full border border-ink-3 bg-shade transition-colors data-[state=checked]:border-water data-[state=checked]:bg-water"
      >
        <Toggle.Thumb className="block size-[11px] translate-x-[2px] rounded-full bg-ink-3 transition-transform data-[state=checked]:translate-x-[15px] data-[state=checked]:bg-panel" />
      </Toggle.Root>
      <span className={`min-w-0 flex-1 basis-[240px] ${on ? '' : 'text-warn'}`}>
        <TextPiecesWithTerms pieces={pieces} />
      </span>
      <span className="ml-auto flex items-center gap-1">
        <span className="num mr-2 text-2xs text-ink-3">{rule.id}</span>
        {ruleById(rule.id) !== null && (rule.story !== '' || !on) && (
          <Button className="min-h-[24px]" onClick={() => showBrokenRule(store, rule.id)}>
            {words.breakIt}
          </Button>
        )}
        <span className="relative">
          <MenuButton
            button={{ className: 'btn min-h-[24px] px-[5px]', 'aria-label': words.actions(rule.id) }}
            face={<ChevronDown size={13} aria-hidden="true" />}
            label={words.actions(rule.id)}
            side="top"
          >
            {rule.guards.length > 0 && (
              <MenuLabel className="px-[9px] py-1 text-2xs text-ink-3">
                {words.guards} {rule.guards.join(', ')}
              </MenuLabel>
            )}
            <MenuItem onSelect={compare}>{words.compareOne}</MenuItem>
            {rule.guards.length > 0 && (
              <MenuItem onSelect={() => openFailureHunt(store, { rule: rule.id })}>
                {say.header.hunt}
              </MenuItem>
            )}
          </MenuButton>
        </span>
      </span>
    </li>
  );
}
