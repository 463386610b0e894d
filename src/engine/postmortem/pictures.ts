import type { Postmortem } from '../../model/postmortem.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import type { Tracks } from '../../model/tracks.ts';
import { skippedWaitsOf } from '../../scenario/document/load-pause.ts';
import { tracksOf } from '../tracks/query.ts';
import { isDuringImpact } from './periods.ts';
import type { PlayedRun } from './played-run.ts';

const PICTURES_MAX = 4;
const COLUMNS = 400;
/** A picture ends where the cluster is healthy and nothing happens for this many election timeouts. */
const QUIET_ELECTIONS = 12;
/** The margin around a picture's events: this many election timeouts, or this share of their span if that is more. */
const MARGIN = { elections: 1.5, share: 0.06 };

type Facts = Pick<Postmortem, 'timeline' | 'incidents' | 'skips' | 'until'>;

/** Returns the Timeline's tracks for each stretch of a run in which things happened. */
export function picturesOf(facts: Facts, { run, recorder, criteria }: PlayedRun): Tracks[] {
  const { scenario } = run;
  const { journal, tracks } = recorder.past;
  const sources = {
    scenario,
    recorder: tracks,
    journal,
    analysis: recorder.recorded.analysis,
    until: facts.until,
  };
  const skipping = skippedWaitsOf(scenario).flatMap(({ commands }) =>
    commands.map((each) => scenario.commands.indexOf(each)),
  );
  const worst = facts.incidents.flatMap(({ lags }) => lags).find(({ kind }) => kind === 'changefeed');
  return pictureRangesOf(facts, criteria.electionUs).map((range) => {
    const picture = tracksOf(sources, { ...range, columns: COLUMNS, changefeed: worst?.id ?? null });
    const marks = picture.marks.filter(({ command }) => !skipping.includes(command ?? -1));
    // Without a changefeed, the map shows only where a leader is missing.
    const isMapBlank = picture.changefeed === null && picture.map?.leaders.includes(0) !== true;
    return { ...picture, marks, map: isMapBlank ? null : picture.map };
  });
}

/** Returns the time ranges to draw. None reaches across a skipped wait, and a long quiet period separates two as well. */
function pictureRangesOf({ timeline, incidents, skips, until }: Facts, electionUs: number): TimeRange[] {
  const isOngoing = incidents.at(-1)?.recovery.is === 'ongoing';
  const times = timeline.flatMap(({ is, at }) => (is === 'skip' || (is === 'end' && !isOngoing) ? [] : at));
  const cuts = skips.map(({ from, to }) => Math.floor((from + to) / 2));
  const spans: { from: SimTime; to: SimTime }[] = [];
  for (const at of times) {
    const last = spans.at(-1);
    const isApart =
      last === undefined ||
      cuts.some((cut) => cut >= last.to && cut < at) ||
      (at - last.to > QUIET_ELECTIONS * electionUs && !isDuringImpact(last.to, incidents));
    if (isApart) spans.push({ from: at, to: at });
    else last.to = at;
  }
  // A margin stops at the edge of a skip. Only an event during the skip brings a picture into it.
  const edges = [...cuts, ...skips.flatMap(({ from, to }) => [from, to])];
  return spans.slice(0, PICTURES_MAX).map(({ from, to }) => {
    const marginUs = Math.round(Math.max(MARGIN.elections * electionUs, MARGIN.share * (to - from)));
    return {
      from: Math.max(0, from - marginUs, ...edges.filter((edge) => edge < from)),
      to: Math.min(until, to + marginUs, ...edges.filter((edge) => edge > to)),
    };
  });
}
