import { put } from '../../model/words/statement.ts';
import { answerText, regionText, type Sketch, storeText } from '../compose.ts';
import { importedFrom } from '../testing.ts';
import { english } from '../words/index.ts';
import { planFacts } from './facts.ts';
import { planOf } from './index.ts';
import { published } from './published.ts';

/** Returns the plan for an invented cluster, with its facts, their English text and the values of `--json`. For tests only. */
export function planned(sketch: Sketch, text: string, ...more: string[]) {
  const plan = planOf(importedFrom(storeText(sketch), regionText(sketch), ...more), text);
  if (!plan.ok) throw new Error(put(plan.error, english));
  const facts = planFacts(plan.value, 0.02);
  const words = facts
    .flatMap(({ state, says, more: rest }) => [
      `${state}:`,
      ...[says, ...rest].map((each) => put(each, english)),
    ])
    .join(' ');
  return { ...plan.value, facts, words, json: published(plan.value, 0.02) };
}

export const config = (replication: object, schedule: object = {}): string =>
  answerText('config show', {
    replication: { 'location-labels': 'zone,host', 'max-replicas': 3, ...replication },
    schedule,
  });
