import { describe, expect, test } from 'vitest';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './incidents/testing.ts';

/** Store 1 leads, proposes `write` at 1 s, and hears from no follower until 4 s. The followers get the entry if `cutAt` is after 1 s. */
function deposed(write: string, cutAt: string, meanwhile: readonly string[] = [], logEntries = 8) {
  const others = ['store-2', 'store-3'];
  return replayIncident({
    seconds: 6,
    workload: [{ ...WRITE_ONLY_WORKLOAD, startAtUs: '2.5s' }],
    set: ['client.rpcTimeoutUs=8s', `raft.logGcCountLimit=${logEntries}`, 'raft.logGcTickUs=300ms'],
    script: [
      ...others.map(
        (from) => `0.98s fault id=slow-${from} fault=slow-link from=${from} to=store-1 ways=one addUs=200000`,
      ),
      ...others.map((to) => `${cutAt} fault id=${to} fault=cut-link from=store-1 to=${to}`),
      `1s ${write}`,
      ...meanwhile,
      ...others.map((id) => `4s heal id=${id}`),
      ...others.map((id) => `4s heal id=slow-${id}`),
    ],
  });
}

const SWAP = 'cas key=lock value=mine';
const ofLock = ({ key }: { key: string }) => key === 'lock';

describe('a write that was committed behind the back of its leader', () => {
  test('a compare-and-swap that comes back in a snapshot has an unknown result', () => {
    const { all, engine } = deposed(SWAP, '1.1s', ['3.5s get key=lock']);
    expect(engine.violations).toEqual([]);
    expect(all('client.acked').filter(ofLock)).toMatchObject([{ op: 'get', value: 'mine' }]);
    expect(all('client.unknown').filter(ofLock)).toMatchObject([
      { error: ['failure.undetermined', 'StaleCommand'] },
    ]);
  });

  test('so has one whose peer is removed', () => {
    const { all, engine } = deposed(SWAP, '1.1s', ['3.2s removePeer region=1 store=1', '3.5s get key=lock']);
    expect(engine.violations).toEqual([]);
    expect(all('client.acked').filter(ofLock)).toMatchObject([{ op: 'get', value: 'mine' }]);
    expect(all('client.unknown').filter(ofLock)).toMatchObject([
      { error: ['failure.undetermined', 'RegionNotFound'] },
    ]);
  });

  test('a put is sent again, and may take effect twice', () => {
    const { all, engine } = deposed('put key=lock value=mine', '1.1s', [
      '3.4s get key=lock',
      '3.6s put key=lock value=other',
      '5.8s get key=lock',
    ]);
    expect(engine.violations).toEqual([]);
    const reads = all('client.acked').filter((each) => ofLock(each) && each.op === 'get');
    expect(reads.map(({ value }) => value)).toEqual(['mine', 'mine']);
  });
});

test('a compare-and-swap whose entry is seen to be replaced is sent again', () => {
  const { all, engine } = deposed(SWAP, '0.99s', [], 1_000);
  expect(engine.violations).toEqual([]);
  expect(all('client.retried').map(({ error }) => error)).toContainEqual(['failure.error', 'StaleCommand']);
  expect(all('client.acked').filter(ofLock)).toMatchObject([{ op: 'cas', value: null }]);
});
