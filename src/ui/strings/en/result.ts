import type { RegionId, StoreId } from '../../../model/ids.ts';
import { listed, spellCount } from '../../../model/words/amounts.ts';
import { briefDuration, formatCount as grouped, sentenceCase, secondsWithTenths } from '../format.ts';

const plural = (count: number | string, word: string) =>
  `${count} ${word}${String(count) === '1' ? '' : 's'}`;

const bothOrAll = (count: number) => (count === 2 ? 'both' : `all ${count}`);

type Range = readonly [least: number, most: number];

const formatRange = ([least, most]: Range, word: string) =>
  least === most ? plural(most, word) : `${least} to ${most} ${word}s`;

const merges = (count: number) => `${spellCount(count)} ${count === 1 ? 'merge was' : 'merges were'}`;

/** The most leaders that a story's result names. If there are more, it gives only their number. */
export const NAMED_LEADERS_MAX = 4;

interface Win {
  readonly store: StoreId;
  readonly term: number;
}

/** The final spread of replicas and leaders, counted over the running stores that have replicas. */
interface Placement {
  readonly regions: number;
  readonly regionsAtFirst: number;
  readonly stores: number;
  readonly zones: number;
  readonly replicas: Range;
  readonly leaders: Range;
}

/** English clauses from which a story's final sentence is built. */
export const result = {
  title: 'Result',
  next: (title: string) => `Next: ${title}`,
  nextShort: 'Next',
  sentence: (figures: string, verdict: string) => `${sentenceCase(figures)}; ${verdict}.`,
  alone: (clause: string) => `${sentenceCase(clause)}.`,
  and: (first: string, second: string) => `${first}, and ${second}`,
  held: (checks: number, guard: string | null) =>
    `all ${checks} applicable checks passed${guard === null ? '' : `, including “${guard}”`}`,
  degraded: (guard: string | null) =>
    `no invariant was violated${guard === null ? '' : ` (“${guard}” passed)`}, but the run is degraded`,
  withCaveat: 'no invariant was violated, but see the warning above',
  violated: (checks: number) => `${plural(checks, 'check')} failed`,
  stamped: (key: string, ts: string) => `the only acknowledged write to ${key} has timestamp ${ts}`,
  counter: (holding: number, keys: number, copied: number | null) =>
    `${holding} of ${keys} keys have the value v + 1${copied === null ? '' : `, and ${copied} have the same value in the downstream cluster`}`,
  clocks: (key: string, former: string, last: string) =>
    `the last two writes to ${key} got timestamps ${former} and then ${last}`,
  sink: (targets: number, rows: string, twice: string) =>
    `${targets === 1 ? 'the downstream' : `the ${targets} downstream systems`} received ${rows} rows, ${twice === '0' ? 'none' : twice} of them duplicates`,
  schemaChanges: (arrived: number, all: number) =>
    all === 1
      ? `the schema change ${arrived === 1 ? 'reached' : 'did not reach'} the downstream`
      : `${arrived === all ? bothOrAll(all) : `${arrived} of ${all}`} schema changes reached the downstream`,
  tableRows: (there: string, upstream: string) =>
    `its tables have ${there} rows, compared with ${upstream} upstream`,
  backwards: (times: string) =>
    `the consumer read an older version after a newer one ${plural(times, 'time')}`,
  sum: (sum: string, expected: string | null) =>
    `the accounts add up to ${sum}${expected === null || expected === sum ? '' : ` instead of ${expected}`}`,
  lost: (lost: number, torn: number) =>
    `${lost === 0 ? 'no transaction' : plural(lost, 'transaction')} ${lost > 1 ? 'are' : 'is'} lost${torn === 0 ? '' : `, ${torn} partly replicated`}`,
  placement: ({ regions, regionsAtFirst, stores, zones, replicas, leaders }: Placement) =>
    `The run ends with ${plural(regions, 'Region')}${regions === regionsAtFirst ? '' : ` (initially ${regionsAtFirst})`} on ${plural(stores, 'store')} in ${plural(zones, 'zone')}${regions > 2 ? `; each store has ${formatRange(replicas, 'replica')} and ${formatRange(leaders, 'leader')}` : ''}.`,
  lagPeak: (worstUs: number, recoveredInUs: number | null) =>
    `Lag peaked at ${secondsWithTenths(worstUs)}${recoveredInUs === null ? '' : `, and was back to normal after ${secondsWithTenths(recoveredInUs)}`}.`,
  log: (stores: number, entry: number) =>
    `${stores === 1 ? 'the only running replica knows' : `${bothOrAll(stores)} running replicas know`} that the log is committed up to entry ${entry}`,
  lagWithoutPeak: (worstUs: number, usualUs: number) =>
    `Lag never exceeded ${secondsWithTenths(worstUs)}${secondsWithTenths(usualUs) === secondsWithTenths(worstUs) ? '' : `, with a median of ${secondsWithTenths(usualUs)}`}.`,
  read: (key: string, value: string | null, isNewest: boolean) =>
    `The last read of key ${key} returned ${value === null ? 'nothing' : `“${value}”`}${isNewest ? ', the latest acknowledged value' : ''}.`,
  merges: (committed: number, rolledBack: number) =>
    sentenceCase(
      committed === 0
        ? `${merges(rolledBack)} rolled back, and none committed.`
        : `${merges(committed)} committed, and ${rolledBack === 0 ? 'none' : spellCount(rolledBack)} rolled back.`,
    ),
  leaders: (region: RegionId, wins: readonly Win[], failed: number) => {
    const leadersText = wins.map(({ store, term }) => `store ${store} in term ${term}`).join(', then ');
    const only = `Region ${region} had only one leader, ${leadersText}`;
    const manyLeadersText = `Region ${region} ${wins.length > NAMED_LEADERS_MAX ? `elected a leader ${wins.length} times` : `elected ${leadersText}`}`;
    const failedElectionsText = `; ${spellCount(failed)} ${failed === 1 ? 'election' : 'elections'} had no winner`;
    return `${wins.length === 1 ? only : manyLeadersText}${failed === 0 ? '' : failedElectionsText}.`;
  },
  lock: (taken: number, shared: number) =>
    `The lock was taken ${plural(grouped(taken), 'time')}, ${shared === 0 ? 'never' : plural(grouped(shared), 'time')} while another thread held it.`,
  batch: (key: string, values: readonly string[], read: string | null) =>
    `One batch wrote ${values.map((value) => `“${value}”`).join(', then ')} to key ${key}, and a read returned ${read === null ? 'nothing' : `“${read}”`}.`,
  readers: (readers: readonly { readonly id: string; readonly medianUs: number }[]) =>
    `The median read took ${listed(readers.map(({ id, medianUs }) => `${briefDuration(medianUs)} for “${id}”`))}.`,
  alerts: (fired: readonly { readonly alert: string; readonly at: number }[], rules: number) =>
    fired.length === 0
      ? `None of the ${rules} alert rules fired.`
      : `${sentenceCase(spellCount(fired.length))} of the ${rules} alert rules fired: ${listed(fired.map(({ alert, at }) => `${alert} at ${secondsWithTenths(at)}`))}.`,
  joins: (joins: readonly { readonly policy: string; readonly epochs: readonly number[] }[]) =>
    `The join read ${listed(joins.map(({ policy, epochs }) => `${epochs.length === 1 ? 'epoch' : 'a mix of epochs'} ${epochs.join(' and ')} under “${policy}”`))}.`,
  pdLeaders: (members: readonly string[]) =>
    members.length > NAMED_LEADERS_MAX
      ? `PD elected a leader ${members.length} times.`
      : `The PD leader was ${members.join(', then ')}.`,
} as const;
