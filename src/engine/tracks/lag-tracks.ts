import { lagAt } from '../../model/journal.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import type { Hold, LagLines, LagTrack } from '../../model/tracks.ts';
import type { CheckpointAgeLog } from '../figures/age-log.ts';
import type { WaitCauseTrack } from '../journal/cause-log.ts';
import { lagSpikesOf } from '../journal/disruptions.ts';
import type { WriteAndLagJournal } from '../journal/journal.ts';
import type { DisasterLosses } from '../recovery/index.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { HEALTHY_LAG_CAUSES } from '../waterfall/lag.ts';
import type { TrackRecorder } from './recorder.ts';
import { columnWidthUs, firstInEachColumn, LagLineBuilder } from './thinning.ts';
import type { Grid } from './thinning.ts';

/** Returns the lag of each changefeed, the age of the recovery point if the run has one, and the age and epochs of each view. */
export function lagTracksOf(
  journal: WriteAndLagJournal,
  { epochs }: TrackRecorder,
  losses: DisasterLosses,
  grid: Grid,
  until: SimTime,
): LagTrack[] {
  const trackOf = (of: 'changefeed' | 'view', name: string, log: CheckpointAgeLog) => {
    const causes = journal.causes.tracks.find((track) => track.of === of && track.id === name);
    return { of, name, lines: linesOf(log, grid, until), ...spikesAndHolds(causes, log, grid, until) };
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
    .flatMap(({ from, to, peak }) => (peak === null ? [] : { from, to, peak: { at: peak.at, us: peak.us } }))
    .filter(overlaps);
  let end = -Infinity;
  const holds = spikes.flatMap(({ from, to }) => {
    // A spike can date back into the one before it.
    const range = { from: Math.max(from, end), to };
    end = to;
    return holdsDuring(causes, range);
  });
  return { spikes, holds: holds.filter(overlaps) };
}

/** Returns what held a lag back in a range, apart from the waits of a healthy cluster. */
function holdsDuring(causes: WaitCauseTrack, range: TimeRange): Hold[] {
  const periods = causes.between(range.from, range.to);
  return periods.flatMap(({ says, isFailure, blocked, from, to }, index) => {
    if (HEALTHY_LAG_CAUSES.has(says[0]) || says[0] === 'cause.unknown') return [];
    // Causes are sampled, so each counts until the next one begins.
    const next = periods[index + 1]?.from ?? range.to;
    const end = next - to <= SAMPLE_INTERVAL_US ? next : to;
    return blocked
      .map(({ from: since, link }, i) => ({
        from: Math.max(from, since),
        to: Math.min(end, blocked[i + 1]?.from ?? end),
        says,
        blocked: link,
        isFailure,
      }))
      .filter((hold) => hold.from < hold.to);
  });
}
