import type { ChangefeedId } from '../../model/ids.ts';
import { hasSyncpointsOrRedo } from '../../model/recovery.ts';
import { splitRules } from '../../model/table-filter.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { infoOfChangefeed } from '../servers/changefeeds.ts';
import type { ActionPreconditionState } from './handler.ts';

/** Converts the `filter` parameter of an action to the `filter` field of a changefeed. */
export function changefeedFilterField(text: string | undefined): { readonly filter?: readonly string[] } {
  return text === undefined ? {} : { filter: splitRules(text) };
}

export function whyFilterIsRefused(
  changefeed: ChangefeedId,
  text: string | undefined,
  { scenario: { cluster }, world, commandState }: ActionPreconditionState,
): RefusalStatement | null {
  if (text === undefined) return null;
  if (cluster.tables === undefined) return ['no.filter-tables'];
  if (!commandState.changefeeds.has(changefeed)) return null;
  const isReadByViews = cluster.streaming?.some((each) => each.changefeed === changefeed) === true;
  return isReadByViews || hasSyncpointsOrRedo(infoOfChangefeed(changefeed, world) ?? {})
    ? ['no.filter-fixed', changefeed]
    : null;
}
