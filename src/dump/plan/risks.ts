import { idsOf } from '../lists.ts';
import { adjustForDrAutoSync } from '../questions/dr-auto-sync.ts';
import {
  type ClusterFact,
  makeFact,
  withoutFalse,
  type ConditionalList,
  FINDING_SEVERITIES,
} from '../questions/fact.ts';
import type { Sentence } from '../words/index.ts';
import { hasMajority } from '../voting.ts';
import { ASSUMED_RESTART_MS } from './change.ts';
import type { ClusterChangePlan } from './index.ts';
import type { PlanReport } from './report.ts';
import type { RestartRisks } from './restart.ts';

/** Reports which Regions a planned change would put at risk: on the loss of a zone, or during a rolling restart. */

const ABOUT_ZONES: ReadonlySet<Sentence[0]> = new Set(['dr.zone', 'dr.unknown', 'pd.unplaced']);

/**
 * Returns facts on what the loss of a zone would do during and after a plan. `losses` has the facts about losses today, which cover more
 * than majorities: PD's members, lagging replicas and DR auto-sync.
 */
export function planZoneLossFacts(
  { zones, stores, imported }: ClusterChangePlan,
  figures: PlanReport,
  losses: readonly ClusterFact[],
): ConditionalList<ClusterFact> {
  if (zones.length < 2) return [];
  const stoppedCount = imported.regions.filter((region) => !hasMajority(region, imported)).length;
  const besides: Sentence | false = stoppedCount > 0 && ['loss.besides', stoppedCount];
  const fullStoreIds = idsOf(stores.filter(({ is, fills }) => is !== 'leaving' && fills));
  const zoneRiskFacts = zones.flatMap(({ zone, before, meanwhile, after, regions }, i): ClusterFact[] => {
    const factSubject = { regions, stores: idsOf(stores.filter((store) => store.zone === zone)) };
    if (figures.zones[i]?.meanwhile === null || figures.zones[i]?.after === null)
      return [
        makeFact(before > 0 ? 'risk' : 'unknown', ['plan.zone-open', zone, before], [besides], factSubject),
      ];
    const details: ConditionalList<Sentence> = [
      besides,
      meanwhile > before && after <= before && ['plan.passing'],
      after > before && ['plan.less-isolated'],
      after > before && fullStoreIds.length > 0 && ['plan.full', fullStoreIds],
    ];
    return meanwhile === 0
      ? []
      : [makeFact('risk', ['plan.zone', zone, before, meanwhile, after], details, factSubject)];
  });
  if (zoneRiskFacts.length > 0) return zoneRiskFacts;
  const [worst] = losses
    .filter(
      ({ state, says, zone, outage }) =>
        state !== 'fine' && ((zone ?? outage?.zone) !== undefined || ABOUT_ZONES.has(says[0])),
    )
    .sort((a, b) => FINDING_SEVERITIES.indexOf(a.state) - FINDING_SEVERITIES.indexOf(b.state));
  if (worst !== undefined)
    return [
      makeFact(worst.state, ['plan.zones-as-today'], [worst.says, ...worst.more], {
        regions: worst.regions,
        stores: worst.stores,
      }),
    ];
  return [makeFact(besides === false ? 'fine' : 'note', ['plan.zones-safe'], [besides])];
}

export function rollingRestartFacts(
  { least, change, imported }: ClusterChangePlan,
  { regions, stores, stopped, lagging, worst }: RestartRisks,
): ConditionalList<ClusterFact> {
  const restartTimeMs = change.restartMs ?? 0;
  const leaderCount = imported.regions.filter(({ leader }) => leader !== 0).length;
  const stoppedOrLagging = new Set([...stopped, ...lagging]);
  const stoppingRegions = regions.filter((id) => !stoppedOrLagging.has(id));
  const [anyStore] = withoutFalse(adjustForDrAutoSync([makeFact('fine', ['all.any-store'])], imported));
  return [
    stopped.length > 0 && makeFact('broken', ['plan.restart-stopped', stopped], [], { regions: stopped }),
    stoppingRegions.length > 0 &&
      makeFact('broken', ['plan.restart-stops', stoppingRegions, stores], [], {
        regions: stoppingRegions,
        stores,
      }),
    lagging.length > 0 && makeFact('risk', ['plan.restart-waits', lagging], [], { regions: lagging, stores }),
    regions.length === 0 &&
      anyStore !== undefined &&
      (anyStore.state === 'fine' ? makeFact('fine', ['plan.restart-safe']) : anyStore),
    restartTimeMs >= imported.settings.storeDownMs
      ? makeFact('risk', ['plan.restart-too-long', imported.settings.storeDownMs])
      : makeFact('note', ['plan.restart-moves', leaderCount]),
    makeFact(
      'note',
      ['plan.least', least.ms],
      [
        ['plan.restart-time', least.stores.length, restartTimeMs],
        restartTimeMs === ASSUMED_RESTART_MS && ['plan.restart-assumed'],
      ],
    ),
    worst !== null &&
      makeFact('risk', ['plan.restart-zone', worst.zone, worst.store, worst.stop], [], {
        stores: [worst.store],
      }),
  ];
}
