import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';

/** The story of tikv#10483: two of three replicas are lost, and the third must carry on. */
export const majorityLostStory = scriptedStory({
  id: 'majority-lost',
  title: 'Two of three replicas are permanently lost',
  shows:
    'The disks of stores 2 and 3 are lost, so no Region can ever elect a leader again. An operator runs unsafe recovery to remove the two stores. Each Region continues with its remaining replica, which may be missing the latest writes.',
  cluster: { splitKeys: ['m'] },
  commands: [
    { at: atSeconds(2), do: 'loseDisk', store: 2 },
    { at: atSeconds(2), do: 'loseDisk', store: 3 },
    { at: atSeconds(5), do: 'removeFailedStores', stores: '2,3' },
  ],
  workload: [{ ...SCRIPTED_STORY_LOAD, endAtUs: atSeconds(7) }],
  untilUs: atSeconds(8),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two Regions with three replicas each.' },
    {
      id: 'lost',
      on: { kind: 'process.crashed', nth: 2 },
      caption:
        'Two disks are lost. One replica out of three is not a majority, so reads and writes are unavailable.',
    },
    {
      id: 'given-up',
      on: { kind: 'pd.unsafe-recovery', nth: 1 },
      caption:
        'Unsafe recovery removes the two stores. PD collects replica reports from the surviving stores.',
    },
    {
      id: 'recovered',
      on: { kind: 'pd.unsafe-recovery', nth: 3 },
      caption:
        'Each Region has a leader again, on its only remaining replica. Add stores before that one fails too.',
      tryNext: 'addStore az=az-2',
    },
  ],
});
