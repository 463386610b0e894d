import { rangesTouch } from '../../model/region.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { pdOf } from '../servers/pd.ts';
import { storeIds } from '../servers/stores.ts';
import type { ActionPreconditionState } from './handler.ts';
import { regionKnownToPd } from './regions.ts';

/** The most valid alternatives that the refusal of an unknown name lists. */
const LISTED_MAX = 12;

/**
 * Adds the valid names to the refusal of a wrong store, Region, changefeed or fault. The action handlers leave that out, since their
 * reasons go into the trace, and such hints must not affect a run's fingerprint.
 */
export function withAlternatives(reason: RefusalStatement, state: ActionPreconditionState): RefusalStatement {
  const names = alternativesTo(reason, state);
  if (names.length === 0) return reason[0] === 'no.fault' ? ['no.faults', reason] : reason;
  const listed = names.length > LISTED_MAX ? [...names.slice(0, LISTED_MAX), '…'] : names;
  return ['no.but-one-of', reason, listed.join(', ')];
}

function alternativesTo(
  reason: RefusalStatement,
  { world, commandState }: ActionPreconditionState,
): readonly (number | string)[] {
  const regions = () =>
    pdOf(world)
      .state.regions()
      .map(({ region }) => region);
  switch (reason[0]) {
    case 'no.store':
      return storeIds(world);
    case 'no.changefeed':
      return [...commandState.changefeeds];
    case 'no.fault':
      return commandState.faults.map(({ id }) => id);
    case 'no.region':
      return regions().map(({ id }) => id);
    case 'no.peer':
      return (
        regionKnownToPd(reason[1], world)
          ?.peers.map(({ storeId }) => storeId)
          .sort((a, b) => a - b) ?? []
      );
    case 'no.adjacent-regions': {
      const source = regionKnownToPd(reason[1], world);
      return regions()
        .filter((other) => source !== null && (rangesTouch(source, other) || rangesTouch(other, source)))
        .map(({ id }) => id);
    }
    default:
      return [];
  }
}
