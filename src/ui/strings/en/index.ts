import type { TranslationOf } from '../translation-of.ts';
import { userActionStringsEn } from './acting.ts';
import { importedBoardStringsEn } from './board.ts';
import { breakRuleStringsEn } from './breaking.ts';
import { builderStringsEn } from './builder.ts';
import { captureStringsEn } from './captures.ts';
import { causeStringsEn } from './causes.ts';
import { chartStringsEn } from './charts.ts';
import { compareStringsEn } from './compare.ts';
import { courseStringsEn } from './course.ts';
import { violationClause } from './violation-clause.ts';
import { designComparisonStringsEn } from './designs.ts';
import { diagramStringsEn } from './diagrams.ts';
import { dockStringsEn } from './dock.ts';
import { explanatoryPanelStringsEn } from './explain.ts';
import { fidelityStringsEn } from './fidelity.ts';
import { glossaryStringsEn } from './glossary.ts';
import { helpDialogStringsEn } from './guide.ts';
import { failureHuntStringsEn } from './hunt.ts';
import { importedClusterStringsEn } from './imported.ts';
import { clusterLayoutStringsEn } from './layouts.ts';
import { loadStringsEn } from './load.ts';
import { clusterMapStringsEn } from './map.ts';
import { designLessonStringsEn } from './mechanisms.ts';
import { tradeOffStringsEn } from './trade-off.ts';
import { outcomeStringsEn } from './outcome.ts';
import { panelStringsEn } from './panels.ts';
import { pasteDialogStringsEn } from './paste.ts';
import { pictureStringsEn } from './pictures.ts';
import { publishedResultStringsEn } from './published.ts';
import { readStringsEn } from './reads.ts';
import { recoveryStringsEn } from './recovery.ts';
import { storyResultStringsEn } from './result.ts';
import { linkAndFileStringsEn } from './share.ts';
import { shareDialogStringsEn } from './sharing.ts';
import { appShellStringsEn } from './shell.ts';
import { sideEffectStringsEn } from './side-effects.ts';
import { storyGalleryStringsEn } from './stories.ts';
import { storyViewStringsEn } from './story.ts';
import { streamingStringsEn } from './streams.ts';
import { timeControlStringsEn } from './time.ts';
import { interactionStringsEn } from './interactions.ts';
import { transactionStringsEn } from './transactions.ts';

/** The English strings of the page, merged from one file for each area. The engine's statements and the lazily loaded strings are separate. */
export const en = {
  ...userActionStringsEn,
  ...importedBoardStringsEn,
  ...breakRuleStringsEn,
  ...builderStringsEn,
  ...captureStringsEn,
  ...causeStringsEn,
  ...chartStringsEn,
  ...compareStringsEn,
  ...courseStringsEn,
  damage: violationClause,
  ...designComparisonStringsEn,
  ...diagramStringsEn,
  ...dockStringsEn,
  ...explanatoryPanelStringsEn,
  ...fidelityStringsEn,
  ...glossaryStringsEn,
  ...helpDialogStringsEn,
  ...failureHuntStringsEn,
  ...importedClusterStringsEn,
  ...clusterLayoutStringsEn,
  ...publishedResultStringsEn,
  ...loadStringsEn,
  ...clusterMapStringsEn,
  ...designLessonStringsEn,
  ...tradeOffStringsEn,
  ...outcomeStringsEn,
  ...panelStringsEn,
  ...pasteDialogStringsEn,
  ...pictureStringsEn,
  ...readStringsEn,
  ...transactionStringsEn,
  ...recoveryStringsEn,
  ...storyResultStringsEn,
  ...linkAndFileStringsEn,
  ...shareDialogStringsEn,
  ...appShellStringsEn,
  ...sideEffectStringsEn,
  ...storyGalleryStringsEn,
  ...storyViewStringsEn,
  ...streamingStringsEn,
  ...timeControlStringsEn,
  ...interactionStringsEn,
} as const;

export type Strings = TranslationOf<typeof en>;
