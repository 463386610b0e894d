import { useMemo, useState } from 'react';
import { PLOTTED_FIGURE_IDS } from '../../model/trade-off.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import {
  variableFieldsOf,
  fieldText,
  suggestFieldToVary,
  type VariableField,
} from '../../scenario/trade-off/fields.ts';
import { longestRunUs, defaultPlottedMetrics } from '../../scenario/trade-off/plan.ts';
import { varyCsv, varyReport } from '../../scenario/trade-off/report.ts';
import { proposedRequest } from '../../scenario/trade-off/proposed-request.ts';
import { formatVary, type VaryRequest } from '../../scenario/trade-off/request.ts';
import { saveFile } from '../base/file.ts';
import { nameOfSetting, describePointReason, formatSettingValue } from '../narration/trade-off.ts';
import { nameOfField } from '../narration/field-name.ts';
import { usePage, useUi } from '../state/context.ts';
import { openTradeOffPlot } from '../state/open-trade-off.ts';
import { showTool } from '../state/tools.ts';
import { TradeOffRunner } from '../state/trade-off-runner.ts';
import { isTradeOffPlotAvailable, type TradeOffState } from '../state/trade-off.ts';
import { seconds, sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { SettingSearch } from '../widgets/setting-search.tsx';
import { withoutFlags } from '../base/without-flags.ts';
import { Select, Button } from '../widgets/controls.tsx';
import './trade-off.css';

/** The What if? tab's form for a trade-off plot: the setting to vary, its values, and the metrics to plot. */
export function RangeTool() {
  const page = usePage();
  const tradeOff = useUi((state) => state.tradeOff);
  const present = useUi((state) => (isTradeOffPlotAvailable(state) ? state.history?.present : undefined));
  const active = tradeOff?.runner;
  // If no trade-off chart is open, create a runner only to validate the form. It simulates nothing until it is started.
  const runner = useMemo(
    () => active ?? (present && new TradeOffRunner(page, present)),
    [active, page, present],
  );
  return (
    <div className="flex h-full overflow-y-auto" data-view="range">
      {runner === undefined ? (
        <p className="tool-empty chart-voice">{say.tradeOff.unavailable}</p>
      ) : (
        <RangeForm key={`${runner.scenario.id} ${runner.hasDial}`} tradeOff={tradeOff} runner={runner} />
      )}
    </div>
  );
}

function RangeForm({ tradeOff, runner }: { tradeOff: TradeOffState | null; runner: TradeOffRunner }) {
  const page = usePage();
  const { scenario } = runner;
  const words = say.tradeOff.card;
  const [request, setRequest] = useState<VaryRequest>(
    () =>
      tradeOff?.plan?.request ??
      (runner.hasDial
        ? { over: [] }
        : proposedRequest(scenario, suggestFieldToVary(scenario, variableFieldsOf(scenario)))),
  );
  const plan = useMemo(() => runner.plan(request), [runner, request]);
  const [, path = '', values = ''] = /^(.*?)=(.*)$/s.exec(request.over[0] ?? '') ?? [];
  const figureNames: Readonly<Record<string, string>> = say.tradeOff.figures;
  const dial = plan.ok && plan.value.dial !== null ? plan.value : null;
  const figures = request.figures?.split(',') ?? dial?.figures ?? defaultPlottedMetrics(scenario);
  return (
    <form
      className="range-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (!plan.ok) return;
        showTool(page.controller, null);
        if (tradeOff?.runner === runner) void runner.run(plan.value);
        else openTradeOffPlot(page, { vary: formatVary(request) }).catch(page.crashed);
      }}
    >
      <p className="chart-voice what-if-answer">{say.tradeOff.choose}</p>
      <span>{words.vary}</span>
      <SettingField
        scenario={scenario}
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
          <Select
            className="field"
            value={figures[i] ?? ''}
            options={PLOTTED_FIGURE_IDS}
            labelOf={(id) => figureNames[id] ?? id}
            onChange={(id) => setRequest({ ...request, figures: [...figures].with(i, id).join() })}
          />
        </label>
      ))}
      {!plan.ok && <p role="alert">{withoutFlags(plan.error)}</p>}
      {plan.ok && plan.value.warnings.length > 0 && (
        <p role="alert" data-warning>
          {plan.value.warnings.map(describePointReason).join(' ')}
        </p>
      )}
      <footer>
        <Button type="submit" look="ink" disabled={!plan.ok}>
          {words.run}
        </Button>
        <small>{plan.ok && words.cost(plan.value.runs.length, seconds(longestRunUs(plan.value)))}</small>
        {tradeOff !== null && <SaveCsv {...tradeOff} />}
      </footer>
    </form>
  );
}

/** Shows the chosen setting with its meaning, until a click or a key starts a search. */
function SettingField({
  scenario,
  shown,
  onChoose,
}: {
  scenario: ScenarioDoc;
  shown: string;
  onChoose: (field: VariableField) => void;
}) {
  const [query, setQuery] = useState<string | null>(null);
  const words = say.tradeOff.card;
  const chosen = useMemo(
    () => variableFieldsOf(scenario).find(({ path }) => path === shown),
    [scenario, shown],
  );
  const name = chosen === undefined ? '' : nameOfField(scenario, shown);
  return (
    <div>
      <SettingSearch
        scenario={scenario}
        label={words.vary}
        value={query ?? shown}
        query={query}
        onValueChange={setQuery}
        onClick={() => setQuery(query ?? '')}
        onBlur={() => setQuery(null)}
        onChoose={(field) => {
          setQuery(null);
          onChoose(field);
        }}
      />
      {chosen && (
        <small>
          {name !== '' && <b>{sentenceCase(name)}. </b>}
          {chosen.meaning} {chosen.setting && words.inProduction(fieldText(shown, chosen.setting.real))}
        </small>
      )}
    </div>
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
    <Button disabled={answers.includes(null)} onClick={() => void save()}>
      {say.tradeOff.card.csv}
    </Button>
  );
}
