import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Dump } from '../dump/dump.ts';
import { dumpOf } from '../dump/dump.ts';
import { SYMPTOMS } from '../dump/questions/fact.ts';
import type { Findings } from '../dump/questions/index.ts';
import { findingsOf } from '../dump/questions/index.ts';
import type { Reading } from '../dump/read/reading.ts';
import type { Sentence } from '../dump/words/index.ts';
import { english } from '../dump/words/index.ts';
import { put } from '../model/words/statement.ts';

/** What `inspect --json` prints. */
export type InspectReport = ReturnType<typeof worded>;

export const inWords = (sentence: Sentence): string => put(sentence, english);

/** Refuses a zone label that no store has. `option` is what the caller calls it. */
export function dumpByLabel(
  readings: readonly Reading[],
  label: string | null,
  option: string,
): Result<Dump> {
  const dump = dumpOf(readings, label);
  if (label === null || dump.zoneLabel === label.toLowerCase()) return ok(dump);
  return fail(
    `${option}: expected a label of the stores (${dump.labels.join(', ') || 'they have none'}), got ${JSON.stringify(label)}`,
  );
}

/** Fails when nothing could be read. */
export function inspectReport(dump: Dump, usdPerGb: number): Result<InspectReport> {
  const report = worded(findingsOf(dump, usdPerGb));
  return report.sections.length === 0 ? fail(report.problems.join(' ')) : ok(report);
}

function worded({ summary, problems, sections }: Findings) {
  return {
    summary: summary.map(inWords).join(', '),
    problems: problems.map(inWords),
    sections: sections.map(({ topic, facts }) => ({
      topic,
      title: inWords([`topic.${topic}`]),
      facts: facts.map(({ more, symptom, ...rest }) => ({
        ...rest,
        words: inWords(rest.says),
        more: more.map(inWords),
        stories: symptom === undefined ? [] : SYMPTOMS[symptom],
      })),
    })),
  };
}
