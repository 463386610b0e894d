import { expect, test } from 'vitest';
import type { StoreId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import { runCheck, TraceBuilder } from '../testing.ts';
import { writeAvailabilityCheck } from './write-availability.ts';
import { SharedCheckState } from '../shared/shared-state.ts';
import { CONFIG } from '../../systems/testing/capture-cluster.ts';

class Trace extends TraceBuilder {
  /** Lets `ms` milliseconds pass, with one irrelevant record in each. */
  nothingFor(ms: number): this {
    for (let i = 0; i < ms; i++) this.add({ kind: 'cdc.unsubscribed', store: 9, region: 9, requestId: 9 });
    return this;
  }
  stampedBy(store: StoreId): this {
    return this.add({ kind: 'raw.stamped', store, region: 1, request: 1, ts: 1 as Ts });
  }
  refusedBy(store: StoreId, error: string): this {
    return this.add({ kind: 'raw.refused', store, region: 1, request: 2, error });
  }
  down(process: string): this {
    return this.add({ kind: 'process.crashed', process });
  }
}

const busy = (): Trace => new Trace().nothingFor(300).stampedBy(1);
const found = (trace: Trace): readonly string[] => runCheck(writeAvailabilityCheck, trace).words;

test('a store that runs out of timestamps as soon as PD is gone is reported', () => {
  expect(found(busy().down('pd-1').stampedBy(1).refusedBy(1, 'TsoBatchUsedUp'))).toEqual([
    'Store 1 rejected a write 2.00 ms after PD became unavailable: it had no timestamps left, though nothing else is wrong',
  ]);
});

test.each([
  ['refusals of another kind', busy().down('pd-1').refusedBy(1, 'EpochNotMatch')],
  ['a refusal while PD is there', busy().refusedBy(1, 'TsoBatchUsedUp')],
  ['a refusal after the bound', busy().down('pd-1').nothingFor(260).refusedBy(1, 'TsoBatchUsedUp')],
  [
    'a cache that lasted for most of the bound',
    busy().down('pd-1').nothingFor(200).stampedBy(1).refusedBy(1, 'TsoBatchUsedUp'),
  ],
  ['a store that stamped nothing before', busy().down('pd-1').refusedBy(2, 'TsoBatchUsedUp')],
  ['a failed process beside PD', busy().down('store-2').down('pd-1').refusedBy(1, 'TsoBatchUsedUp')],
  [
    'a fault',
    busy()
      .add({ kind: 'fault.began', id: 'f', fault: 'cut-link', says: ['fault.disk-stalled', 'store-1'] })
      .down('pd-1')
      .refusedBy(1, 'TsoBatchUsedUp'),
  ],
  [
    'a leader that had to discard its cache',
    busy().leader(1, 1, 7).down('pd-1').refusedBy(1, 'TsoBatchUsedUp'),
  ],
])('%s: nothing is said', (_, trace) => {
  expect(found(trace)).toEqual([]);
});

test('a store that is set to cache few timestamps is not judged', () => {
  const causalTs = { ...CONFIG.causalTs, batchMax: 7 };
  const refused = busy().down('pd-1').stampedBy(1).refusedBy(1, 'TsoBatchUsedUp');
  const wordsWith = (config: typeof CONFIG) =>
    runCheck(writeAvailabilityCheck, refused, () => SharedCheckState.of(config, false)).words;
  expect([wordsWith(CONFIG).length, wordsWith({ ...CONFIG, causalTs }).length]).toEqual([1, 0]);
});
