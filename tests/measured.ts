import { createEngineCore } from '../src/engine/core.ts';
import type { SimTime } from '../src/model/time.ts';
import type { ScenarioDoc } from '../src/scenario/document/document.ts';
import { traceKindsToKeep } from '../src/ui/subjects/for-story.ts';
import type { TraceFetcher } from '../src/ui/subjects/subject.ts';
import type { EngineOptions } from '../src/engine/api.ts';

/** A run at a moment, with what the page would ask its worker for. */
export function measured(
  scenario: ScenarioDoc,
  until: SimTime = scenario.untilUs,
  options: Partial<EngineOptions> = {},
) {
  const built = createEngineCore(scenario, {
    history: true,
    keptKinds: traceKindsToKeep(scenario),
    ...options,
  });
  if (!built.ok) throw new Error(built.error);
  const engine = built.value;
  engine.advance(until, Infinity, true);
  const ask: TraceFetcher = (filter) => Promise.resolve(engine.search(filter, undefined));
  const series = engine.series(0, engine.at, 1);
  return { scenario, frame: engine.frame(), summary: engine.summary(0, engine.at), series, ask };
}
