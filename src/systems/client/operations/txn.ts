import { unreachable } from '../../../base/assert.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ClientConfig } from '../../../model/config.ts';
import { readableValue } from '../../../model/table-row.ts';
import type { Context } from '../../../sim/actor.ts';
import type { CallSpec } from '../../tikv-client/call.ts';
import type { Ending, TxnHost, TxnNews, TxnPlan, TxnWrite } from '../../tikv-client/txn/host.ts';
import { workOf } from '../../tikv-client/txn/send.ts';
import { transaction } from '../../tikv-client/txn/transaction.ts';
import { waitsForTs } from '../../tikv-client/txn/work.ts';
import type { OperationHost, OperationKind } from '../operation.ts';
import type { Slot } from '../slot.ts';
import { mayWrite, mutationsOf } from './txn-program.ts';
import type { TxnSpec } from './txn-program.ts';

/** A transaction of a workload: the client carries it out, this says what it is about and traces it. */
export const txn: OperationKind = {
  writeOf: (slot) => (mayWrite(specOf(slot)) ? { op: 'txn', key: specOf(slot).reads[0] ?? '' } : null),
  awaitedKey: (slot) => {
    const work = workOf(slot);
    const item = waitsForTs(work) ? undefined : work.items.find(({ state }) => state !== 'done');
    return item?.obstacle?.lock.key ?? item?.key ?? null;
  },
  begin: (slot, host, ctx) => transaction.begin(slot, new WorkloadTxn(host), ctx),
  onTs: (slot, ts, host, ctx) => transaction.onTs(slot, ts, new WorkloadTxn(host), ctx),
  onAnswer: (slot, call, answer, host, ctx) =>
    transaction.onAnswer(slot, call, answer, new WorkloadTxn(host), ctx),
  onGaveUp: (slot, call, error, host, ctx) =>
    transaction.onGaveUp(slot, call, error, new WorkloadTxn(host), ctx),
  onScattered: (slot, call, range, host, ctx) =>
    transaction.onScattered(slot, call, range, new WorkloadTxn(host), ctx),
  onNoTs: (slot, error, host, ctx) => transaction.onNoTs(slot, error, new WorkloadTxn(host), ctx),
  onWake: (slot, host, ctx) => transaction.onWake(slot, new WorkloadTxn(host), ctx),
};

class WorkloadTxn implements TxnHost {
  constructor(private readonly host: OperationHost) {}

  get client(): ClientConfig {
    return this.host.client;
  }

  get primaryFirst(): boolean {
    return ruleOn(this.host.rules, 'R-TXN-PRIMARY-FIRST');
  }

  planOf(slot: Slot): TxnPlan {
    return specOf(slot);
  }

  writesOf(slot: Slot, values: readonly (string | null)[]): readonly TxnWrite[] {
    return mutationsOf(specOf(slot), values, slot.request);
  }

  call(slot: Slot, spec: CallSpec, ctx: Context): void {
    this.host.call(slot, spec, ctx);
  }

  cancel(slot: Slot): void {
    this.host.cancel(slot);
  }

  askTs(slot: Slot, ctx: Context): void {
    this.host.askTs(slot, ctx);
  }

  sleep(slot: Slot, us: number, ctx: Context): void {
    this.host.sleep(slot, us, ctx);
  }

  background(slot: Slot, ctx: Context): Slot {
    return this.host.background(slot, ctx);
  }

  end(slot: Slot, how: Ending, ctx: Context): void {
    this.host.end(slot, how, ctx);
  }

  tell(slot: Slot, news: TxnNews, ctx: Context): void {
    const { process: client } = this.host;
    const { request } = slot;
    switch (news.type) {
      case 'begun': {
        const { startTs } = news;
        ctx.trace({ kind: 'txn.begun', client, request, startTs, says: specOf(slot).purpose });
        return;
      }
      case 'read': {
        const { startTs, values: read } = news;
        const { reads: keys } = specOf(slot);
        const values = keys.map((key, i) => readableValue(key, read[i] ?? null));
        ctx.trace({ kind: 'txn.read', client, request, startTs, keys, values });
        return;
      }
      case 'committed': {
        const { startTs, commitTs, keys } = news;
        const latencyUs = ctx.monotonicUs() - slot.invokedAtUs;
        ctx.trace({ kind: 'txn.committed', client, request, startTs, commitTs, keys, latencyUs });
        ctx.report({ is: 'write-ended', request, how: 'acked' });
        return;
      }
      case 'conflict': {
        const { startTs, error, isRetried } = news;
        ctx.trace({ kind: 'txn.aborted', client, request, startTs, error });
        ctx.report({ is: 'write-ended', request, how: 'aborted' });
        const next = isRetried ? txn.writeOf(slot) : null;
        if (next !== null) ctx.report({ is: 'write-began', client, request, ...next });
        return;
      }
      case 'aborted':
      case 'unknown': {
        const { startTs, error } = news;
        ctx.trace({ kind: `txn.${news.type}`, client, request, startTs, error });
        return;
      }
      case 'blocked': {
        const { key, lockTs } = news;
        ctx.trace({ kind: 'txn.blocked', client, request, key, lockTs, error: 'KeyIsLocked' });
        return;
      }
      case 'resolved': {
        const { key, lockTs, commitTs } = news;
        ctx.trace({ kind: 'txn.resolved', client, request, key, lockTs, commitTs });
        return;
      }
      default:
        unreachable(news);
    }
  }
}

function specOf(slot: Slot): TxnSpec {
  return slot.spec as TxnSpec;
}
