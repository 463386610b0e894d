import type { Frame, RegionRow } from '../../../model/frame.ts';
import type { EntityRef } from '../../../model/inspection.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import type { ActionButtonVerb } from '../verbs.ts';

/** The state from which a design chooses its action buttons (verbs). */
export interface ActionButtonVerbInput {
  readonly scenario: ScenarioDoc;
  readonly frame: Frame;
  readonly selection: EntityRef | null;
  /** The id of the chosen changefeed. If absent, the first changefeed is used. */
  readonly changefeed?: string | null;
  readonly region: RegionRow | undefined;
  /** The default buttons in their current state: Split, Merge, Move leader and Kill capture. */
  readonly usual: readonly ActionButtonVerb[];
}
