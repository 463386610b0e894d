import type { RawKvCdcDelaySources, RuleSet, SystemConfig } from '../../model/config.ts';
import type { CaptureRow, ChangefeedRow } from '../../model/frame.ts';
import type { ZoneId, ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { DisasterRecoverySpec } from '../../model/recovery.ts';
import type { Table } from '../../model/table-row.ts';

/** How a capture is started: its place, its settings and whom it talks to. */
export interface CaptureOptions {
  readonly process: ProcessId;
  readonly zone: ZoneId;
  readonly config: SystemConfig;
  readonly rules: RuleSet;
  /** Absent: for all spans. */
  readonly safeIntervalFor?: RawKvCdcDelaySources['safeIntervalFor'] | undefined;
  readonly etcd: ProcessId;
  /** Where etcd has several: whom to ask, the first one first. */
  readonly etcdMembers?: readonly ProcessId[];
  readonly upstreamPd: ProcessId;
  /** All members of the upstream PD, where there are more than `upstreamPd`. */
  readonly upstreamPdMembers?: readonly ProcessId[];
  /** PD of the cluster that it writes to, and all its members where there are more. */
  readonly recoveryPd: ProcessId;
  readonly recoveryPdMembers?: readonly ProcessId[];
  /** Those with `atUs` 0 are created by the captures themselves; the others by `ticdc.create-changefeed`. */
  readonly changefeeds: readonly ConfiguredChangefeed[];
  /** The tables that the run began with; absent: there is no job table, and no schema changes. */
  readonly tables?: readonly Table[];
}

export interface ConfiguredChangefeed extends DisasterRecoverySpec {
  readonly id: ChangefeedId;
  readonly atUs: number;
  readonly startKey: string;
  readonly endKey: string;
  readonly filter?: readonly string[];
  readonly spans: number;
  /** 'beginning' when omitted. */
  readonly startTs?: 'now' | 'beginning';
  readonly sink?: string;
  /** Of PD's clock, µs. */
  readonly targetTs?: number;
  readonly bdrMode?: boolean;
  readonly splitKeys?: readonly string[];
}

export interface CaptureStatus {
  /** All of the page's row but its health, which the process itself cannot know. */
  readonly capture: Omit<CaptureRow, 'health'>;
  /** Null unless this capture owns. */
  readonly changefeeds: readonly ChangefeedRow[] | null;
}
