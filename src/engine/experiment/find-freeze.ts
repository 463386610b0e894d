import type { RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { Run } from '../run/run.ts';

/**
 * Advances a copy of the run until the Region applies PrepareMerge, and returns that time. Null if it takes longer than an election
 * timeout.
 */
export function findPrepareMergeTime(copy: Run, region: RegionId): SimTime | null {
  const { electionTicks, tickUs } = copy.scenario.config.raft;
  const end = copy.world.now + electionTicks * tickUs;
  const foundTimes: SimTime[] = [];
  copy.observe({
    onRecord: ({ at, event }) => {
      if (event.kind === 'region.merge-prepared' && event.region === region) foundTimes.push(at);
    },
  });
  while (foundTimes.length === 0 && copy.world.now < end) if (!copy.step()) break;
  return foundTimes[0] ?? null;
}
