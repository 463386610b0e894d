import { must } from '../../base/assert.ts';
import { isSpecialUseStore, meetsConstraints } from '../../model/placement/labels.ts';
import { isStoreDown, runsScheduler } from '../cluster.ts';
import { labelledStore } from '../fit.ts';
import { sortedUnique, maxBy, idsOf } from '../lists.ts';
import { type ClusterFact, makeFact, withoutFalse, type ConditionalList } from '../questions/fact.ts';
import { type ClusterFindings, diagnoseCluster } from '../questions/index.ts';
import { downgradeUnprovenFacts } from '../questions/unproven.ts';
import type { Sentence } from '../words/index.ts';
import { describePlanAssumptions } from './assumptions.ts';
import { storesThatFillUp, type ClusterChangePlan } from './index.ts';
import { SNAPSHOT_MIB_PER_S } from './duration.ts';
import { type PlanReport, planReportOf, trafficCostUsd } from './report.ts';
import { rollingRestartFacts, planZoneLossFacts } from './risks.ts';

/** The share of a disk in use from which PD prefers stores by their free space (`high-space-ratio`). Operators are alerted soon after. */
const CROWDED_DISK_SHARE = 0.7;

/**
 * Describes a planned change as findings: what moves, whether it fits, how long it takes, what it costs, and what the loss of a zone would
 * do. `today` has the findings about the current cluster, whose zone risks still apply.
 */
export function planFacts(
  plan: ClusterChangePlan,
  usdPerGb: number,
  today: ClusterFindings = diagnoseCluster(plan.imported, usdPerGb, ['loss']),
): readonly ClusterFact[] {
  const figures = planReportOf(plan, usdPerGb);
  const losses = today.sections.find(({ topic }) => topic === 'loss')?.facts ?? [];
  const own =
    plan.restart === null
      ? [
          refused(plan),
          unfinished(plan, figures),
          order(plan),
          moves(plan, figures),
          ...unused(plan),
          awaited(plan),
          unsettled(plan),
          space(plan),
          time(plan, figures),
          traffic(plan, figures, usdPerGb),
          ...planZoneLossFacts(plan, figures, losses),
        ]
      : rollingRestartFacts(plan, plan.restart);
  const assumptions = withoutFalse(describePlanAssumptions(plan));
  return withoutFalse([
    ...downgradeUnprovenFacts(withoutFalse(own), 'plan', plan.imported),
    assumptions.length > 0 && makeFact('unknown', ['plan.assumed'], assumptions),
  ]);
}

function refused({ refusal }: ClusterChangePlan): ClusterFact | false {
  return (
    refusal !== null &&
    makeFact('broken', ['plan.refused', refusal.stores], [refusal.why], { stores: refusal.stores })
  );
}

function unfinished(
  { stuck, obstacle, stores, otherwise }: ClusterChangePlan,
  figures: PlanReport,
): ClusterFact | false {
  // If the cluster change gets stuck only under the worst guess of disk usage, leave that to the finding about disk space.
  const certainFigures = figures.stuck === null ? otherwise : { stuck, obstacle, stores };
  if (certainFigures === null || certainFigures.obstacle === null) return false;
  const holders = idsOf(
    certainFigures.stores.filter(({ is, after }) => is === 'leaving' && after.replicas > 0),
  );
  return makeFact(
    'broken',
    holders.length > 0 ? ['plan.stays', holders, certainFigures.stuck] : ['plan.unmet', certainFigures.stuck],
    [certainFigures.obstacle],
    { regions: certainFigures.stuck, stores: holders },
  );
}

function order({ change: { remove, add, limit, replicas } }: ClusterChangePlan): ClusterFact | false {
  const first = withoutFalse([
    add.length > 0 && 'add',
    replicas !== null && 'replicas',
    limit !== null && 'limit',
  ]);
  return (
    remove.length > 0 &&
    first.length > 0 &&
    makeFact('note', ['plan.order', first.join(' ')], [limit !== null && ['plan.limit-first']], {
      stores: remove,
    })
  );
}

