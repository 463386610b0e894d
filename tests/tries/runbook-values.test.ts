// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { scenarioOfImportedCluster } from '../../src/dump/document/index.ts';
import { examplePdCtlOutput } from '../../src/dump/example.ts';
import { clusterFromTexts } from '../../src/dump/testing.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { candidatesOf } from '../../src/engine/tries/candidates.ts';
import { toEnd } from '../../src/engine/tries/comparison.ts';
import { BranchPoint } from '../../src/engine/tries/branch-point.ts';
import { pdOf } from '../../src/engine/servers/pd.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { PD_OPTIONS } from '../../src/model/settings/pd-options.ts';
import { STORE_OPTIONS } from '../../src/model/settings/store-options.ts';
import { runbookWordsEn } from '../../src/model/words/runbook.ts';
import { parseTry } from '../../src/scenario/actions/parse-try.ts';
import { runbookOf, runbookText } from '../../src/scenario/actions/runbook.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../src/scenario/document/document.ts';
import { storeIdsOf } from '../../src/scenario/document/ids.ts';
import { simulatedValueOf } from '../../src/scenario/document/real-values.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { aStoreDiesStory } from '../../src/scenario/library/a-store-dies.ts';
import { sqlSinkStory } from '../../src/scenario/library/sql-sink.ts';

/** Tests that every value in every runbook is one that a real cluster can take. */

const [MIB, GIB] = [2 ** 20, 2 ** 30];
const UNITS: Record<string, number> = {
  '': 1,
  ms: 0.001,
  s: 1,
  m: 60,
  h: 3_600,
  B: 1,
  KiB: 1_024,
  MiB: MIB,
  GiB: GIB,
};

/** Allows a sixteenth to twenty times the default in PD's or TiKV's documentation, for a setting that has no limit of its own. */
const around = (realDefault: number) => [realDefault / 16, realDefault * 20] as const;

/** The real range of each setting in seconds, bytes or as a count, written here without reference to the product's declarations. */
const REAL_RANGES: Record<string, readonly [number, number]> = {
  // Not below TiKV's max-peer-down-duration (tikv: components/raftstore/src/store/config.rs).
  'max-store-down-time': [600, 86_400],
  // pd: tools/pd-ctl/pdctl/command/store_command.go
  'store-limit': [1, 200],
  // Not below incremental-scan-threads (tikv: src/config/mod.rs).
  'cdc.incremental-scan-concurrency': [4, 120],
  // tiflow: pkg/sink/mysql/config.go
  'worker-count': [1, 1_024],
  // A schedule limit of 0 disables that kind of scheduling, as does a merge size of 0.
  'leader-schedule-limit': [0, 80],
  'region-schedule-limit': [0, 40_960],
  'merge-schedule-limit': [0, 160],
  'hot-region-schedule-limit': [0, 80],
  'replica-schedule-limit': [1, 1_280],
  // Not above the size and keys at which TiKV splits a Region again.
  'max-merge-region-size': [0, 256],
  'max-merge-region-keys': [0, 2_560_000],
  'split-merge-interval': [60, 86_400],
  'tolerant-size-ratio': [0, 100],
  'max-replicas': [3, 7],
  'patrol-region-interval': around(0.01),
  'cdc.min-ts-interval': around(1),
  'cdc.incremental-scan-speed-limit': around(128 * MIB),
  'cdc.incremental-scan-concurrency-limit': [64, 200_000],
  'cdc.sink-memory-quota': around(512 * MIB),
  'server.snap-io-max-bytes-per-sec': around(100 * MIB),
  'pessimistic-txn.wait-for-lock-timeout': around(1),
  'raftstore.raft-log-gc-threshold': around(50),
  'raftstore.raft-log-gc-count-limit': [10_000, 4_000_000],
  'raftstore.raft-log-gc-size-limit': around(192 * MIB),
  'split.qps-threshold': [100, 100_000],
};

const SETS =
  /config set (\S+) (.+)|(store limit) all (.+)|`(\S+)` = '(.+)';|\/config -d '\{"(\S+)":"(.+)"\}'|(worker-count)=(\d+)/g;

/** Returns the settings and values that a runbook prints, without the placeholders. */
function valuesIn(commands: readonly ScenarioCommand[], scenario: ScenarioDoc) {
  const runbook = runbookOf(commands, scenario, runbookWordsEn);
  const text = runbook === null ? '' : runbookText(runbook, runbookWordsEn);
  expect(text).not.toMatch(/Wait \d/);
  // The run's own zone IDs may be other zones' real labels.
  expect(text.replaceAll(/<[^>]*>/g, '')).not.toMatch(/\baz-\d/);
  return [...text.matchAll(SETS)].flatMap((match) => {
    const [name = '', value = ''] = match.slice(1).filter(Boolean);
    return value.startsWith('<') ? [] : { name: name.replace(' ', '-'), value };
  });
}

