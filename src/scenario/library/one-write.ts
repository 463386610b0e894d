import type { ScenarioCommand } from '../document/document.ts';
import { atSeconds, scriptedStory, healFault, stallDisk } from './scripted-story.ts';

function put(when: number, value: string): ScenarioCommand {
  return { at: atSeconds(when), do: 'put', key: 'a', value };
}

/** The story with one Region, one key and four writes, and no other load, so that a viewer can follow every log entry. */
export const oneWriteStory = scriptedStory({
  id: 'one-write',
  title: 'One write, three replicas',
  shows:
    'A write is durable once any two of the three disks have it, and the leader’s disk does not have to be one of them ' +
    '(max-apply-unpersisted-log-limit in TiKV). Without R-ACK-AFTER-PERSIST, the write is acknowledged while only one disk has it, and ' +
    'a power failure loses it.',
  seed: 8,
  cluster: { splitKeys: [] },
  workload: [],
  commands: [
    put(0.5, '1'),
    stallDisk(1, 3),
    put(1.1, '2'),
    healFault(1.4, 'disk-3'),
    stallDisk(2, 1),
    put(2.1, '3'),
    healFault(2.4, 'disk-1'),
    stallDisk(3, 2),
    stallDisk(3, 3),
    put(3.1, '4'),
    { at: atSeconds(3.4), do: 'kill', process: 'store-2' },
    { at: atSeconds(3.4), do: 'kill', process: 'store-3' },
    { at: atSeconds(3.4), do: 'kill', process: 'store-1' },
    healFault(3.5, 'disk-2'),
    healFault(3.5, 'disk-3'),
    { at: atSeconds(3.6), do: 'restart', process: 'store-2' },
    { at: atSeconds(3.6), do: 'restart', process: 'store-3' },
    { at: atSeconds(6), do: 'get', key: 'a' },
  ],
  rate: 0.1,
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Three stores keep the same log. One of them, the leader, handles the client’s writes.',
    },
    {
      id: 'first',
      on: { at: atSeconds(0.5) },
      caption: 'The client writes a=1. Each store has it in memory first, and then on disk.',
    },
    {
      id: 'follower',
      on: { at: atSeconds(1) },
      caption: 'A follower’s disk stalls, and the client writes a=2.',
    },
    {
      id: 'freed',
      on: { at: atSeconds(1.4) },
      caption: 'The client did not have to wait for store 3. Its disk recovers, and the store catches up.',
    },
    {
      id: 'leader',
      on: { at: atSeconds(2.1) },
      caption:
        'The leader’s own disk stalls, but a=3 is still acknowledged: any two of the three disks are enough.',
    },
    {
      id: 'two',
      on: { at: atSeconds(3) },
      caption:
        'Two disks stall, and the client writes a=4. Only one disk can persist it, so the client waits.',
    },
    {
      id: 'dark',
      on: { at: atSeconds(3.4) },
      caption:
        'The power fails, and data that was only in memory is lost. The write a=4 was never acknowledged.',
    },
    {
      id: 'again',
      on: { kind: 'raw.proposed', nth: 5 },
      caption: 'Stores 2 and 3 are back, and have elected a leader. The client sends a=4 again.',
    },
    {
      id: 'read',
      on: { kind: 'client.acked', nth: 5 },
      caption: 'A read returns 4, so every acknowledged write has survived.',
    },
  ],
});
