import { CHAPTERS } from '../../../../scenario/library/chapters.ts';
import { DESIGN_IDS, type DesignId } from '../../../../scenario/library/designs.ts';
import { CHAPTER_STOPS } from '../../../../scenario/library/lessons/chapters.ts';
import type { Stop } from '../../../../scenario/library/lessons/step.ts';
import { labelsOf } from '../../../../scenario/library/lessons/switches.ts';
import { THIS_SCREEN } from '../../../../scenario/library/lessons/this-screen.ts';
import { PATHS } from '../../../../scenario/library/path-runs.ts';
import { chapters } from './chapters.ts';
import { followerReplication } from './follower-replication.ts';
import { partialCheckpoints } from './partial-checkpoints.ts';
import { rawkvCdc } from './rawkv-cdc.ts';
import { thisScreen } from './this-screen.ts';
import { ticdc } from './ticdc.ts';
import { undo } from './undo.ts';

/** Each stop's caption, and then its switches' labels or its button, by the stop's id. An answer has the key `<id>/<kind>`. */
type Translated = Readonly<Record<string, readonly string[]>>;

const STOPS: Readonly<Record<DesignId, Translated>> = {
  'rawkv-cdc': rawkvCdc,
  ticdc,
  undo,
  'partial-checkpoints': partialCheckpoints,
  'follower-replication': followerReplication,
};

function pairsOf(stops: readonly Stop[], chinese: Translated) {
  return stops.flatMap(({ id, caption, switches = [], button, answers }) => [
    ...[caption, ...switches.flatMap(labelsOf), button].map((text, i) => [text, chinese[id]?.[i]] as const),
    ...Object.entries(answers?.sentences ?? {}).map(
      ([kind, text]) => [text, chinese[`${id}/${kind}`]?.[0]] as const,
    ),
  ]);
}

/** The Chinese of each English text of a built-in lesson. */
export const LESSONS_ZH: ReadonlyMap<string | undefined, string | undefined> = new Map([
  ...DESIGN_IDS.flatMap((design) => PATHS[design].flatMap(({ stops }) => pairsOf(stops, STOPS[design]))),
  ...CHAPTERS.flatMap(({ id }) => pairsOf(CHAPTER_STOPS[id], chapters[id])),
  ...pairsOf(THIS_SCREEN.stops, thisScreen.stops),
  [THIS_SCREEN.run.title, thisScreen.title],
  [THIS_SCREEN.run.shows, thisScreen.shows],
]);
