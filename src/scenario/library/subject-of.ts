import type { ActionKind } from '../../model/command.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { rowOf, type SubjectId } from './catalogue.ts';

/** What the library says of its story, or else what its contents suggest. */
export function subjectIdOf(scenario: ScenarioDoc): SubjectId {
  return rowOf(scenario.id)?.subject ?? guessed(scenario);
}

function guessed(scenario: ScenarioDoc): SubjectId {
  const { workload, cluster, config } = scenario;
  if (cluster.streaming !== undefined) return 'views';
  // A hunt draws the mode by chance, so there it says nothing about the run.
  if (config.replication.mode !== 'leader' && !scenario.id.startsWith('drawn-')) return 'relay';
  if (isAboutCaptures(scenario)) return 'spans';
  if (cluster.tables !== undefined && cluster.changefeeds.length > 0) return 'gate';
  if (cluster.changefeeds.some(({ sink = '' }) => /^(kafka|s3|mysql):/.test(sink))) return 'sink';
  return workload.length > 0 && workload.every(({ kind }) => kind === 'bank') ? 'accounts' : 'cluster';
}

/** Its script adds captures or moves spans, or it has three captures or more, and no schema changes. */
function isAboutCaptures({ id, cluster, commands }: ScenarioDoc): boolean {
  const has = (...kinds: ActionKind[]) => commands.some((command) => kinds.includes(command.do));
  if (id.startsWith('drawn-') || cluster.changefeeds.length === 0 || has('ddl')) return false;
  return cluster.captures.length > 2 || has('addCapture', 'moveSpan');
}
