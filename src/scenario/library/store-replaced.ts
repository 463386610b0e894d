import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';

/** The story of replacing a machine: the operator scales out, then in. */
export const storeReplacedStory = scriptedStory({
  id: 'store-replaced',
  title: 'A store is replaced while clients write',
  shows:
    'A new store is added in store 2’s zone, and store 2 is then decommissioned. PD moves every replica before it removes the old ' +
    'store, so no Region is ever under-replicated and no write fails.',
  cluster: { splitKeys: ['g', 'm', 't'] },
  commands: [
    { at: atSeconds(1.5), do: 'addStore', az: 'az-2' },
    { at: atSeconds(2.5), do: 'deleteStore', store: 2 },
  ],
  workload: [{ ...SCRIPTED_STORY_LOAD, endAtUs: atSeconds(5) }],
  untilUs: atSeconds(6),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Each Region has three replicas on three stores, so no store can be removed yet.',
    },
    { id: 'joined', on: { at: atSeconds(1.5) }, caption: 'Store 4 joins. It is empty.' },
    {
      id: 'offline',
      on: { kind: 'pd.store-state', nth: 1 },
      caption:
        'Store 2 is Offline. It keeps serving while PD moves its replicas to store 4, and transfers its leader to a remaining voter.',
    },
    {
      id: 'tombstone',
      on: { kind: 'pd.store-state', nth: 2 },
      caption: 'Store 2 has no replicas left. It becomes Tombstone, and its machine can be shut down.',
      tryNext: 'kill process=store-2',
    },
  ],
});