function moves(
  { replicas, mib, range, reasons, dropped, stores, refusal }: ClusterChangePlan,
  figures: PlanReport,
): ClusterFact | false {
  if (figures.replicas === null) return makeFact('unknown', ['plan.moves-open', ...range]);
  if (refusal !== null && replicas + dropped === 0) return false;
  const targets = stores.filter(({ gets }) => gets > 0).sort((a, b) => b.gets - a.gets);
  const ids = figures.stores.every(({ gets }) => gets !== null) ? sortedUnique(idsOf(targets)) : [];
  return makeFact(
    'note',
    replicas === 0 && dropped > 0
      ? ['plan.drops', dropped]
      : ['plan.moves', replicas, mib, range[0] < range[1]],
    [
      ids.length > 0 && ['plan.to', ids, targets.at(-1)?.gets ?? 0, targets[0]?.gets ?? 0],
      ...(['leaving', 'down', 'missing', 'isolation', 'balance'] as const).map(
        (reason): Sentence | false =>
          figures.reasons !== null &&
          reasons[reason] !== undefined && [`plan.why.${reason}`, reasons[reason]],
      ),
      replicas > 0 && dropped > 0 && ['plan.drops', dropped],
      range[0] < range[1] && ['plan.range', ...range],
    ],
    { stores: ids },
  );
}

/** Returns facts about new stores that PD will not fill. */
function unused({ stores, changed, imported, isBalanced }: ClusterChangePlan): ConditionalList<ClusterFact> {
  const addedStores = stores.filter(({ is }) => is === 'new');
  const emptyStores = addedStores
    .filter(({ gets }) => gets === 0)
    .map(({ id }) => labelledStore(id, changed));
  const reservedStoreIds = idsOf(emptyStores.filter(isSpecialUseStore));
  const unwantedStores = emptyStores.filter(
    (store) => !changed.rules.some(({ constraints }) => meetsConstraints(store, constraints)),
  );
  const ruleConstraints = changed.rules.flatMap(({ constraints = [] }) => constraints);
  const unmetConstraint = ruleConstraints.find(
    (constraint) =>
      constraint.key !== 'engine' && unwantedStores.some((store) => !meetsConstraints(store, [constraint])),
  );
  const otherEmptyIds = idsOf(emptyStores).filter(
    (id) => !reservedStoreIds.includes(id) && !idsOf(unwantedStores).includes(id),
  );
  const stayEmptyFact = (ids: readonly number[], reason: Sentence): ClusterFact | false =>
    ids.length > 0 && makeFact('risk', ['plan.stay-empty', ids], [reason], { stores: ids });
  const noBalancing: Sentence = imported.settings.isHalted
    ? ['plan.halted']
    : ['plan.no-balancing', runsScheduler('balance-region-scheduler', imported)];
  return [
    stayEmptyFact(reservedStoreIds, ['plan.reserved', reservedStoreIds]),
    stayEmptyFact(
      idsOf(unwantedStores),
      unmetConstraint === undefined
        ? ['plan.no-rule']
        : [
            'plan.lack-label',
            unmetConstraint.key,
            unmetConstraint.op,
            (unmetConstraint.values ?? []).join(', '),
          ],
    ),
    isBalanced
      ? stayEmptyFact(otherEmptyIds, ['plan.no-gain'])
      : addedStores.length > 0 && makeFact('risk', noBalancing, [], { stores: idsOf(addedStores) }),
  ];
}

/** Warns if the plan sends replicas to Disconnected stores: PD waits for such a store, and does not take a worse one instead. */
function awaited({ stores, imported }: ClusterChangePlan): ClusterFact | false {
  const ids = idsOf(
    stores.filter(({ id, gets }) => gets > 0 && imported.stores.get(id)?.state === 'Disconnected'),
  );
  return ids.length > 0 && makeFact('risk', ['plan.awaits', ids], [], { stores: ids });
}

/**
 * Warns if PD's balancing may never settle. That can happen between two stores that are scored by free space alone: a move that evens out
 * their free space in PD's estimate may overshoot on the real disks.
 */
function unsettled({ stores, isBalanced }: ClusterChangePlan): ClusterFact | false {
  const ids = idsOf(stores.filter(({ is, isScarce }) => is !== 'leaving' && isScarce));
  return isBalanced && ids.length > 1 && makeFact('risk', ['plan.unsettled', ids], [], { stores: ids });
}

