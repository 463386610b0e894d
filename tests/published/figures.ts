import { assert, must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import type { Report } from '../../src/model/report.ts';
import type { TraceEvent, TraceRecord } from '../../src/model/trace.ts';
import { DEFAULT_CONFIG } from '../../src/scenario/document/defaults.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import type { ValidationMetric } from '../../src/scenario/published/rows.ts';
import { roundToTenth } from '../../src/scenario/published/simulated.ts';

interface Played {
  readonly scenario: ScenarioDoc;
  readonly report: Report;
  readonly faultAt: number;
  /** From the fault on. */
  readonly records: readonly TraceRecord[];
}

function play(scenario: ScenarioDoc, faultAt: number): Played {
  const engine = engineOf(scenario, false);
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => record.at >= faultAt && records.push(record) });
  engine.advance(scenario.untilUs);
  const report = engine.report();
  assert(report.outcome.notCarriedOut.length === 0, 'every command is carried out');
  assert(report.outcome.safety.violated.length === 0, 'no check is violated');
  return { scenario, report, faultAt, records };
}

function firstUs({ records }: Played, matches: (event: TraceEvent) => boolean): number {
  return must(
    records.find(({ event }) => matches(event)),
    'the awaited event',
  ).at;
}

const FIGURES: Readonly<Record<ValidationMetric, (run: Played) => number>> = {
  outage: ({ report: { outcome } }) => {
    // The end of the run would otherwise pass for the end of the outage.
    assert(
      outcome.service.gaps.every(({ untilMs }) => untilMs !== null),
      'service returns',
    );
    return outcome.service.withoutServiceMs / 1_000;
  },
  lag: ({ report }) => must(report.latency.checkpointLag, 'a lag').maxMs / 1_000,
  transfer: (run) => {
    const electedUs = firstUs(run, (event) => event.kind === 'raft.role-changed' && event.role === 'leader');
    return (electedUs - firstUs(run, ({ kind }) => kind === 'raft.transfer-started')) / 1_000;
  },
  read: ({ report }) => must(report.reads?.[0]?.latency, 'reads').p50Ms,
  copies: ({ scenario, report, faultAt }) => {
    const config = { ...scenario.config, replication: DEFAULT_CONFIG.replication };
    return (
      (100 * report.replication.copiesAcrossAz) /
      play({ ...scenario, config }, faultAt).report.replication.copiesAcrossAz
    );
  },
  timeouts: ({ scenario, records }) => {
    const silences = ['failure.timed-out', 'failure.connection-lost'];
    const requests = records.flatMap(({ event }) =>
      event.kind === 'client.retried' && silences.includes(event.error[0]) ? event.request : [],
    );
    return new Set(requests).size / must(scenario.workload[0], 'a workload').threads;
  },
  return: (run) =>
    (firstUs(run, (event) => event.kind === 'read.served' && event.store === 4) - run.faultAt) / 60_000_000,
};

/** Plays the document and reads the figure, to a tenth of its unit. */
export function measure(scenario: ScenarioDoc, figure: ValidationMetric, faultAt: number): number {
  return roundToTenth(FIGURES[figure](play(scenario, faultAt)));
}
