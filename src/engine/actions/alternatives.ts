import type { RefusalStatement } from '../../model/words/refusals.ts';
import { pdOf } from '../servers/pd.ts';
import { storeIds } from '../servers/stores.ts';
import type { ActionPreconditionState } from './handler.ts';

/** The most valid alternatives that the refusal of an unknown name lists. */
const LISTED_MAX = 12;

/**
 * Adds the valid names to the refusal of an unknown store, Region, changefeed or fault. The action handlers leave that out, since their
 * reasons go into the trace, and such hints must not affect a run's fingerprint.
 */
export function withAlternatives(reason: RefusalStatement, state: ActionPreconditionState): RefusalStatement {
  const names = alternativesTo(reason, state);
  if (names.length === 0) return reason;
  const listed = names.length > LISTED_MAX ? [...names.slice(0, LISTED_MAX), '…'] : names;
  return ['no.but-one-of', reason, listed.join(', ')];
}

function alternativesTo(
  [kind]: RefusalStatement,
  { world, commandState }: ActionPreconditionState,
): readonly (number | string)[] {
  if (kind === 'no.store') return storeIds(world);
  if (kind === 'no.changefeed') return [...commandState.changefeeds];
  if (kind === 'no.fault') return commandState.faults.map(({ id }) => id);
  if (kind !== 'no.region') return [];
  return pdOf(world)
    .state.regions()
    .map(({ region }) => region.id);
}
