import { must } from '../../src/base/assert.ts';
import type { DesignId } from '../../src/scenario/library/designs.ts';
import { PATHS } from '../../src/scenario/library/path-runs.ts';

/** A path's Your turn stop. `step` and `stop` count from 1. */
export function yourTurnOf(design: DesignId) {
  const step = PATHS[design].findIndex(({ stops }) => stops.at(-1)?.switches !== undefined) + 1;
  const { stops } = must(PATHS[design][step - 1], `a Your turn in ${design}`);
  const { on, switches = [] } = must(stops.at(-1), 'a stop');
  return {
    design,
    step,
    stop: stops.length,
    at: must('at' in on ? on.at : null, 'a fixed moment'),
    switches,
  };
}
