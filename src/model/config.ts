import type { SETTINGS } from './settings/index.ts';
import type { PD_SCHEDULERS } from './settings/pd.ts';
import type { SettingValuesOf } from './settings/setting.ts';

/** Settings of the simulated systems, as plain data: what `settings/` declares. */
export type SystemConfig = { readonly [S in keyof typeof SETTINGS]: SettingValuesOf<(typeof SETTINGS)[S]> };

export type StoreConfig = SystemConfig['store'];
export type CausalTsConfig = SystemConfig['causalTs'];
export type PdConfig = SystemConfig['pd'];
export type CdcConfig = SystemConfig['cdc'];
export type TicdcConfig = SystemConfig['ticdc'];
export type ClientConfig = SystemConfig['client'];
export type TxnConfig = SystemConfig['txn'];
export type DatabaseConfig = SystemConfig['database'];
export type NetConfig = SystemConfig['net'];
export type DiskConfig = SystemConfig['disk'];

/** The mechanisms that delay a changefeed of RawKV, and that a changefeed of tables does not need. */
export interface RawKvCdcDelaySources {
  /** Stores cache timestamps from their start, as under API V2. Otherwise they ask PD for each. */
  readonly cachesTimestamps: boolean;
  /** The spans whose resolved ts is lowered by the safe interval; `raw` are those that reach into the raw keys. */
  readonly safeIntervalFor: 'all' | 'raw' | 'none';
}

export type PdSchedulerName = (typeof PD_SCHEDULERS)[number];

/** These fields list the safety rules that differ from their defaults. All are listed under docs/reference/rules.md. */
export interface RuleSet {
  /** The IDs of the safety rules that are disabled in this run. */
  readonly off: readonly string[];
  /** The IDs of safety rules that the real systems lack but that are enabled in this run. Absent: none. */
  readonly on?: readonly string[];
}

/** Decides, each time that a server consults one rule, whether the rule holds. `engine/fork` uses it to switch a rule on in mid-run. */
export interface MidRunRuleSwitch {
  readonly rule: string;
  consult(): boolean;
}

/** The protocol rules of a running simulation: the scenario's, and optionally a `switch` that turns one rule on in mid-run. */
export interface RunRules extends RuleSet {
  readonly switch?: MidRunRuleSwitch;
}

/** True if the protocol rule `id`, which the real systems have, is in force. It is unless the run switches it off. */
export function ruleOn(rules: RunRules, id: string): boolean {
  return rules.switch?.rule === id ? rules.switch.consult() : !rules.off.includes(id);
}

/** True if the protocol rule `id`, which the real systems lack, is in force. It is only if the run switches it on. */
export function extraRuleOn(rules: RunRules, id: string): boolean {
  return rules.switch?.rule === id ? rules.switch.consult() : (rules.on ?? []).includes(id);
}

/** True if Raft leaders need to know the zones of replicas: for follower replication or group commit. */
export function leadersNeedReplicaZones({ replication }: SystemConfig): boolean {
  return replication.mode !== 'leader' || replication.groupCommit;
}
