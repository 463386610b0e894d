import { US_PER_MS } from '../../../model/time.ts';
import { triggerAtSeconds, HIDE_ALL_PANES, HIDE_ALL_BUT_REGIONS, type LearningPathStep } from './step.ts';
import { killRestartButton } from './switches.ts';
import { CAPTURE_FEEDBACK } from './ticdc-turn.ts';

export const TICDC_LESSONS: readonly LearningPathStep[] = [
  {
    story: 'resolved-ts',
    adds: [{ at: 3_250 * US_PER_MS, do: 'splitRegion', region: 3 }],
    panes: { hides: HIDE_ALL_BUT_REGIONS, conceals: ['timestamps'] },
    stops: [
      {
        id: 'regions',
        on: triggerAtSeconds(2.8),
        caption:
          'TiCDC streams a database’s changes to other systems. Each column is a range of keys, a **Region**. Dots are its writes, newest on top.',
        points: 'stage:regions',
      },
      {
        id: 'resolved-ts',
        on: triggerAtSeconds(3),
        caption:
          'Each Region reports its own writes. The water’s surface is a timestamp, its **resolved ts**: every older write has been reported.',
        points: 'tide:resolved-ts',
      },
      {
        id: 'checkpoint',
        on: triggerAtSeconds(3.2),
        caption:
          'A TiCDC process, the capture, forwards only writes under water. Everything below the **checkpoint** has reached the destination, downstream.',
        points: 'tide:checkpoint',
        button: 'Split Region 3',
        panes: { hides: ['cluster', 'chart'] },
      },
      {
        id: 'unsubscribed',
        on: triggerAtSeconds(3.2553),
        caption:
          'The capture subscribes to each Region. A split **ends that subscription** with the error EpochNotMatch, which means that the Region has changed.',
        points: 'subscription:ended',
        panes: { hides: ['cluster', 'chart'] },
      },
      {
        id: 'scan',
        on: triggerAtSeconds(3.359),
        caption:
          'The capture subscribes to both halves. One still waits for **its scan**, which fetches the writes missed in between, so none is lost.',
        points: 'subscription:scanning',
        button: 'Stall Region 2',
        panes: { hides: ['cluster', 'chart'] },
      },
      {
        id: 'stuck',
        on: triggerAtSeconds(7),
        caption:
          'Region 2’s server, store 2, stops applying its writes, so **its resolved ts** stands still. The others move on, but the checkpoint must wait.',
        points: 'tide:2',
      },
    ],
  },
  {
    story: 'three-streams',
    panes: { hides: HIDE_ALL_BUT_REGIONS, conceals: ['timestamps', 'sum'] },
    stops: [
      {
        id: 'transfer',
        on: triggerAtSeconds(1.93),
        caption:
          'Why wait? A bank transfer changes **two rows, ids 0 and 8**. They lie in different Regions, and reach the capture separately.',
        points: 'sorter:transfer',
      },
      {
        id: 'sorter',
        on: triggerAtSeconds(1.93),
        caption:
          'There the **sorter** lines them up by commit time. They wait until the lowest resolved ts, called the watermark, has passed them.',
        points: 'sorter:name',
      },
      {
        id: 'watermark',
        on: triggerAtSeconds(2.14),
        caption:
          'The watermark has passed our transfer, so it left whole, decoded into **SQL for ids 0 and 8**. Two newer transfers now wait.',
        points: 'sorter:sent',
        button: 'Slow Region 2',
      },
      {
        id: 'halves',
        on: triggerAtSeconds(5.35),
        caption:
          'Region 2, on store 2, is late and holds the watermark down. It must: three transfers still lack **their other half**.',
        points: 'sorter:coming',
      },
    ],
  },
  {
    story: 'three-streams',
    off: 'R-SORT-GATE',
    panes: { hides: HIDE_ALL_BUT_REGIONS, conceals: ['timestamps', 'sum'] },
    stops: [
      {
        id: 'no-gate',
        on: triggerAtSeconds(2.14),
        caption:
          'Once more, two transfers are above **the watermark**. What if the sorter does not wait for it, and Region 2 is late again?',
        points: 'sorter:watermark',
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
          'A transfer never changes the total of 1000. But the copy adds up to **994**: a state that never existed.',
        points: 'sorter:sum',
        panes: { conceals: ['timestamps'] },
      },
    ],
  },
  {
    story: 'many-changefeeds',
    load: { threads: 1, thinkUs: 600 * US_PER_MS },
    panes: { hides: HIDE_ALL_PANES, conceals: ['repeats', 'captures'] },
    stops: [
      {
        id: 'sinks',
        on: triggerAtSeconds(3.9),
        caption:
          'A destination is called a sink. TiCDC writes to **three kinds**: messages for Kafka, files for S3, and SQL transactions for MySQL.',
        points: 'sink:names',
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
          'MySQL is down, and **its lag grows**. The other two changefeeds have their own checkpoints, and go on.',
        points: 'lag:mysql-1',
      },
    ],
  },
  {
    story: 'capture-joins',
    panes: { hides: HIDE_ALL_PANES, conceals: ['throughput'] },
    stops: [
      {
        id: 'owner',
        on: triggerAtSeconds(1.9),
        caption:
          'Six tables are copied to a target. One capture is elected **the owner**, and decides who copies which. So far it is alone.',
        points: 'process:capture-a',
        button: 'Add capture B',
      },
      {
        id: 'move',
        on: triggerAtSeconds(4.3),
        caption:
          'A table moves in two phases. Capture B first **prepares** while capture A still writes, and then takes over. The target hardly waits.',
        points: 'spans:prepares',
        button: 'Add capture C',
      },
      {
        id: 'lease',
        on: triggerAtSeconds(7.9),
        caption:
          'Three captures now share the tables, and the target is no further behind. What if **capture B** dies?',
        points: 'process:capture-b',
        button: 'Kill capture B',
      },
      {
        id: 'orphans',
        on: triggerAtSeconds(9.5),
        caption:
          'Each live capture keeps renewing a lease in etcd, a coordination service. Capture B is dead, so **its tables** wait until that lease expires.',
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
          'The owner died too. Once its lease had expired, **capture C** won the election in etcd, and took over every table.',
        points: 'process:capture-c',
      },
      {
        id: 'your-turn',
        on: triggerAtSeconds(18.5),
        caption:
          'Your turn: kill and restart the captures. Does **the target** catch up, even after all three were down?',
        points: 'spans:target',
        answers: CAPTURE_FEEDBACK,
        switches: ['A', 'B', 'C'].map((name) =>
          killRestartButton(`capture ${name}`, `capture-${name.toLowerCase()}`),
        ),
      },
    ],
  },
];
