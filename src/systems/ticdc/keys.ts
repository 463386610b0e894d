import type { CaptureId, ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import type { ChangefeedSpec } from './msg.ts';

/** The layout of the capture cluster's keys in etcd (migration: cdc/pkg/etcd) and the records they hold, as JSON. */

export const CDC_PREFIX = '/tikv/cdc/';
/**
 * The prefix of the owner election. Each candidate has one key, named by its lease, with its capture id as the value. The key with the
 * lowest create revision wins.
 */
export const OWNER_PREFIX = '/tikv/cdc/owner/';
export const CAPTURE_PREFIX = '/tikv/cdc/capture/';
const INFO_PREFIX = '/tikv/cdc/changefeed/info/';
const STATUS_PREFIX = '/tikv/cdc/changefeed/status/';

export interface CaptureRecord {
  readonly capture: CaptureId;
  readonly process: ProcessId;
}

/** The state of a changefeed. `removed` is never stored, because removal deletes the changefeed's keys. */
type ChangefeedState = 'normal' | 'warning' | 'pending' | 'stopped' | 'failed' | 'finished' | 'removed';

/** True if a changefeed in this state has processors. */
export function isRunning(state: string): boolean {
  return state === 'normal' || state === 'warning';
}

/** The changefeed status that the owner persists. `epoch` grows with every restart of the changefeed, to identify stale processors. */
export interface ChangefeedStatus {
  readonly checkpoint: Ts;
  readonly resolved: Ts;
  /** The earliest schema change that may not have been executed (TiCDC: MinTableBarrierTs). Absent until it is known. */
  readonly barrier?: Ts | undefined;
  readonly state: ChangefeedState;
  readonly epoch: number;
  /** True only in the write with which an administrator overwrites the checkpoint. */
  readonly overwritten?: true;
  /** True if the changefeed has failed for a reason other than GC. Its history is kept, so that an administrator can resume it. */
  readonly resumable?: true | undefined;
}

/** A changefeed's progress. The three timestamps are saved together. */
export type Position = Pick<ChangefeedStatus, 'checkpoint' | 'resolved' | 'barrier'>;

export function ownerKey(lease: number): string {
  return OWNER_PREFIX + lease.toString(16).padStart(8, '0');
}

export function captureKey(capture: CaptureId): string {
  return CAPTURE_PREFIX + capture;
}

export function infoKey(changefeed: ChangefeedId): string {
  return INFO_PREFIX + changefeed;
}

export function statusKey(changefeed: ChangefeedId): string {
  return STATUS_PREFIX + changefeed;
}

/** Returns the changefeed of an info key, or null for any other key. */
export function changefeedOfInfo(key: string): ChangefeedId | null {
  return key.startsWith(INFO_PREFIX) ? key.slice(INFO_PREFIX.length) : null;
}

/** Returns the changefeed of a status key, or null for any other key. */
export function changefeedOfStatus(key: string): ChangefeedId | null {
  return key.startsWith(STATUS_PREFIX) ? key.slice(STATUS_PREFIX.length) : null;
}

export function encodeCapture(record: CaptureRecord): string {
  return JSON.stringify({ capture: record.capture, process: record.process });
}

export function decodeCapture(value: string): CaptureRecord {
  return JSON.parse(value) as CaptureRecord;
}

export function encodeInfo(spec: ChangefeedSpec): string {
  const { id, startKey, endKey, spans, startTs, sink, targetTs, syncpointIntervalUs, redo, splitKeys } = spec;
  // Absent fields are omitted, because the value's length affects the simulated time on the network.
  return JSON.stringify({
    id,
    startKey,
    endKey,
    spans,
    startTs,
    sink,
    targetTs,
    syncpointIntervalUs,
    syncpointRetentionUs: spec.syncpointRetentionUs,
    syncpointAlign: spec.syncpointAlign,
    redo,
    splitKeys,
    bdrMode: spec.bdrMode,
    generation: spec.generation,
    filter: spec.filter,
  });
}

export function decodeInfo(value: string): ChangefeedSpec {
  return JSON.parse(value) as ChangefeedSpec;
}

export function encodeStatus(status: ChangefeedStatus): string {
  const { checkpoint, resolved, state, epoch, overwritten, resumable, barrier } = status;
  return JSON.stringify({ checkpoint, resolved, state, epoch, overwritten, resumable, barrier });
}

export function decodeStatus(value: string): ChangefeedStatus {
  return JSON.parse(value) as ChangefeedStatus;
}
