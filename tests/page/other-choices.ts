import type { PartialDisplayChoices } from '../../src/scenario/link/display-choices.ts';

/** For each choice, a value that is not its default. A new choice does not compile without one. */
export const OTHER_CHOICES: Required<PartialDisplayChoices> = {
  stageView: 'sorter',
  changefeed: 'cf-sql',
  pinnedLog: 2,
  reader: 'stale',
  openZone: 'az-2',
  seriesOn: ['write-p99', 'age:mv/total'],
  showsWholeRun: true,
  showsAllMessages: true,
  range: { from: 50_000, to: 150_000 },
  zoom: { from: 20_000, to: 180_500 },
  tracksZoom: { from: 10_000, to: 120_250 },
  mapMeasure: 'leader',
};
