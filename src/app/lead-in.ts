import type { SimTime } from '../model/time.ts';
import type { Page } from '../ui/state/page.ts';

/** A tab in the background plays nothing. */
const AT_LATEST_MS = 500;
/** An election takes 4 ms: at the story's own speed it would be over before its first picture. */
const ELECTION_RATE = 0.01;

/**
 * Takes a run that plays from its beginning to the moment where its story opens. The way there needs the whole engine; while that is
 * fetched, the visitor sees the first elections instead of a map that stands still.
 */
export async function leadIn({ store, controller, door }: Page, opensAt: SimTime): Promise<void> {
  const { doc, rate } = store.getState();
  controller.setRate(ELECTION_RATE);
  await new Promise<void>((resolve) => {
    const done = () => {
      unsubscribe();
      resolve();
    };
    const unsubscribe = store.subscribe(({ frame }) => {
      if (frame?.peers.some(({ role }) => role === 'leader') === true) done();
    });
    setTimeout(done, AT_LATEST_MS);
  });
  await door.document();
  const now = store.getState();
  if (now.doc === doc && now.rate === ELECTION_RATE) controller.setRate(rate);
  if (now.doc === doc && now.cursor < opensAt) await controller.seek(opensAt);
}
