import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { US_PER_S as S } from '../model/time.ts';
import type { ScenarioCommand } from '../scenario/document/document.ts';
import { omitDefaults } from '../scenario/document/omit-defaults.ts';
import { parseScenario } from '../scenario/document/parse.ts';
import { engineOf } from './testing.ts';

const FAULT_AT = 4 * S;
const KILL = { at: FAULT_AT, do: 'kill', process: 'store-3' } as const;
const cut = (to: string): ScenarioCommand => ({
  at: FAULT_AT,
  do: 'fault',
  id: to,
  fault: 'cut-link',
  with: { from: 'store-3', to },
});

function parsed(document: object) {
  const result = parseScenario({ v: 2, id: 'down-peers', ...document });
  return must(result.ok ? result.value : null, JSON.stringify(result));
}

/** Starts one idle Region that store 1 leads. Store 3 is Down after 2.5 s of silence, and its peer after 6 s. Store 4 can replace it. */
function start(
  commands: readonly ScenarioCommand[],
  { hibernate = false, regionHeartbeatUs = 8 * S, down = false } = {},
) {
  return engineOf(
    parsed({
      timers: 'fast',
      untilUs: 20 * S,
      cluster: {
        stores: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3', down }, { az: 'az-3' }],
        regions: [{ voters: [1, 2, 3], leader: 1 }],
      },
      config: {
        raft: { hibernate },
        pd: { schedulers: ['rule-checker'], maxStoreDownUs: 2.5 * S },
        store: { maxPeerDownUs: 6 * S, regionHeartbeatUs },
      },
      commands,
    }),
  );
}

function isRepairedAt(engine: ReturnType<typeof start>, at: number): boolean {
  engine.advance(at);
  return engine.frame().regions.every(({ stores }) => stores.includes(4));
}

test.each([
  ['killed', [KILL], false],
  ['killed while its Region hibernates', [KILL], true],
  ['paused while its Region hibernates', [{ ...KILL, do: 'pause' }], true],
  ['partitioned while its Region hibernates', ['store-1', 'store-2', 'store-4', 'pd-1'].map(cut), true],
] as const)('a store that is %s is replaced only after max-peer-down-duration', (_, commands, hibernate) => {
  const engine = start(commands, { hibernate });
  expect(isRepairedAt(engine, FAULT_AT + 4.9 * S)).toBe(false);
  expect(isRepairedAt(engine, FAULT_AT + 12 * S)).toBe(true);
});

test.each([8 * S, 3 * S])(
  'the countdown ends at the report, with a Region heartbeat every %i µs',
  (regionHeartbeatUs) => {
    const engine = start([KILL], { regionHeartbeatUs });
    engine.advance(FAULT_AT + 4 * S);
    const { timers } = engine.frame();
    expect(timers).toMatchObject([{ what: 'peer-down', of: 'store-3' }]);
    const endsAt = engine.at + must(timers[0], 'a timer').leftUs;
    expect(isRepairedAt(engine, endsAt - 1)).toBe(false);
    expect(isRepairedAt(engine, endsAt + 0.3 * S)).toBe(true);
    expect(engine.frame().timers).toEqual([]);
  },
);

test.each([false, true])(
  'a store that only PD cannot reach keeps its replicas (hibernation: %s)',
  (hibernate) => {
    expect(isRepairedAt(start([cut('pd-1')], { hibernate }), 20 * S)).toBe(false);
  },
);

test('a deleted store, and one that was Down before the run, need no report', () => {
  expect(isRepairedAt(start([KILL, { at: FAULT_AT, do: 'deleteStore', store: 3 }]), FAULT_AT + S)).toBe(true);
  expect(isRepairedAt(start([{ ...KILL, at: 0 }], { down: true }), 3 * S)).toBe(true);
});

test.each([
  [{}, 600],
  [{ config: { pd: { maxStoreDownUs: 60 * S } } }, 600],
  [{ timers: 'fast' }, 2],
  [{ config: { pd: { storeDisconnectedUs: 2 * S, maxStoreDownUs: 5 * S } } }, 2],
  [{ timers: 'fast', config: { pd: { maxStoreDownUs: 1_800 * S } } }, 600],
])('in the saved document %j, a peer is down after %i s', (document, seconds) => {
  const scenario = parsed(document);
  expect(scenario.config.store.maxPeerDownUs).toBe(seconds * S);
  expect(omitDefaults(scenario, 'timers' in document ? 'fast' : 'production')).toEqual({
    v: 2,
    id: 'down-peers',
    ...document,
  });
});
