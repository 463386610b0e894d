import type { TraceEvent } from '../../model/trace.ts';
import type { CancelStatement } from '../../model/words/operators.ts';
import type { Situation, Stage } from './handler.ts';

/** How an order is sent, and how its effect is seen. */
export interface Plan {
  /** Orders on one subject are given one after the other. The run is not at rest while one is open. */
  readonly subject?: string;
  /** It does not wait for earlier orders on its subject, and replaces them. */
  readonly replaces?: true;
  /** It is sent again until it is done, so it must do no harm twice. */
  readonly repeats?: true;
  /** Does nothing while nobody can take it. */
  readonly send: (on: Stage, isFirst: boolean) => void;
  /** Judges by the state of the world, and changes nothing. */
  readonly look: (at: Situation, ageUs: number) => Status;
  /** For an end that only a record tells. Null: this one says nothing about it. */
  readonly hear?: (event: TraceEvent) => Status | null;
  readonly onDone?: (on: Stage) => void;
}

export type Status = 'done' | { readonly waits: CancelStatement } | { readonly fails: CancelStatement };