function expectRealRange({ name, value }: { name: string; value: string }): void {
  const [, number, unit = ''] = /^([\d.]+)(\D*)$/.exec(value) ?? [];
  const [min, max] = must(REAL_RANGES[name], `the range of ${name}`);
  expect(Number(number) * (UNITS[unit] ?? NaN), `${name} ${value}`).toSatisfy(
    (x: number) => x >= min && x <= max,
  );
}

const PASTED = must(
  scenarioOfImportedCluster(clusterFromTexts(examplePdCtlOutput()), { keepNames: true }).scenario,
  'a run',
);
const RUNS: Record<string, ScenarioDoc> = {
  'raw keys, fast timers': aStoreDiesStory,
  'raw keys, production timers': withTimers(aStoreDiesStory, 'real'),
  'tables, fast timers': sqlSinkStory,
  'tables, production timers': withTimers(sqlSinkStory, 'real'),
  pasted: PASTED,
  'pasted and scaled down': {
    ...PASTED,
    cluster: {
      ...PASTED.cluster,
      regions: (PASTED.cluster.regions ?? []).map((each) => ({ ...each, standsFor: 20 })),
    },
  },
};

function drawSetting(rng: Rng): string {
  const pick = <T>(all: readonly T[]) => must(all[rng.below(all.length)], 'an item');
  const name = pick([...PD_OPTIONS, ...STORE_OPTIONS]);
  const otherUnits = /speed|quota|bytes|size-limit/.test(name) ? ['KiB', 'MiB'] : [''];
  const unit = pick(/time|interval/.test(name) ? ['ms', 's'] : otherUnits);
  return `${name.includes('.') ? 'store' : 'pd'}Config name=${name} value=${pick([1, 2, 8, 50, 150, 1_200])}${unit}`;
}

function runAt(scenario: ScenarioDoc, at: number) {
  const branchPoint = orThrow(BranchPoint.of({ scenario, at }));
  toEnd(branchPoint.reach());
  return branchPoint.start.run;
}

test.each(Object.entries(RUNS))('every value in a runbook is within its real range: %s', (kind, base) => {
  const rng = Rng.fromSeed(kind.length);
  const at = 400_000;
  for (let draw = 0; draw < 2; draw++) {
    const stores = storeIdsOf(base.cluster);
    const script = [
      ...Array.from({ length: 6 }, () => `200ms ${drawSetting(rng)}`),
      `300ms loseDisk store=${stores[rng.below(stores.length)]}`,
    ];
    const scenario = changedScenario({ ...base, commands: [], beats: [] }, script);
    const searched = candidatesOf(runAt(scenario, at)).flatMap(({ steps }) =>
      valuesIn(
        steps.flatMap((step, i) => (typeof step === 'number' ? [] : { at: at + i, ...step })),
        scenario,
      ),
    );
    expect(searched.length).toBeGreaterThan(20);
    searched.forEach(expectRealRange);
  }
  for (let draw = 0; draw < 150; draw++) {
    const typed = drawSetting(rng);
    const [plain, real] = [typed, `${typed} scale=real`].map((text) =>
      valuesIn(orThrow(parseTry(text, at)).commands, base),
    );
    for (const printed of [...(plain ?? []), ...(real ?? [])]) expectRealRange(printed);
    // Only a run at the real scale passes a typed value through.
    expect(kind.includes('production') ? [] : plain).toEqual([]);
  }
});

test('a real value is converted for the run, on either timers and in a scaled-down cluster', () => {
  const limitAfter = (base: ScenarioDoc) => {
    const script = ['100ms pdConfig name=store-limit value=120 scale=real'];
    const run = runAt(changedScenario({ ...base, commands: [], beats: [] }, script), 400_000);
    return pdOf(run.world).state.changedSettings().storeLimitPerMinute;
  };
  expect(Object.values(RUNS).map(limitAfter)).toEqual([1_200, 120, 1_200, 120, 120, 6]);
  expect(simulatedValueOf('cdc.min-ts-interval', 5_000_000, aStoreDiesStory)).toBe(1_000_000);
});

test('a store that was pasted without its ID is a placeholder', () => {
  const hosts = [1, 2, 3, 4].map((i) => `  - host: 10.0.0.${i}\n`).join('');
  const topology = clusterFromTexts(`pd_servers:\n  - host: 10.0.0.9\ntikv_servers:\n${hosts}`);
  const deletionIn = (scenario: ScenarioDoc) => {
    const { commands } = orThrow(parseTry(`deleteStore store=${storeIdsOf(scenario.cluster)[0]}`, 0));
    return runbookOf(commands, scenario, runbookWordsEn)?.steps[0];
  };
  expect(deletionIn(must(scenarioOfImportedCluster(topology).scenario, 'a run'))).toMatch(/delete <id of /);
  expect(deletionIn(PASTED)).toMatch(/delete \d+$/);
});