function space(plan: ClusterChangePlan): ClusterFact | false {
  const { stores, changed, stuck, guessed, otherwise } = plan;
  const growingStores = stores.filter(({ before, after }) => after.mib > before.mib);
  const unknownUsageIds = idsOf(growingStores.filter(({ after }) => after.used === null));
  if (unknownUsageIds.length > 0)
    return makeFact('unknown', ['plan.no-disks', unknownUsageIds], [['plan.room-assumed']], {
      stores: unknownUsageIds,
    });
  const fullStoreIds = storesThatFillUp(plan);
  if (otherwise !== null) {
    const storesWithoutUsage = guessed.filter((id) => plan.imported.stores.has(id));
    return makeFact(
      'unknown',
      ['plan.no-used', storesWithoutUsage],
      [fullStoreIds.length > 0 && ['plan.may-fill', fullStoreIds]],
      {
        stores: storesWithoutUsage,
      },
    );
  }
  if (growingStores.length === 0) return false;
  const filledStores = growingStores.filter(({ id }) => fullStoreIds.includes(id));
  const { id, before, after } = must(
    maxBy(filledStores.length > 0 ? filledStores : growingStores, (store) => store.after.used ?? 0),
    'a store',
  );
  const usedAfter = after.used ?? 0;
  const withRoom = stuck.length > 0 ? 'plan.fullest' : 'plan.fits';
  const { lowSpaceRatio } = changed.settings;
  return makeFact(
    filledStores.length > 0 || usedAfter >= CROWDED_DISK_SHARE ? 'risk' : 'fine',
    [
      filledStores.length > 0 ? 'plan.fills' : withRoom,
      id,
      before.used ?? 0,
      usedAfter,
      guessed.includes(id),
    ],
    [
      filledStores.length > 1 && ['plan.fill-too', idsOf(filledStores).filter((other) => other !== id)],
      (filledStores.length > 0 || usedAfter >= CROWDED_DISK_SHARE) &&
        (filledStores.length === 0 && usedAfter > lowSpaceRatio
          ? ['plan.few-replicas', changed.settings.fewReplicas]
          : ['plan.low-space', lowSpaceRatio]),
    ],
    { stores: filledStores.length > 0 ? idsOf(filledStores) : [id] },
  );
}

function time(plan: ClusterChangePlan, figures: PlanReport): ClusterFact | false {
  const { least, leastIfLarge, replicas, dropped, stuck, refusal } = plan;
  if (replicas + dropped === 0 || stuck.length > 0 || refusal !== null) return false;
  if (figures.least.ms === null) return makeFact('unknown', ['plan.time-open', leastIfLarge.ms]);
  if (least.limit === 'none') return makeFact('note', ['plan.at-once']);
  const isOpen =
    plan.guessed.length > 0 &&
    leastIfLarge.ms > least.ms &&
    !['add-peer', 'remove-peer'].includes(leastIfLarge.limit);
  return makeFact(
    'note',
    ['plan.least', least.ms],
    [...deciding(plan), isOpen && ['plan.maybe-snapshots', leastIfLarge.ms]],
    { stores: least.stores },
  );
}

/** Returns sentences on the limit that sets the plan's minimum time, and on how to raise that limit. */
function deciding({
  least: { limit, stores, perMinute },
  changed,
}: ClusterChangePlan): ConditionalList<Sentence> {
  if (limit === 'schedule-limit') return [['plan.schedule-limit', changed.settings.replicaLimit]];
  if (limit === 'snapshot-rate')
    return [['plan.snapshot-rate', SNAPSHOT_MIB_PER_S], stores.length > 0 && ['plan.receivers', stores]];
  const store = changed.stores.get(stores[0] ?? 0);
  if (limit === 'add-peer' || store === undefined || store.state === 'Up')
    return [['plan.store-limit', limit, stores, perMinute]];
  return [
    ['plan.own-limit', store.id, perMinute, isStoreDown(store, changed)],
    store.state === 'Down' ? ['plan.lift-by-delete', store.id] : ['plan.lift-again', store.id],
  ];
}

function traffic(
  { mib, crossZoneMib, zones, isBalanced }: ClusterChangePlan,
  { likelyCrossZoneMib: likely, usd }: PlanReport,
  price: number,
): ClusterFact | false {
  if (mib === 0 || zones.length < 2) return false;
  // Balancing picks its moves at random, so the traffic has no upper bound, only an estimate.
  if (isBalanced)
    return (
      likely !== null &&
      makeFact(
        'note',
        ['plan.traffic-about', likely, trafficCostUsd(likely, price), price],
        [['plan.from-leaders']],
      )
    );
  return makeFact(
    'note',
    ['plan.traffic', crossZoneMib, usd, price],
    [
      likely !== null &&
        likely < crossZoneMib && ['plan.traffic-likely', likely, trafficCostUsd(likely, price)],
      ['plan.from-leaders'],
    ],
  );
}
