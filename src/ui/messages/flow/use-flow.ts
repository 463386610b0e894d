import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { finished, unfinished, untilDone, type Slice } from '../../../jobs/until-done.ts';
import type { ExperimentState } from '../../../model/experiment.ts';
import type { MessageFlow } from '../../../model/flow.ts';
import type { SimTime } from '../../../model/time.ts';
import { isImportedScenario } from '../../../scenario/document/imported.ts';
import { publishedDesignOf } from '../../../scenario/library/design-of.ts';
import type { EngineCalls } from '../../../worker/protocol.ts';
import { writeOfRef } from '../../base/refs.ts';
import { commandEpisodeAt, groupCommandsIntoEpisodes } from '../../narration/episode.ts';
import type { CommandEpisode } from '../../narration/episode.ts';
import { areCommitsDurable } from '../../narration/write-steps.ts';
import { usePage } from '../../state/context.ts';
import type { UiState } from '../../state/store.ts';
import { useThrottledUiState } from '../../transport/use-narrative.ts';
import { isFlowWorthDrawing, describeLastAction } from './action.ts';
import type { DescribedAction } from './action.ts';
import { describeWrite } from './write.ts';

const BUDGET_MS = 12;
/**
 * When the sequence diagram has to request the runs with and without a command itself, it asks for this much simulated time beyond the time
 * shown.
 */
const LOOKAHEAD_US = 400_000;

/**
 * The state of the sequence diagram of the last action. `none`: no action has protocol steps. `too-little`: the diagram is not worth
 * drawing. `isBehind`: a newer result is being computed.
 */
export type FlowState = { readonly isBehind: boolean } & (
  | { readonly is: 'none' | 'pending' | 'too-little' }
  | { readonly is: 'drawn'; readonly action: DescribedAction; readonly flow: MessageFlow }
);

const PENDING: FlowState = { is: 'pending', isBehind: true };

/** A query to the engine. Queries with the same `key` have the same answer. */
interface Question<T> {
  readonly key: string;
  readonly ask: (engine: EngineCalls) => Promise<Slice<T>>;
}

/** Returns the sequence diagram of the selected write, or else of the last action. */
export function useFlow(): FlowState {
  const state = useThrottledUiState();
  const ofAction = useLastActionFlow(state);
  return useSelectedWriteFlow(state) ?? ofAction;
}

/** Returns the sequence diagram of the selected write; null if no write of this run is selected. */
function useSelectedWriteFlow({ selection, waterfall, commands }: UiState): FlowState | null {
  const write = waterfall !== null && waterfall !== 'missing' && 'request' in waterfall ? waterfall : null;
  const { answer, isDue } = useAnswer(write && flowQuestion(describeWrite(write)), commands);
  if (writeOfRef(selection) === null || waterfall === 'missing') return null;
  if (write === null || answer?.action.spec.request !== write.request || answer.action.spec.from !== write.at)
    return PENDING;
  return isFlowWorthDrawing(answer.action, answer.flow)
    ? { is: 'drawn', action: answer.action, flow: answer.flow, isBehind: isDue }
    : { is: 'too-little', isBehind: isDue };
}

/**
 * Returns the sequence diagram of the last action before the playhead. While an update is computed, the previous diagram of the same action
 * stays.
 */
function useLastActionFlow(state: UiState): FlowState {
  const { scenario, frame, marks, cursor: now, ownWrite, commands } = state;
  const { episode, experiment, isAsking } = useEpisode(state);
  const action =
    scenario === null || frame === null || episode === null
      ? null
      : describeLastAction(episode, experiment, {
          frame,
          now,
          marks,
          design: publishedDesignOf(scenario),
          ownWrite,
          isDurable: areCommitsDurable(scenario),
        });
  const { answer, isDue } = useAnswer(action && experiment && flowQuestion(action), commands);
  const isOutdated = isAsking || isDue;
  if (episode === null) return { is: 'none', isBehind: isOutdated };
  if (action === null) return experiment === null ? PENDING : { is: 'too-little', isBehind: isOutdated };
  if (answer?.action.spec.from !== action.spec.from) return PENDING;
  const describedAction = isDue || experiment === null ? answer.action : action;
  return isFlowWorthDrawing(describedAction, answer.flow)
    ? { is: 'drawn', action: describedAction, flow: answer.flow, isBehind: isOutdated }
    : { is: 'too-little', isBehind: isOutdated };
}

