import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import { type SimTime, US_PER_S } from '../../model/time.ts';
import type { TimerRow } from '../../model/waits.ts';
import { shortKey } from '../base/short-text.ts';
import { say } from '../strings/index.ts';
import { endpointName, statusNotesInFrame } from './status-notes.ts';
import { formatTimeLeft } from './timer.ts';

const MINUTE_US = 60 * US_PER_S;
/** The timers that the cluster diagram shows on each replica. */
const CELL_TIMERS = ['election', 'lease', 'vote-ban', 'lock'] as const;

/** A running timer whose end the user can go to. */
export interface Countdown {
  readonly id: string;
  readonly words: string;
  readonly endsAt: SimTime;
  /** The change of a setting that ends the countdown sooner; null if a real cluster has none that works while it runs. */
  readonly shortening: Extract<Action, { do: 'pdConfig' }> | null;
}

/** Lists the processes' running timers and, for each kind of timer on the replicas, the one that ends first. */
export function countdownsIn(frame: Frame): Countdown[] {
  const countdownOf = (id: string, words: string, timer: TimerRow): Countdown => ({
    id,
    words,
    shortening: shorteningOf(timer),
    // A deadline counts as passed only one microsecond later.
    endsAt: frame.at + Math.ceil(timer.leftUs) + 1,
  });
  const ofCells = CELL_TIMERS.flatMap((kind) => {
    const [first] = frame.timers
      .filter(({ what, leftUs }) => what === kind && leftUs > 0)
      .toSorted((a, b) => a.leftUs - b.leftUs);
    if (first === undefined) return [];
    const place = say.lesson.replica(first.region, endpointName(first.owner, frame));
    return countdownOf(
      kind,
      `${place}: ${say.causes.timers[kind].long(formatTimeLeft(first), shortKey(first.of))}`,
      first,
    );
  });
  return [
    ...statusNotesInFrame(frame).flatMap(({ id, sentence, timer }) =>
      timer ? countdownOf(id, sentence, timer) : [],
    ),
    ...ofCells,
  ];
}

/** Lowers `max-store-down-time` to the next whole minute of the store's silence, but not below `max-peer-down-duration`. */
function shorteningOf({ what, leftUs, fullUs, floorUs = 0 }: TimerRow): Countdown['shortening'] {
  const minutes = Math.max(Math.floor((fullUs - leftUs) / MINUTE_US) + 1, Math.ceil(floorUs / MINUTE_US));
  return what === 'store-down' && minutes * MINUTE_US < fullUs
    ? { do: 'pdConfig', name: 'max-store-down-time', value: `${minutes}m` }
    : null;
}
