import { assert, must } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import { createEngine } from '../../engine/index.ts';
import { orThrow } from '../../model/arguments.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { loadPauseBetween } from '../../scenario/document/load-pause.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { cpuMs } from '../cpu-time.ts';
import type { Io } from '../io.ts';

const FAULT_AT = 26 * US_PER_S;
/** When the benchmark pauses the load. By then the elections are over, and the changefeeds have caught up. */
const PAUSE_AT = 70 * US_PER_S;

/** `bench wait`: the CPU time from the start of an operator's run until PD declares a lost zone's stores down, with the load paused for the wait. */
export async function benchWait(json: boolean, io: Io): Promise<Result<number>> {
  const startMs = cpuMs();
  // The run keeps its history, with the sparse keyframes of a long seek, since that is part of the page's cost.
  const engine = orThrow(createEngine(lostZoneScenario(), { history: true }));
  const downTimers = () => engine.frame().timers.filter(({ what }) => what === 'store-down');
  engine.advance(PAUSE_AT, Infinity, true);
  const stores = downTimers().length;
  const endsAt = PAUSE_AT + Math.max(...downTimers().map(({ leftUs }) => leftUs)) + 1;
  const pause = must(loadPauseBetween(engine.doc, PAUSE_AT, endsAt), 'a long wait');
  assert(engine.rewrite([...engine.doc.commands, ...pause]).ok, 'the pause of the load is refused');
  engine.advance(endsAt, Infinity, true);
  const figures = {
    stores: stores - downTimers().length,
    simulatedS: engine.at / US_PER_S,
    cpuS: (cpuMs() - startMs) / 1_000,
  };
  await io.out(
    json
      ? `${JSON.stringify(figures)}\n`
      : `nine stores, 200 Regions, three changefeeds: PD declares ${figures.stores} stores down at ${figures.simulatedS.toFixed(0)} s, after ${figures.cpuS.toFixed(1)} s of CPU time\n`,
  );
  return ok(0);
}

/** Three zones of three stores on production timers, with three tables and changefeeds. Zone 2 loses its power. */
function lostZoneScenario(): ScenarioDoc {
  const zones = ['az-1', 'az-2', 'az-3'];
  const load = { startAtUs: '6s', thinkUs: '200ms' };
  const toKafka = (id: string) => ({
    id,
    sink: `kafka://kafka-1:9092/${id}?protocol=canal-json&enable-tidb-extension=true`,
  });
  return orThrow(
    parseScenario({
      v: 2,
      id: 'lost-zone',
      untilUs: LIMITS.untilUs,
      cluster: {
        azs: [...zones, 'dr'].map((id) => ({ id, name: id })),
        stores: [...zones, ...zones, ...zones].map((az) => ({ az })),
        splitKeys: Array.from({ length: 199 }, (_, i) => `t1_r${i + 1}`),
        pd: { otherAzs: zones.slice(1) },
        etcd: null,
        captures: zones.map((az) => ({ az })),
        recovery: { stores: 1, replicas: 1, az: 'dr' },
        tables: [{ name: 'journal' }, { name: 'audit' }],
        changefeeds: [{ id: 'cf-1' }, toKafka('cf-2'), toKafka('cf-3')],
      },
      workload: [
        { ...load, kind: 'bank', id: 'load', threads: 8, accounts: 200, sumPercent: 5 },
        { ...load, kind: 'journal', id: 'journal', threads: 1, tables: ['bank.journal'] },
        { ...load, kind: 'journal', id: 'audit', threads: 1, tables: ['bank.audit'], thinkUs: '600ms' },
      ],
      commands: [
        { at: FAULT_AT, do: 'continueRun' },
        { at: FAULT_AT, do: 'killAz', az: 'az-2' },
      ],
    }),
  );
}
