import { US_PER_MS } from '../../../model/time.ts';
import { triggerAtSeconds, type LearningPathStep } from './step.ts';
import { killRestartButton } from './switches.ts';
import { CAPTURE_FEEDBACK } from './ticdc-turn.ts';

export const TICDC_LESSONS: readonly LearningPathStep[] = [
  {
    story: 'resolved-ts',
    adds: [{ at: 3_250 * US_PER_MS, do: 'splitRegion', region: 3 }],
    stops: [
      {
        id: 'regions',
        on: triggerAtSeconds(2.8),
        caption:
          'TiCDC streams a database’s changes to other systems. Each column is a range of keys, a **Region**. Dots are its writes, newest on top.',
        points: 'stage:regions',
        picture: { show: 'tide', conceals: ['timestamps'] },
      },
      {
        id: 'resolved-ts',
        on: triggerAtSeconds(3),
        caption:
          'Each Region reports its own writes. The water level is a timestamp, its **resolved ts**: every older write has been reported.',
        points: 'tide:resolved-ts',
      },
      {
        id: 'checkpoint',
        on: triggerAtSeconds(3.2),
        caption:
          'A TiCDC process, the capture, only forwards writes below that level. Everything below the **checkpoint** has reached the destination, called the downstream.',
        points: 'tide:checkpoint',
        picture: { show: 'tide', with: ['regions', 'sink'], conceals: ['timestamps'] },
        button: 'Split Region 3',
      },
      {
        id: 'unsubscribed',
        on: triggerAtSeconds(3.2553),
        caption:
          'The capture subscribes to each Region. A split **ends that subscription** with the error EpochNotMatch, which means that the Region has changed.',
        points: 'region:3',
        picture: {
          show: 'tracks',
          from: 3_245 * US_PER_MS,
          to: 3_265 * US_PER_MS,
          tracks: ['region:3', 'region:4'],
        },
      },
      {
        id: 'scan',
        on: triggerAtSeconds(3.359),
        caption:
          'The capture subscribes to both halves. One is still waiting for **its incremental scan**, which fetches the writes missed in between.',
        points: 'subscription:scanning',
        picture: { show: 'tide', with: ['regions', 'sink'], conceals: ['timestamps'] },
        button: 'Stall Region 2',
      },
      {
        id: 'stuck',
        on: triggerAtSeconds(7),
        caption:
          'Region 2’s server, store 2, stops applying its writes, so **its resolved ts** stalls. The others advance, but the checkpoint must wait.',
        points: 'tide:2',
        picture: { show: 'tide', conceals: ['timestamps'] },
      },
    ],
  },
  {
    story: 'three-streams',
    stops: [
      {
        id: 'transfer',
        on: triggerAtSeconds(1.93),
        caption:
          'Why wait? A bank transfer changes **two rows, IDs 0 and 8**. They are in different Regions, and reach the capture separately.',
        points: 'sorter:transfer',
        picture: { show: 'sorter', conceals: ['timestamps', 'sum'] },
      },
      {
        id: 'sorter',
        on: triggerAtSeconds(1.93),
        caption:
          'There, the **sorter** orders them by commit time. They wait until the lowest resolved ts, called the watermark, has passed them.',
        points: 'sorter:name',
      },
      {
        id: 'watermark',
        on: triggerAtSeconds(2.14),
        caption:
          'The watermark has passed our transfer, so both rows were sent together, as **SQL for IDs 0 and 8**. Two newer transfers are waiting.',
        points: 'sorter:sent',
        button: 'Slow Region 2',
      },
      {
        id: 'halves',
        on: triggerAtSeconds(5.35),
        caption:
          'Region 2, on store 2, is delayed and blocks the watermark. That is necessary: three transfers are still missing **their other half**.',
        points: 'sorter:coming',
      },
    ],
  },
  {
    story: 'three-streams',
    off: 'R-SORT-GATE',
    stops: [
      {
        id: 'no-gate',
        on: triggerAtSeconds(2.14),
        caption:
          'Again, two transfers are above **the watermark**. What if the sorter does not wait for it, and Region 2 is delayed again?',
        points: 'sorter:watermark',
        picture: { show: 'sorter', conceals: ['timestamps', 'sum'] },
        button: 'Ignore the watermark',
      },
      {
        id: 'early',
        on: triggerAtSeconds(5.35),
        caption:
          '**These rows** should still be waiting here, but were sent early, three of them without their other half.',
        points: 'sorter:early',
      },
      {
        id: 'wrong-sum',
        on: triggerAtSeconds(5.35),
        caption:
          'A transfer never changes the total of 1000. But the downstream adds up to **994**: a state that never existed.',
        points: 'sorter:sum',
        picture: { show: 'sorter', conceals: ['timestamps'] },
      },
    ],
  },
  {
    story: 'many-changefeeds',
    load: { threads: 1, thinkUs: 600 * US_PER_MS },
    stops: [
      {
        id: 'sinks',
        on: triggerAtSeconds(3.9),
        caption:
          'A sink writes changes to the downstream. TiCDC has **three kinds**: messages for Kafka, files for S3, and SQL transactions for MySQL.',
        points: 'sink:names',
        picture: { show: 'sink', conceals: ['repeats', 'captures'] },
      },
      {
        id: 'changefeeds',
        on: triggerAtSeconds(3.99),
        caption:
          'A file or transaction bundles many rows. Each sink has its own job, a changefeed, whose **lag** is the age of its checkpoint.',
        points: 'sink:lags',
        button: 'Kill MySQL',
      },
      {
        id: 'isolated',
        on: triggerAtSeconds(7.9),
        caption:
          'MySQL is down, and **its lag is growing**. The other two changefeeds have their own checkpoints, and keep running.',
        points: 'lag:mysql-1',
      },
    ],
  },
  {
    story: 'capture-joins',
    stops: [
      {
        id: 'owner',
        on: triggerAtSeconds(1.9),
        caption:
          'Six tables are replicated downstream. One capture is elected **the owner**, and assigns tables to captures. So far, it is the only one.',
        points: 'process:capture-a',
        picture: { show: 'spans', conceals: ['throughput'] },
        button: 'Add capture B',
      },
      {
        id: 'move',
        on: triggerAtSeconds(4.3),
        caption:
          'A table moves in two phases. Capture B first **prepares** while capture A is still writing, and then takes over. Replication barely pauses.',
        points: 'spans:prepares',
        button: 'Add capture C',
      },
      {
        id: 'lease',
        on: triggerAtSeconds(7.9),
        caption:
          'Three captures now share the tables, and the lag has not increased. What if **capture B** crashes?',
        points: 'process:capture-b',
        button: 'Kill capture B',
      },
      {
        id: 'orphans',
        on: triggerAtSeconds(9.5),
        caption:
          'Each running capture keeps renewing a lease in etcd, a coordination service. Capture B is down, so **its tables** stall until its lease expires.',
        points: 'spans:orphan',
        button: 'Let the lease expire',
      },
      {
        id: 'reassigned',
        on: triggerAtSeconds(12.5),
        caption:
          '**The owner** has reassigned both tables, one to itself. They resume at the last checkpoint, so some rows may arrive twice.',
        points: 'process:capture-a',
        button: 'Kill the owner',
      },
      {
        id: 'elected',
        on: triggerAtSeconds(18.5),
        caption:
          'The owner crashed too. Once its lease had expired, **capture C** won the election in etcd, and took over every table.',
        points: 'process:capture-c',
        picture: {
          show: 'tracks',
          from: 7_000 * US_PER_MS,
          to: 18_500 * US_PER_MS,
          tracks: ['changefeed:cf-1', 'capture:capture-a', 'capture:capture-b', 'capture:capture-c'],
        },
      },
      {
        id: 'your-turn',
        on: triggerAtSeconds(18.5),
        caption:
          'Your turn: kill and restart the captures. Does **the downstream** catch up, even after all three were down?',
        points: 'spans:target',
        picture: { show: 'spans', conceals: ['throughput'] },
        answers: CAPTURE_FEEDBACK,
        switches: ['A', 'B', 'C'].map((name) =>
          killRestartButton(`capture ${name}`, `capture-${name.toLowerCase()}`),
        ),
      },
    ],
  },
];
