import type { RegionId } from '../../model/ids.ts';
import { regionsById } from '../base/lookup.ts';
import { say } from '../strings/index.ts';
import { eventsSinceCommand, expectedProtocolStep } from './command-data.ts';
import type { CommandNarrationData, ProtocolStep } from './command-data.ts';

/** From this many lost leaders on, the elections are counted, since one of them says little about the others. */
export const MASS_ELECTION_MIN = 10;

/** Returns the steps by which the Regions `lost` get leaders again: the first of them, and how many have one now. */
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
  // A leader that is cut off still takes itself for one. A Region that was merged away needs none.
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
