import type { StateBeforeCommand } from '../../model/experiment.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { hasHappened } from './command-data.ts';
import type { CommandNarrationData } from './command-data.ts';
import { mergeEventsOf, splitEventsOf, leaderTransferEventsOf } from './region-steps.ts';

/** What the cluster diagram highlights after an action: the change in magenta, and the previous state in dashed lines. */
export interface ActionHighlights {
  /** The Region that a split created, and the encoded split key. */
  readonly cut?: { readonly region: RegionId; readonly key: string };
  /** The key range of a Region that was merged into its neighbour. */
  readonly seam?: { readonly startKey: string; readonly endKey: string };
  readonly transfer?: { readonly region: RegionId; readonly from: StoreId; readonly to: StoreId };
  /** The spans that a capture had before it was stopped. */
  readonly lostSpans?: StateBeforeCommand['spans'];
}

export function highlightsOfCommand(command: ScenarioCommand, data: CommandNarrationData): ActionHighlights {
  if (command.do === 'splitRegion') {
    const { proposed, cut } = splitEventsOf(command, data);
    if (proposed !== undefined && hasHappened(cut, data))
      return { cut: { region: cut.region, key: proposed.splitKey } };
  } else if (command.do === 'mergeRegion') {
    const { frozen, closed } = mergeEventsOf(command, data);
    if (frozen !== undefined && hasHappened(closed, data)) return { seam: frozen };
  } else if (command.do === 'transferLeader') {
    const { started, elected } = leaderTransferEventsOf(command, data);
    if (started !== undefined && hasHappened(elected, data))
      return { transfer: { region: started.region, from: started.store, to: started.to } };
  } else if (command.do === 'kill' || command.do === 'terminate' || command.do === 'drainCapture') {
    const lostSpans =
      data.experiment?.before?.spans.filter(({ process }) => process === command.process) ?? [];
    if (lostSpans.length > 0) return { lostSpans };
  }
  return {};
}
