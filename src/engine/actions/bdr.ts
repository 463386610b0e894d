import type { Action } from '../../model/command.ts';
import { changefeedIds } from '../../model/recovery.ts';
import { DEFAULT_SINK, writesToTikv } from '../../model/sink-uri.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { ActionPreconditionState } from './handler.ts';

/** Refuses actions that would alter the two changefeeds of BDR mode, or add a third writer, which would not mark its writes. */
export function whyRefusedInBdrMode(
  action: Action,
  { scenario }: ActionPreconditionState,
): RefusalStatement | null {
  const bdrChangefeedIds = changefeedIds(
    scenario.cluster.changefeeds.filter(({ bdrMode }) => bdrMode === true),
  );
  return bdrChangefeedIds.size > 0 && disturbs(action, bdrChangefeedIds) ? ['no.in-bdr-mode'] : null;
}

function disturbs(action: Action, pair: ReadonlySet<string>): boolean {
  switch (action.do) {
    case 'switchover':
      return true;
    case 'createChangefeed':
      return writesToTikv(action.sink ?? DEFAULT_SINK);
    case 'updateChangefeed':
      return pair.has(action.changefeed) || (action.sink !== undefined && writesToTikv(action.sink));
    case 'resumeChangefeed':
      return pair.has(action.changefeed) && action.overwriteCheckpointTs !== undefined;
    case 'removeChangefeed':
    case 'splitSpans':
      return pair.has(action.changefeed);
    default:
      return false;
  }
}
