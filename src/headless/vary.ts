import { fail, type Result } from '../base/result.ts';
import { english } from '../model/words/index.ts';
import { tradeOffRemarkWords } from '../model/words/trade-off.ts';
import { formatStatement } from '../model/words/statement.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { planVary, type VaryPlan } from '../scenario/trade-off/plan.ts';
import { varyReport, type TradeOffRunResults, type VaryReport } from '../scenario/trade-off/report.ts';
import type { VaryRequest } from '../scenario/trade-off/request.ts';
import { invalidFaultError } from './commands.ts';
import { linkBaseUrl } from './link-base.ts';

/**
 * Plans the runs that vary one setting, like `planVary`, and also validates each run's fault parameters, since one of them may be the
 * varied setting. `planVary` cannot, as it does not know the kinds of fault.
 */
export function checkedVaryPlan(
  scenario: ScenarioDoc,
  clicks: readonly number[],
  request: VaryRequest,
): Result<VaryPlan> {
  const plan = planVary(scenario, clicks, request);
  if (!plan.ok) return plan;
  for (const { run, value, line } of plan.value.points) {
    const faultError = invalidFaultError(run);
    if (faultError !== null)
      return fail(`${line === 'own' ? `--over ${plan.value.over[0]}=${value}` : '--against'}: ${faultError}`);
  }
  return plan;
}

export function varyReportInEnglish(
  plan: VaryPlan,
  results: TradeOffRunResults,
  base: string | null,
): Promise<VaryReport> {
  return varyReport(plan, results, linkBaseUrl(base), (why) =>
    'is' in why ? tradeOffRemarkWords[why.is](why.about) : formatStatement(why, english),
  );
}
