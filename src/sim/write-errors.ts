import type { ChangefeedId } from '../model/ids.ts';
import type { ProcessKind } from '../model/servers.ts';
import { nameOfError } from '../model/target-errors.ts';
import type { TargetError, WriteKind } from '../model/target-errors.ts';
import type { ActorContext } from './actor.ts';

interface Write {
  readonly changefeed: ChangefeedId;
  readonly is: WriteKind;
  readonly bytes: number;
}

/** Returns the error with which a fault makes this kind of server refuse a write, and traces it; null if the write may go ahead. */
export function injectedWriteError<K extends ProcessKind>(
  kind: K,
  { changefeed, is, bytes }: Write,
  ctx: ActorContext,
): TargetError<K> | null {
  for (const { error: id, on, percent, aboveBytes } of ctx.refusals()) {
    const error = nameOfError(id, kind);
    if (error === null || (on !== 'all' && on !== is) || (aboveBytes > 0 && bytes <= aboveBytes)) continue;
    if (!ctx.rng('refusals').chance(percent, 100)) continue;
    ctx.trace({ kind: 'target.refused', process: ctx.self, changefeed, write: is, error });
    return error;
  }
  return null;
}
