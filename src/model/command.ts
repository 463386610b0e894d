import type { ActionFields } from './actions/declaration.ts';
import type { ACTION_DECLARATIONS } from './actions/index.ts';
import type { SimTime } from './time.ts';

export type ActionKind = keyof typeof ACTION_DECLARATIONS;

/** Maps each kind of action to its type, whose fields are the parameters that `actions/` declares. */
export type ActionOf = {
  readonly [K in ActionKind]: { readonly do: K } & ActionFields<(typeof ACTION_DECLARATIONS)[K]['params']>;
};

/**
 * What a user can do to the system, as data: a scenario's command without its time. Keys are user keys. Each action becomes what an
 * operator of the real system would send: a PD operator, a signal to a process, an API call.
 */
export type Action = ActionOf[ActionKind];

/** An action with the time at which it runs. */
export interface TimedCommand {
  readonly at: SimTime;
  readonly action: Action;
}

/** The greatest length to which the value of a typed `put` can be padded. */
export const TYPED_VALUE_BYTES_MAX = 16 * 1_048_576;
