import type { Action } from '../../../model/command.ts';
import type { Frame, RegionRow } from '../../../model/frame.ts';
import type { StoreId } from '../../../model/ids.ts';
import type { ScenarioCommand } from '../../document/document.ts';
import { atSeconds, SCRIPTED_STORY_LOAD } from '../scripted-story.ts';
import { defineFeedback } from './answer.ts';
import type { LessonStop } from './step.ts';
import { killRestartButton, type ExerciseButton } from './switches.ts';

type Turn = Pick<LessonStop, 'switches' | 'answers'>;

const STORES: readonly StoreId[] = [1, 2, 3];
/** The most Regions that the learner can make by splitting, since a phone has no room for more columns. */
const REGIONS_MAX = 4;
/**
 * Slower playback speeds for parts of a lesson's exercise. At full speed, a write would time out or an election end before the learner has
 * read the text about it.
 */
const PLAYBACK_RATES = { write: 0.05, election: 0.3 };

/**
 * A nearly idle read workload. Without any workload, a run continued past its end would get writers, which the lesson's picture does not
 * draw.
 */
export const IDLE_READ_WORKLOAD = {
  ...SCRIPTED_STORY_LOAD,
  threads: 1,
  readPercent: 100,
  startAtUs: atSeconds(7),
  endAtUs: 0,
  thinkUs: atSeconds(5),
};

const writesIn = (past: readonly ScenarioCommand[]) => past.filter((each) => each.do === 'put').length;

export const DISK_EXERCISE: Turn = {
  switches: [
    ...STORES.map((store): ExerciseButton => ({
      label: `Stall disk ${store}`,
      offLabel: `Free disk ${store}`,
      on: [{ do: 'fault', id: `disk-${store}`, fault: 'stall-disk', with: { process: `store-${store}` } }],
      off: [{ do: 'heal', id: `disk-${store}` }],
    })),
    {
      label: 'Write',
      does: ({ outcome: { service } }, past) =>
        service.answered + service.failed < writesIn(past)
          ? []
          : [{ do: 'put', key: 'a', value: String(writesIn(past) + 1) }],
    },
  ],
  answers: defineFeedback(
    {
      waits:
        'Yes: with {stalled} disks stalled, a={value} **cannot reach a majority**, so the client waits. Free a disk, and watch the count.',
      stalled:
        'With {stalled} of the three disks stalled, **the client** has no write in progress. Now send a write.',
      writing:
        'The write a={value} is in flight. Watch **the count**: the leader responds once two disks have it.',
      answered:
        'The client got an OK for a={value}, because **a majority of disks** have it. One stalled disk cannot block a write.',
    },
    ({ faults, peers, outcome: { service } }, past, records) => {
      const figures = { stalled: faults.length, value: writesIn(past) };
      const texts = { figures, points: 'write:count', rate: PLAYBACK_RATES.write };
      if (service.waiting > 0) {
        const maxCommitIndex = Math.max(...peers.map(({ commit }) => commit));
        const lacksQuorum =
          peers.some(({ last }) => last > maxCommitIndex) &&
          peers.filter(({ persisted }) => persisted > maxCommitIndex).length < 2;
        return { ...texts, kind: lacksQuorum && faults.length >= 2 ? 'waits' : 'writing' };
      }
      const isAnswered = records.some(
        ({ event }) =>
          event.kind === 'client.acked' && event.op === 'put' && event.value === String(figures.value),
      );
      if (isAnswered && faults.length < 2 && past.at(-1)?.do !== 'fault')
        return { ...texts, kind: 'answered' };
      return faults.length > 0 ? { ...texts, kind: 'stalled', points: 'write:client' } : null;
    },
  ),
};

