import type { Action } from '../../model/command.ts';
import { DEFAULT_SINK } from '../../model/sink-uri.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { usesRawKeys } from '../document/rawkv-lag.ts';

/** Returns the name of the real system that captures a run's changes. */
export function cdcSystemOf(scenario: ScenarioDoc): 'TiCDC' | 'TiKV-CDC' {
  return usesRawKeys(scenario) ? 'TiKV-CDC' : 'TiCDC';
}

/**
 * True if the real system has no command for this action. TiKV-CDC has no drain, and makes one span of a changefeed (migration:
 * cdc/cdc/http_router.go). TiCDC splits a table only for Kafka and the blackhole (tiflow: pkg/config/replica_config.go).
 */
export function isMissingCommand(action: Action, scenario: ScenarioDoc): boolean {
  if (action.do === 'drainCapture') return usesRawKeys(scenario);
  if (action.do !== 'splitSpans') return false;
  return usesRawKeys(scenario) || !/^(kafka|blackhole)/i.test(lastSinkOf(action.changefeed, scenario));
}

function lastSinkOf(changefeed: string, { cluster, commands }: ScenarioDoc): string {
  const given = commands.flatMap((each) =>
    'sink' in each && 'changefeed' in each && each.changefeed === changefeed ? (each.sink ?? []) : [],
  );
  return given.at(-1) ?? cluster.changefeeds.find(({ id }) => id === changefeed)?.sink ?? DEFAULT_SINK;
}
