import type { Result } from '../base/result.ts';
import { ok } from '../base/result.ts';
import type { RunCondition } from '../model/condition.ts';
import type { EntityRef } from '../model/inspection.ts';
import type { SimTime } from '../model/time.ts';
import { english } from '../model/words/index.ts';
import { formatInspection } from '../model/words/format-inspection.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { Engine, EngineOptions, TraceFilter } from './api.ts';
import { EngineCore } from './core.ts';
import { ClientHistory } from './export/client-history.ts';
import { describe, inspectEntity, reportAtCursor, writtenFilesOf } from './readings.ts';
import { startRun } from './run/start.ts';

/** Builds the cluster of a document, and returns an engine at time 0. Fails with a one-line message if the cluster cannot be built. */
export function createEngine(scenario: ScenarioDoc, options: EngineOptions): Result<Engine> {
  const startResult = startRun(scenario, options.history, options.memoryBytes);
  return startResult.ok ? ok(new WholeEngine(startResult.value, options)) : startResult;
}

/** The engine core together with the queries of `readings.ts`. The page's worker has only the core, and loads those queries on first use. */
class WholeEngine extends EngineCore implements Engine {
  inspect(ref: EntityRef): ReturnType<Engine['inspect']> {
    const inspection = inspectEntity(this, ref);
    return inspection === null ? null : formatInspection(inspection, english);
  }

  details(ref: EntityRef): ReturnType<Engine['details']> {
    return inspectEntity(this, ref);
  }

  written(): ReturnType<Engine['written']> {
    return writtenFilesOf(this);
  }

  clientHistory(): ClientHistory {
    return new ClientHistory(this.runAtCursor.world);
  }

  report(): ReturnType<Engine['report']> {
    return reportAtCursor(this);
  }

  trace(filter: TraceFilter): ReturnType<Engine['trace']> {
    return this.search(filter, describe);
  }

  runUntil(condition: RunCondition, until: SimTime, itemsMax = Infinity): ReturnType<Engine['runUntil']> {
    return this.advanceUntil(condition, describe, until, itemsMax);
  }
}
