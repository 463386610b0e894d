import type { RegionId } from '../../model/ids.ts';
import { regionsById } from '../base/lookup.ts';
import { say } from '../strings/index.ts';
import { eventsSinceCommand, expectedProtocolStep } from './command-data.ts';
import type { CommandNarrationData, ProtocolStep } from './command-data.ts';

/** If at least this many Regions lose their leader, the narration counts the elections instead of following one of them. */
export const MASS_ELECTION_MIN = 10;

/** Returns the narrated steps for many elections at once: the first new leader, and how many of the Regions in `lost` have a leader again. */
export function massElectionSteps(data: CommandNarrationData, lost: readonly RegionId[]): ProtocolStep[] {
  const { steps } = say.story;
  const formerLeaders = new Map(data.experiment?.before?.leaders);
  const isLost = new Set(lost);
  const wins = eventsSinceCommand(
    data,
    'raft.role-changed',
    ({ role, region }) => role === 'leader' && isLost.has(region),
  );
  const firstWins = Map.groupBy(wins, ({ region }) => region)
    .values()
    .flatMap((own) => own.slice(0, 1))
    .toArray();
  const hasWon = new Set(firstWins.filter(({ at }) => at <= data.now).map(({ region }) => region));
  const regions = regionsById(data.frame.regions);
  // A cut-off leader still reports itself as leader, so count only Regions that have won an election since. One that was merged away needs
  // no leader.
  const again = lost.filter((id) => {
    const leader = regions.get(id)?.leader;
    return hasWon.has(id) || (leader !== 0 && leader !== formerLeaders.get(id));
  }).length;
  return [
    expectedProtocolStep(steps.firstLeader, firstWins[0]),
    {
      ...expectedProtocolStep(steps.leadersAgain(again, lost.length), firstWins[lost.length - 1]),
      leaders: { again, lost: lost.length },
    },
  ];
}
