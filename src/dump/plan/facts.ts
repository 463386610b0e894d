import { must } from '../../base/assert.ts';
import { MIB } from '../../model/settings/setting.ts';
import { runs } from '../cluster.ts';
import { ascending, highest, idsOf, sum } from '../lists.ts';
import { type Fact, fact, holding, type Maybe } from '../questions/fact.ts';
import { knowsIsolation } from '../simulated-rules.ts';
import type { Sentence } from '../words/index.ts';
import { RESTART_MS } from './change.ts';
import { usualMib } from './changed.ts';
import type { Plan } from './index.ts';
import { SNAPSHOT_MIB_PER_S } from './pace.ts';

/** From here on PD prefers stores by their free space (`high-space-ratio`), and operators are alerted soon after. */
const CROWDED = 0.7;

/** A plan in sentences: what moves, whether it fits, how long it takes, what it costs, and what a zone's loss would do. */
export function planFacts(plan: Plan, usdPerGb: number): readonly Fact[] {
  const own =
    plan.change.restartMs === null
      ? [unfinished(plan), moves(plan), space(plan), time(plan), traffic(plan, usdPerGb), ...zoneLoss(plan)]
      : restart(plan);
  const assumed = holding(assumptions(plan));
  return holding([...own, assumed.length > 0 && fact('unknown', ['plan.assumed'], assumed)]);
}

export function trafficUsd({ crossZoneMib }: Plan, usdPerGb: number): number {
  return ((crossZoneMib * MIB) / 1e9) * usdPerGb;
}

function unfinished({ stuck, obstacle, stores }: Plan): Fact | false {
  if (obstacle === null) return false;
  const holders = idsOf(stores.filter(({ is, after }) => is === 'leaving' && after.replicas > 0));
  return fact(
    'broken',
    holders.length > 0 ? ['plan.stays', holders, stuck] : ['plan.unmet', stuck],
    [obstacle],
    { regions: stuck, stores: holders },
  );
}

function moves({ replicas, mib, range, reasons, dropped, stores, change, imported, isBalanced }: Plan): Fact {
  const targets = stores.filter(({ gets }) => gets > 0).sort((a, b) => b.gets - a.gets);
  const isUnbalanced = change.add.length > 0 && !isBalanced;
  return fact(
    isUnbalanced ? 'risk' : 'note',
    replicas === 0 && dropped > 0
      ? ['plan.drops', dropped]
      : ['plan.moves', replicas, mib, range[0] < range[1]],
    [
      targets.length > 0 && [
        'plan.to',
        ascending(idsOf(targets)),
        targets.at(-1)?.gets ?? 0,
        targets[0]?.gets ?? 0,
      ],
      ...(['leaving', 'down', 'missing', 'isolation', 'balance'] as const).map(
        (reason): Sentence | false =>
          reasons[reason] !== undefined && [`plan.why.${reason}`, reasons[reason]],
      ),
      replicas > 0 && dropped > 0 && ['plan.drops', dropped],
      range[0] < range[1] && ['plan.range', ...range],
      isUnbalanced && ['plan.no-balancing', runs('balance-region-scheduler', imported)],
    ],
  );
}

function space({ stores, changed, stuck }: Plan): Fact | false {
  const growing = stores.filter(({ before, after }) => after.mib > before.mib);
  if (growing.length === 0) return false;
  const unknown = idsOf(growing.filter(({ after }) => after.used === null));
  if (unknown.length > 0) return fact('unknown', ['plan.no-disks', unknown]);
  const { id, before, after } = must(
    highest(growing, (store) => store.after.used ?? 0),
    'a store',
  );
  const { lowSpaceRatio } = changed.settings;
  const used = after.used ?? 0;
  const withRoom = stuck.length > 0 ? 'plan.fullest' : 'plan.fits';
  const says = used >= lowSpaceRatio ? 'plan.fills' : withRoom;
  return fact(
    used >= CROWDED ? 'risk' : 'fine',
    [says, id, before.used ?? 0, used],
    [used >= CROWDED && ['plan.low-space', lowSpaceRatio]],
  );
}

