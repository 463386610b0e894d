import { must } from '../../base/assert.ts';
import type { ClusterName } from '../../model/ids.ts';
import type { RecoveryReport } from '../../model/report.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceKind, TraceRecord } from '../../model/trace.ts';
import { TS_MAX } from '../../model/ts.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { applyVariantChanges } from '../../scenario/document/variant.ts';
import type { Engine } from '../api.ts';
import { engineOf, storyOf } from '../testing.ts';

export const SECOND_US = 1_000_000;

/** Returns a story with these commands in place of its own, and with settings as for `--set`. Tests only. */
export function storyVariantOf(
  id: string,
  commands: readonly string[] | null,
  set: readonly string[] = [],
  off: readonly string[] = [],
): ScenarioDoc {
  const scenario = applyVariantChanges(storyOf(id, commands === null ? {} : { commands: [] }), {
    set,
    off,
    on: [],
    do: commands ?? [],
  });
  if (!scenario.ok) throw new Error(scenario.error);
  return scenario.value;
}

/** A played run, with helpers to query its trace. Tests only. */
export class QueryableTestRun {
  readonly engine: Engine;
  private readonly records: TraceRecord[] = [];

  constructor(scenario: ScenarioDoc, untilS: number) {
    this.engine = engineOf(scenario, false);
    this.engine.observe({ onRecord: (record) => this.records.push(record) });
    this.engine.advance(untilS * SECOND_US);
  }

  all<K extends TraceKind>(kind: K): (EventOf<K> & { readonly at: SimTime })[] {
    return this.records.flatMap(({ at, event }) =>
      event.kind === kind ? [{ ...(event as EventOf<K>), at }] : [],
    );
  }

  /** Ids of the checks that were violated. */
  get violated(): readonly string[] {
    return [...new Set(this.engine.violations.map(({ check }) => check))];
  }

  get bill(): RecoveryReport {
    return must(this.engine.report().recovery, 'recovery');
  }

  /** Performs the action `line` and plays on for `thenS` seconds. Returns why the engine or the tool refused it, or ''. */
  type(line: string, thenS = 1): string {
    const action = parseAction(line);
    if (!action.ok) return action.error;
    const from = this.records.length;
    const actionResult = this.engine.act(action.value);
    if (!actionResult.ok) return formatStatement(actionResult.error, english);
    this.engine.advance(this.engine.at + thenS * SECOND_US);
    for (const { event } of this.records.slice(from))
      if (event.kind === 'recovery.refused' || event.kind === 'recovery.failed')
        return formatStatement(event.reason, english);
    return '';
  }

  /** Plays on until `count` more events of this kind have happened. */
  until(kind: TraceKind, count = 1): void {
    for (let seenCount = this.records.length, left = count; left > 0; this.engine.step('event')) {
      if (this.engine.ended) throw new Error(`no ${kind}`);
      left -= this.records.slice(seenCount).filter(({ event }) => event.kind === kind).length;
      seenCount = this.records.length;
    }
  }

  /** The accounts of a cluster as of `ts`, computed from the trace alone. */
  accounts(cluster: ClusterName, ts: number = TS_MAX): Readonly<Record<string, string | null>> {
    const commits = this.all('txn.commit-proposed').filter(
      (each) => each.cluster === cluster && each.ts <= ts && each.key.startsWith('t1_'),
    );
    return Object.fromEntries(commits.toSorted((a, b) => a.ts - b.ts).map(({ key, value }) => [key, value]));
  }

  /** How many writes the downstream cluster has taken. */
  get writesDownstream(): number {
    return [...this.all('txn.commit-proposed'), ...this.all('raw.proposed')].filter(
      ({ cluster }) => cluster === 'recovery',
    ).length;
  }
}
