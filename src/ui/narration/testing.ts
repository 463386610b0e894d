import type { ExperimentSpec, ExperimentState, UserWriteProgress } from '../../model/experiment.ts';
import type { Frame } from '../../model/frame.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { commandEpisodeAt, groupCommandsIntoEpisodes } from './episode.ts';
import { stripMarkup } from './markup.ts';
import { narrate } from './narrate.ts';
import type { Narrative } from './narrate.ts';
import { traceNarrationStart } from './caption-validity.ts';
import { latestUserWriteAt } from './write-steps.ts';

/** The part of an engine that a narrator needs. */
interface Run {
  readonly doc: ScenarioDoc;
  readonly at: SimTime;
  frame(): Frame;
  marks(): readonly TimeAxisMark[];
  followCommand?(write: UserWriteProgress['write']): {
    advance(until: SimTime, itemsMax: number): boolean;
    readonly followed: UserWriteProgress;
  };
  experiment(spec: ExperimentSpec): {
    advance(until: SimTime, itemsMax: number): boolean;
    follow(now: SimTime, followsUs: number, itemsMax: number): boolean;
    view(now: SimTime): ExperimentState;
  };
}

/** For tests: what the story view says of a run at its cursor, without a page or a worker. */
export function narrateRun(
  run: Run,
  original: ScenarioDoc,
  aheadUs = 400_000,
  followsUs = 0,
): Narrative & { readonly plain: string; readonly experiment: ExperimentState | null } {
  const { doc: scenario, at: now } = run;
  const { commands } = scenario;
  const episodes = groupCommandsIntoEpisodes(original, scenario, commands);
  const episode = commandEpisodeAt(episodes, now);
  const write = latestUserWriteAt(episodes, now);
  const follower = write && run.followCommand?.(write);
  while (follower?.advance(now + aheadUs, 10_000) === false);
  const experimentRuns = episode === null ? null : run.experiment(episode.spec);
  while (experimentRuns?.advance(now + aheadUs, 10_000) === false);
  while (experimentRuns?.follow(now, followsUs, 10_000) === false);
  const experiment = experimentRuns?.view(now) ?? null;
  const state = {
    scenario,
    commands,
    marks: run.marks(),
    tracedFrom: traceNarrationStart(original, scenario, commands),
    episode,
    experiment,
    followed: null,
    ownWrite: follower?.followed ?? null,
  };
  const narrative = narrate(state, run.frame(), now);
  return { ...narrative, plain: stripMarkup(narrative.words), experiment };
}
