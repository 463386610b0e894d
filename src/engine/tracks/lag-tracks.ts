import { lagAt } from '../../model/journal.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import type { LagLines, LagTrack } from '../../model/tracks.ts';
import type { CheckpointAgeLog } from '../figures/age-log.ts';
import { JITTER_US } from '../journal/cause-log.ts';
import type { WaitCauseTrack } from '../journal/cause-log.ts';
import { lagSpikesOf } from '../journal/disruptions.ts';
import type { WriteAndLagJournal } from '../journal/journal.ts';
import type { DisasterLosses } from '../recovery/index.ts';
import { holdsDuring } from './holds.ts';
import type { TrackRecorder } from './recorder.ts';
import { columnWidthUs, firstInEachColumn, LagLineBuilder } from './thinning.ts';
import type { Grid } from './thinning.ts';

/** Returns the lag of each changefeed, the age of the recovery point if the run has one, and the age and epochs of each view. */
export function lagTracksOf(
  journal: WriteAndLagJournal,
  recorder: TrackRecorder,
  losses: DisasterLosses,
  grid: Grid,
  until: SimTime,
): LagTrack[] {
  const { epochs } = recorder;
  const trackOf = (of: 'changefeed' | 'view', name: string, log: CheckpointAgeLog) => {
    const causes = journal.causes.tracks.find((track) => track.of === of && track.id === name);
    return {
      of,
      name,
      lines: linesOf(log, grid, until),
      ...spikesAndHolds(causes, log, grid, until),
    };
  };
  const changefeeds = [...journal.meter.changefeeds].map(([name, log]) => ({
    id: `changefeed:${name}`,
    ...trackOf('changefeed', name, log),
    epochs: [],
  }));
  const views = [...journal.meter.views].map(([name, log]) => {
    const path = [...epochs.keys()].find((each) => each === name || each.endsWith(`/${name}`));
    const committed = epochs.get(path ?? '')?.periods(grid, until) ?? [];
    return {
      id: `view:${path ?? name}`,
      ...trackOf('view', name, log),
      epochs: firstInEachColumn(committed, ({ from }) => from, columnWidthUs(grid)).map((each, i, kept) => ({
        ...each,
        to: kept[i + 1]?.from ?? committed.at(-1)?.to ?? each.to,
      })),
    };
  });
  const tracks: LagTrack[] = [...changefeeds, ...recoveryPointTrack(losses, grid, until), ...views];
  return tracks.filter(({ lines }) => lines.length > 0);
}

function recoveryPointTrack({ recoveryPoint }: DisasterLosses, grid: Grid, until: SimTime): LagTrack[] {
  if (recoveryPoint === null) return [];
  const lines = linesOf(recoveryPoint.ages, grid, Math.min(until, recoveryPoint.until));
  return [{ id: 'recovery-point', of: 'recovery-point', name: '', lines, spikes: [], holds: [], epochs: [] }];
}

function linesOf(log: CheckpointAgeLog, grid: Grid, until: SimTime): LagLines {
  const lines = new LagLineBuilder(grid);
  const end = Math.min(grid.to, until);
  const steps = grid.from > end ? [] : log.stepsBetween(grid.from, end);
  for (const [i, { at, checkpoint }] of steps.entries()) {
    if (checkpoint === null) {
      lines.interrupt();
      continue;
    }
    for (const time of [Math.max(at, grid.from), steps[i + 1]?.at ?? end])
      lines.add(time, lagAt(checkpoint, time));
  }
  return lines.build();
}

/** A spike is looked for up to this far beyond the range, so that zooming into a part of it still shows its cause. */
const LOOKAHEAD_US = 30_000_000;

function spikesAndHolds(
  causes: WaitCauseTrack | undefined,
  log: CheckpointAgeLog,
  grid: Grid,
  until: SimTime,
): Pick<LagTrack, 'spikes' | 'holds'> {
  if (causes === undefined || grid.from > until) return { spikes: [], holds: [] };
  const overlaps = ({ from, to }: TimeRange) => from <= grid.to && to >= grid.from;
  const spikes = lagSpikesOf(causes, log, grid.from, Math.min(until, grid.to + LOOKAHEAD_US))
    .flatMap(({ from, to, peak }) => (peak === null ? [] : { from, to, peak }))
    .filter(overlaps);
  let end = -Infinity;
  const holds = spikes.flatMap(({ from, to }) => {
    // A spike can date back into the one before it.
    const range = { from: Math.max(from, end), to };
    end = to;
    return holdsDuring(causes, range);
  });
  return {
    spikes: spikes.map(({ from, to, peak: { at, us, usualUs } }) => ({
      from: firstTimeAbove(log, usualUs + JITTER_US, { from, to: at }) ?? from,
      to,
      peak: { at, us },
    })),
    holds: holds.filter(overlaps),
  };
}

/** Returns when a lag first exceeded `limitUs` in a range. A spike dates from its cause, but changes in flight keep the lag low for a while. */
function firstTimeAbove(log: CheckpointAgeLog, limitUs: number, { from, to }: TimeRange): SimTime | null {
  const steps = log.stepsBetween(from, to);
  for (const [i, { at, checkpoint }] of steps.entries()) {
    const end = steps[i + 1]?.at ?? to;
    const excessUs = checkpoint === null ? 0 : lagAt(checkpoint, end) - limitUs;
    if (excessUs > 0) return Math.max(from, at, Math.round(end - excessUs));
  }
  return null;
}
