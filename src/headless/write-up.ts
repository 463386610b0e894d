import { fail, ok, type Result } from '../base/result.ts';
import { investigate } from '../engine/postmortem/index.ts';
import { describe } from '../model/describe.ts';
import { nameWordsEn } from '../model/names.ts';
import type { Outcome } from '../model/outcome.ts';
import { english } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';
import { triesWordsEn } from '../model/words/tries.ts';
import { writeUpWordsEn } from '../model/words/write-up.ts';
import { formatTimedCommand } from '../scenario/actions/index.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { RULES } from '../scenario/rules/index.ts';
import type {
  Alternatives,
  PostmortemRequest,
  WriteUpFormat,
  WriteUpLanguage,
} from '../scenario/write-up/source.ts';
import { writeUpOf } from '../scenario/write-up/write-up.ts';
import { ENGLISH_TRACK_LABELS } from '../tracks/labels.ts';
import { refusedCommandText, userCommandTexts } from './commands.ts';

export interface WriteUpPlan extends PostmortemRequest {
  readonly format: WriteUpFormat;
  readonly alternatives: Alternatives | null;
  readonly link: string | null;
  /** True if a refused command of the scenario is not an error, as for a link, which must always open. */
  readonly allowsRefusals?: boolean | undefined;
  readonly memoryBytes?: number;
  /** Called with the fraction of the work that is done. */
  readonly onProgress?: (done: number) => void;
}

/** Plays a run, and returns its outcome with its incident report in English, or with one line if it has no incident. */
export function englishWriteUp(plan: WriteUpPlan): Result<{ text: string; outcome: Outcome }> {
  const { scenario, format, alternatives, link } = plan;
  const work = investigate(plan, plan.memoryBytes);
  let step = work.next();
  for (; step.done !== true; step = work.next()) plan.onProgress?.(step.value);
  if (!step.value.ok) return step.value;
  const { postmortem, outcome, refusals } = step.value.value;
  const typed = userCommandTexts(scenario);
  const refused = refusals.find((each) => typed.has(formatTimedCommand(each)));
  if (refused !== undefined && plan.allowsRefusals !== true) return fail(refusedCommandText(refused));
  if (postmortem === null) return ok({ text: `${writeUpWordsEn.noIncident}\n`, outcome });
  return ok({
    text: writeUpOf({ scenario, postmortem, alternatives, link, language: englishFor(scenario) }, format),
    outcome,
  });
}

function englishFor({ title }: ScenarioDoc): WriteUpLanguage {
  return {
    tag: 'en',
    title,
    words: writeUpWordsEn,
    tries: triesWordsEn,
    trackLabels: ENGLISH_TRACK_LABELS,
    nameWords: nameWordsEn,
    tell: (statement, names) => formatStatement(statement, english, names),
    tellEvent: describe,
    describeRule: (id) => RULES.find((rule) => rule.id === id)?.words ?? '',
  };
}
