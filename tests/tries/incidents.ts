import { orThrow } from '../../src/model/arguments.ts';
import type { TimerPreset } from '../../src/model/timers.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { scaleTimeToTimers, withTimers } from '../../src/scenario/document/with-timers.ts';
import { storyOf } from '../../src/engine/testing.ts';

/** Five common incidents, each on a small cluster with fast timers. Each begins at 3 s. */

const KAFKA = 'kafka://kafka-1:9092/changes?protocol=open-protocol';
const CLUSTER = {
  splitKeys: ['i', 'q'],
  captures: [{ az: 'az-1' }, { az: 'az-2' }],
  changefeeds: [{ id: 'cf-1', spans: 2, sink: KAFKA }],
};
const LOAD = {
  kind: 'mixed',
  id: 'load',
  threads: 3,
  keys: 24,
  thinkUs: '120ms',
  readPercent: 0,
  valueBytes: 32,
};

function incident(id: string, seed: number, atS: number, fields: object, set: readonly string[] = []) {
  const { config } = storyOf('a-store-dies');
  const scenario = orThrow(
    parseScenario({ v: 2, id, seed, untilUs: '15s', config, cluster: CLUSTER, workload: [LOAD], ...fields }),
  );
  return { scenario: changedScenario(scenario, [], set), at: atS * 1_000_000 };
}

const fault = (name: string, given: object) => ({
  commands: [{ at: '3s', do: 'fault', id: 'trouble', fault: name, with: given }],
});

const INCIDENTS = {
  'cut link': incident('cut-link', 11, 5.5, fault('cut-link', { from: 'capture-b', to: 'store-3' })),
  'slow disk': incident(
    'slow-disk',
    12,
    5,
    fault('slow-disk', { process: 'store-2', addUs: 250_000, io: 'all' }),
  ),
  'dead store': incident('dead-store', 21, 3.6, { commands: [{ at: '3s', do: 'kill', process: 'store-2' }] }),
  // A new changefeed's long scan holds store 1's only scan permit. Then a Region of the old changefeed moves there, and must queue.
  'starved scan': incident(
    'starved-scan',
    18,
    6,
    {
      cluster: { ...CLUSTER, changefeeds: [{ id: 'cf-1', startKey: 'i', sink: KAFKA }] },
      limits: { 'cdc.scan-chunk-bytes': 8_000 },
      commands: [
        ...Array.from({ length: 24 }, (_, i) => ({
          at: '500ms',
          do: 'put',
          key: `b${i}`,
          value: 'old',
          bytes: 10_000,
        })),
        {
          at: '3s',
          do: 'createChangefeed',
          changefeed: 'cf-new',
          startTs: 'beginning',
          sink: 'blackhole://',
        },
        { at: '3500ms', do: 'transferLeader', region: 2, store: 1 },
      ],
    },
    ['config.cdc.scanConcurrency=1', 'config.cdc.scanBytesPerS=20000'],
  ),
  'slow sink': incident(
    'slow-sink',
    20,
    6,
    {
      cluster: {
        splitKeys: ['t1_r7', 't1_r14'],
        captures: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }],
        changefeeds: [{ id: 'cf-1', sink: 'kafka://kafka-1:9092/bank?protocol=canal-json' }],
        stores: [{ az: 'az-1' }],
        replicas: 1,
      },
      workload: [
        {
          kind: 'bank',
          id: 'bank',
          threads: 1,
          accounts: 20,
          balance: 100_000,
          thinkUs: '200ms',
          sumPercent: 0,
        },
      ],
      commands: [{ at: '3s', do: 'setLoad', times: 6 }],
    },
    ['config.ticdc.sinkBatchEntries=1'],
  ),
};

export type IncidentName = keyof typeof INCIDENTS;

/** Returns an incident's scenario on the given timers, and the time at which remedies are tried. */
export function incidentOn(
  name: IncidentName,
  timers: TimerPreset = 'watchable',
): { scenario: ScenarioDoc; at: number } {
  const { scenario, at } = INCIDENTS[name];
  // Production timers do not slow a scan down, so lower its speed, or it would finish before the remedies are tried.
  const slowerScan = name === 'starved scan' && timers === 'real' ? ['config.cdc.scanBytesPerS=2000'] : [];
  return {
    scenario: changedScenario(withTimers(scenario, timers), [], slowerScan),
    at: scaleTimeToTimers(scenario, timers, at),
  };
}
