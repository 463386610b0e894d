import { useEffect, useMemo, useRef, useState } from 'react';
import type { ExperimentState } from '../../../model/experiment.ts';
import type { Flow, FlowSpec } from '../../../model/flow.ts';
import { isImported } from '../../../scenario/document/imported.ts';
import { designOf } from '../../../scenario/library/design-of.ts';
import type { EngineCalls } from '../../../worker/protocol.ts';
import { episodeAt, episodesOf } from '../../narration/episode.ts';
import type { Episode } from '../../narration/episode.ts';
import { usePage } from '../../state/context.ts';
import type { UiState } from '../../state/store.ts';
import { useShown } from '../../transport/use-narrative.ts';
import { isWorthDrawing, tellAction } from './action.ts';
import type { ToldAction } from './action.ts';

const BUDGET_MS = 12;
/** An experiment of the flow's own looks this far beyond the playhead. */
const AHEAD_US = 400_000;

/** `none`: nothing was done yet. `too-little`: the last action has no flow worth drawing. */
export type FlowState =
  | { readonly is: 'none' | 'pending' | 'too-little' }
  | { readonly is: 'drawn'; readonly action: ToldAction; readonly flow: Flow; readonly isBehind: boolean };

/** The flow of the last action before the playhead. While a newer one is computed, the former one of that action stays. */
export function useFlow(): FlowState {
  const state = useShown();
  const { scenario, frame, marks, cursor: now, ownWrite, commands } = state;
  const { episode, experiment, isAsking } = useEpisode(state);
  const action =
    scenario === null || frame === null || episode === null
      ? null
      : tellAction(episode, experiment, { frame, now, marks, design: designOf(scenario), ownWrite });
  const question = action === null || experiment === null ? null : JSON.stringify(action.spec);
  const answer = useAnswer(question, commands, async (engine) => {
    const flow = await engine.flow(action?.spec as FlowSpec, BUDGET_MS);
    return flow === 'pending' ? flow : { action: action as ToldAction, flow };
  });
  if (episode === null) return { is: 'none' };
  if (action === null) return { is: experiment === null ? 'pending' : 'too-little' };
  const known = answer?.value.action.spec.from === action.spec.from ? answer : null;
  if (known === null) return { is: 'pending' };
  const isCurrent = known.question === question;
  const told = isCurrent ? action : known.value.action;
  const { flow } = known.value;
  return isWorthDrawing(told, flow)
    ? { is: 'drawn', action: told, flow, isBehind: isAsking || !isCurrent }
    : { is: 'too-little' };
}

/** The sentence's episode. Where a story's written captions tell its commands, there is none, so the flow asks for its own experiment. */
function useEpisode({ original, scenario, commands, cursor, episode, experiment }: UiState) {
  const episodes = useMemo(
    () => (original === null || scenario === null ? [] : episodesOf(original, scenario, commands, 0)),
    [original, scenario, commands],
  );
  const now = Math.floor(cursor);
  const scripted = episode === null ? episodeAt(episodes, now) : null;
  const question = scripted === null ? null : `${scripted.spec.commands.join()} ${now}`;
  const answer = useAnswer(question, commands, async (engine) => {
    const { spec, lastAt } = scripted as Episode;
    const state: ExperimentState | null = await engine.experiment(spec, now, now + AHEAD_US, BUDGET_MS);
    const isBusy = state?.closedAt === null && !state.hasEnded && state.reached < now + AHEAD_US;
    return isBusy ? 'pending' : { lastAt, state };
  });
  // An imported cluster's clicks have no steps.
  if (isImported(scenario)) return { episode: null, experiment: null, isAsking: false };
  if (scripted === null) return { episode, experiment, isAsking: false };
  const own = answer?.value.lastAt === scripted.lastAt ? answer.value.state : null;
  return { episode: scripted, experiment: own, isAsking: answer?.question !== question };
}

/** The engine's newest answer for a run with these commands. It asks one question at a time, and again while the answer is `pending`. */
function useAnswer<T>(
  question: string | null,
  commands: UiState['commands'],
  ask: (engine: EngineCalls) => Promise<T | 'pending'>,
) {
  const { controller, crashed } = usePage();
  const [answer, setAnswer] = useState<{ question: string; commands: object; value: T } | null>(null);
  const [turn, setTurn] = useState(0);
  const isAsking = useRef(false);
  const isDue = question !== null && (answer?.question !== question || answer.commands !== commands);
  useEffect(() => {
    if (!isDue || isAsking.current) return;
    isAsking.current = true;
    controller.ask(ask).then((value) => {
      isAsking.current = false;
      // Null: the run was closed.
      if (value === 'pending') setTurn(turn + 1);
      else if (value !== null) setAnswer({ question, commands, value });
    }, crashed);
  });
  return answer?.commands === commands ? answer : null;
}
