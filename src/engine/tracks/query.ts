import type { TimeRange } from '../../model/range.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import { hasClockChanges, isTroubled, regionTrackId } from '../../model/tracks.ts';
import type { LagTrack, ServerTrack, Tracks, TracksQuery } from '../../model/tracks.ts';
import type { LagSampleRef } from '../../model/waterfall.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';
import type { RunAnalysis } from '../analysis/analysis.ts';
import type { WriteAndLagJournal } from '../journal/journal.ts';
import { HEALTHY_LAG_CAUSES } from '../waterfall/lag.ts';
import { tracksNamedBy } from './culprits.ts';
import { lagTracksOf } from './lag-tracks.ts';
import type { TrackRecorder } from './recorder.ts';
import { regionMapOf } from './region-map.ts';
import { inKeyOrder, lateRegionsIn, notableRegions, regionTrackOf } from './region-tracks.ts';
import type { RegionQuery } from './region-tracks.ts';
import { writesTrackOf } from './writes-track.ts';

/** With more Regions than this in a range, they become a map. */
const REGION_TRACKS_MAX = 16;
const COLUMNS = { least: 16, most: 2_000 };

/** Everything that was recorded of a run, up to `until`. */
export interface TrackSources {
  readonly scenario: ScenarioDoc;
  readonly recorder: TrackRecorder;
  readonly journal: WriteAndLagJournal;
  readonly analysis: RunAnalysis;
  readonly until: SimTime;
}

export function tracksOf(sources: TrackSources, wanted: TracksQuery): Tracks {
  const { scenario, recorder, journal, analysis, until } = sources;
  const { form = 'tracks', pinned = [], lag = null } = wanted;
  const range = { from: Math.floor(wanted.from), to: Math.ceil(wanted.to) };
  const grid = { ...range, columns: Math.max(COLUMNS.least, Math.min(COLUMNS.most, wanted.columns)) };
  const known = [...journal.meter.changefeeds.keys()];
  const changefeed = [lag?.id, wanted.changefeed, ...known].find((id) => known.includes(id ?? '')) ?? null;
  const query: RegionQuery = { grid, until, changefeed, samples: recorder.samples.between(range) };

  const servers = recorder.servers.tracks(range, until);
  const lags = lagTracksOf(journal, recorder, analysis.losses, grid, until);
  const culprits = lag && culpritsOf(lag, sources, query, servers, lags);
  const histories = range.from > until ? [] : recorder.regions.during(range);
  const hasMap = form === 'map' || histories.length > REGION_TRACKS_MAX;
  const blamed =
    culprits?.tracks ??
    lags
      .flatMap(({ holds }) => holds)
      .sort((a, b) => b.to - b.from - (a.to - a.from))
      .flatMap(({ says, blocked }) =>
        tracksNamedBy({ says, chain: blocked === null ? [] : [blocked] }, [], []),
      );
  const notable = () => (form === 'map' ? [] : notableRegions(histories, query, pinned, blamed));
  const zones = zonesOf(scenario, servers);
  return {
    ...range,
    form,
    until,
    zones,
    marks: marksIn(range, analysis.marks, scenario),
    faults: recorder.servers.faults(range, until),
    writes: writesTrackOf(journal, grid, until),
    lags,
    changefeed,
    regions: inKeyOrder(hasMap ? notable() : histories, range.to).map((each) => regionTrackOf(each, query)),
    regionCount: histories.length,
    map: hasMap ? regionMapOf(histories, query) : null,
    servers: serversToShow(servers, zones, culprits?.tracks ?? []),
    culprits,
  };
}

/** Returns the tracks that the causes of a lag name, and the Regions whose resolved ts was late while the lag built up, the latest first. */
function culpritsOf(
  lag: LagSampleRef,
  { journal, recorder, until }: TrackSources,
  query: RegionQuery,
  servers: readonly ServerTrack[],
  lags: readonly LagTrack[],
): Tracks['culprits'] {
  const waterfall = lag.at > until ? null : journal.lagWaterfall(lag);
  if (waterfall === null) return null;
  const range = { from: Math.max(0, lag.at - waterfall.us), to: lag.at };
  const views = lags.filter(({ of }) => of === 'view');
  const named = waterfall.rows.flatMap(({ cause, blocked }) =>
    cause === null || HEALTHY_LAG_CAUSES.has(cause.says[0])
      ? []
      : tracksNamedBy(
          { ...cause, chain: [...cause.chain, ...blocked.map(({ link }) => link)] },
          servers,
          views,
        ),
  );
  const late = lateRegionsIn({ ...query, samples: recorder.samples.between(range) }, range);
  const lateTracks = [...late].sort(([, a], [, b]) => b - a).map(([region]) => regionTrackId(region));
  return { ...range, tracks: [...new Set([...named, ...lateTracks])] };
}

/** Returns the commands and faults, without the writes that only probe an action, and the first violation of each kind. */
function marksIn(
  range: TimeRange,
  marks: readonly TimeAxisMark[],
  { commands }: ScenarioDoc,
): TimeAxisMark[] {
  const violated = new Set<unknown>();
  return marks.filter(({ at, kind, says, command }) => {
    if (at < range.from || at > range.to) return false;
    if (kind === 'violation') return !violated.has(says[0]) && violated.add(says[0]).size > 0;
    return (
      !['caption', 'drained', 'outage'].includes(kind) && !isTestWrite(commands[command ?? -1], commands)
    );
  });
}

function zonesOf({ cluster: { azs } }: ScenarioDoc, servers: readonly ServerTrack[]): Tracks['zones'] {
  const ids = new Set([...azs.map(({ id }) => id), ...servers.map(({ az }) => az)]);
  return [...ids].map((id) => ({ id, name: azs.find((zone) => zone.id === id)?.name ?? id }));
}

function serversToShow(
  servers: readonly ServerTrack[],
  zones: Tracks['zones'],
  culprits: readonly string[],
): ServerTrack[] {
  const placeOf = ({ az }: ServerTrack) => zones.findIndex(({ id }) => id === az);
  const isAlwaysShown = ({ kind, cluster }: ServerTrack) =>
    kind === 'capture' || (kind === 'store' && cluster === 'upstream');
  const isDisturbed = (server: ServerTrack) =>
    culprits.includes(server.id) || hasClockChanges(server) || server.states.some(isTroubled);
  // Whether PD has a majority shows only with all its members.
  const isInDisturbedPd = ({ kind, cluster }: ServerTrack) =>
    kind === 'pd' &&
    servers.some((each) => each.kind === kind && each.cluster === cluster && isDisturbed(each));
  const shown = servers.filter(
    (each) => each.states.length > 0 && (isAlwaysShown(each) || isDisturbed(each) || isInDisturbedPd(each)),
  );
  return [
    ...shown.filter(({ kind }) => kind === 'store').sort((a, b) => placeOf(a) - placeOf(b)),
    ...shown.filter(({ kind }) => kind === 'capture'),
    ...shown.filter(({ kind }) => kind !== 'store' && kind !== 'capture'),
  ];
}
