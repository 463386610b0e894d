import { disks, election, regions } from './basics.ts';
import { followerReplication } from './follower-replication.ts';
import type { Oracle } from './oracle.ts';
import { partialCheckpoints } from './partial-checkpoints.ts';
import { rawkvCdc } from './rawkv-cdc.ts';
import { ticdc } from './ticdc.ts';
import { undo } from './undo.ts';

/** By `<path>/<stop's id>`. */
export const ORACLES: Readonly<Record<string, Oracle>> = {
  'basics/stall-disks': disks,
  'basics/kill-stores': election,
  'basics/reshape': regions,
  'rawkv-cdc/your-turn': rawkvCdc,
  'ticdc/your-turn': ticdc,
  'undo/your-turn': undo,
  'partial-checkpoints/your-turn': partialCheckpoints,
  'follower-replication/your-turn': followerReplication,
};
