import type { RawKvCdcDelaySources, RuleSet, SystemConfig } from '../../model/config.ts';
import type { CaptureRow, ChangefeedRow } from '../../model/frame.ts';
import type { ZoneId, ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { DisasterRecoverySpec } from '../../model/recovery.ts';
import type { Table } from '../../model/table-row.ts';

/** The options that a capture starts with: its process and zone, its settings, and the servers that it uses. */
export interface CaptureOptions {
  readonly process: ProcessId;
  readonly zone: ZoneId;
  readonly config: SystemConfig;
  readonly rules: RuleSet;
  /** The spans whose resolved ts is lowered by TiKV-CDC's safe interval (R-SAFE-INTERVAL). Absent means all. */
  readonly safeIntervalFor?: RawKvCdcDelaySources['safeIntervalFor'] | undefined;
  /** True if the capture stands for TiKV-CDC, which replicates raw keys, and not for TiCDC. */
  readonly isTikvCdc?: boolean;
  readonly etcd: ProcessId;
  /** All etcd members, if there are several, in the order in which they are tried. */
  readonly etcdMembers?: readonly ProcessId[];
  readonly upstreamPd: ProcessId;
  /** All members of the upstream PD, if there are several. */
  readonly upstreamPdMembers?: readonly ProcessId[];
  /** The PD of the downstream cluster. */
  readonly recoveryPd: ProcessId;
  /** All members of the downstream PD, if there are several. */
  readonly recoveryPdMembers?: readonly ProcessId[];
  /** The configured changefeeds. Captures create those with `atUs` 0 themselves, and the others on `ticdc.create-changefeed`. */
  readonly changefeeds: readonly ConfiguredChangefeed[];
  /** The tables that the run began with. Absent in a scenario without a DDL job table or schema changes. */
  readonly tables?: readonly Table[];
}

export interface ConfiguredChangefeed extends DisasterRecoverySpec {
  readonly id: ChangefeedId;
  readonly atUs: number;
  readonly startKey: string;
  readonly endKey: string;
  readonly filter?: readonly string[];
  readonly spans: number;
  /** The point from which the changefeed replicates. Default 'beginning'. */
  readonly startTs?: 'now' | 'beginning';
  readonly sink?: string;
  /** The time at which the changefeed finishes, in µs on PD's clock. */
  readonly targetTs?: number;
  readonly bdrMode?: boolean;
  readonly splitKeys?: readonly string[];
}

export interface CaptureStatus {
  /** The capture's status as the page shows it, without its health, which the process itself cannot know. */
  readonly capture: Omit<CaptureRow, 'health'>;
  /** The changefeeds' status as the page shows it, or null unless this capture is the owner. */
  readonly changefeeds: readonly ChangefeedRow[] | null;
}
