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
  /** What is in it, for the trace: user keys and when they were changed. On the wire it is part of the value. */
  readonly changes: readonly QueueChange[];
  /** Above 0: the message promises that everything up to here has been sent. */
  readonly watermark: Ts;
}

export const HEADER_BYTES = 32;

/** Of a message on the wire. */
export function bytesOf({ key, value }: QueueRecord): number {
  return key.length + value.length + HEADER_BYTES;
}

export interface QueueChange {
  readonly key: string;
  readonly ts: Ts;
}

export interface PartitionRecords {
  readonly partition: number;
  readonly records: readonly QueueRecord[];
}

/** Appends in order. Sent again when no answer came, so messages may be there twice. */
export interface Produce extends Message {
  readonly kind: 'mq.produce';
  readonly id: number;
  readonly changefeed: ChangefeedId;
  readonly topic: string;
  /** How many the sender has divided its messages among; a topic that does not exist yet gets so many. */
  readonly partitions: number;
  /** The sender wants no more than that, even if the topic has more. */
  readonly partitionsGiven: boolean;
  readonly batches: readonly PartitionRecords[];
  /** Its one record is this schema change, for partition 0 or for all. */
  readonly ddl?: { readonly job: CommittedDdlJob; readonly everywhere: boolean };
}

export interface ProduceResponse extends Message {
  readonly kind: 'mq.produce-response';
  readonly id: number;
  /** Nothing was appended. */
  readonly error?: TargetError<'broker'>;
  /** Nothing was appended, since the topic has so many partitions. It stands for a producer's request for metadata. */
  readonly partitions?: number;
}

/** The messages of a topic from these offsets on, one for each partition. */
export interface Fetch extends Message {
  readonly kind: 'mq.fetch';
  readonly id: number;
  readonly topic: string;
  readonly offsets: readonly number[];
}

export interface FetchResponse extends Message {
  readonly kind: 'mq.fetch-response';
  readonly id: number;
  /** Empty as long as there is no such topic. */
  readonly partitions: readonly (readonly QueueRecord[])[];
}

export type BrokerMessage = Produce | ProduceResponse | Fetch | FetchResponse;
