import { DESIGN_IDS, type DesignId } from '../../../../scenario/library/designs.ts';
import { PATHS } from '../../../../scenario/library/path-runs.ts';
import { followerReplication } from './follower-replication.ts';
import { partialCheckpoints } from './partial-checkpoints.ts';
import { rawkvCdc } from './rawkv-cdc.ts';
import { ticdc } from './ticdc.ts';
import { undo } from './undo.ts';

/** Each stop's caption and its button, by the stop's id. */
const STOPS: Readonly<Record<DesignId, Readonly<Record<string, readonly string[]>>>> = {
  'rawkv-cdc': rawkvCdc,
  ticdc,
  undo,
  'partial-checkpoints': partialCheckpoints,
  'follower-replication': followerReplication,
};

/** The Chinese of each English caption and button. */
export const LESSONS_ZH: ReadonlyMap<string | undefined, string | undefined> = new Map(
  DESIGN_IDS.flatMap((design) =>
    PATHS[design]
      .flatMap(({ stops }) => stops)
      .flatMap(({ id, caption, button }) =>
        [caption, button].map((text, i) => [text, STOPS[design][id]?.[i]] as const),
      ),
  ),
);
