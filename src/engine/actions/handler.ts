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
import type { FollowUp } from './follow-up.ts';
import type { Order } from './plans.ts';
import type { RollingRestart } from './rolling-restart.ts';
import type { DdlJob, DoneJob } from '../../model/catalogue.ts';
import type { Demand } from '../liveness/index.ts';

/** A fault that holds until it is healed. */
export interface ActiveFault {
  readonly id: string;
  readonly fault: string;
  readonly says: FaultStatement;
  readonly since: SimTime;
}

/** The faults that hold and the changefeeds that exist, as the commands so far have left them. */
export interface Standing {
  faults: readonly ActiveFault[];
  changefeeds: ReadonlySet<ChangefeedId>;
  /** How often a changefeed of each name was removed. */
  generations: ReadonlyMap<ChangefeedId, number>;
  /** The tables once every schema change so far is done. */
  schema: Schema;
  /** The schema changes so far, each with its commit ts once it is done. */
  jobs: readonly (DdlJob | DoneJob)[];
  /** The named transactions so far. `isEnded`: it has been told to commit or roll back. */
  txns: ReadonlyMap<string, { readonly process: ProcessId; readonly isEnded: boolean }>;
  /** The orders that have not taken effect. */
  readonly orders: FollowUp;
  /** Null: none is under way. */
  rolling: RollingRestart | null;
  /** The upstream cluster is gone for good. */
  lost: boolean;
  /** Null until somebody backs up, recovers or switches over. */
  failover: Failover | null;
  /** Null unless `expectRecovery` waits for its verdict. */
  demand: Demand | null;
  /** `continueRun` has been carried out. */
  isContinued: boolean;
}

/** What decides whether an action is possible. */
export interface Situation {
  readonly scenario: ScenarioDoc;
  readonly world: World;
  readonly standing: Readonly<Standing>;
}

/** What an action may change. */
export interface Stage extends Situation {
  readonly standing: Standing;
  /** The run is drained only when every changefeed that it expects has caught up. */
  readonly progress: {
    expectChangefeed(id: ChangefeedId): void;
    forgetChangefeed(id: ChangefeedId): void;
    expectRemoval(id: ChangefeedId): void;
    expectsRemoval(id: ChangefeedId): boolean;
    makeEndless(): void;
    expectBurst(): void;
    readonly keysWritten: ReadonlySet<string>;
  };
  /** Gives an order to a server, and follows it up in the name of whoever is acting. */
  readonly give: (order: Order) => void;
}

/** What the engine knows of one kind of action. How it is written and told is declared in `src/model/actions/`. */
export interface Handler<K extends ActionKind> {
  /** Why it cannot be carried out now; null when it can. */
  readonly whyNot: (action: ActionOf[K], at: Situation) => RefusalStatement | null;
  /**
   * Why a person may not do it, although a document may: saved links have such actions, and must replay. The report mentions it.
   */
  readonly whyNotAnew?: (action: ActionOf[K], at: Situation) => RefusalStatement | null;
  /** Does what an operator of the real system would do. Only what `whyNot` lets pass, inside `world.external`. */
  readonly perform: (action: ActionOf[K], on: Stage) => void;
  /** What a possible action does, with the names of what it meets in `world`; left out where the action says it all. */
  readonly says?: (action: ActionOf[K], world: World) => ActionStatement;
}

export type Handlers = { readonly [K in ActionKind]: Handler<K> };
