import { describeWait } from '../../model/cause.ts';
import { isLockWaitGap } from '../../model/outcome.ts';
import { US_PER_MS, type SimTime } from '../../model/time.ts';
import type { IncidentHistory } from '../../model/tries.ts';
import { maxIgnoringNulls } from '../figures/age-log.ts';
import type { HealthSample } from '../outcome/health.ts';
import { isRecoveryUnconfirmed, recoveredAt, type RecoveryCriteria } from '../outcome/recovered.ts';
import { curveOf } from './curves.ts';
import type { BranchPoint } from './branch-point.ts';
import type { PlayedTry } from './played-try.ts';
import type { NoticedWait } from './recorded-run.ts';

const CAUSES_MAX = 8;
const SIMULTANEOUS_MAX = 3;

const inMs = (us: number | null | undefined) => (typeof us === 'number' ? us / US_PER_MS : null);

/** Returns the incident's timeline, figures and curves in the run without a remedy. `times` are the times of the curves' points. */
export function historyOf(
  branchPoint: BranchPoint,
  untouched: PlayedTry,
  criteria: RecoveryCriteria,
  times: readonly SimTime[],
): IncidentHistory {
  const { incidentAt, at, start } = branchPoint;
  const { samples, outcome, isAtRest, stoppedAtMs, wholeAfterMs } = untouched;
  const { service } = outcome;
  const fromMs = incidentAt / US_PER_MS;
  const curve = (valueOf: (sample: HealthSample) => number | null | undefined) =>
    curveOf(samples, times, (sample) => inMs(valueOf(sample)));
  const gaps = service.gaps.filter((gap) => !isLockWaitGap(gap) && (gap.untilMs ?? Infinity) > fromMs);
  const lastGapEndMs = Math.max(...gaps.map(({ untilMs }) => untilMs ?? Infinity));
  const earlierLags = new Map([...start.meter.changefeeds, ...start.meter.views]);
  const waits = [...start.waits, ...untouched.waits];
  const culprits = new Set(waits.flatMap(({ cause }) => (cause.fault === null ? [] : cause.who)));
  const usualAgainAt = stoppedAtMs === null ? recoveredAt(samples, incidentAt, isAtRest, criteria) : null;
  return {
    fromMs,
    servers: [...start.run.world.allProcesses()].map(({ id, zone, health }) => ({
      id,
      zone,
      isAffected: health !== 'up' || culprits.has(id),
    })),
    causes: firstOfEachKind(waits).map((wait) => ({
      atMs: wait.atMs,
      says: describeWait(wait),
    })),
    servedAgainMs: Number.isFinite(lastGapEndMs) ? lastGapEndMs : null,
    usualAgainMs: inMs(usualAgainAt),
    isRecoveryUnconfirmed: isRecoveryUnconfirmed(samples, incidentAt, isAtRest, criteria),
    wholeAgainMs: wholeAfterMs ? at / US_PER_MS + wholeAfterMs : null,
    withoutServiceMs: service.withoutServiceMs,
    failedWrites: service.failed,
    timesMs: times.map((time) => time / US_PER_MS),
    writes: { worstMs: service.writes.slowestMs, curve: curve(({ slowestUs }) => slowestUs) },
    lags: [...untouched.worstLagsMs].map(([id, laterMs]) => ({
      id,
      worstMs: maxIgnoringNulls([inMs(earlierLags.get(id)?.worst(incidentAt, at)), laterMs]),
      curve: curve(({ lagsUs }) => lagsUs.get(id)),
    })),
  };
}

/**
 * Returns the first waits of each kind, such as for an election, since the later ones repeat them. Waits for writes that begin at the same
 * moment concern different Regions, so a few of those are kept.
 */
function firstOfEachKind(waits: readonly NoticedWait[]): NoticedWait[] {
  const known = waits.filter(
    ({ what, cause }) => what[0] !== 'waiter.command' && cause.says[0] !== 'cause.unknown',
  );
  const kinds = Map.groupBy(known, ({ what, cause }) => `${what[0]} ${cause.says[0]} ${cause.end}`);
  return [...kinds.values()].slice(0, CAUSES_MAX).flatMap((same) => {
    const count = same[0]?.what[0] === 'waiter.changefeed' ? 1 : SIMULTANEOUS_MAX;
    return same.filter(({ atMs }) => atMs === same[0]?.atMs).slice(0, count);
  });
}
