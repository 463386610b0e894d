import type { RegionId } from '../../model/ids.ts';
import type { KeyScope, Step } from '../../model/postmortem.ts';
import type { SimTime } from '../../model/time.ts';
import type { RegionIdsOrCount } from '../../model/words/outcome.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { realRegionCountOf } from '../../scenario/document/imported.ts';
import type { RecoveryCriteria } from '../outcome/recovered.ts';
import type { Run } from '../run/run.ts';
import { regionsOf } from '../servers/regions.ts';
import type { PlayedTry } from '../tries/played-try.ts';
import type { RecordedRun } from '../tries/recorded-run.ts';
import { sortedIds } from './numbers.ts';
import type { IncidentRecorder } from './recorder.ts';
import type { Role } from './steps.ts';

/** A run that has been played to its end, with everything from which its incident report is derived. */
export interface PlayedRun {
  readonly run: Run;
  readonly recorder: IncidentRecorder;
  /** The run without the incident, which defines `criteria`. */
  readonly reference: RecordedRun;
  readonly criteria: RecoveryCriteria;
  readonly final: PlayedTry;
  readonly origin: SimTime;
  readonly steps: readonly Step[];
  readonly roles: ReadonlyMap<ScenarioCommand, Role>;
}

/** Returns Regions as a sentence names them: by ID, or by the number of real Regions that they represent in a sampled cluster. */
export function namedRegions(regions: Iterable<RegionId>, { scenario }: Run): RegionIdsOrCount {
  const ids = sortedIds(regions);
  const count = ids.reduce<number>((sum, id) => sum + realRegionCountOf(scenario, id), 0);
  return count === ids.length ? ids : count;
}

/** Like `namedRegions`, but returns `all` for every Region of the cluster, and for null. */
export function keyScopeOf(regions: ReadonlySet<RegionId> | null, run: Run): KeyScope {
  const isAll =
    regions === null ||
    regionsOf(run.world)
      .keys()
      .every((id) => regions.has(id));
  return isAll ? 'all' : namedRegions(regions, run);
}

/** Estimates how many real Regions a count of simulated ones represents. */
export function realCountOf(count: number, { scenario: { cluster } }: Run): number {
  const weights = cluster.regions?.map(({ standsFor = 1 }) => standsFor) ?? [];
  return weights.length === 0
    ? count
    : Math.round((count * weights.reduce((a, b) => a + b)) / weights.length);
}
