import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { ImportedCluster } from '../dump/cluster.ts';
import { importCluster } from '../dump/cluster.ts';
import { planFacts } from '../dump/plan/facts.ts';
import { type ClusterChangePlan, planClusterChange } from '../dump/plan/index.ts';
import { type PlanReport, planReportOf } from '../dump/plan/report.ts';
import { STORIES_BY_SYMPTOM } from '../dump/questions/fact.ts';
import type { ClusterFindings } from '../dump/questions/index.ts';
import { diagnoseCluster, diagnoseProblemsOnly } from '../dump/questions/index.ts';
import type { ParsedText } from '../dump/read/parsed-text.ts';
import type { Sentence } from '../dump/words/index.ts';
import { englishSentences } from '../dump/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';

/** What `inspect --json` prints. */
export type InspectReport = ReturnType<typeof worded> & {
  /** The metrics of the planned change, if `--plan` was given. A metric that the pasted texts do not determine is null. */
  readonly plan?: PlanReport;
};

export const sentenceInEnglish = (sentence: Sentence): string => formatStatement(sentence, englishSentences);

/**
 * Imports a cluster with its zones taken from the store label `label`. Fails if no store has that label; `option` names the argument in the
 * error.
 */
export function importByZoneLabel(
  readings: readonly ParsedText[],
  label: string | null,
  option: string,
): Result<ImportedCluster> {
  const importedCluster = importCluster(readings, label);
  if (label === null || importedCluster.zoneLabel === label.toLowerCase()) return ok(importedCluster);
  return fail(
    `${option}: expected a label of the stores (${importedCluster.labels.join(', ') || 'they have none'}), got ${JSON.stringify(label)}`,
  );
}

/**
 * Parses a plan for an imported cluster; `option` names the argument in errors. If the plan lacks data, the error adds the first parse
 * problem of the pasted texts, which is the likely cause.
 */
export function parsePlanOption(
  imported: ImportedCluster,
  text: string,
  option: string,
): Result<ClusterChangePlan> {
  const plan = planClusterChange(imported, text);
  if (plan.ok) return plan;
  const [problem] =
    plan.error[0] === 'plan.needs-all' ? imported.readings.flatMap(({ problems }) => problems) : [];
  return fail(
    `${option}: ${sentenceInEnglish(plan.error)}${problem === undefined ? '' : ` ${sentenceInEnglish(problem)}`}`,
  );
}

/**
 * Builds the report of `raftide inspect`. Without a planned cluster change, it fails if no input could be read. With one, it reports on
 * that change, and of the cluster's current state only what is broken or at risk.
 */
export function inspectReport(
  imported: ImportedCluster,
  usdPerGb: number,
  plan: ClusterChangePlan | null = null,
): Result<InspectReport> {
  if (plan === null) {
    const report = worded(diagnoseCluster(imported, usdPerGb));
    return report.sections.length === 0 ? fail(report.problems.join(' ')) : ok(report);
  }
  const currentFindings = diagnoseProblemsOnly(imported);
  const planSection = { topic: 'plan', facts: planFacts(plan, usdPerGb, currentFindings) } as const;
  const sections = [planSection, ...currentFindings.sections];
  return ok({ ...worded({ ...currentFindings, sections }), plan: planReportOf(plan, usdPerGb) });
}

function worded({ summary, problems, sections }: ClusterFindings) {
  return {
    summary: summary.map(sentenceInEnglish).join(', '),
    problems: problems.map(sentenceInEnglish),
    sections: sections.map(({ topic, facts }) => ({
      topic,
      title: sentenceInEnglish([`topic.${topic}`]),
      facts: facts.map(({ more, symptom, ...rest }) => ({
        ...rest,
        words: sentenceInEnglish(rest.says),
        more: more.map(sentenceInEnglish),
        stories: symptom === undefined ? [] : STORIES_BY_SYMPTOM[symptom],
      })),
    })),
  };
}
