import { Command } from 'cmdk';
import { useMemo, useState } from 'react';
import { PLOTTED_FIGURE_IDS } from '../../model/trade-off.ts';
import {
  variableFieldsOf,
  fieldText,
  suggestFieldToVary,
  searchFields,
  type VariableField,
} from '../../scenario/trade-off/fields.ts';
import { longestRunUs, defaultPlottedMetrics } from '../../scenario/trade-off/plan.ts';
import { varyCsv, varyReport } from '../../scenario/trade-off/report.ts';
import { proposedRequest } from '../../scenario/trade-off/proposed-request.ts';
import { saveFile } from '../base/file.ts';
import { PHONE_BREAKPOINT_PX } from '../base/geometry.ts';
import { nameOfSetting, describePointReason, formatSettingValue } from '../narration/trade-off.ts';
import { nameOfField } from '../narration/field-name.ts';
import { usePage } from '../state/context.ts';
import type { TradeOffRunner } from '../state/trade-off-runner.ts';
import type { TradeOffState } from '../state/trade-off.ts';
import { seconds, sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { PopoverAnchorProps } from '../widgets/popover-button.tsx';
import { FloatingCard } from '../widgets/floating-card.tsx';
import { withoutFlags } from '../base/without-flags.ts';

/** The form that chooses the setting to vary, its values, and the metrics to plot. */
export function SettingCard({
  tradeOff,
  runner,
  ...place
}: PopoverAnchorProps & { tradeOff: TradeOffState; runner: TradeOffRunner }) {
  const { scenario } = runner;
  const words = say.tradeOff.card;
  const fields = useMemo(() => variableFieldsOf(scenario), [scenario]);
  const [request, setRequest] = useState(
    () => tradeOff.plan?.request ?? proposedRequest(scenario, suggestFieldToVary(scenario, fields)),
  );
  const plan = useMemo(() => runner.plan(request), [runner, request]);
  const [, path = '', values = ''] = /^(.*?)=(.*)$/s.exec(request.over[0] ?? '') ?? [];
  const dial = plan.ok && plan.value.dial !== null ? plan.value : null;
  const figures = request.figures?.split(',') ?? dial?.figures ?? defaultPlottedMetrics(scenario);
  return (
    <FloatingCard
      {...place}
      label={say.tradeOff.chooseTitle}
      side={window.innerWidth > PHONE_BREAKPOINT_PX ? 'left' : 'bottom'}
      align="start"
      className="setting-card"
    >
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (!plan.ok) return;
          void runner.run(plan.value);
          place.onClose();
        }}
      >
        <span>{words.vary}</span>
        <FieldSearch
          fields={fields}
          nameOf={(each) => nameOfField(scenario, each)}
          shown={dial ? nameOfSetting(dial) : path}
          onChoose={(field) =>
            setRequest({
              ...proposedRequest(scenario, field),
              figures: request.figures,
              against: request.against,
            })
          }
        />
        <label>
          {words.values}
          <input
            className="field num"
            spellCheck={false}
            disabled={dial !== null}
            value={dial?.values.map((value) => formatSettingValue(dial, value)).join(', ') ?? values}
            onChange={({ target }) =>
              setRequest({
                ...request,
                over: request.over.with(0, `${path}=${target.value.replaceAll(/， ?/g, ', ')}`),
              })
            }
          />
        </label>
        {[words.above, words.below].map((name, i) => (
          <label key={name}>
            {name}
            <select
              className="field"
              value={figures[i]}
              onChange={({ target }) =>
                setRequest({ ...request, figures: [...figures].with(i, target.value).join() })
              }
            >
              {PLOTTED_FIGURE_IDS.map((id) => (
                <option key={id} value={id}>
                  {say.tradeOff.figures[id]}
                </option>
              ))}
            </select>
          </label>
        ))}
        {!plan.ok && <p role="alert">{withoutFlags(plan.error)}</p>}
        {plan.ok && plan.value.warnings.length > 0 && (
          <p role="alert" data-warning>
            {plan.value.warnings.map(describePointReason).join(' ')}
          </p>
        )}
        <footer>
          <button type="submit" className="btn btn-ink" disabled={!plan.ok}>
            {words.run}
          </button>
          <small>{plan.ok && words.cost(plan.value.runs.length, seconds(longestRunUs(plan.value)))}</small>
          <SaveCsv {...tradeOff} />
        </footer>
      </form>
    </FloatingCard>
  );
}

function SaveCsv({ plan, answers }: TradeOffState) {
  const page = usePage();
  if (plan === null) return null;
  const save = async () => {
    const link = await page.link();
    const report = await varyReport(
      plan,
      answers,
      link.ok ? link.value.replace(/#.*/, '') : '',
      describePointReason,
    );
    saveFile('trade-off.csv', varyCsv(report), 'text/csv');
  };
  return (
    <button type="button" className="btn" disabled={answers.includes(null)} onClick={() => void save()}>
      {say.tradeOff.card.csv}
    </button>
  );
}

/** A search box for the setting to vary. It shows the chosen setting until a click or a key starts a search. */
function FieldSearch({
  fields,
  nameOf,
  shown,
  onChoose,
}: {
  fields: readonly VariableField[];
  nameOf: (path: string) => string;
  shown: string;
  onChoose: (field: VariableField) => void;
}) {
  const [query, setQuery] = useState<string | null>(null);
  const words = say.tradeOff.card;
  const chosenField = fields.find(({ path }) => path === shown);
  return (
    <Command shouldFilter={false} label={words.vary}>
      <Command.Input
        className="field num"
        placeholder={words.search}
        value={query ?? shown}
        onValueChange={setQuery}
        onClick={() => setQuery(query ?? '')}
        onBlur={() => setQuery(null)}
      />
      <Command.List hidden={query === null} onMouseDown={(event) => event.preventDefault()}>
        <Command.Empty>{words.nothing}</Command.Empty>
        {query !== null &&
          searchFields(fields, query, nameOf).map((field) => (
            <Command.Item
              key={field.path}
              value={field.path}
              onSelect={() => {
                setQuery(null);
                onChoose(field);
              }}
            >
              <b>{nameOf(field.path) || field.online?.name || field.path}</b>
              <small>{field.meaning}</small>
            </Command.Item>
          ))}
      </Command.List>
      {chosenField && (
        <small>
          {nameOf(shown) !== '' && <b>{sentenceCase(nameOf(shown))}. </b>}
          {chosenField.meaning}{' '}
          {chosenField.setting && words.inProduction(fieldText(shown, chosenField.setting.real))}
        </small>
      )}
    </Command>
  );
}
