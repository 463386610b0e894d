import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';

/** The story of tikv#10483: two of three replicas are lost, and the third must carry on. */
export const majorityLostStory = scriptedStory({
  id: 'majority-lost',
  title: 'Two of three replicas are lost for good',
  shows:
    'The disks of stores 2 and 3 are lost. No Region can elect a leader, and none ever would. An operator gives the two stores up: each Region goes on with the replica that is left, which may lack what was written last.',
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
      caption: 'Two disks are lost. One replica of three is no majority: nothing can be written or read.',
    },
    {
      id: 'given-up',
      on: { kind: 'pd.unsafe-recovery', nth: 1 },
      caption: 'The two stores are given up. PD asks the living ones what they have.',
    },
    {
      id: 'recovered',
      on: { kind: 'pd.unsafe-recovery', nth: 3 },
      caption:
        'Each Region has a leader again, on the only replica that is left. Add stores before that one goes, too.',
      tryNext: 'addStore az=az-2',
    },
  ],
});
