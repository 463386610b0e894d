import { isDeepEqual } from '../../base/deep-equal.ts';
import { MIB } from '../../model/settings/setting.ts';
import type { PlanFigures } from './figures.ts';
import type { ClusterChangePlan } from './index.ts';

export type PlanReport = ReturnType<typeof planReportOf>;

/** Returns a plan's results as shown to users and in JSON. A value that the texts leave uncertain is null. */
export function planReportOf(plan: ClusterChangePlan, usdPerGb: number) {
  const { range, crossZoneMib, least, leastIfLarge, restart, refusal, guessed, otherwise } = plan;
  const valueIfAgreed = <T>(of: (figures: PlanFigures) => T): T | null =>
    otherwise === null || isDeepEqual(of(plan), of(otherwise)) ? of(plan) : null;
  const willFinish = refusal === null && plan.stuck.length === 0;
  // If the size on disk is unknown and no store limit slows the change, its snapshots could take any time.
  const isTimed = willFinish && (least.ms > 0 || leastIfLarge.ms === 0);
  return {
    replicas: valueIfAgreed(({ replicas }) => replicas),
    dropped: valueIfAgreed(({ dropped }) => dropped),
    mib: valueIfAgreed(({ mib }) => mib),
    reasons: valueIfAgreed(({ reasons }) => reasons),
    range,
    crossZoneMib,
    restart,
    likelyCrossZoneMib: valueIfAgreed(({ likelyCrossZoneMib }) => likelyCrossZoneMib),
    usd: trafficCostUsd(crossZoneMib, usdPerGb),
    least: { ...least, ms: isTimed ? least.ms : null },
    stuck: valueIfAgreed(({ stuck }) => stuck),
    refused: refusal?.stores ?? [],
    obstacle: refusal?.why ?? valueIfAgreed(({ obstacle }) => obstacle),
    stores: plan.stores.map(({ id, zone, is, before, after }, i) => {
      const isGuessed = guessed.includes(id) && after.mib !== before.mib;
      return {
        id,
        zone,
        is,
        before,
        gets: valueIfAgreed(({ stores }) => stores[i]?.gets ?? 0),
        after: {
          replicas: valueIfAgreed(({ stores }) => stores[i]?.after.replicas ?? 0),
          mib: valueIfAgreed(({ stores }) => stores[i]?.after.mib ?? 0),
          used: isGuessed ? null : valueIfAgreed(({ stores }) => stores[i]?.after.used ?? null),
        },
      };
    }),
    zones: plan.zones.map(({ zone, before }, i) => ({
      zone,
      before,
      meanwhile: valueIfAgreed(({ zones }) => zones[i]?.meanwhile ?? 0),
      after: valueIfAgreed(({ zones }) => zones[i]?.after ?? 0),
    })),
  };
}

export function trafficCostUsd(mib: number, usdPerGb: number): number {
  return ((mib * MIB) / 1e9) * usdPerGb;
}
