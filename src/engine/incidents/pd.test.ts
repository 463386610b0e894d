// @module-tag long

import { describe, expect, test } from 'vitest';
import { physicalMs } from '../../model/ts.ts';
import { refusalText } from '../testing.ts';
import { replayIncident, THREE_PDS, WRITE_ONLY_WORKLOAD } from './testing.ts';

const stores = (...zones: number[]) => ({ stores: zones.map((n) => ({ az: `az-${n}` })) });
const regions = (count: number) => ({
  splitKeys: Array.from({ length: count - 1 }, (_, i) => `k${100 + i}`),
});
const REPAIRS = 'pd.schedulers=["replica-checker","joint-state-checker"]';
const BALANCES = 'pd.schedulers=["balance-leader"]';
const ETCD_APART = { ...THREE_PDS, etcd: { az: 'az-1' } };

describe('the leader of PD', () => {
  test('pd#9981: gives up when it cannot save the bound of its timestamps', () => {
    const run = replayIncident({
      seconds: 8,
      cluster: ETCD_APART,
      script: ['2s fault id=f fault=stall-disk process=etcd-1'],
    });
    const { s } = run.first('pd.stepped-down', 2);
    expect(s).toBeLessThan(6);
    expect(run.all('tso.granted', s)).toEqual([]);
  });

  test('pd#10671: is replaced when its disk hangs', () => {
    const run = replayIncident({
      seconds: 12,
      cluster: THREE_PDS,
      script: ['2s fault id=f fault=stall-disk process=pd-leader'],
    });
    expect(run.first('tso.granted', 11).pd).not.toBe(run.first('pd.elected').pd);
  });

  test('tiflow#9229: is replaced when it is cut from the other members', () => {
    const script = [2, 3].map((n) => `2s fault id=f${n} fault=cut-link from=pd-leader to=pd-${n}`);
    const run = replayIncident({ seconds: 8, cluster: THREE_PDS, script });
    expect(run.first('pd.stepped-down', 2).pd).toBe('pd-1');
    expect(run.first('tso.granted', 7).pd).not.toBe('pd-1');
  });

  test('pd#6768: stays in the future after its clock was there, and so does the next', () => {
    const run = replayIncident({
      seconds: 7,
      cluster: THREE_PDS,
      script: [
        '1s fault id=f fault=clock-skew process=pd-leader offsetUs=3600s',
        '2s heal id=f',
        '3s resignPd',
      ],
    });
    expect(run.first('tso.granted', 6).pd).not.toBe(run.first('pd.elected').pd);
    expect(
      physicalMs(run.first('tso.granted', 6).last) - physicalMs(run.first('tso.granted').last),
    ).toBeGreaterThan(3_600_000);
  });

  test('pd#5833: moves no leader before most Regions have reported to it', () => {
    const late = [2, 3].map(
      (n) => `2s fault id=f${n} fault=slow-link from=store-3 to=pd-${n} ways=one addUs=2s`,
    );
    const run = replayIncident({
      seconds: 8,
      cluster: { ...THREE_PDS, ...regions(42) },
      set: [BALANCES],
      script: [...late, '2.1s resignPd'],
    });
    expect(run.all('pd.elected', 2)).toHaveLength(1);
    expect(run.all('pd.operator-created')).toEqual([]);
  });

  test('without one, a put fails as soon as its store has no timestamp left', () => {
    const run = replayIncident({
      seconds: 4,
      workload: [{ ...WRITE_ONLY_WORKLOAD, thinkUs: '5ms' }],
      script: ['1s kill process=pd-1'],
    });
    expect(run.all('client.acked', 1)).not.toEqual([]);
    expect(run.first('client.failed').error[0]).toBe('failure.no-timestamps');
  });
});

