import type { ActionKind, ActionOf } from '../../model/command.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { Schema } from '../../model/schema.ts';
import type { SimTime } from '../../model/time.ts';
import type { ActionStatement } from '../../model/actions/index.ts';
import type { FaultStatement } from '../../model/words/faults.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { World } from '../../sim/world.ts';
import type { Failover } from '../recovery/index.ts';
import type { AdminOrderTracker } from './order-tracker.ts';
import type { AdminOrder } from './plans.ts';
import type { RollingRestart } from './rolling-restart.ts';
import type { DdlJob, CommittedDdlJob } from '../../model/catalogue.ts';
import type { PendingRecoveryCheck } from '../liveness/index.ts';

/** A fault that has begun and is not yet healed. */
export interface ActiveFault {
  readonly id: string;
  readonly fault: string;
  readonly says: FaultStatement;
  readonly since: SimTime;
}

/** The state that the commands so far have produced: active faults, existing changefeeds, pending admin requests and so on. */
export interface StateFromCommands {
  faults: readonly ActiveFault[];
  changefeeds: ReadonlySet<ChangefeedId>;
  /** How often a changefeed of each name was removed. */
  generations: ReadonlyMap<ChangefeedId, number>;
  /** The tables as they will be once every submitted schema change is done. */
  schema: Schema;
  /** The schema changes so far, each with its commit ts once it is done. */
  jobs: readonly (DdlJob | CommittedDdlJob)[];
  /** The named transactions begun so far. `isEnded` is true once a commit or rollback was sent. */
  txns: ReadonlyMap<string, { readonly process: ProcessId; readonly isEnded: boolean }>;
  /** The admin requests to servers (orders) that have not taken effect. */
  readonly orders: AdminOrderTracker;
  /** The rolling restart in progress; null if there is none. */
  rolling: RollingRestart | null;
  /** True once the upstream cluster is permanently lost. */
  lost: boolean;
  /** The state of disaster recovery; null until the first backup, recovery or switchover. */
  failover: Failover | null;
  /** The pending check that the cluster recovers, begun by an `expectRecovery` command; null if none awaits its verdict. */
  recoveryCheck: PendingRecoveryCheck | null;
  /** True once a `continueRun` command has made the workloads endless. */
  isContinued: boolean;
  /** The factor of the last `setLoad` command, and its time; null without one. */
  load: { readonly times: number; readonly since: SimTime } | null;
}

/** The read-only state that decides whether an action is possible. */
export interface ActionPreconditionState {
  readonly scenario: ScenarioDoc;
  readonly world: World;
  readonly commandState: Readonly<StateFromCommands>;
}

/** What an action's handler works with: the state that it may change, and functions that send admin requests to servers. */
export interface ActionContext extends ActionPreconditionState {
  readonly commandState: StateFromCommands;
  /** Tracks what the run still expects. The run is drained only when every expected changefeed has caught up. */
  readonly progress: {
    expectChangefeed(id: ChangefeedId): void;
    forgetChangefeed(id: ChangefeedId): void;
    expectRemoval(id: ChangefeedId): void;
    expectsRemoval(id: ChangefeedId): boolean;
    makeEndless(): void;
    expectBurst(): void;
    readonly keysWritten: ReadonlySet<string>;
  };
  /** Sends an operator's request (an order) to a server, and tracks it on behalf of the current command. */
  readonly give: (order: AdminOrder) => void;
}

/** Validates and performs one kind of action. The action's syntax and description are declared in `src/model/actions/`. */
export interface ActionHandler<K extends ActionKind> {
  /** Why the action cannot be carried out now; null if it can. */
  readonly whyNot: (action: ActionOf[K], state: ActionPreconditionState) => RefusalStatement | null;
  /**
   * Why a user may not perform this action now. A scenario may still contain it, because saved links have such actions and must replay; the
   * report then mentions the reason.
   */
  readonly whyNotAnew?: (action: ActionOf[K], state: ActionPreconditionState) => RefusalStatement | null;
  /** Does what an operator of the real system would do. Call only if `whyNot` returned null, and inside `world.external`. */
  readonly perform: (action: ActionOf[K], ctx: ActionContext) => void;
  /** Describes a valid action, with names looked up in `world`. Omitted if the action's own fields are enough. */
  readonly says?: (action: ActionOf[K], world: World) => ActionStatement;
}

export type ActionHandlers = { readonly [K in ActionKind]: ActionHandler<K> };