export const ELECTION_EXERCISE: Turn = {
  switches: STORES.map((store) => killRestartButton(`store ${store}`, `store-${store}`)),
  answers: defineFeedback(
    {
      dark: 'All three stores are down, but the log is still on **their disks**. Restart two, and they will elect a leader.',
      alone:
        'No: **store {store}** is only one of three, which is not a majority. Alone, it cannot win an election or commit a write.',
      electing:
        'There is no leader, but {running} stores are enough to elect one. They are waiting for **an election timer** to expire.',
      led: '**Store {store} is the leader** for term {term}. It can commit writes, because {running} of the three stores are running: a majority.',
    },
    ({ stores, peers }) => {
      const upStoreIds = stores.filter(({ health }) => health === 'up').map(({ id }) => id);
      const [first, running] = [upStoreIds[0], upStoreIds.length];
      if (first === undefined) return { kind: 'dark', points: 'write:disks' };
      if (running === 1) return { kind: 'alone', figures: { store: first }, points: `write:store-${first}` };
      const leader = peers.find(({ role, store }) => role === 'leader' && upStoreIds.includes(store));
      if (leader === undefined)
        return {
          kind: 'electing',
          figures: { running },
          points: 'write:timer',
          rate: PLAYBACK_RATES.election,
        };
      const { store, term } = leader;
      return { kind: 'led', figures: { store, term, running }, points: `write:store-${store}` };
    },
  ),
};

export const REGION_EXERCISE: Turn = {
  switches: [
    operator('Split', (regions) => {
      const largestRegion = regions.filter(({ hasTwoKeys }) => hasTwoKeys).sort((a, b) => b.keys - a.keys)[0];
      return largestRegion && regions.length < REGIONS_MAX
        ? [{ do: 'splitRegion', region: largestRegion.id }]
        : [];
    }),
    operator('Merge', ([first, second]) =>
      first && second ? [{ do: 'mergeRegion', region: first.id }] : [],
    ),
    operator('Transfer leader', (regions) => {
      const ledBy = (store: StoreId) => regions.filter(({ leader }) => leader === store);
      const [idlest = 0, , busiest = 0] = STORES.toSorted((a, b) => ledBy(a).length - ledBy(b).length);
      const [moved] = ledBy(busiest);
      return moved ? [{ do: 'transferLeader', region: moved.id, store: idlest }] : [];
    }),
  ],
  answers: defineFeedback(
    {
      one: '**One Region** contains all keys, so its leader, store {store}, handles every write. To get more leaders, split the Region.',
      together:
        'There are {regions} Regions, but all their leaders are on **store {store}**. A split does not move leaders.',
      idle: 'The leaders of the {regions} Regions are on two stores, and **store {store}** has only followers. Transfer a leader to it.',
      few: 'Each of the {regions} Regions has one leader, so **store {store}** has only followers. Three leaders need a third Region: split again.',
      spread:
        'Yes: every store has a leader of one of **the {regions} Regions**, so all three handle writes. That is how a cluster balances load.',
    },
    (frame) => {
      if (!isSettled(frame)) return null;
      const regions = frame.regions.length;
      const leaders = new Set(frame.regions.map(({ leader }) => leader));
      const store = STORES.find((each) => leaders.has(each) === (leaders.size === 1)) ?? 0;
      const figures = { regions, store };
      if (regions === 1 || leaders.size === 3)
        return { kind: regions === 1 ? 'one' : 'spread', figures, points: 'stage:regions' };
      const fallbackKind = regions < STORES.length ? 'few' : 'idle';
      return { kind: leaders.size === 1 ? 'together' : fallbackKind, figures, points: `store:${store}` };
    },
  ),
};

/**
 * Builds a lesson's button for a PD operator. It is disabled while another operator runs or a Region has no leader, so that each press acts
 * on the Regions that the learner sees.
 */
function operator(label: string, on: (regions: readonly RegionRow[]) => readonly Action[]): ExerciseButton {
  return { label, does: (frame) => (isSettled(frame) ? on(frame.regions) : []) };
}

function isSettled({ regions, pd }: Frame): boolean {
  return regions.every(({ leader }) => leader !== 0) && pd.every(({ operators }) => operators.length === 0);
}
