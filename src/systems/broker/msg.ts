import type { CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { TargetError } from '../../model/target-errors.ts';
import type { Ts } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';

/** Messages to and from a message queue: a topic in partitions, each an append-only log. */

/** One message of a topic. */
export interface QueueRecord {
  readonly key: string;
  readonly value: string;
  /** The user key and commit ts of each change in the message, for the trace. On the wire they are encoded in `key` and `value`. */
  readonly changes: readonly QueueChange[];
  /** If above 0, the message is a watermark: every change up to this ts has been sent. */
  readonly watermark: Ts;
}

export const HEADER_BYTES = 32;

/** Returns the size of a message on the wire. */
export function bytesOf({ key, value }: QueueRecord): number {
  return key.length + value.length + HEADER_BYTES;
}

interface QueueChange {
  readonly key: string;
  readonly ts: Ts;
}

export interface PartitionRecords {
  readonly partition: number;
  readonly records: readonly QueueRecord[];
}

/** A request to append messages in order. The producer resends it if there is no response, so messages may be duplicated. */
export interface Produce extends Message {
  readonly kind: 'mq.produce';
  readonly id: number;
  readonly changefeed: ChangefeedId;
  readonly topic: string;
  /** The number of partitions that the producer has spread its messages over. A new topic is created with that many. */
  readonly partitions: number;
  /** True if the producer uses at most `partitions` partitions. If false, it uses all that the topic has. */
  readonly partitionsGiven: boolean;
  readonly batches: readonly PartitionRecords[];
  /** Set if the request's only record is a schema change. It goes to all partitions if `everywhere`, and otherwise to partition 0. */
  readonly ddl?: { readonly job: CommittedDdlJob; readonly everywhere: boolean };
}

export interface ProduceResponse extends Message {
  readonly kind: 'mq.produce-response';
  readonly id: number;
  /** Set if the broker rejected the request, and appended nothing. */
  readonly error?: TargetError<'broker'>;
  /**
   * The number of partitions to use. Set if the producer assumed another number, and nothing was appended. It models a producer's metadata
   * request.
   */
  readonly partitions?: number;
}

/** A request for a topic's messages from `offsets` on, with one offset for each partition. */
export interface Fetch extends Message {
  readonly kind: 'mq.fetch';
  readonly id: number;
  readonly topic: string;
  readonly offsets: readonly number[];
}

export interface FetchResponse extends Message {
  readonly kind: 'mq.fetch-response';
  readonly id: number;
  /** The messages by partition. Empty if the topic does not exist yet. */
  readonly partitions: readonly (readonly QueueRecord[])[];
}

export type BrokerMessage = Produce | ProduceResponse | Fetch | FetchResponse;
