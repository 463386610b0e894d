import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ZoneId } from '../ids.ts';
import type { Labelled } from './labels.ts';
import { labelOf, meetsConstraints } from './labels.ts';
import type { PlacementRule } from './rules.ts';
import { evenShareOf, leaderZoneRules, limitedToZone } from './rules.ts';

/** A zone that leaders must stay in, or out of. It is enforced by rewriting placement rules, with the same number of replicas. */

export interface LeaderZone {
  readonly zone: ZoneId;
  readonly where: 'in' | 'out';
}

/** Why PD would refuse the rewritten rules: one of them matches no store, or none is left that may lead. */
export type LeaderZoneObstacle = 'no-store' | 'no-voter';

type Rules = readonly PlacementRule[];

export function whereLeadersAre(zones: readonly LeaderZone[], zone: ZoneId): LeaderZone['where'] | 'any' {
  return zones.find((each) => each.zone === zone)?.where ?? 'any';
}

export function zoneWithLeaders(zones: readonly LeaderZone[]): ZoneId | undefined {
  return zones.find(({ where }) => where === 'in')?.zone;
}

/** Returns the zones after a change to one of them. Leaders can be kept out of several zones but in only one, which is listed last. */
export function changedLeaderZones(
  zones: readonly LeaderZone[],
  zone: ZoneId,
  where: LeaderZone['where'] | 'any',
): LeaderZone[] {
  const others = zones.filter((each) => each.zone !== zone);
  if (where === 'any') return others;
  return where === 'out'
    ? [{ zone, where }, ...others]
    : [...others.filter((each) => each.where === 'out'), { zone, where }];
}

/**
 * Rewrites a key range's placement rules for each leader zone in turn. A zone whose rules `stores` cannot satisfy is skipped, and
 * `obstacle` says why the first such zone was.
 */
export function withLeaderZones(
  given: Rules,
  zones: readonly LeaderZone[],
  stores: readonly Labelled[],
): { readonly rules: Rules; readonly obstacle: LeaderZoneObstacle | null } {
  let rules = given;
  let obstacle: LeaderZoneObstacle | null = null;
  for (const { zone, where } of zones) {
    const next = (where === 'in' ? keptIn : keptOut)(rules, zone, stores);
    if (typeof next === 'string') obstacle ??= next;
    else rules = next;
  }
  return { rules, obstacle };
}

/** Rewrites `given` to keep leaders in `zone`, by splitting a leader rule off a rule that has replicas there. */
function keptIn(given: Rules, zone: ZoneId, stores: readonly Labelled[]): Rules | LeaderZoneObstacle {
  const rules = withoutLeaderRule(given);
  const [source] = (['voter', 'follower'] as const).flatMap((role) =>
    rules.filter((rule) => rule.role === role && matchesIn(rule, zone, stores)),
  );
  if (source === undefined) return 'no-store';
  return [...leaderZoneRules(zone, source, stores), ...rules.filter((rule) => rule !== source)];
}

/** Rewrites `given` to keep leaders out of `zone`, by giving its replicas the role `follower`. */
function keptOut(given: Rules, zone: ZoneId, stores: readonly Labelled[]): Rules | LeaderZoneObstacle {
  if (!stores.some((store) => labelOf(store, 'zone') === zone)) return 'no-store';
  const leadsThere = (rule: PlacementRule) => mayLead(rule) && matchesIn(rule, zone, stores);
  const hasLeaderThere = given.some((rule) => rule.role === 'leader' && leadsThere(rule));
  const rules = (hasLeaderThere ? withoutLeaderRule(given) : given).flatMap((rule) =>
    leadsThere(rule) ? splitOffFollowers(rule, zone, stores) : rule,
  );
  return rules.some(mayLead) ? rules : 'no-voter';
}

function splitOffFollowers(rule: PlacementRule, zone: ZoneId, stores: readonly Labelled[]): Rules {
  const followers = { ...rule, id: 'followers', role: 'follower' } as const;
  const voters = limitedToZone(rule, 'notIn', zone);
  if (!stores.some((store) => meetsConstraints(store, voters.constraints))) return [followers];
  const share = evenShareOf(zone, rule, stores, 'last');
  // With more zones than replicas, only some Regions have a replica in this zone. A follower rule without a zone constraint avoids moving
  // replicas, but cannot be used with an isolation level, which PD enforces only within one rule.
  const isAnywhere = share === 0 && rule.count > 1 && (rule.isolationLevel ?? '') === '';
  const count = isAnywhere ? 1 : share;
  return [
    { ...voters, count: rule.count - count },
    { ...(isAnywhere ? followers : limitedToZone(followers, 'in', zone)), count },
  ].filter((each) => each.count > 0);
}

/** Removes the leader rule. Its replica joins the voter rule with the same constraints, or else becomes a voter rule of its own. */
function withoutLeaderRule(rules: Rules): Rules {
  const leader = rules.find(({ role }) => role === 'leader');
  if (leader === undefined) return rules;
  const voters = rules.find(
    ({ role, constraints }) => role === 'voter' && isDeepEqual(constraints, leader.constraints),
  );
  return rules.flatMap((rule): Rules => {
    if (rule === leader) return voters === undefined ? [{ ...rule, role: 'voter' }] : [];
    return [rule === voters ? { ...rule, count: rule.count + 1 } : rule];
  });
}

function mayLead({ role }: PlacementRule): boolean {
  return role === 'leader' || role === 'voter';
}

function matchesIn({ constraints }: PlacementRule, zone: ZoneId, stores: readonly Labelled[]): boolean {
  return stores.some((store) => labelOf(store, 'zone') === zone && meetsConstraints(store, constraints));
}
