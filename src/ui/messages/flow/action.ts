import type { Action } from '../../../model/command.ts';
import { computeNodeNumberOf } from '../../../model/ids.ts';
import type { ExperimentState, UserWriteProgress } from '../../../model/experiment.ts';
import type { MessageFlow, MessageFlowSpec } from '../../../model/flow.ts';
import type { CommandEpisode } from '../../narration/episode.ts';
import type { ProtocolStep } from '../../narration/command-data.ts';
import { stripMarkup } from '../../narration/markup.ts';
import { describeCommandEpisode } from '../../narration/describe-episode.ts';
import type { EpisodeNarrationInput } from '../../narration/describe-episode.ts';
import { followUserWrite } from '../../narration/write-steps.ts';

/**
 * Limits for the sequence diagram of an action's messages. A finished action with fewer arrows would mislead, and a diagram with more
 * arrows or lanes is unreadable.
 */
const ARROW_COUNT_RANGE = { least: 3, most: 48 };
/** A selected write may have more arrows: no other diagram has its attempts, and a transaction may make several. */
const WRITE_ARROWS_MAX = 200;
const LANES_MAX = 10;

/** The last command of a group that is narrated together, with its title and protocol steps from the narration. */
export interface DescribedAction {
  readonly title: string;
  /** The steps that have happened, in the order of `spec.steps`, followed by the steps that are still expected. */
  readonly steps: readonly ProtocolStep[];
  readonly spec: MessageFlowSpec;
  readonly isFinished: boolean;
}

/**
 * True for an action on a streaming cluster. Its messages name no Region, span or key, so those that the action caused cannot be told from
 * the rest.
 */
function isBeyondRule(action: Action): boolean {
  return 'view' in action || ('process' in action && computeNodeNumberOf(action.process) !== undefined);
}

/**
 * Describes the last command of a narrated group (an episode) for the sequence diagram. Returns null if the command can have no diagram,
 * for example if the narration has no steps for it.
 */
export function describeLastAction(
  episode: CommandEpisode,
  experiment: ExperimentState | null,
  moment: EpisodeNarrationInput & {
    readonly ownWrite: UserWriteProgress | null;
    readonly isDurable: boolean;
  },
): DescribedAction | null {
  const description = describeCommandEpisode(episode, experiment, moment);
  const write = followUserWrite(moment.ownWrite, episode, moment.frame, moment.now, moment.isDurable);
  // After a later action, the narration keeps showing the steps of the user's earlier write. The sequence diagram must show the later
  // action instead.
  const allSteps = write?.stepsFrom === episode.from ? write.steps : description.steps;
  const command = episode.commands.at(-1);
  if (command === undefined || allSteps.length === 0 || isBeyondRule(command)) return null;
  const timedSteps = allSteps.flatMap((step) => (step.at === null ? [] : { ...step, at: step.at }));
  const steps = timedSteps.map(({ at, record }) => ({ at, ...(record !== undefined && { record }) }));
  const test = experiment?.testWrite;
  const testWrite = test && {
    key: test.write.key,
    endedAt: test.failedAt ?? test.attempts.at(-1)?.answeredAt ?? null,
  };
  return {
    title: stripMarkup(description.opening).replace(/[.。]$/, ''),
    steps: [...timedSteps, ...allSteps.filter(({ at }) => at === null)],
    spec: { action: command, from: command.at, steps, ...(testWrite && { testWrite }) },
    isFinished: timedSteps.length === allSteps.length,
  };
}

/** True if an action's sequence diagram has a readable number of arrows and lanes. Otherwise the diagram of all messages is shown instead. */
export function isFlowWorthDrawing(
  { isFinished, spec }: DescribedAction,
  flow: MessageFlow | null,
): flow is MessageFlow {
  const arrowsMax = spec.request === undefined ? ARROW_COUNT_RANGE.most : WRITE_ARROWS_MAX;
  if (flow === null || flow.arrows.length > arrowsMax || flow.lanes.length > LANES_MAX) return false;
  // A transaction's statement needs only two arrows to be drawn, since it often is just one request and its reply.
  return flow.arrows.length >= ('txn' in spec.action ? 2 : ARROW_COUNT_RANGE.least) || !isFinished;
}