function time({ least: { ms, limit, stores, perMinute }, replicas, dropped, changed }: Plan): Fact | false {
  if (replicas + dropped === 0) return false;
  if (limit === 'none') return fact('note', ['plan.at-once']);
  const boundBy = (why: Sentence): Fact => fact('note', ['plan.least', ms], [why]);
  if (limit === 'add-peer' || limit === 'remove-peer')
    return boundBy(['plan.store-limit', limit, stores, perMinute]);
  if (limit === 'schedule-limit') return boundBy(['plan.schedule-limit', changed.settings.replicaLimit]);
  return boundBy(['plan.snapshot-rate', SNAPSHOT_MIB_PER_S]);
}

function traffic(plan: Plan, usdPerGb: number): Fact | false {
  const { mib, crossZoneMib, zones } = plan;
  return (
    mib > 0 &&
    zones.length > 1 &&
    fact(
      'note',
      ['plan.traffic', crossZoneMib, trafficUsd(plan, usdPerGb), usdPerGb],
      [['plan.from-leaders']],
    )
  );
}

function zoneLoss({ zones, changed }: Plan): Maybe<Fact> {
  if (zones.length < 2) return [];
  const endangered = zones.filter(({ meanwhile }) => meanwhile > 0);
  const waits = changed.replicationMode !== null && (['plan.dr-auto-sync'] as const);
  if (endangered.length === 0) return [fact(waits === false ? 'fine' : 'note', ['plan.zones-safe'], [waits])];
  return endangered.map(({ zone, before, meanwhile, after }) =>
    fact(
      after > 0 || meanwhile > before ? 'risk' : 'note',
      ['plan.zone', zone, before, meanwhile, after],
      [meanwhile > Math.max(before, after) && ['plan.passing'], after > before && ['plan.less-isolated']],
    ),
  );
}

function restart({ restart: risks, least, change, imported }: Plan): Maybe<Fact> {
  const { regions = [], stores = [], worst = null } = risks ?? {};
  const ms = change.restartMs ?? 0;
  const led = imported.regions.filter(({ leader }) => leader !== 0).length;
  return [
    regions.length > 0
      ? fact('broken', ['plan.restart-stops', regions, stores], [], { regions, stores })
      : fact('fine', ['plan.restart-safe']),
    ms >= imported.settings.storeDownMs
      ? fact('risk', ['plan.restart-too-long', imported.settings.storeDownMs])
      : fact('note', ['plan.restart-moves', led]),
    fact(
      'note',
      ['plan.least', least.ms],
      [['plan.restart-time', least.stores.length, ms], ms === RESTART_MS && ['plan.restart-assumed']],
    ),
    worst !== null && fact('risk', ['plan.restart-zone', worst.zone, worst.store, worst.stop]),
  ];
}

function assumptions({ imported, changed, change, stores }: Plan): Maybe<Sentence> {
  const silent = idsOf(
    imported.tikv.filter(({ id, state }) => state === 'Disconnected' && !change.remove.includes(id)),
  );
  if (change.restartMs !== null) return [silent.length > 0 && ['plan.disconnected', silent]];
  const unlimited = stores.filter(
    ({ id, gets }) => gets > 0 && imported.storeLimits.get(id)?.isPasted !== true && imported.stores.has(id),
  );
  const hasLimits =
    change.limit !== null ||
    !imported.settings.usesStoreLimits ||
    ([...imported.storeLimits.values()].some(({ isPasted }) => isPasted) && unlimited.length === 0);
  const unsized = sum(imported.regions, ({ mib }) => Number(mib === 0));
  return [
    !hasLimits && ['plan.default-limits'],
    !imported.hasRules && ['plan.default-rule', changed.settings.maxReplicas],
    !knowsIsolation(imported) &&
      imported.zoneLabel !== null && ['plan.default-isolation', imported.zoneLabel],
    unsized > 0 && ['plan.default-size', unsized, usualMib(imported)],
    silent.length > 0 && ['plan.disconnected', silent],
  ];
}
