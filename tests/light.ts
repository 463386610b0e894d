import { US_PER_S } from '../src/model/time.ts';
import type { ScenarioDoc } from '../src/scenario/document/document.ts';

/** Most events of a busy story come from its load. This lets each workload send at most so many requests a second. */
export function withLightLoad(story: ScenarioDoc, perS: number): ScenarioDoc {
  const workload = story.workload.map((spec) => {
    if (spec.kind === 'ycsb') return { ...spec, targetOpsPerS: Math.min(spec.targetOpsPerS || perS, perS) };
    return { ...spec, thinkUs: Math.max(spec.thinkUs, Math.round((spec.threads * US_PER_S) / perS)) };
  });
  return { ...story, workload };
}

/** `a-store-dies` or `first-light` with two Regions, one PD and a light load, for long outages in which these do not matter. */
export function smallOf(story: ScenarioDoc): ScenarioDoc {
  const changefeeds = story.cluster.changefeeds.map((each) => ({ ...each, spans: 2 }));
  const cluster = {
    ...story.cluster,
    splitKeys: ['m'],
    pd: { ...story.cluster.pd, otherAzs: [] },
    changefeeds,
  };
  return { ...withLightLoad(story, 8), cluster };
}
