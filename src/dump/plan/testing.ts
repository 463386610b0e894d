import { formatStatement } from '../../model/words/statement.ts';
import {
  pdCtlOutput,
  pdCtlRegionOutput,
  type SyntheticCluster,
  pdCtlStoreOutput,
} from '../synthetic-cluster.ts';
import { clusterFromTexts } from '../testing.ts';
import { englishSentences } from '../words/index.ts';
import { planFacts } from './facts.ts';
import { planClusterChange } from './index.ts';
import { planReportOf } from './report.ts';

/** Returns the plan for an invented cluster, with its facts, their English text and the values of `--json`. For tests only. */
export function planForTest(sketch: SyntheticCluster, text: string, ...more: string[]) {
  const plan = planClusterChange(
    clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch), ...more),
    text,
  );
  if (!plan.ok) throw new Error(formatStatement(plan.error, englishSentences));
  const facts = planFacts(plan.value, 0.02);
  const factsText = facts
    .flatMap(({ state, says, more: rest }) => [
      `${state}:`,
      ...[says, ...rest].map((each) => formatStatement(each, englishSentences)),
    ])
    .join(' ');
  return { ...plan.value, facts, words: factsText, json: planReportOf(plan.value, 0.02) };
}

export const configShowText = (replication: object, schedule: object = {}): string =>
  pdCtlOutput('config show', {
    replication: { 'location-labels': 'zone,host', 'max-replicas': 3, ...replication },
    schedule,
  });
