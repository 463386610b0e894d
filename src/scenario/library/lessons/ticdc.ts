import { US_PER_MS } from '../../../model/time.ts';
import { at, PICTURE_ALONE, WITH_REGIONS, type PathStep } from './step.ts';

export const TICDC: readonly PathStep[] = [
  {
    story: 'resolved-ts',
    adds: [{ at: 3_250 * US_PER_MS, do: 'splitRegion', region: 3 }],
    panes: { hides: WITH_REGIONS, conceals: ['timestamps'] },
    stops: [
      {
        id: 'regions',
        on: at(3.2),
        caption:
          'TiCDC streams a database’s changes to other systems. But there is no single log: each range of keys, a **Region**, has its own.',
        points: 'stage:regions',
        button: 'Split Region 3',
      },
      {
        id: 'unsubscribed',
        on: at(3.2553),
        caption:
          'A capture, one of TiCDC’s processes, subscribes to each Region. A split **ends that subscription** with an error.',
        points: 'subscription:ended',
        panes: { hides: ['cluster', 'chart'] },
      },
      {
        id: 'scan',
        on: at(3.359),
        caption:
          'The capture subscribes to both halves. Each begins with **a scan** for the writes that it missed, so none is lost.',
        points: 'subscription:scanning',
        panes: { hides: ['cluster', 'chart'] },
      },
      {
        id: 'resolved-ts',
        on: at(4.6),
        caption:
          'Dots are writes, newest on top. The water’s surface is a timestamp, the **resolved ts**: the Region has reported every older write.',
        points: 'tide:resolved-ts',
      },
      {
        id: 'checkpoint',
        on: at(4.99),
        caption:
          'TiCDC forwards only the writes below the lowest surface. Everything below the **checkpoint** has reached its destination.',
        points: 'tide:checkpoint',
        button: 'Stall Region 2',
      },
      {
        id: 'stuck',
        on: at(7),
        caption:
          'Region 2 cannot finish its writes, so **its resolved ts** stands still. The other Regions move on, but the checkpoint must wait.',
        points: 'tide:2',
      },
    ],
  },
  {
    story: 'three-streams',
    panes: { hides: WITH_REGIONS, conceals: ['timestamps'] },
    stops: [
      {
        id: 'transfer',
        on: at(2),
        caption:
          'Why wait? A bank transfer changes **two rows**, in different Regions. They reach the capture separately.',
        points: 'sorter:transfer',
      },
      {
        id: 'sorter',
        on: at(2),
        caption: 'There they wait in the **sorter**, which lines them up by the time of their commit.',
        points: 'sorter:name',
      },
      {
        id: 'watermark',
        on: at(2.3),
        caption:
          'The lowest resolved ts is the watermark. Below it nothing is missing, so transfers can leave **whole, as SQL**.',
        points: 'sorter:sent',
      },
      {
        id: 'keeping-up',
        on: at(2.93),
        caption: 'So far all three Regions keep up. What if **one** is late?',
        points: 'region:2',
        button: 'Slow Region 2',
      },
      {
        id: 'halves',
        on: at(5.35),
        caption:
          'Region 2 is late, so the watermark waits for it. It must: three transfers still lack **their other half**.',
        points: 'sorter:coming',
      },
    ],
  },
  {
    story: 'three-streams',
    off: 'R-SORT-GATE',
    panes: { hides: WITH_REGIONS, conceals: ['timestamps'] },
    stops: [
      {
        id: 'no-gate',
        on: at(2.93),
        caption:
          'Here is the same run with one rule broken: the sorter ignores **the watermark**. Region 2 is about to be late again.',
        points: 'sorter:watermark',
        button: 'Ignore the watermark',
      },
      {
        id: 'early',
        on: at(5.35),
        caption:
          '**These rows** have left before the watermark reached them, three of them without their other half.',
        points: 'sorter:early',
      },
      {
        id: 'wrong-sum',
        on: at(5.35),
        caption:
          'A transfer never changes the total of 1000. But the copy adds up to **994**: a state that never existed.',
        points: 'sorter:sum',
      },
    ],
  },
  {
    story: 'many-changefeeds',
    panes: { hides: PICTURE_ALONE, conceals: ['repeats'] },
    stops: [
      {
        id: 'sinks',
        on: at(3.9),
        caption:
          'TiCDC ships with the database TiDB. It writes to **three kinds of sink**: messages for a queue, files for a bucket, and SQL.',
        points: 'sink:names',
      },
      {
        id: 'changefeeds',
        on: at(3.99),
        caption:
          'Each sink has its own job, a changefeed. The price of waiting is **the lag**: how far that job’s checkpoint trails the present.',
        points: 'sink:lags',
        button: 'Kill MySQL',
      },
      {
        id: 'isolated',
        on: at(6.5),
        caption:
          'The database is down, and **its lag grows**. The other two changefeeds have their own checkpoints, and go on.',
        points: 'lag:mysql-1',
      },
    ],
  },
  {
    story: 'capture-joins',
    stops: [
      {
        id: 'owner',
        on: at(1.9),
        caption:
          'One capture copies all six tables. As **the owner**, it hands some of them over when more captures join.',
        points: 'process:capture-a',
        button: 'Add captures',
      },
      {
        id: 'lease',
        on: at(7.9),
        caption:
          'Each capture keeps renewing a lease, its sign of life. If **capture B** dies, its tables wait until that lease expires.',
        points: 'process:capture-b',
        button: 'Kill capture B',
      },
    ],
  },
];
