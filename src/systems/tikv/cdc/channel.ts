import type { CdcConfig } from '../../../model/config.ts';
import type { ChangefeedId, ProcessId, StoreId } from '../../../model/ids.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { CdcEventBatch, CdcResolved } from '../msg.ts';
import type { CdcRules } from './rules.ts';

export type EventFeedMessage = CdcEventBatch | CdcResolved;

/** Identifies the shared stream to a capture (`capture-a`), or a changefeed's own stream (`capture-a/cf-2`). */
export type StreamId = string;

export function streamId(to: ProcessId, own: ChangefeedId | undefined): StreamId {
  return own === undefined ? to : `${to}/${own}`;
}

/** The event feed on one stream. `credit` is the number of bytes that may be sent before the next window update. */
interface Channel {
  readonly to: ProcessId;
  readonly own: ChangefeedId | undefined;
  credit: number;
  bytes: number;
  messages: EventFeedMessage[];
}

/**
 * The event feeds of a store, one on each stream, under one memory quota:
 *
 *     endpoint ──▶ channel (counts against the quota) ──window open──▶ stream ──▶ capture
 *                                                          ▲                        │ consumed half a window
 *                                                          └──── cdc.window-update ─┘
 *
 * If a capture consumes nothing, its events pile up in the channel. Scans wait for room. Applied changes cannot wait, so if the quota
 * is used up, the Region's subscriptions end with Congested (R-CONGESTION).
 */
export class Channels {
  private readonly store: StoreId;
  private config: CdcConfig;
  private readonly rules: CdcRules;
  private byStream = new Map<StreamId, Channel>();
  /** Bytes in all channels. */
  used = 0;
  private largest = 0;

  constructor(store: StoreId, config: CdcConfig, rules: CdcRules) {
    this.store = store;
    this.config = config;
    this.rules = rules;
  }

  /** True if `bytes` more would exceed the quota. */
  isCongested(bytes: number): boolean {
    return this.used + bytes > this.config.sinkMemoryQuotaBytes && this.rules.congestion;
  }

  waitingFor(stream: StreamId): number {
    return this.byStream.get(stream)?.messages.length ?? 0;
  }

  send(stream: StreamId, untagged: EventFeedMessage, ctx: ActorContext): void {
    let channel = this.byStream.get(stream);
    if (channel === undefined) {
      // Only the first slash ends the capture's name: the name of a stream of schema changes (DDL) contains another slash.
      const [to = '', ...rest] = stream.split('/');
      const streamName = rest.length === 0 ? undefined : rest.join('/');
      channel = { to, own: streamName, credit: this.config.streamWindowBytes, bytes: 0, messages: [] };
      this.byStream.set(stream, channel);
    }
    const { to, own } = channel;
    const message = own === undefined ? untagged : { stream: own, ...untagged };
    if (channel.messages.length === 0 && channel.credit > 0) {
      channel.credit -= message.bytes;
      ctx.send(to, message);
      return;
    }
    channel.messages.push(message);
    channel.bytes += message.bytes;
    if (message.bytes > this.largest) this.largest = message.bytes;
    this.use(message.bytes, ctx);
  }

  private use(bytes: number, ctx: ActorContext): void {
    const { sinkMemoryQuotaBytes: quota } = this.config;
    const previousQuotaEighths = Math.floor((this.used * 8) / quota);
    this.used += bytes;
    if (Math.floor((this.used * 8) / quota) === previousQuotaEighths) return;
    this.traceUse(ctx);
  }

  private traceUse(ctx: ActorContext): void {
    const { store, used, largest, config } = this;
    ctx.trace({ kind: 'cdc.sink-memory', store, used, quota: config.sinkMemoryQuotaBytes, largest });
  }

  /** Applies a changed memory quota. Messages that are already queued are kept, even if they exceed it. */
  onQuotaChanged(config: CdcConfig, ctx: ActorContext): void {
    this.config = config;
    this.traceUse(ctx);
  }

  /** Adds the bytes that the capture has consumed to the stream's credit, and sends queued messages while credit remains. */
  onWindowUpdate(stream: StreamId, bytes: number, ctx: ActorContext): void {
    const channel = this.byStream.get(stream);
    if (channel === undefined) return;
    channel.credit += bytes;
    let sent = 0;
    let bytesSent = 0;
    for (const message of channel.messages) {
      if (channel.credit <= 0) break;
      channel.credit -= message.bytes;
      channel.bytes -= message.bytes;
      bytesSent += message.bytes;
      ctx.send(channel.to, message);
      sent++;
    }
    if (sent === 0) return;
    channel.messages = channel.messages.slice(sent);
    this.use(-bytesSent, ctx);
  }

  /** Closes all streams to a capture and drops their queued messages. */
  close(connection: ProcessId, ctx: ActorContext): void {
    for (const [stream, channel] of this.byStream) {
      if (channel.to !== connection) continue;
      this.byStream.delete(stream);
      this.use(-channel.bytes, ctx);
    }
  }

  clone(): Channels {
    const copy = new Channels(this.store, this.config, this.rules);
    for (const [stream, channel] of this.byStream)
      copy.byStream.set(stream, { ...channel, messages: channel.messages.slice() });
    copy.used = this.used;
    copy.largest = this.largest;
    return copy;
  }
}
