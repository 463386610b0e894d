import type { MarkRow } from '../../model/frame.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { aStoreDies } from '../../scenario/library/a-store-dies.ts';
import { say, tell, tellStory } from '../strings/index.ts';
import type { Account } from './account.ts';
import { captionsOf } from './captions.ts';
import type { Scene, StoryCaption } from './captions.ts';
import { pointed } from './pointed.ts';
import { holdsUntil } from './told.ts';

/** What is told of a run: the story's own captions while they hold, then what the trace says. */
export function tellingOf(
  account: Account | null,
  scene: Omit<Scene, 'tellsFrom'>,
  told: {
    readonly doc: ScenarioDoc;
    readonly original: ScenarioDoc;
    readonly commands: ScenarioDoc['commands'];
    readonly marks: readonly MarkRow[];
  },
): readonly StoryCaption[] {
  // The story of a first visit is told from the trace throughout.
  if (told.doc.id === aStoreDies.id || told.original.beats.length === 0)
    return account === null ? [] : captionsOf(account, { ...scene, tellsFrom: -1 });
  const until = holdsUntil(told.original, told.doc, told.commands);
  const own = ownCaptions(told.doc, told.marks, scene.now, until);
  if (told.doc.cluster.streaming !== undefined) return [...own, ...deeds(told.marks, until, scene.now)];
  return [
    ...own,
    ...(account === null || until === Infinity ? [] : captionsOf(account, { ...scene, tellsFrom: until })),
  ];
}

/** Captions of the document that have happened and hold: those at a moment, and those that an event brought. */
function ownCaptions(
  doc: ScenarioDoc,
  marks: readonly MarkRow[],
  now: SimTime,
  until: SimTime,
): readonly StoryCaption[] {
  const timed = doc.beats.flatMap(({ on, caption }) => ('at' in on ? [{ at: on.at, caption }] : []));
  const brought = marks.flatMap(({ kind, at, says }) =>
    kind === 'caption' && typeof says === 'string' ? [{ at, caption: says }] : [],
  );
  return (
    [...timed, ...brought]
      // What was written about the beginning holds there, whatever is done in its first moment.
      .filter(({ at }) => at <= now && (at < until || (at === 0 && until === 0)))
      .sort((a, b) => a.at - b.at)
      .map(({ at, caption }) => ({ at, words: pointed(tellStory(doc.id, caption)), lit: [] }))
  );
}

/** What was done, and the first promise that broke. The cards of materialized views say themselves what follows from it. */
function deeds(marks: readonly MarkRow[], from: SimTime, now: SimTime): readonly StoryCaption[] {
  const broken = marks.find(({ kind }) => kind === 'violation');
  return marks
    .filter((mark) => (mark.command !== null || mark === broken) && mark.at >= from && mark.at <= now)
    .filter(({ at }, i, all) => all[i + 1]?.at !== at)
    .map((mark) => ({
      at: mark.at,
      words: say.story[mark === broken ? 'broken' : 'latest'](tell(mark.says)),
      lit: [],
    }));
}
