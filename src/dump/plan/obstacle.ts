import { isRuleSatisfied, isSatisfied } from '../../model/placement/fit.ts';
import { meetsConstraints } from '../../model/placement/labels.ts';
import { idsOf } from '../lists.ts';
import type { Sentence } from '../words/index.ts';
import { isLed, type Layout, type Placed, takesReplicas } from './layout.ts';

/** It still has a replica on a store that leaves, or does not meet its rules. */
export function isStuck(layout: Layout, placed: Placed): boolean {
  return (
    placed.copies.some(({ site }) => site.isLost) || (isLed(placed) && !isSatisfied(layout.fitOf(placed)))
  );
}

/** Why PD can do no more for a Region that is stuck. */
export function obstacleOf(layout: Layout, placed: Placed): Sentence {
  const { id } = placed.region;
  if (!isLed(placed)) return ['plan.no-majority', id];
  const short = layout
    .fitOf(placed)
    .fits.find((own) => !isRuleSatisfied(own) || own.replicas.some(({ site }) => site.isLost));
  if (short === undefined) return ['plan.no-store-fits', id];
  const { count, constraints = [], isolationLevel = '' } = short.rule;
  const allowed = layout.sites.filter((site) => !site.isLost && meetsConstraints(site, constraints));
  if (allowed.length < count) return ['plan.few-stores', allowed.length, count, constraints.length > 0];
  const full = allowed.filter(
    (site) => !takesReplicas(site) && !placed.copies.some((copy) => copy.site === site),
  );
  if (full.length > 0) return ['plan.full', idsOf(full)];
  return isolationLevel === '' ? ['plan.no-store-fits', id] : ['plan.isolation-level', isolationLevel, count];
}
