import { must } from '../../src/base/assert.ts';
import type { ForkExplanation } from '../../src/model/fork.ts';
import { overlaps } from '../../src/ui/base/geometry.ts';
import { layoutHistory } from '../../src/ui/breaking/fork/history/layout.ts';
import { labelRaceHistory } from '../../src/ui/breaking/fork/history/labels.ts';
import { describeFailureFork } from '../../src/ui/breaking/fork/describe-fork.ts';
import type { BrokenRuleResult } from '../../src/ui/breaking/run-both.ts';
import { loadLanguage } from '../../src/ui/strings/index.ts';

function badLabelsAt(width: number, history: ReturnType<typeof labelRaceHistory>): string[] {
  const bad: string[] = [];
  const { bars, marks, flights, overlaps: shaded, saved } = layoutHistory(history, width, 280);
  const labels = [...bars, ...marks, ...flights, ...shaded, ...(saved?.marks ?? [])].flatMap(({ text }) =>
    text === null || text.words === '' ? [] : text,
  );
  for (const [i, { words, box }] of labels.entries()) {
    const isOutside = box.x < 0 || box.x + box.w > width;
    const isCovered = labels.slice(0, i).some((other) => overlaps(other.box, box));
    if (isOutside || isCovered || /undefined|NaN/.test(words)) bad.push(`${words} at ${width}`);
  }
  const placed = labels.map(({ words }) => words);
  for (const { label } of [...history.flights, ...history.overlaps])
    if (label !== '' && !placed.includes(label) && width > 1000) bad.push(`no place for ${label}`);
  return bad;
}

/** Labels that lie on another, leave the picture, or found no place. */
export async function badLabelsIn(both: BrokenRuleResult, fork: ForkExplanation): Promise<string[]> {
  const bad: string[] = [];
  for (const language of ['zh', 'en'] as const) {
    await loadLanguage(language);
    const history = labelRaceHistory(
      fork,
      must(fork.history, 'a history'),
      describeFailureFork(fork, both).names,
    );
    bad.push(...[870, 1320, 1870].flatMap((width) => badLabelsAt(width, history)));
  }
  return bad;
}
