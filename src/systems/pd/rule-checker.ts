import type { RegionId, StoreId } from '../../model/ids.ts';
import { storesToAdd, storesToImprove, storesToReplace } from '../../model/placement/choose.ts';
import type { RegionFit, RuleFit } from '../../model/placement/fit.ts';
import { isRuleSatisfied, mayReplaceReplica } from '../../model/placement/fit.ts';
import { isSpecialUseStore, keepsIsolationLevel } from '../../model/placement/labels.ts';
import { ruleBoundsIn, ruleName } from '../../model/placement/rules.ts';
import { isInJointConsensus, peerOnStore } from '../../model/region.ts';
import type { Advice, ClusterInfo, Member, Proposal } from './cluster-info.ts';
import { canLead, isHealthy, isProposal, sizeOf, takesReplicas } from './cluster-info.ts';
import type { Order } from './msg.ts';
import type { RegionRow } from './operators.ts';
import type { StoreFacts } from './store-stats.ts';

/**
 * The assignments of replicas to placement rules (fits) in which the checker found nothing wrong. That verdict depends on the same inputs
 * as the fit, so it holds while the fit is cached.
 */
const SATISFIED_FITS = new WeakSet<RegionFit<Member>>();

/** The inputs shared by all checks of one Region. */
interface Check {
  readonly row: RegionRow;
  readonly info: ClusterInfo;
  readonly fit: RegionFit<Member>;
  /** The stores that could receive a replica, including those that are at their store limit or disconnected for now. */
  readonly stores: readonly StoreFacts[];
}

/**
 * Proposes an operator that brings a Region closer to its placement rules, or returns why there is none. The checks run in order, and the
 * first proposal wins. They remove surplus replicas, add missing ones, replace down or Offline ones, correct roles, and improve isolation
 * (pd: pkg/schedule/checker/rule_checker.go; before placement rules, replica_checker.go did the same).
 */
export function checkRules(row: RegionRow, info: ClusterInfo): Advice {
  const { region, leaderStore } = row;
  if (leaderStore === 0) return ['rest.no-leader', region.id];
  if (isInJointConsensus(region)) return ['rest.joint-state', region.id];
  const splitKeys = ruleBoundsIn(info.placementRules, region);
  if (splitKeys.length > 0)
    return propose(row, { type: 'split', splitKeys }, ['operator.split-by-rule', region.id]);
  const fit = info.fit(row);
  if (SATISFIED_FITS.has(fit)) return ['rest.nothing-wrong'];
  const otherStores = info.stores.filter(
    (each) =>
      each.state !== 'down' &&
      !each.leaving &&
      !isSpecialUseStore(each) &&
      peerOnStore(region, each.store) === null,
  );
  const lowSpaceStores = otherStores.filter(({ store }) => info.isLowOnSpace(store));
  const stores = otherStores.filter((each) => !lowSpaceStores.includes(each));
  const advice = checkFit({ row, info, fit, stores });
  // Do not cache the verdict while a store is low on space: it may have room later, and then offer a replica better isolation.
  if (advice === null && lowSpaceStores.length === 0) SATISFIED_FITS.add(fit);
  if (advice === null || !lacksStore(advice)) return advice ?? ['rest.nothing-wrong'];
  const neededStore = lowSpaceStores.find(
    (each) => !lacksStore(checkFit({ row, info, fit, stores: [...stores, each] })),
  );
  return neededStore === undefined ? advice : ['rest.low-space', region.id, neededStore.store];
}

function lacksStore(advice: Advice | null): boolean {
  return advice !== null && !isProposal(advice) && advice[0] === 'rest.no-store';
}

/** Runs the checks on a Region's fit. Returns null if nothing is wrong. */
function checkFit(check: Check): Advice | null {
  const orphans = checkOrphans(check);
  // PD checks the store limit only after the checker has chosen an operator. So a surplus replica whose removal waits for the limit holds
  // up all other repairs of the Region.
  if (orphans !== null && (isProposal(orphans) || orphans[0] === 'rest.store-limit')) return orphans;
  // A rule that cannot be satisfied does not block the other rules.
  let reason: Advice | null = null;
  for (const ruleFit of check.fit.fits) {
    const advice =
      checkLearners(check, ruleFit) ??
      checkLost(check, ruleFit) ??
      checkCount(check, ruleFit) ??
      checkRoles(check, ruleFit) ??
      checkIsolation(check, ruleFit) ??
      awaitedDownReport(check, ruleFit);
    if (advice !== null && isProposal(advice)) return advice;
    reason ??= advice;
  }
  return reason ?? orphans;
}

function propose(row: RegionRow, step: Proposal['step'], says: Proposal['says']): Proposal {
  return { kind: 'replica', region: row.region.id, step, says };
}

