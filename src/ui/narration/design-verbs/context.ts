import type { Frame, RegionRow } from '../../../model/frame.ts';
import type { EntityRef } from '../../../model/inspection.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import type { Verb } from '../verbs.ts';

/** What a design chooses its verbs by. */
export interface VerbContext {
  readonly scenario: ScenarioDoc;
  readonly frame: Frame;
  readonly selection: EntityRef | null;
  /** The chosen changefeed; without one, the first. */
  readonly changefeed?: string | null;
  readonly region: RegionRow | undefined;
  /** Split, Merge, Move leader and Kill capture, as they stand now. */
  readonly usual: readonly Verb[];
}
