import type { ActionKind } from '../../model/command.ts';
import type { StoryDiagramId } from '../../model/picture.ts';
import type { ChangefeedSpec, ScenarioDoc } from '../document/document.ts';
import { storyRowOf } from './catalogue.ts';
import { writesRows } from '../workloads/traits.ts';

/**
 * Returns a scenario's subject, which decides which diagram the page draws: as the catalogue declares it, or else guessed from the
 * scenario's contents.
 */
export function storyDiagramIdOf(scenario: ScenarioDoc): StoryDiagramId {
  return declaredDiagramIdOf(scenario) ?? guessed(scenario);
}

export function declaredDiagramIdOf({ id, basedOn = id }: ScenarioDoc): StoryDiagramId | undefined {
  return storyRowOf(basedOn)?.subject;
}

/**
 * Lets an edited built-in scenario keep its diagram, unless the edit removes what that diagram shows, or adds to a plain cluster something
 * that has a special diagram.
 */
export function withStoryDiagramKept(before: ScenarioDoc, after: ScenarioDoc): ScenarioDoc {
  const diagramId = storyDiagramIdOf(before);
  const keepsDiagram =
    diagramId === 'cluster'
      ? guessed(before) === guessed(after)
      : canDrawSubject(diagramId, after) || !canDrawSubject(diagramId, before);
  const { basedOn: _basedOn, ...own } = after;
  return keepsDiagram ? after : own;
}

/** True if a scenario has what the diagram of a subject draws. */
export function canDrawSubject(is: StoryDiagramId, { cluster, workload }: ScenarioDoc): boolean {
  if (is === 'views') return cluster.streaming !== undefined;
  if (is === 'accounts' || is === 'histories') return workload.some(writesRows);
  if (is === 'sink') return cluster.changefeeds.some(hasTarget);
  if (is === 'copies') return !cluster.changefeeds.every(hasTarget);
  return (is !== 'spans' && is !== 'gate') || cluster.changefeeds.length > 0;
}

function hasTarget({ sink = '' }: ChangefeedSpec): boolean {
  return /^(kafka|s3|mysql):/.test(sink);
}

function guessed(scenario: ScenarioDoc): StoryDiagramId {
  const { workload, cluster, config } = scenario;
  if (cluster.streaming !== undefined) return 'views';
  // A scenario drawn at random by the search for failures has a random replication mode, which says nothing about what the run is for.
  if (config.replication.mode !== 'leader' && !scenario.id.startsWith('drawn-')) return 'relay';
  if (isAboutCaptures(scenario)) return 'spans';
  if (cluster.tables !== undefined && cluster.changefeeds.length > 0) return 'gate';
  if (cluster.changefeeds.some(hasTarget)) return 'sink';
  return workload.length > 0 && workload.every(({ kind }) => kind === 'bank') ? 'accounts' : 'cluster';
}

/**
 * True if the scenario has a changefeed and no schema changes, and adds captures, moves spans or has at least three captures. False for a
 * scenario drawn at random.
 */
function isAboutCaptures({ id, cluster, commands }: ScenarioDoc): boolean {
  const hasAnyCommand = (...kinds: ActionKind[]) => commands.some((command) => kinds.includes(command.do));
  if (id.startsWith('drawn-') || cluster.changefeeds.length === 0 || hasAnyCommand('ddl')) return false;
  return cluster.captures.length > 2 || hasAnyCommand('addCapture', 'moveSpan');
}