/**
 * Calls `act` with the available store in `best` that has the lowest region score. If `best` is empty, or each store is at its store limit
 * or disconnected, returns why PD waits.
 */
function onBest({ row, info }: Check, best: readonly StoreFacts[], act: (to: StoreFacts) => Advice): Advice {
  const [first] = best;
  if (first === undefined) return ['rest.no-store', row.region.id];
  const availableStores = best.filter((each) => takesReplicas(each) && info.mayChange('add', each.store));
  const [to] = availableStores.sort((a, b) => info.score(a.store) - info.score(b.store));
  if (to !== undefined) return act(to);
  return [first.state === 'up' ? 'rest.store-limit' : 'rest.store-silent', row.region.id, first.store];
}

/**
 * Proposes a step that removes a replica from `from`, if the store limit allows. The limit applies even to a store that is down (pd:
 * pkg/schedule/operator/operator_controller.go).
 */
function removing({ row, info }: Check, from: StoreId, step: Order, statement: Proposal['says']): Advice {
  return info.mayChange('remove', from, sizeOf(row))
    ? propose(row, step, statement)
    : ['rest.store-limit', row.region.id, from];
}

function remove(check: Check, member: Member): Advice {
  const { store } = member;
  return removing(check, store, { type: 'remove-peer', store }, removalOf(member, check.row.region.id));
}

function removalOf({ store, role, state, leaving }: Member, region: RegionId): Proposal['says'] {
  if (role === 'learner') return ['operator.remove-orphaned-learner', region, store];
  if (state === 'down') return ['operator.remove-down-replica', region, store];
  return leaving
    ? ['operator.remove-offline-replica', region, store]
    : ['operator.remove-extra-replica', region, store];
}

function promote(row: RegionRow, { store, peer, pending }: Member): Advice {
  if (pending) return ['rest.learner-behind', row.region.id, store];
  const step = { type: 'change-peer', change: 'promote', store, peer } as const;
  return propose(row, step, ['operator.promote-learner', row.region.id, store]);
}

/** Handles replicas that no placement rule needs. One is kept as a spare while a needed replica is missing, disconnected or lagging. */
function checkOrphans(check: Check): Advice | null {
  const { row, fit } = check;
  const { fits, orphans } = fit;
  const last = orphans.at(-1);
  if (last === undefined) return null;
  const isHealthyMember = ({ state, pending }: Member): boolean => state === 'up' && !pending;
  if (fits.every((own) => isRuleSatisfied(own) && own.replicas.every(isHealthyMember)))
    return remove(check, last);
  // An operator that was cancelled halfway may have left a learner that can replace the unreachable replica.
  const silentReplica = fits
    .flatMap(({ replicas }) => replicas)
    .find(({ state, role }) => state !== 'up' && role !== 'learner');
  const spareLearner = orphans.find(
    (each) =>
      silentReplica !== undefined &&
      each.role === 'learner' &&
      takesReplicas(each) &&
      mayReplaceReplica(fit, silentReplica, each),
  );
  if (spareLearner !== undefined && !spareLearner.pending) return promote(row, spareLearner);
  // One spare is enough (tikv/pd#4045). A learner on an Offline or down store is useless as a spare.
  const unusableLearner = orphans.find(
    ({ role, leaving, state }) => role === 'learner' && (leaving || state === 'down'),
  );
  if (unusableLearner !== undefined) return remove(check, unusableLearner);
  return orphans.length > 1 ? remove(check, last) : ['rest.spare-replica', row.region.id, last.store];
}

/** Promotes or removes a learner that should be a voter, as left by a cancelled operator or an unsafe recovery. */
function checkLearners(check: Check, { wrongRole }: RuleFit<Member>): Advice | null {
  const learner = wrongRole.find(({ role }) => role === 'learner');
  if (learner === undefined) return null;
  return takesReplicas(learner) ? promote(check.row, learner) : remove(check, learner);
}

/** Returns why a replica on a Down store is not replaced yet; null if there is no such replica. */
function awaitedDownReport({ row }: Check, { replicas }: RuleFit<Member>): Advice | null {
  const replica = replicas.find(({ state }) => state === 'down');
  return replica === undefined ? null : ['rest.peer-not-down', row.region.id, replica.store];
}

