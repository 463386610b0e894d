import {
  buildRuleList,
  defaultRule,
  ruleGroupOf,
  isDefaultRule,
  ruleName,
} from '../model/placement/rules.ts';
import type { PlacementRule, RuleGroup } from '../model/placement/rules.ts';
import { maxByPerKey, unique } from './lists.ts';
import { asNonNegativeNumber } from './read/json.ts';
import type { StoreLimit } from './read/placement.ts';
import { isTiflash, type ParsedText, type Store } from './read/parsed-text.ts';
import type { ImportedSettings } from './settings.ts';
import { LIFTED_STORE_LIMIT } from './store-limit.ts';
import { parseDurationMs, MINUTE } from './time.ts';

/** The settings of DR Auto-Sync, in which writes are acknowledged only when both sites have them (pd: pkg/replication/replication_mode.go). */
export interface DrAutoSync {
  /** The store label that names a site. Like `primary` and `dr`, it is '' if the texts show only that the mode is on. */
  readonly labelKey: string;
  readonly primary: string;
  readonly dr: string;
  /** How long writes wait for a lost site before PD lets them go on without it. */
  readonly waitStoreMs: number;
  /** The replication state: `sync`, `async_wait`, `async` or `sync_recover`; '' if it was not pasted. */
  readonly state: string;
}

/** PD's default store limit for TiKV, in replicas per minute (pd: pkg/schedule/config/config.go). */
const TIKV_LIMIT = 15;
const TIFLASH_LIMIT = 30;
/** Matches the rule groups that TiDB creates, whose order a list of rules leaves out (tidb: pkg/ddl/placement/common.go). */
const TIDB_GROUP = /^TiDB_(?:DDL_|GLOBAL|META)/;
const GROUP_INDEX = new Map([
  ['TiDB_GLOBAL', 20],
  ['TiDB_META', 21],
  ['tiflash', 120],
]);
const TABLE_INDEX = 40;

const lastOfEach = <T>(items: readonly T[], keyOf: (item: T) => string): T[] =>
  maxByPerKey(items, keyOf, () => 0);

/** Returns the placement rules that PD applies. Rules carry no time, so a later list of all rules replaces those pasted before it. */
export function placementRulesInForce(readings: readonly ParsedText[], settings: ImportedSettings) {
  const from = readings.findLastIndex(({ whole }) => whole.has('rules'));
  const pastedRules = lastOfEach(
    settings.usesRules ? readings.slice(Math.max(0, from)).flatMap(({ placement }) => placement.rules) : [],
    ruleName,
  );
  const pastedGroups = lastOfEach(
    readings.flatMap(({ placement }) => placement.groups),
    ({ id }) => id,
  );
  const otherGroupIds = unique(pastedRules.map(ruleGroupOf)).filter(
    (group) => !pastedGroups.some(({ id }) => id === group),
  );
  const ruleGroups = [...pastedGroups, ...otherGroupIds.map((id) => usualGroup(id, pastedRules))];
  // PD refuses rules that leave a range without a voter, so a list that does so must be incomplete.
  const hasRules =
    from >= 0 &&
    buildRuleList(pastedRules, ruleGroups).every(({ rules }) =>
      rules.some(({ role }) => role === 'voter' || role === 'leader'),
    );
  const { maxReplicas, locationLabels, isolationLevel } = settings;
  const fallbackRule = defaultRule(maxReplicas, {
    locationLabels: locationLabels.filter(Boolean),
    isolationLevel,
  });
  const rules = hasRules || pastedRules.some(isDefaultRule) ? pastedRules : [fallbackRule, ...pastedRules];
  return {
    /**
     * The placement rules. PD's default rule is added, unless that rule or all rules were pasted. Keys are hexadecimal, like those of
     * Regions.
     */
    rules,
    ruleGroups,
    /** The placement rules in force, by key range. */
    ruleList: buildRuleList(rules, ruleGroups),
    /** True if all placement rules were pasted. */
    hasRules,
    /** The rule groups for which the texts do not say whether they override other groups. */
    unknownGroups: readings.some(({ whole }) => whole.has('rule-groups'))
      ? []
      : otherGroupIds.filter((id) => id !== 'pd' && id !== 'tiflash' && !TIDB_GROUP.test(id)),
    policies: lastOfEach(
      readings.flatMap(({ placement }) => placement.policies),
      ({ target }) => target,
    ),
  };
}

/** Infers a rule group that was not pasted. The group of a TiDB partition takes the index of its rules, which is higher than a table's. */
function usualGroup(id: string, rules: readonly PlacementRule[]): RuleGroup {
  const isOverride = TIDB_GROUP.test(id);
  const groupIndex = rules.find((rule) => ruleGroupOf(rule) === id)?.index ?? 0;
  return {
    id,
    index: GROUP_INDEX.get(id) ?? (isOverride ? Math.max(TABLE_INDEX, groupIndex) : 0),
    override: isOverride,
  };
}

/** Returns each store's limits. A store without a pasted limit gets PD's default, with `remove-peer` lifted if the store is Offline. */
export function storeLimitsOf(
  readings: readonly ParsedText[],
  stores: readonly Store[],
  config: ReadonlyMap<string, string>,
): ReadonlyMap<number, StoreLimit & { readonly isPasted: boolean }> {
  const pastedLimits = new Map(readings.flatMap(({ placement }) => [...placement.limits]));
  // Up to v4.0.1, one setting gives the limit of all stores.
  const rate = asNonNegativeNumber(config.get('store-balance-rate')) || null;
  return new Map(
    stores.map((store) => {
      const defaultLimit = rate ?? (isTiflash(store) ? TIFLASH_LIMIT : TIKV_LIMIT);
      const {
        addPeer = defaultLimit,
        removePeer = store.state === 'Offline' ? LIFTED_STORE_LIMIT : defaultLimit,
      } = pastedLimits.get(store.id) ?? {};
      const isPasted = pastedLimits.has(store.id) || rate !== null;
      return [
        store.id,
        { addPeer: addPeer || LIFTED_STORE_LIMIT, removePeer: removePeer || LIFTED_STORE_LIMIT, isPasted },
      ];
    }),
  );
}

/**
 * Returns the settings of DR Auto-Sync. Null if no replication mode was pasted, and in the default mode, in which a majority of voters is
 * enough.
 */
export function replicationModeOf(readings: readonly ParsedText[]): DrAutoSync | null {
  const mode = new Map(readings.flatMap(({ placement }) => [...placement.mode]));
  if (mode.get('mode') !== 'dr-auto-sync') return null;
  return {
    labelKey: (mode.get('label-key') ?? '').toLowerCase(),
    primary: mode.get('primary') ?? '',
    dr: mode.get('dr') ?? '',
    waitStoreMs: parseDurationMs(mode.get('wait-store-timeout')) ?? MINUTE,
    state: mode.get('state') ?? '',
  };
}