describe('a fault that cannot act', () => {
  test.each([
    ['stall-disk', { process: 'pd-1' }, 'etcd-1'],
    ['stall-disk', { process: 'client-1' }, 'store-1'],
    ['cut-link', { from: 'pd-1', to: 'pd-2' }, 'etcd-1'],
    ['lying-disk', { process: 'pd-1' }, 'store-1'],
  ])('is refused with what would: %s %o', (fault, params, instead) => {
    const { engine } = replayIncident({ seconds: 1, cluster: ETCD_APART, script: [] });
    expect(refusalText(engine.impossible({ do: 'fault', id: 'f', fault, with: params }))).toContain(instead);
  });

  test('replays from a saved document, with a warning', () => {
    const run = replayIncident({ seconds: 2, script: ['1s fault id=f fault=stall-disk process=client-1'] });
    expect(run.report.warnings).toEqual([expect.stringContaining('changed nothing')]);
  });
});

describe('scheduling', () => {
  test('pd#9359: leaders go back to a store whose network jitters, unless they are evicted', () => {
    const cuts = [2, 3].flatMap((n) => [
      `1s fault id=f${n} fault=cut-link from=store-1 to=store-${n}`,
      `5s heal id=f${n}`,
    ]);
    const back = (...more: string[]) =>
      replayIncident({ seconds: 9, cluster: regions(36), set: [BALANCES], script: [...cuts, ...more] })
        .leaders(5)
        .filter(({ store }) => store === 1);
    expect(back()).not.toEqual([]);
    expect(back('1.5s evictLeader store=1')).toEqual([]);
  });

  test('stores whose leaders differ by ten or fewer are left alone', () => {
    const run = replayIncident({
      seconds: 8,
      cluster: regions(9),
      set: [BALANCES],
      script: ['1s kill process=store-1', '4s restart process=store-1'],
    });
    expect(run.all('pd.operator-created')).toEqual([]);
    expect(run.first('pd.resting').scheduler).toBe('balance-leader');
  });

  test('pd#3117: a dead voter stays while its replacement has no data', () => {
    const cuts = [1, 2].map((n) => `1s fault id=f${n} fault=cut-link from=store-${n} to=store-4`);
    const run = replayIncident({
      seconds: 14,
      cluster: stores(1, 2, 3, 3),
      set: [REPAIRS, 'pd.operatorTimeoutUs=300ms'],
      script: ['1s kill process=store-3', ...cuts],
    });
    expect(run.all('pd.operator-cancelled')).not.toEqual([]);
    expect(run.all('region.updated').filter((each) => !each.stores.includes(3))).toEqual([]);
  });

  test('tikv#9918: a snapshot that takes longer than PD waits is not begun again', () => {
    const run = replayIncident({
      seconds: 16,
      cluster: stores(1, 2, 3, 3),
      workload: [{ ...WRITE_ONLY_WORKLOAD, valueBytes: 2_048, endAtUs: '2s' }],
      set: [REPAIRS, 'pd.operatorTimeoutUs=300ms', 'store.snapshotBytesPerS=1000'],
      script: ['2s kill process=store-3'],
    });
    expect(run.all('pd.operator-cancelled')).toHaveLength(1);
    expect(run.all('raft.snapshot-sent')).toHaveLength(1);
    expect(run.all('raft.snapshot-applied', 1)).toEqual([]);
  });

  test('pd#1652: of two late orders to remove a replica too many, one is carried out', () => {
    const run = replayIncident({
      seconds: 12,
      cluster: stores(1, 2, 3, 3),
      set: ['pd.operatorTimeoutUs=300ms'],
      script: [
        '1s addPeer region=1 store=4',
        '3s fault id=f fault=slow-link from=pd-1 to=store-1 ways=one addUs=2s',
        '3.1s pdScheduler name=replica-checker state=on',
      ],
    });
    expect(run.all('pd.operator-created', 3).length).toBeGreaterThan(1);
    expect(Math.min(...run.all('region.updated', 3).map((each) => each.stores.length))).toBe(3);
  });

  test('merges follow each other without the wait that follows a split', () => {
    const run = replayIncident({
      seconds: 10,
      cluster: regions(5),
      set: ['pd.schedulers=["merge-checker"]'],
      script: [],
    });
    const seconds = run
      .all('region.merge-committed')
      .filter(({ store }) => store === 1)
      .map(({ s }) => s);
    expect(seconds).toHaveLength(4);
    expect(Math.max(...seconds) - Math.min(...seconds)).toBeLessThan(2);
  });
});