/** Replaces a replica whose store is Offline, or whose store is Down and whose leader reports it down. */
function checkLost(check: Check, own: RuleFit<Member>): Advice | null {
  const { row, stores } = check;
  const down = own.replicas.find(({ state, isReportedDown }) => state === 'down' && isReportedDown);
  // PD tries to replace only the first down or Offline replica, and sorts those on live stores first (pd: pkg/schedule/placement/fit.go).
  const replicaToReplace =
    own.replicas.find(({ leaving, state }) => leaving && state === 'up') ??
    down ??
    own.replicas.find(({ leaving }) => leaving);
  if (replicaToReplace === undefined) return null;
  const from = replicaToReplace.store;
  const says = (to: StoreId): Proposal['says'] =>
    replicaToReplace === down
      ? ['operator.replace-down-replica', row.region.id, from, to]
      : ['operator.replace-offline-replica', row.region.id, from, to];
  return onBest(check, storesToReplace(own, replicaToReplace, stores), ({ store: to }) =>
    removing(check, from, { type: 'move-peer', from, to }, says(to)),
  );
}

function checkCount(check: Check, own: RuleFit<Member>): Advice | null {
  const { row, stores } = check;
  const { rule, replicas } = own;
  if (replicas.length >= rule.count) return null;
  const bestStores = storesToAdd(rule, replicas, stores);
  const role = rule.role === 'learner' ? ({ learner: true } as const) : {};
  return (
    (bestStores.length === 0 ? makeRoom(check, own) : null) ??
    onBest(check, bestStores, ({ store }) =>
      propose(row, { type: 'add-peer', store, ...role }, [
        'operator.add-missing-replica',
        row.region.id,
        store,
      ]),
    )
  );
}

/** Moves another rule's replica away when it occupies the only stores that this rule allows (tikv/pd#7185). */
function makeRoom(check: Check, { rule, replicas }: RuleFit<Member>): Advice | null {
  const { row, fit, stores } = check;
  for (const otherRuleFit of fit.fits.filter(isRuleSatisfied))
    for (const inTheWay of storesToAdd(rule, replicas, otherRuleFit.replicas.filter(takesReplicas))) {
      const bestStores = storesToReplace(otherRuleFit, inTheWay, stores);
      const from = inTheWay.store;
      if (bestStores.length > 0)
        return onBest(check, bestStores, ({ store: to }) =>
          removing(check, from, { type: 'move-peer', from, to }, [
            'operator.make-room',
            row.region.id,
            from,
            to,
            ruleName(rule),
          ]),
        );
    }
  return null;
}

function checkRoles({ row, info }: Check, { rule, wrongRole }: RuleFit<Member>): Advice | null {
  const { region, leaderStore } = row;
  const proposeTransfer = (toStore: StoreId): Advice =>
    propose(row, { type: 'transfer-leader', toStore }, [
      'operator.leader-by-rule',
      region.id,
      leaderStore,
      toStore,
    ]);
  const wrong = wrongRole.find(({ role }) => role !== 'leader') ?? wrongRole[0];
  if (wrong === undefined) return null;
  const { store, peer } = wrong;
  if (rule.role === 'leader')
    return canLead(info, row, store) ? proposeTransfer(store) : ['rest.cannot-lead', region.id, store];
  if (wrong.role === 'leader') {
    const candidate = region.peers.find(({ storeId }) => canLead(info, row, storeId));
    return candidate === undefined ? ['rest.no-heir', region.id] : proposeTransfer(candidate.storeId);
  }
  const step = { type: 'enter-joint', promote: [], demote: [{ peer, store }] } as const;
  return propose(row, step, ['operator.demote-voter', region.id, store]);
}

/** Moves a replica to a store where it is better isolated from the others. */
function checkIsolation(check: Check, own: RuleFit<Member>): Advice | null {
  const { row, info, fit, stores } = check;
  const { id } = row.region;
  let reason: Advice | null = null;
  // Try the leader last, because moving it costs a leader transfer.
  for (const from of own.replicas.toSorted(
    (a, b) => Number(a.role === 'leader') - Number(b.role === 'leader') || a.peer - b.peer,
  )) {
    const bestStores = storesToImprove(fit, own, from, stores);
    if (bestStores.length === 0) continue;
    if (!isHealthy(info, row)) return ['rest.unhealthy', id];
    const advice: Advice = !info.mayChange('remove', from.store)
      ? ['rest.store-limit', id, from.store]
      : onBest(check, bestStores, (to) => {
          const statement = [
            'operator.isolate-replica',
            id,
            from.store,
            from.zone,
            to.store,
            to.zone,
          ] as const;
          return propose(row, { type: 'move-peer', from: from.store, to: to.store }, statement);
        });
    if (isProposal(advice)) return advice;
    reason ??= advice;
  }
  const { locationLabels, isolationLevel } = own.rule;
  const meetsIsolationLevel = own.replicas.every((each, i) =>
    keepsIsolationLevel(each, own.replicas.slice(0, i), locationLabels, isolationLevel),
  );
  return reason ?? (meetsIsolationLevel ? null : ['rest.no-store', id]);
}
