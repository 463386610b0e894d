import type { ExperimentSpec } from '../../src/model/experiment.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';

type Run = Parameters<typeof narrateRun>[0];

/**
 * `narrateRun` for one run at several moments. As on the page, an episode's experiment goes on with the playhead, and is not played
 * again for each sentence. The run's commands must not change, and its cursor must not go back.
 */
export function tellerOf(run: Run, story: ScenarioDoc) {
  const experiments = new Map<string, ReturnType<Run['experiment']>>();
  const same = {
    frame: () => run.frame(),
    marks: () => run.marks(),
    ...(run.followCommand && { followCommand: run.followCommand.bind(run) }),
    experiment(spec: ExperimentSpec) {
      const key = JSON.stringify(spec);
      const experiment = experiments.get(key) ?? run.experiment(spec);
      experiments.set(key, experiment);
      return experiment;
    },
  };
  return (aheadUs?: number, followsUs?: number) =>
    narrateRun({ ...same, doc: run.doc, at: run.at }, story, aheadUs, followsUs);
}
