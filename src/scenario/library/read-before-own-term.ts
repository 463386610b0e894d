import { atSeconds, scriptedStory, healFault, stallDisk } from './scripted-story.ts';
import { slowOneWay } from './link-faults.ts';

/** The story of tikv#6340 and etcd#7332: a new leader does not yet know the latest commit index. */
export const readBeforeOwnTermStory = scriptedStory({
  id: 'read-before-own-term',
  title: 'A new leader must commit before it serves reads',
  shows:
    'Store 1 commits a write with store 3, acknowledges it, and transfers leadership before store 3 learns of the commit. Store 3 has ' +
    'the entry, but an older commit index. It cannot serve reads until an entry from its own term is committed (R-READ-OWN-TERM).',
  workload: [],
  cluster: { splitKeys: [] },
  commands: [
    { at: atSeconds(0.5), do: 'put', key: 'a', value: 'first' },
    // This read renews the lease, so the write need not wait for a quorum to confirm the leader first.
    { at: atSeconds(1.45), do: 'get', key: 'a' },
    // Delay messages to store 2 more than those to store 3. Store 3's reply then commits the write, and the leader transfer to it follows
    // at once.
    slowOneWay(1.5, 'late-12', 1, 2, 350_000),
    slowOneWay(1.5, 'late-13', 1, 3, 300_000),
    { at: atSeconds(1.55), do: 'transferLeader', region: 1, store: 3 },
    { at: atSeconds(1.6), do: 'put', key: 'a', value: 'second' },
    slowOneWay(2, 'late-31', 3, 1, 100_000),
    slowOneWay(2, 'late-32', 3, 2, 100_000),
    stallDisk(2.36, 1),
    stallDisk(2.36, 2),
    { at: atSeconds(2.8), do: 'get', key: 'a' },
    healFault(3.5, 'disk-1'),
    healFault(3.5, 'disk-2'),
  ],
  untilUs: atSeconds(5),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'One Region has replicas on three stores. Store 1 is the leader.',
    },
    {
      id: 'late',
      on: { kind: 'fault.began', nth: 2 },
      caption:
        'Messages from store 1 are delayed. It starts a leader transfer to store 3, and a write arrives meanwhile.',
    },
    {
      id: 'written',
      on: { kind: 'client.acked', nth: 3 },
      caption:
        'Store 3 acknowledges the write, so it commits and the client gets a response. The next message transfers leadership to store 3, but does not carry the commit.',
    },
    {
      id: 'elected',
      on: { kind: 'raft.role-changed', nth: 4, region: 1, process: 'store-3' },
      caption:
        'Store 3 is the leader. It sends the first entry of its term to stores 1 and 2, whose disks are about to stall.',
    },
    {
      id: 'read',
      on: { at: atSeconds(2.8) },
      caption:
        'A read reaches the new leader. A quorum confirms its leadership, but it cannot know the commit index until its own entry is committed.',
    },
    {
      id: 'known',
      on: { kind: 'client.acked', nth: 4 },
      caption:
        'The disks recover. The new entry commits, along with the earlier write. Now the read is served.',
    },
  ],
});
