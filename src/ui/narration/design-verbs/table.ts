import type { DesignId } from '../../../scenario/library/designs.ts';
import { rewindTargetOf } from '../../base/playable.ts';
import { rewindingVerb } from '../verbs.ts';
import type { Verb } from '../verbs.ts';
import { agentVerbs } from './agents.ts';
import type { VerbContext } from './context.ts';
import { recoveryVerbs } from './recovery.ts';
import { spanVerbs } from './spans.ts';
import { viewVerbs } from './views.ts';

const VERBS_OF: Readonly<Record<DesignId, (context: VerbContext) => readonly Verb[]>> = {
  'rawkv-cdc': ({ usual }) => usual,
  ticdc: spanVerbs,
  undo: recoveryVerbs,
  'partial-checkpoints': viewVerbs,
  'follower-replication': agentVerbs,
};

/** Returns the four action buttons (verbs) of a design, or the default ones if there is no design. */
export function verbButtonsForDesign(design: DesignId | null, context: VerbContext): readonly Verb[] {
  if (design === null) return context.usual;
  const verbs = VERBS_OF[design](context);
  const wayBack = rewindTargetOf(context.frame);
  // Action buttons normally rewind a run that a disaster has ended. The recovery buttons do not, since they are meant to be used after one.
  if (wayBack === null || (design === 'undo' && wayBack.why === 'disaster')) return verbs;
  return verbs.map(({ id }) => rewindingVerb(id, wayBack));
}
