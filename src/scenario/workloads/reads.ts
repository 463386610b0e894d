import * as v from 'valibot';
import type { ZoneId } from '../../model/ids.ts';
import type { Labels } from '../../model/placement/labels.ts';
import { REPLICA_READS } from '../../model/reads.ts';
import type { ReadPolicy } from '../../model/reads.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc } from '../document/document.ts';
import {
  booleanSchema,
  nameSchema,
  enumSchema,
  withDefault,
  strictObjectSchema,
  durationSchema,
  integerSchema,
} from '../document/schema-parts.ts';
import { labelsSchema } from '../document/schema-placement.ts';
import { ACCOUNTS_MAX } from './bank.ts';
import { endTimeProblem, threadCountSchema } from './parts.ts';
import type { WorkloadProblem } from './parts.ts';
import { accountRangeOfReader, firstBankWorkload } from './traits.ts';

/** This workload reads the accounts of the first `bank` workload from its own client process (docs/protocols/reads.md). */
export interface ReadsWorkload extends ReadPolicy {
  /** The kind of workload. */
  readonly kind: 'reads';
  /** The workload's name. */
  readonly id: string;
  /** The zone in which the reader runs. Default: that of the other clients. */
  readonly az?: ZoneId;
  /** The labels of the stores that `closest-replicas` counts as close. Default: the stores of the reader's zone. */
  readonly labels?: Labels;
  /** Accounts that are read at one timestamp; 0: all. */
  readonly keys: number;
  /** The number of the first account that the reader reads. Default: the bank's first. */
  readonly firstAccount?: number;
  /** How many accounts the reader chooses from. Default: all up to the bank's last. */
  readonly accounts?: number;
  /** The number of concurrent threads, each running one read at a time. */
  readonly threads: number;
  /** When the workload starts. */
  readonly startAtUs: number;
  /** No read starts after this time; 0: no end. */
  readonly endAtUs: number;
  /** Mean pause of a thread after each read. */
  readonly thinkUs: number;
}

export const DEFAULT_READS = {
  replicaRead: 'leader',
  stalenessUs: 0,
  bounded: false,
  keys: 1,
  threads: 1,
  startAtUs: 0,
  endAtUs: 0,
  thinkUs: 50 * US_PER_MS,
} as const;

export const readsSchema = strictObjectSchema({
  kind: v.literal('reads'),
  id: nameSchema,
  az: v.exactOptional(nameSchema),
  replicaRead: withDefault(enumSchema(REPLICA_READS), DEFAULT_READS.replicaRead),
  labels: v.exactOptional(labelsSchema),
  stalenessUs: withDefault(durationSchema(), DEFAULT_READS.stalenessUs),
  bounded: withDefault(booleanSchema, DEFAULT_READS.bounded),
  keys: withDefault(integerSchema(0, ACCOUNTS_MAX), DEFAULT_READS.keys),
  firstAccount: v.exactOptional(integerSchema(0, 2 * ACCOUNTS_MAX)),
  accounts: v.exactOptional(integerSchema(1, ACCOUNTS_MAX)),
  threads: withDefault(threadCountSchema, DEFAULT_READS.threads),
  startAtUs: withDefault(durationSchema(), DEFAULT_READS.startAtUs),
  endAtUs: withDefault(durationSchema(), DEFAULT_READS.endAtUs),
  thinkUs: withDefault(durationSchema(), DEFAULT_READS.thinkUs),
});

export function readsProblem(spec: ReadsWorkload, scenario: ScenarioDoc): WorkloadProblem | null {
  const bank = firstBankWorkload(scenario);
  if (bank === undefined) return { field: 'kind', expected: 'a bank workload to read from', got: spec.kind };
  const zones = scenario.cluster.azs.map(({ id }) => id);
  if (spec.az !== undefined && !zones.includes(spec.az))
    return { field: 'az', expected: `one of ${zones.join(', ')}`, got: spec.az };
  const { firstAccount: first = 0 } = bank;
  const { firstAccount, accounts } = accountRangeOfReader(spec, bank);
  const accountsLeft = first + bank.accounts - firstAccount;
  if (firstAccount < first || accountsLeft < 1)
    return { field: 'firstAccount', expected: `${first} to ${first + bank.accounts - 1}`, got: firstAccount };
  if (accounts > accountsLeft)
    return { field: 'accounts', expected: `at most ${accountsLeft}`, got: accounts };
  if (spec.keys > accounts) return { field: 'keys', expected: `at most ${accounts}`, got: spec.keys };
  if (spec.bounded && spec.stalenessUs === 0)
    return { field: 'stalenessUs', expected: 'a bound above 0 with bounded', got: 0 };
  return endTimeProblem(spec);
}
