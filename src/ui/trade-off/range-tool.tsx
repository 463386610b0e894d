import { useMemo, useState } from 'react';
import { PLOTTED_FIGURE_IDS } from '../../model/trade-off.ts';
import { variableFieldsOf, fieldText, suggestFieldToVary } from '../../scenario/trade-off/fields.ts';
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
import './trade-off.css';

/** The third choice of What if?: the form that chooses the setting to vary, its values and the metrics to plot. It leads to Trade-off. */
export function RangeTool() {
  const page = usePage();
  const tradeOff = useUi((state) => state.tradeOff);
  const present = useUi((state) => (isTradeOffPlotAvailable(state) ? state.history?.present : undefined));
  const active = tradeOff?.runner;
  // A runner that has not begun only plans.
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
  const fields = useMemo(() => variableFieldsOf(scenario), [scenario]);
  const [query, setQuery] = useState<string | null>(null);
  const [request, setRequest] = useState<VaryRequest>(
    () =>
      tradeOff?.plan?.request ??
      (runner.hasDial ? { over: [] } : proposedRequest(scenario, suggestFieldToVary(scenario, fields))),
  );
  const plan = useMemo(() => runner.plan(request), [runner, request]);
  const [, path = '', values = ''] = /^(.*?)=(.*)$/s.exec(request.over[0] ?? '') ?? [];
  const dial = plan.ok && plan.value.dial !== null ? plan.value : null;
  const figures = request.figures?.split(',') ?? dial?.figures ?? defaultPlottedMetrics(scenario);
  const chosenField = fields.find((field) => field.path === path);
  const name = chosenField === undefined ? '' : nameOfField(scenario, path);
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
      <div>
        <SettingSearch
          scenario={scenario}
          label={words.vary}
          value={query ?? (dial ? nameOfSetting(dial) : path)}
          query={query}
          onValueChange={setQuery}
          onClick={() => setQuery(query ?? '')}
          onBlur={() => setQuery(null)}
          onChoose={(field) => {
            setQuery(null);
            setRequest({
              ...proposedRequest(scenario, field),
              figures: request.figures,
              against: request.against,
            });
          }}
        />
        {chosenField && (
          <small>
            {name !== '' && <b>{sentenceCase(name)}. </b>}
            {chosenField.meaning}{' '}
            {chosenField.setting && words.inProduction(fieldText(path, chosenField.setting.real))}
          </small>
        )}
      </div>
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
        {tradeOff !== null && <SaveCsv {...tradeOff} />}
      </footer>
    </form>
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
