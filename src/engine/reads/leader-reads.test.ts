// @module-tag long

import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../scenario/document/parse.ts';
import { engineOf, SHORT_STORY, refusalText } from '../testing.ts';
import { BANK_WORKLOAD, simulateReadClients } from './testing.ts';

const CUT = '1s fault id=cut fault=partition-az az=az-3';

describe('a reader at the leaders', () => {
  test('is counted, and pays for each value that crosses zones', () => {
    const { reader, report } = simulateReadClients(
      { far: {}, near: { az: 'az-1' } },
      { bank: { noteBytes: 1_000 } },
    );
    const far = reader('far');
    expect(far.answered).toBeGreaterThan(15);
    expect(far.issued).toBe(far.answered + far.waiting);
    expect(far.served).toMatchObject({ lease: far.answered, follower: 0, stale: 0 });
    expect(far.crossAzBytes).toBeGreaterThan(1_000 * far.answered);
    expect(far.costUsd).toBeGreaterThan(0);
    expect(reader('near').answered).toBeGreaterThan(15);
    expect(reader('near').crossAzBytes).toBe(0);
    expect(report.outcome.result).toBe('ok');
    expect(report.warnings).toEqual([]);
  });

  test('that is cut off degrades the result, with a warning, and leaves the service of writes alone', () => {
    const { reader, report } = simulateReadClients({ far: {} }, { seconds: 4, script: [CUT] });
    expect(reader('far')).toMatchObject({ waiting: 1, failed: 0 });
    expect(reader('far').longestGapMs).toBeGreaterThan(2_700);
    expect(report.outcome).toMatchObject({
      result: 'degraded',
      reads: { stuck: 1 },
      service: { threads: 1, blockedThreads: 0, failedReads: 0, gaps: [] },
    });
    expect(report.warnings).toEqual([
      expect.stringMatching(/^reader far in az-3 had no response for .*: \w/),
    ]);
  });

  test('is warned of what held it up longest, and not of what it met last', () => {
    const script = [CUT, '4s heal id=cut', '4s fault id=s fault=stall-lane process=store-3 lane=apply'];
    const { report } = simulateReadClients(
      { far: { replicaRead: 'closest-replicas' } },
      { seconds: 6, script },
    );
    expect(report.warnings).toEqual([expect.stringMatching(/, starting at [^:]+: no timestamp$/)]);
  });

  test('that never got an answer has no latency', () => {
    const script = [CUT.replace('1s', '0s')];
    const { reader, report } = simulateReadClients(
      { far: {} },
      { seconds: 42, script, bank: { endAtUs: '1s' } },
    );
    expect(reader('far')).toMatchObject({
      issued: 2,
      answered: 0,
      failed: 1,
      latency: null,
      staleness: null,
    });
    expect(reader('far').longestGapMs).toBe(41_700);
    expect(report.warnings).toContain('reader far in az-3 gave up 1 read of 2; the last one: no timestamp');
  });

  test('that is killed loses its open read, and stops no writes', () => {
    const { reader, report } = simulateReadClients(
      { far: { thinkUs: 0 } },
      { script: ['1s kill process=reader-far'] },
    );
    expect(reader('far')).toMatchObject({ failed: 1, waiting: 0 });
    expect(report.outcome).toMatchObject({ result: 'degraded', service: { gaps: [] } });
  });

  test('lets the run drain once it has ended, also if the first client crashes later', () => {
    const script = ['1200ms kill process=client-1', '1300ms restart process=client-1'];
    const { report } = simulateReadClients({ far: { endAtUs: '1s' } }, { script, bank: { endAtUs: '1s' } });
    expect(report.drained).toBe(true);
  });

  test('reads one key by hand', () => {
    const { first, engine } = simulateReadClients({ far: {} }, { script: ['1s read reader=far key=t1_r3'] });
    expect(first('client.answered').answer).toMatchObject({ 0: 'answer.served', 3: 1, 4: 'lease' });
    const refusal = (on: typeof engine, reader: string, key: string) => {
      const done = on.act({ do: 'read', reader, key });
      return done.ok ? '' : refusalText(done.error);
    };
    const fresh = engineOf(engine.doc);
    expect(refusal(fresh, 'near', 't1_r3')).toBe('there is no reader near; there are far');
    expect(refusal(fresh, 'far', 'g')).toContain('"g" is a raw key');
    expect(refusal(engineOf(SHORT_STORY), 'far', 't1_r3')).toBe('this scenario has no reads workload');
  });
});

test.each([
  [[], {}, 'workload[0].kind: expected a bank workload to read from'],
  [[BANK_WORKLOAD], { az: 'mars' }, 'workload[1].az: expected one of az-1, az-2, az-3'],
  [[BANK_WORKLOAD], { firstAccount: 10 }, 'workload[1].firstAccount: expected 0 to 9'],
  [[BANK_WORKLOAD], { firstAccount: 8, accounts: 3 }, 'workload[1].accounts: expected at most 2'],
  [[BANK_WORKLOAD], { accounts: 2, keys: 3 }, 'workload[1].keys: expected at most 2'],
])('a reader that does not fit is refused: %j %j', (banks, reader, line) => {
  const workload = [...banks, { kind: 'reads', id: 'far', ...reader }];
  expect(parseScenario({ v: 1, id: 'x', workload })).toEqual({
    ok: false,
    error: expect.stringContaining(line),
  });
});
