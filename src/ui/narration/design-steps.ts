import type { ActionOf } from '../../model/command.ts';
import { computeNodeNumberOf } from '../../model/ids.ts';
import { say } from '../strings/index.ts';
import { isSlowView } from './design-verbs/views.ts';
import {
  eventsSinceCommand,
  expectedProtocolStep,
  firstEventSinceCommand,
  protocolStepIfFound,
} from './command-data.ts';
import type { CommandNarrationData, ProtocolStep } from './command-data.ts';

/**
 * Returns the protocol steps that follow a change of a view's speed. This file has the steps of the designs' own actions; those of an
 * outage are in `outage-steps.ts`.
 */

export function slowViewProtocolSteps(
  action: ActionOf['slowView'],
  data: CommandNarrationData,
): ProtocolStep[] {
  const { steps } = say.story;
  const { view, rowUs } = action;
  const settingStep = expectedProtocolStep(steps.takes(view, rowUs), data);
  const commitOf = (test: (event: { view: string; stream: string; at: number }) => boolean) =>
    firstEventSinceCommand(data, 'stream.committed', test);
  if (!isSlowView(action))
    return [
      settingStep,
      expectedProtocolStep(
        steps.viewCommits,
        commitOf((event) => event.view === view),
      ),
    ];
  const streams = data.frame.streams.filter(({ id }) => id === (action.stream ?? id));
  const queuedAt = Math.min(...streams.map(({ id }) => queuedSince(view, id, data)));
  if (queuedAt === Infinity) return [settingStep];
  const outcomes = streams.flatMap(({ id, params }) => {
    if (params.scope === 'global') return expectedProtocolStep(steps.globalCommitWaits, { at: queuedAt });
    // Say that other views commit only if the checkpoint scope is 'view'. With a wider scope, their commit may have waited for the slow
    // view.
    if (params.scope !== 'view') return [];
    return protocolStepIfFound(
      steps.othersCommit,
      commitOf((event) => event.stream === id && event.view !== view && event.at >= queuedAt),
    );
  });
  const distinctOutcomes = outcomes.filter(
    ({ words }, i) => outcomes.findIndex((other) => other.words === words) === i,
  );
  return [
    settingStep,
    expectedProtocolStep(steps.barriersQueue, { at: queuedAt }),
    ...distinctOutcomes.sort(byMoment),
  ];
}

/**
 * Returns the first time that a barrier was sent to the view before the view had passed the previous barrier; Infinity if that never
 * happened.
 */
function queuedSince(view: string, stream: string, data: CommandNarrationData): number {
  const injectedEvents = eventsSinceCommand(
    data,
    'stream.injected',
    (event) => event.stream === stream && event.views.includes(view),
  );
  const passedEvents = eventsSinceCommand(data, 'stream.passed', { stream, view });
  const isPassed = (epoch: number, deadline: number) =>
    passedEvents.some((event) => event.epoch >= epoch && event.at <= deadline);
  return (
    injectedEvents.find(({ at }, i) => i > 0 && !isPassed(injectedEvents[i - 1]?.epoch ?? 0, at))?.at ??
    Infinity
  );
}

function byMoment(a: ProtocolStep, b: ProtocolStep): number {
  return (a.at ?? 0) - (b.at ?? 0);
}

/** Returns a step for the first restart of each streaming cluster. */
export function viewRestartProtocolSteps(data: CommandNarrationData): ProtocolStep[] {
  const { streams } = data.frame;
  return streams.flatMap(({ id }) => {
    const restart = firstEventSinceCommand(data, 'stream.restarting', { stream: id });
    const stepLabel = say.story.steps.viewsRestart(restart?.views.length ?? 0);
    return protocolStepIfFound(
      streams.length > 1 ? say.story.steps.inCluster(id, stepLabel) : stepLabel,
      restart,
    );
  });
}

/** Returns a step for each view that has moved away from the compute node `process`. */
export function viewMoveProtocolSteps(process: string, data: CommandNarrationData): ProtocolStep[] {
  return eventsSinceCommand(data, 'stream.moved', { from: process }).map(({ view, to, at }) => ({
    words: say.story.steps.viewMoves(view, computeNodeNumberOf(to) ?? to),
    at,
  }));
}

export function unregisterNodeProtocolSteps(
  { process }: ActionOf['unregisterNode'],
  data: CommandNarrationData,
): ProtocolStep[] {
  const moves = viewMoveProtocolSteps(process, data);
  const resumeEvent = firstEventSinceCommand(
    data,
    'stream.running',
    ({ at }) => at >= (moves[0]?.at ?? Infinity),
  );
  return [...moves, ...protocolStepIfFound(say.story.steps.viewsRun, resumeEvent)];
}

/** Returns the steps in which the leader changed its route to a replica (through an agent, or direct), once for each replica and route. */
export function replicationAgentProtocolSteps(data: CommandNarrationData): ProtocolStep[] {
  const { steps } = say.story;
  const agentChanges = eventsSinceCommand(data, 'raft.agent-changed');
  // A leader keeps retrying a replication agent that it cannot reach. Skip such a retry if the leader later gives up on that agent again.
  const changes = agentChanges.filter(
    ({ to, agent }) => agent === 0 || agentChanges.findLast((other) => other.to === to)?.agent === agent,
  );
  return changes
    .filter(
      ({ to, agent }, i) => changes.findIndex((other) => other.to === to && other.agent === agent) === i,
    )
    .map(({ to, agent, at }) => ({
      words: agent === 0 ? steps.sendsDirectly(to) : steps.agentFor(agent, to),
      at,
    }));
}

export function disasterProtocolSteps(_: unknown, data: CommandNarrationData): ProtocolStep[] {
  const { steps } = say.story;
  return [expectedProtocolStep(steps.upstreamLost, data), expectedProtocolStep(steps.replicationStops, data)];
}

/** Returns the steps of a disaster recovery: the recovery tool's phases, and the first commit after them. */
export function recoveryProtocolSteps(_: unknown, data: CommandNarrationData): ProtocolStep[] {
  const { steps } = say.story;
  const names: Readonly<Record<string, string>> = say.recovery.phases;
  const hasGivenUp =
    (firstEventSinceCommand(data, 'recovery.refused') ?? firstEventSinceCommand(data, 'recovery.failed')) !==
    undefined;
  return [
    expectedProtocolStep(steps.toolStarts, data),
    ...eventsSinceCommand(data, 'recovery.phase')
      .filter(({ phase }) => phase !== 'first-commit')
      .map(({ phase, at }) => ({ words: names[phase] ?? phase, at })),
    ...(hasGivenUp
      ? []
      : [expectedProtocolStep(steps.consistent, firstEventSinceCommand(data, 'recovery.ended'))]),
    ...protocolStepIfFound(steps.serviceBack, firstEventSinceCommand(data, 'recovery.served')),
  ];
}
