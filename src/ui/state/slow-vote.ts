import type { RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EngineDoor } from '../../worker/protocol.ts';
import type { Controller } from './controller.ts';

/** A vote takes some 4 ms: at this speed one sees each voice. */
const SLOW_RATE = 1 / 600;
/** So much of it is shown before anybody asks, and after somebody has won. */
const BEFORE_US = 150;
const AFTER_US = 500;
/** Nobody needs every election of a turbulent run in slow motion. */
const PAUSE_US = 8_000_000;
/** Other elections of the same blow follow within this. */
const VOTE_MAX_US = 60_000;

/**
 * While the story view plays: as soon as a Region without a leader has found one, goes back to the moment when its copy asked for
 * votes, and plays that in slow motion. Gives how to stop watching.
 *
 *     playing ──a leader where there was none──▶ back to the question ──▶ 600 times slower ──elected──▶ as before
 */
export function watchVotes(controller: Controller, door: Pick<EngineDoor, 'trace'>): () => void {
  const { store } = controller;
  let orphans = new Set<RegionId>();
  let lastShown = -Infinity;
  let slow: { readonly region: RegionId; readonly rate: number; readonly until: SimTime } | null = null;
  let ledAt: SimTime | null = null;

  const goBack = async (region: RegionId, now: SimTime, from: SimTime) => {
    const asked = await door.trace({
      before: now,
      limit: 200,
      kinds: ['raft.role-changed'],
      region,
      process: null,
      text: '',
    });
    const vote = asked.records.findLast(
      ({ at, event }) => event.kind === 'raft.role-changed' && event.role === 'candidate' && at > from,
    );
    const { playing, rate } = store.getState();
    if (vote === undefined || !playing) return;
    await controller.seek(vote.at - BEFORE_US);
    if (!store.getState().playing) return;
    ledAt = null;
    slow = { region, rate, until: vote.at + VOTE_MAX_US };
    controller.setRate(SLOW_RATE);
  };

  return store.subscribe((state, before) => {
    const { frame, playing, look, reducedMotion, cursor } = state;
    if (slow !== null) {
      const led = frame?.regions.find(({ id }) => id === slow?.region)?.leader ?? 0;
      ledAt = led === 0 ? null : (ledAt ?? cursor);
      const isOver = ledAt !== null && cursor > ledAt + AFTER_US;
      // Whoever chooses another speed, or goes elsewhere, has his way.
      if (state.rate !== SLOW_RATE && before.rate === SLOW_RATE) slow = null;
      else if (state.rate === SLOW_RATE && (isOver || cursor > slow.until || !playing)) {
        const { rate } = slow;
        slow = null;
        controller.setRate(rate);
      }
      return;
    }
    if (frame === before.frame || frame === null) return;
    const found = frame.regions.find(({ id, leader }) => leader !== 0 && orphans.has(id));
    orphans = new Set(
      frame.regions.flatMap(({ id, leader, cluster }) =>
        leader === 0 && cluster === 'upstream' ? [id] : [],
      ),
    );
    const isStory = look === 'story' && playing && !reducedMotion && state.breaking === null;
    if (found === undefined || !isStory || Math.abs(frame.at - lastShown) < PAUSE_US) return;
    // An election that a seek passes on its way must not end the seek.
    if (state.journey !== null) return;
    // The first leaders of a run are nobody's successors.
    if (frame.at < 1_000_000) return;
    lastShown = frame.at;
    void goBack(found.id, frame.at, frame.at - VOTE_MAX_US);
  });
}
