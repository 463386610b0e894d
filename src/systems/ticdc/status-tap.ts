import type { ProcessId } from '../../model/ids.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { EtcdKeyValue, EtcdTap } from '../etcd/msg.ts';
import { changefeedOfInfo, changefeedOfStatus, decodeInfo, decodeStatus } from './keys.ts';

/** Traces every write of a changefeed's info or status in etcd, including writes by a deposed owner. */
export class StatusTap implements EtcdTap {
  constructor(private readonly hasTables = false) {}

  onPut(from: ProcessId, { key, value, createRevision, modRevision }: EtcdKeyValue, ctx: ActorContext): void {
    const changefeedId = changefeedOfInfo(key);
    if (changefeedId !== null) {
      const { sink, startKey, endKey, filter } = decodeInfo(value);
      if (sink !== undefined) ctx.trace({ kind: 'changefeed.writes-to', changefeed: changefeedId, sink });
      const tables = { startKey, endKey, ...(filter === undefined ? {} : { filter }) };
      if (this.hasTables) ctx.trace({ kind: 'ddl.followed', changefeed: changefeedId, ...tables });
      return;
    }
    const changefeed = changefeedOfStatus(key);
    if (changefeed === null) return;
    const { checkpoint, resolved, state, overwritten } = decodeStatus(value);
    if (overwritten === true) ctx.trace({ kind: 'changefeed.overwritten', changefeed, checkpoint });
    ctx.trace({
      kind: 'changefeed.persisted',
      changefeed,
      process: from,
      checkpoint,
      resolved,
      state,
      fresh: createRevision === modRevision,
      revision: modRevision,
    });
  }
}
