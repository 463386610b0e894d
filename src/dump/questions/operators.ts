import type { ImportedCluster } from '../cluster.ts';
import { sortedUnique, maxByPerKey, groupBy, maxBy, unique } from '../lists.ts';
import type { PdOperator } from '../read/parsed-text.ts';
import { adjustFactForLogAge } from './log-age.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';

const FACT_STATE_BY_END = {
  timeout: 'broken',
  'given-up': 'note',
  running: 'note',
  finished: 'fine',
} as const;

/** Returns facts on PD's operators, grouped by what they do and the step that they have reached. */
export function pdOperatorFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const allOperators = withMergesPaired(lastAttempts(imported.operators));
  const isMerging = (each: PdOperator): boolean =>
    isMerge(each) && (each.end === 'running' || mayHaveMerged(each));
  const finishTimes = new Map(
    allOperators
      .filter(({ end }) => end === 'finished')
      .map(({ name, region, atMs }) => [`${name} ${region}`, atMs]),
  );
  const isRedone = ({ name, region, atMs }: PdOperator): boolean =>
    (finishTimes.get(`${name} ${region}`) ?? 0) > (atMs ?? Infinity);
  const groups = groupBy(
    allOperators.filter((each) => !isMerging(each)),
    (each) => `${each.name} ${each.end} ${isRedone(each)} ${stepOf(each)}`,
  );
  // A merge consists of two operators, and the target's only waits, so keep the one with more steps.
  const merges = maxByPerKey(
    allOperators.filter(isMerging),
    (each) => stepOf(each, -1),
    ({ steps }) => steps.length,
  );
  return [
    ...[...groups.values()]
      .sort((a, b) => b.length - a.length)
      .map((group) => {
        const atMs = maxBy(group, (each) => each.atMs ?? Infinity)?.atMs ?? null;
        const groupFact = ofGroup(group);
        return group[0].end === 'finished'
          ? groupFact
          : adjustFactForLogAge(groupFact, atMs, imported, group.every(isRedone) ? 'over' : null);
      }),
    ...merges.map((each) => adjustFactForLogAge(ofMerge(each), each.atMs, imported)),
    allOperators.length === 0 && imported.whole.has('operator') && makeFact('fine', ['operator.none']),
  ];
}

/**
 * Returns the newest line of each operator, since a log reports an operator when it begins and again when it ends. If the operator's last
 * ended attempt timed out, that line is kept too.
 */
function lastAttempts(lines: readonly PdOperator[]): PdOperator[] {
  const newest = (some: readonly PdOperator[]) =>
    maxByPerKey(some, ({ region, steps }) => `${region} ${steps.join()}`, timeOf);
  // Keep the timed-out attempts too: PD retries at once, and the new attempt must not hide that the operator keeps failing.
  const timeouts = newest(lines.filter(({ end }) => end !== 'running')).filter(
    ({ end }) => end === 'timeout',
  );
  return unique([...newest(lines), ...timeouts]);
}

/** The sort key of a log line about a PD operator. If lines have no times, an operator's end sorts after its start. */
const timeOf = ({ end, atMs }: PdOperator): number => atMs ?? Number(end !== 'running');

const isMerge = (operator: PdOperator): boolean => stepOf(operator, -1).startsWith('merge region');

function mergedRegions(operator: PdOperator): { source: number; target: number } {
  const [source = 0, target = 0] = stepOf(operator, -1).match(/\d+/g)?.map(Number) ?? [];
  return { source, target };
}

/**
 * True if a cancelled operator may belong to a successful merge. Only the target's operator can finish, so PD cancels the source's in every
 * successful merge (pd: pkg/schedule/operator/step.go, MergeRegion.IsFinish).
 */
function mayHaveMerged(operator: PdOperator): boolean {
  const { end, region, step, steps, cancelReason } = operator;
  return (
    end === 'given-up' &&
    region === mergedRegions(operator).source &&
    step >= steps.length - 1 &&
    (cancelReason === undefined || /related merge|not found/.test(cancelReason))
  );
}

/** Of the operators of each merge, keeps only those that show the merge's current state. */
function withMergesPaired(all: readonly PdOperator[]): PdOperator[] {
  const merges = [...groupBy(all.filter(isMerge), (each) => stepOf(each, -1)).values()].flatMap((group) => {
    const endedOperators = group.filter(({ end }) => end !== 'running');
    const runningOperators = group.filter(
      (each) => each.end === 'running' && endedOperators.every((other) => timeOf(other) <= timeOf(each)),
    );
    const lastFinished = endedOperators.findLast(({ end }) => end === 'finished');
    if (lastFinished !== undefined && runningOperators.length === 0) return [lastFinished];
    const unfinishedOperators = [
      ...endedOperators.filter(({ end }) => end === 'timeout'),
      ...runningOperators,
    ];
    if (unfinishedOperators.length > 0) return unfinishedOperators;
    return endedOperators.every(mayHaveMerged)
      ? endedOperators
      : endedOperators.filter((each) => !mayHaveMerged(each));
  });
  return [...all.filter((each) => !isMerge(each)), ...merges];
}

/** Returns the text of an operator's step without its peer ids, which differ between any two operators. */
function stepOf({ steps, step }: PdOperator, index = step): string {
  return (steps.at(index) ?? steps.at(-1) ?? '').replaceAll(/peer \d+/g, 'peer');
}

const storeIn = (step: string): number => Number(/store (\d+)\D*$/.exec(step)?.[1] ?? 0);

function ofGroup(group: readonly [PdOperator, ...PdOperator[]]): ClusterFact {
  const [first] = group;
  const { name, end } = first;
  const step = stepOf(first);
  const store = storeIn(step);
  const regions = sortedUnique(group.map(({ region }) => region));
  const takesMs = maxBy(group, (each) => each.takesMs ?? 0)?.takesMs ?? null;
  const last = stepOf(first, -1);
  const unremovedStore =
    end === 'timeout' && name.includes('offline') && last.startsWith('remove') ? storeIn(last) : 0;
  return makeFact(
    FACT_STATE_BY_END[end],
    [`operator.${end}`, name, regions, step],
    [
      takesMs !== null && ['operator.took', takesMs, group.length],
      unremovedStore > 0 && ['operator.keeps', unremovedStore],
      end === 'timeout' && step.startsWith('add ') && ['operator.snapshot', store],
      end === 'running' && step.startsWith('transfer leader') && ['operator.transfer', store],
    ],
    {
      regions,
      stores: unique([store, unremovedStore]).filter(Boolean),
      ...(unremovedStore > 0 ? { symptom: 'offline' } : {}),
    },
  );
}

function ofMerge(operator: PdOperator): ClusterFact {
  const { source, target } = mergedRegions(operator);
  if (operator.end !== 'running')
    return makeFact('unknown', ['merge.source-ended', source, target], [], { regions: [source, target] });
  const addStepCount = operator.steps.filter((step) => step.startsWith('add ')).length;
  return makeFact('note', ['merge.operator', source, target, addStepCount], [], {
    regions: [source, target],
    symptom: 'merges',
  });
}
