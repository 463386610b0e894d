import { atSeconds as us } from '../scripted-story.ts';
import { MOVE_SPAN_TO_CAPTURE_A } from '../queue-parts.ts';
import { triggerAtSeconds, type LearningPathStep } from './step.ts';

/** The last lesson about TiCDC. It plays its scenario's commands earlier and with a smaller bank, so that it is quick to open. */
export const TICDC_REPLAY_STEP: LearningPathStep = {
  story: 'sql-sink',
  load: { accounts: 20, threads: 2, thinkUs: us(0.08), endAtUs: us(4.5) },
  sets: {
    commands: [
      { ...MOVE_SPAN_TO_CAPTURE_A, at: us(1) },
      {
        at: us(2.5),
        do: 'fault',
        id: 'slow',
        fault: 'slow-disk',
        with: { process: 'mysql-1', addUs: us(0.25) },
      },
      { at: us(4.4), do: 'kill', process: 'capture-a' },
    ],
  },
  stops: [
    {
      id: 'tiles',
      on: triggerAtSeconds(2.2),
      caption:
        'This changefeed replicates a bank’s database to MySQL. **Each tile** is a transaction committed there, containing one or more complete transfers.',
      points: 'sink:tapes',
      picture: { show: 'sink', conceals: ['repeats'] },
    },
    {
      id: 'balances',
      on: triggerAtSeconds(2.49),
      caption:
        'The bars are the balances in MySQL. Transfers only move money, so a reader who adds them up gets **2,000**.',
      points: 'sink:sum',
      button: 'Slow MySQL’s disk',
    },
    {
      id: 'queued',
      on: triggerAtSeconds(4.39),
      caption:
        'MySQL’s disk has become slow. Rows queue up in **capture A**, and the downstream falls further behind.',
      points: 'process:capture-a',
      button: 'Kill capture A',
    },
    {
      id: 'replayed',
      on: triggerAtSeconds(9),
      caption:
        'Capture B resumes at the checkpoint, and replays transfers that had already arrived. Old balances overwrite newer ones, so **the sum is wrong**.',
      points: 'sink:sum',
      picture: { show: 'sink' },
      button: 'Finish the replay',
    },
    {
      id: 'healed',
      on: triggerAtSeconds(9.8),
      caption:
        'The replay has caught up, and the sum is **2,000** again. TiCDC delivers every change at least once, but not exactly once.',
      points: 'sink:sum',
    },
  ],
};
