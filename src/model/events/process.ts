import type { ActionKind } from '../command.ts';
import type { ProcessId, StoreId } from '../ids.ts';
import type { StoreOption } from '../settings/store-options.ts';
import type { ActionStatement } from '../actions/index.ts';
import type { FaultStatement } from '../words/faults.ts';
import type { RefusalStatement } from '../words/refusals.ts';
import type { MessageLossReason } from '../words/servers.ts';

/** Trace events of processes, network links, faults and commands. */
export type ProcessEvent =
  | { kind: 'process.started'; process: ProcessId; incarnation: number }
  /**
   * A process ended. `panic` is its own message about what was wrong with its state, and `isGraceful` is true if it exited after SIGTERM.
   * With neither, it was killed.
   */
  | { kind: 'process.crashed'; process: ProcessId; panic?: string; isGraceful?: true }
  | { kind: 'process.paused'; process: ProcessId }
  | { kind: 'process.resumed'; process: ProcessId }
  /** A setting of a running store was changed. The values are in µs, in bytes or a count, as the setting requires. */
  | { kind: 'store.configured'; store: StoreId; name: StoreOption; value: number; was: number }
  | { kind: 'net.dropped'; from: ProcessId; to: ProcessId; message: string; reason: MessageLossReason }
  /** A message is held up in the network. It arrives after `net.resumed`, or is dropped when its connection ends. */
  | { kind: 'net.waiting'; from: ProcessId; to: ProcessId; message: string }
  | { kind: 'net.resumed'; from: ProcessId; to: ProcessId; messages: number }
  | { kind: 'net.connection-lost'; from: ProcessId; to: ProcessId }
  | { kind: 'fault.began'; id: string; fault: string; says: FaultStatement }
  | { kind: 'fault.healed'; id: string; fault: string; says: FaultStatement }
  /** One of the scenario's timed commands was carried out. */
  | { kind: 'command.applied'; id: string; action: ActionKind; says: ActionStatement }
  /** A command was refused as impossible, and had no effect. */
  | { kind: 'command.refused'; id: string; action: ActionKind; reason: RefusalStatement };
