import { ineffectiveParamChanges } from '../../model/sink-advice.ts';
import { US_PER_S } from '../../model/time.ts';
import type { TradeOffRemark } from '../../model/words/trade-off.ts';
import type { ScenarioDoc } from '../document/document.ts';
import type { VaryPlan } from './plan.ts';

/**
 * The shortest syncpoint interval and session TTL that TiCDC accepts (tiflow: pkg/config/replica_config.go, tiflow:
 * pkg/config/server_config.go).
 */
const SYNCPOINT_MIN_US = 30 * US_PER_S;
const SESSION_TTL_MIN_US = 5 * US_PER_S;

const ownRuns = ({ points }: VaryPlan) => points.flatMap(({ line, run }) => (line === 'own' ? run : []));

/** Returns the caveats of a trade-off that follow from its plan, whatever its runs measure. */
export function notesOnTradeOff(plan: VaryPlan): TradeOffRemark[] {
  const runs = ownRuns(plan);
  const isVaried = (name: string) => plan.over.some((path) => path.endsWith(name));
  const hasShortSyncpoints = ({ cluster }: ScenarioDoc) =>
    cluster.changefeeds.some(({ syncpointIntervalUs = Infinity }) => syncpointIntervalUs < SYNCPOINT_MIN_US);
  const throttle = throttleOf(plan);
  const notes: TradeOffRemark[] = [];
  const addNote = (is: TradeOffRemark['is'], about = '') => notes.push({ is, about });
  const ignoredParameters = ignoredIn(runs);
  if (ignoredParameters.length > 0) addNote('ignored', ignoredParameters.join(', '));
  if (throttle !== null) addNote('throttled', String(throttle));
  if (
    plan.figures.includes('rpoMs') &&
    runs.some(({ commands }) => commands.some((each) => each.do === 'disaster'))
  )
    addNote('rpoMoment');
  if (isVaried('.syncpointIntervalUs') && runs.some(hasShortSyncpoints)) addNote('shortSyncpoints');
  if (isVaried('.sessionTtlUs') && runs.some(({ config }) => config.ticdc.sessionTtlUs < SESSION_TTL_MIN_US))
    addNote('shortSession');
  if (plan.shortensLease) addNote('leaseShortened');
  return notes;
}

/** Returns the sink URI parameters that are varied, but have no effect. */
function ignoredIn(runs: readonly ScenarioDoc[]): string[] {
  const sinks = runs.map(({ cluster, commands }) =>
    [...cluster.changefeeds, ...commands].flatMap((each) => ('sink' in each ? (each.sink ?? []) : [])),
  );
  return [
    ...new Set(sinks[0]?.flatMap((_, i) => ineffectiveParamChanges(sinks.flatMap((uris) => uris[i] ?? [])))),
  ];
}

/** Returns the fixed rate limit of a YCSB workload whose thread count is varied; null if there is none. */
function throttleOf(plan: VaryPlan): number | null {
  const [first, second] = ownRuns(plan);
  for (const [i, spec] of first?.workload.entries() ?? []) {
    const otherWorkload = second?.workload[i];
    if (
      spec.kind === 'ycsb' &&
      otherWorkload?.kind === 'ycsb' &&
      spec.threads !== otherWorkload.threads &&
      spec.targetOpsPerS === otherWorkload.targetOpsPerS &&
      spec.targetOpsPerS > 0
    )
      return spec.targetOpsPerS;
  }
  return null;
}
