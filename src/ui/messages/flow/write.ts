import type { WriteLatencyWaterfall } from '../../../model/waterfall.ts';
import { waterfallRowName, waterfallStrings, writeSubject } from '../../waterfall/write-text.ts';
import type { DescribedAction } from './action.ts';

/** Describes a write for the sequence diagram, with a step at the start of each row of its waterfall chart. */
export function describeWrite(write: WriteLatencyWaterfall): DescribedAction {
  const { request, key, at: from, to, rows, ending } = write;
  const starts = rows.map((row) => ({ words: waterfallRowName(row), at: row.bars[0]?.from ?? to }));
  const steps = [
    ...starts.sort((a, b) => a.at - b.at),
    { words: waterfallStrings().ends[ending ?? 'waiting'], at: to },
  ];
  return {
    title: writeSubject(write),
    steps,
    spec: { action: { do: 'put', key, value: '' }, request, from, steps: steps.map(({ at }) => ({ at })) },
    isFinished: ending !== null,
  };
}