function flowQuestion(
  action: DescribedAction,
): Question<{ action: DescribedAction; flow: MessageFlow | null }> {
  return {
    key: JSON.stringify(action.spec),
    async ask(engine) {
      const flow = await engine.flow(action.spec, BUDGET_MS);
      return flow.done ? finished({ action, flow: flow.value }) : flow;
    },
  };
}

function experimentQuestion(
  { spec, from }: CommandEpisode,
  now: SimTime,
): Question<{ from: SimTime; state: ExperimentState | null }> {
  return {
    key: `${spec.commands.join()} ${now}`,
    async ask(engine) {
      const state = await engine.experiment(spec, now, now + LOOKAHEAD_US, BUDGET_MS);
      const isBusy = state?.closedAt === null && !state.hasEnded && state.reached < now + LOOKAHEAD_US;
      return isBusy ? unfinished(null) : finished({ from, state });
    },
  };
}

/**
 * Returns the group of commands that is being narrated (the episode), and the comparison of the runs with and without them (the
 * experiment). The page's state has neither for a command that has a written caption, so this hook then computes them.
 */
function useEpisode({ original, scenario, commands, cursor, episode, experiment }: UiState) {
  const episodes = useMemo(
    () =>
      original === null || scenario === null
        ? []
        : groupCommandsIntoEpisodes(original, scenario, commands, 0),
    [original, scenario, commands],
  );
  const now = Math.floor(cursor);
  const scriptedEpisode = episode === null ? commandEpisodeAt(episodes, now) : null;
  const { answer, isDue } = useAnswer(scriptedEpisode && experimentQuestion(scriptedEpisode, now), commands);
  // Actions on an imported cluster have no narrated steps, and so no sequence diagram.
  if (isImportedScenario(scenario)) return { episode: null, experiment: null, isAsking: false };
  if (scriptedEpisode === null) return { episode, experiment, isAsking: false };
  return {
    episode: scriptedEpisode,
    experiment: answer?.from === scriptedEpisode.from ? answer.state : null,
    isAsking: isDue,
  };
}

interface KnownAnswer<T> {
  readonly key: string;
  readonly commands: UiState['commands'];
  readonly answer: T;
}

/**
 * Returns the engine's newest answer for a run with these commands, and `isDue` while that is not yet the answer to `question`. During
 * playback the question changes faster than the engine answers, so a new one takes over the next time slice instead of starting over.
 */
function useAnswer<T>(question: Question<T> | null, commands: UiState['commands']) {
  const { controller, crashed } = usePage();
  const [known, setKnown] = useState<KnownAnswer<T> | null>(null);
  const isDue = question !== null && (known?.key !== question.key || known.commands !== commands);
  const askNewest = useEffectEvent(async (): Promise<Slice<KnownAnswer<T> | null>> => {
    if (question === null) return finished(known);
    const slice = await controller.ask(question.ask);
    // A null slice means that another run was opened meanwhile, whose question comes next.
    return slice?.done === true
      ? finished({ key: question.key, commands, answer: slice.value })
      : unfinished(null);
  });
  useEffect(() => {
    if (!isDue) return undefined;
    const owner = new AbortController();
    untilDone(() => askNewest(), owner.signal).then(
      setKnown,
      (error: unknown) => owner.signal.aborted || crashed(error),
    );
    return () => owner.abort();
    // An answer to an older question leaves `isDue` true, so each answer must run this effect again.
  }, [isDue, known, crashed]);
  return { answer: known?.commands === commands ? known.answer : null, isDue };
}
