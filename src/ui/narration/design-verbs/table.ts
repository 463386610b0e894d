import type { PublishedDesignId } from '../../../scenario/library/designs.ts';
import { rewindTargetOf } from '../../base/playable.ts';
import { actionVerbNeedingRewind } from '../verbs.ts';
import type { ActionButtonVerb } from '../verbs.ts';
import { replicationAgentActionVerbs } from './agents.ts';
import type { ActionButtonVerbInput } from './context.ts';
import { recoveryActionVerbs } from './recovery.ts';
import { spanActionVerbs } from './spans.ts';
import { materializedViewActionVerbs } from './views.ts';

const VERBS_OF: Readonly<
  Record<PublishedDesignId, (context: ActionButtonVerbInput) => readonly ActionButtonVerb[]>
> = {
  'rawkv-cdc': ({ usual }) => usual,
  ticdc: spanActionVerbs,
  undo: recoveryActionVerbs,
  'partial-checkpoints': materializedViewActionVerbs,
  'follower-replication': replicationAgentActionVerbs,
};

/** Returns the four action buttons (verbs) of a design, or the default ones if there is no design. */
export function actionButtonVerbsForDesign(
  design: PublishedDesignId | null,
  context: ActionButtonVerbInput,
): readonly ActionButtonVerb[] {
  if (design === null) return context.usual;
  const verbs = VERBS_OF[design](context);
  const wayBack = rewindTargetOf(context.frame);
  // Action buttons normally rewind a run that a disaster has ended. The recovery buttons do not, since they are meant to be used after one.
  if (wayBack === null || (design === 'undo' && wayBack.why === 'disaster')) return verbs;
  return verbs.map(({ id }) => actionVerbNeedingRewind(id, wayBack));
}
