import { must } from '../../src/base/assert.ts';
import { LEARNING_PATHS } from '../../src/scenario/library/path-runs.ts';
import { LEARNING_PATH_IDS, type LearningPathId } from '../../src/scenario/library/paths.ts';

/** Every Your turn stop of every path. `step` and `stop` count from 1. */
export const YOUR_TURNS = LEARNING_PATH_IDS.flatMap((design) =>
  LEARNING_PATHS[design].flatMap(({ stops }, step) =>
    stops.flatMap(({ id, on, switches, answers }, stop) => {
      if (switches === undefined) return [];
      const at = must('at' in on ? on.at : null, 'a fixed moment');
      return { name: `${design}/${id}`, design, step: step + 1, stop: stop + 1, at, switches, answers };
    }),
  ),
);

export type YourTurn = (typeof YOUR_TURNS)[number];

export function yourTurnOf(path: LearningPathId): YourTurn {
  return must(
    YOUR_TURNS.find(({ design }) => design === path),
    `a Your turn in ${path}`,
  );
}
