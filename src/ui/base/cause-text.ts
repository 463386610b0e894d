import type { Cause } from '../../model/cause.ts';
import type { CauseStatement, WaitChainLink } from '../../model/words/causes.ts';

/**
 * Returns why a materialized view is late: the links of the cause's chain within the view's own cluster, then the root cause. After such
 * links, a root cause that is itself a view is left out, since it would repeat the last link.
 */
export function causeChainOfLateView({ chain, says }: Cause): readonly (WaitChainLink | CauseStatement)[] {
  const lateLinks = chain.filter(([kind]) => kind.startsWith('late.'));
  return lateLinks.length > 0 && says[0].startsWith('cause.view-') ? lateLinks : [...lateLinks, says];
}
