import type { ProcessId, RegionId } from '../../../model/ids.ts';
import type { CdcError, CdcRegister, CheckLeader } from '../msg.ts';
import type { Resolved } from '../resolved-ts/rounds.ts';
import type { Scan } from './delegate.ts';
import type { ScanChunk } from './scan.ts';
import type { Delta } from './txn-rows.ts';

/** A task of the endpoint's FIFO. Subscribers see the effects of tasks in queue order (R-FIFO-ENDPOINT). */
export type Task =
  | { readonly kind: 'register'; readonly from: ProcessId; readonly message: CdcRegister }
  | {
      readonly kind: 'deregister';
      readonly from: ProcessId;
      readonly requestId: number;
      readonly region: RegionId;
    }
  | {
      readonly kind: 'deregister-region';
      readonly region: RegionId;
      readonly observeId: number;
      readonly error: CdcError;
    }
  | { readonly kind: 'connection-lost'; readonly connection: ProcessId }
  | { readonly kind: 'init'; readonly region: RegionId; readonly downstream: number; readonly scan: Scan }
  | {
      readonly kind: 'batch';
      readonly region: RegionId;
      readonly observeId: number;
      readonly commands: readonly Delta[];
    }
  | ({ readonly kind: 'min-ts' } & Resolved);

/** A task with its sequence number in the FIFO. */
export interface QueuedTask {
  readonly kind: 'task';
  readonly n: number;
  readonly task: Task;
}

/** A CheckLeader request from another store, queued for the check-leader worker. */
export interface CheckLeaderWork {
  readonly kind: 'check-leader';
  readonly from: ProcessId;
  readonly message: CheckLeader;
}

/** The next step of an incremental scan, queued on a scan thread. */
export interface ScanWork {
  readonly kind: 'scan';
  readonly scan: Scan;
  /** The chunk that was read but not sent yet, or null if this step is to read one. */
  readonly chunk: ScanChunk | null;
  /** True if the step waits for the store's scan speed limit. */
  readonly isThrottled?: true;
}

/** The names of the CDC endpoint's work queues (lanes). Each scan thread has its own: `scan/0`, `scan/1` … */
export const TASK_LANE = 'cdc';
export const SCAN_LANE = 'scan';
export const CHECK_LEADER_LANE = 'check-leader';

/** Returns the Region of a task, or null if the task concerns a connection or many Regions. */
export function regionOf(task: Task): RegionId | null {
  switch (task.kind) {
    case 'register':
      return task.message.region;
    case 'connection-lost':
    case 'min-ts':
      return null;
    default:
      return task.region;
  }
}
