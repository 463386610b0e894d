import type { SETTINGS } from './settings/index.ts';
import type { PD_SCHEDULERS } from './settings/pd.ts';
import type { ValuesOf } from './settings/setting.ts';

/** Settings of the simulated systems, as plain data: what `settings/` declares. */
export type SystemConfig = { readonly [S in keyof typeof SETTINGS]: ValuesOf<(typeof SETTINGS)[S]> };

export type StoreConfig = SystemConfig['store'];
export type CausalTsConfig = SystemConfig['causalTs'];
export type PdConfig = SystemConfig['pd'];
export type CdcConfig = SystemConfig['cdc'];
export type TicdcConfig = SystemConfig['ticdc'];
export type ClientConfig = SystemConfig['client'];
export type TxnConfig = SystemConfig['txn'];
export type NetConfig = SystemConfig['net'];
export type DiskConfig = SystemConfig['disk'];

/** What RawKV costs a changefeed, and tables do not need. */
export interface RawDelays {
  /** Stores cache timestamps from their start, as under API V2. Otherwise they ask PD for each. */
  readonly cachesTimestamps: boolean;
  /** The spans whose resolved ts is lowered by the safe interval; `raw` are those that reach into the raw keys. */
  readonly safeIntervalFor: 'all' | 'raw' | 'none';
}

export type PdSchedulerName = (typeof PD_SCHEDULERS)[number];

/** The protocol rules that differ from their default. All are listed under docs/reference/rules.md. */
export interface RuleSet {
  /** The ids of rules that do not hold in this run. */
  readonly off: readonly string[];
  /** The ids of rules that the real systems lack, and that hold in this run. Absent: none. */
  readonly on?: readonly string[];
}

/** Decides, each time that a server consults one rule, whether it holds. `engine/fork` switches a rule on in mid-run with it. */
export interface RuleSwitch {
  readonly rule: string;
  consult(): boolean;
}

/** A document never has a switch. */
export interface RunRules extends RuleSet {
  readonly switch?: RuleSwitch;
}

/** A rule of the real systems: it holds unless it is switched off. */
export function ruleOn(rules: RunRules, id: string): boolean {
  return rules.switch?.rule === id ? rules.switch.consult() : !rules.off.includes(id);
}

/** A rule that the real systems lack: it holds only where it is switched on. */
export function extraRuleOn(rules: RunRules, id: string): boolean {
  return rules.switch?.rule === id ? rules.switch.consult() : (rules.on ?? []).includes(id);
}

/** Whether anything that leaders do depends on where replicas are. */
export function needsZones({ replication }: SystemConfig): boolean {
  return replication.mode !== 'leader' || replication.groupCommit;
}
