import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { composeTs } from '../../model/ts.ts';
import type { EtcdTxn, EtcdTxnResponse } from '../etcd/msg.ts';
import { CONFIG } from '../testing/capture-cluster.ts';
import { FakeContext } from '../testing/fake-context.ts';
import { EtcdClient } from './etcd-client.ts';
import { encodeInfo, encodeStatus, infoKey, ownerKey, statusKey } from './keys.ts';
import { Mirror } from './mirror.ts';
import { Owner } from './owner.ts';
import { testContext } from './testing.ts';

const CHANGEFEED = { id: 'cf-1', startKey: '', endKey: '', spans: 1, startTs: 'now' as const };
const STATUS = { checkpoint: composeTs(5, 0), resolved: composeTs(5, 0), state: 'normal' as const, epoch: 1 };

test('goes on after a refused write, though the watch never shows the revision of the answer', () => {
  const mirror = new Mirror();
  const kv = (key: string, value: string) => ({ key, value, createRevision: 3, modRevision: 3, lease: 0 });
  mirror.load([kv(infoKey('cf-1'), encodeInfo(CHANGEFEED)), kv(statusKey('cf-1'), encodeStatus(STATUS))], 3);
  const ctx = new FakeContext('capture-a');
  const context = testContext(ctx, CONFIG);
  const etcd = new EtcdClient(['etcd-1']);
  const owner = new Owner(2, ownerKey(1));
  owner.start(mirror, context);
  const stop = (): EtcdTxn => {
    ctx.sent.length = 0;
    owner.setChangefeed({ kind: 'ticdc.set-changefeed', bytes: 64, changefeed: 'cf-1', to: 'stopped' });
    owner.tick(mirror, etcd, { jobsOf: () => null }, context);
    return must(
      ctx.sent.map(({ message }) => message as EtcdTxn).find(({ kind }) => kind === 'etcd.txn'),
      'a write',
    );
  };
  const { id } = stop();
  const purpose = must(etcd.take('etcd-1', id, context), 'what was asked');
  if (purpose.for !== 'status') throw new Error(purpose.for);
  // PD's own keys have advanced the revision meanwhile, which a watch on the captures' keys does not report.
  const refused: EtcdTxnResponse = {
    kind: 'etcd.txn-response',
    bytes: 32,
    id,
    succeeded: false,
    revision: 90,
    ranges: [],
    error: '',
  };
  owner.onSaved(purpose, refused, context);
  expect(stop().id).not.toBe(id);
});
