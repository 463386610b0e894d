import type { Strings } from '../../en/index.ts';
import { userActionStringsZh } from './acting.ts';
import { breakRuleStringsZh } from './breaking.ts';
import { builderStringsZh } from './builder.ts';
import { captureStringsZh } from './captures.ts';
import { causeStringsZh } from './causes.ts';
import { chartStringsZh } from './charts.ts';
import { compareStringsZh } from './compare.ts';
import { courseStringsZh } from './course.ts';
import { violationClause } from './violation-clause.ts';
import { designComparisonStringsZh } from './designs.ts';
import { diagramStringsZh } from './diagrams.ts';
import { dockStringsZh } from './dock.ts';
import { explanatoryPanelStringsZh } from './explain.ts';
import { fidelityStringsZh } from './fidelity.ts';
import { glossaryStringsZh } from './glossary.ts';
import { failureHuntStringsZh } from './hunt.ts';
import { importedBoardStringsZh, importedClusterStringsZh } from './imported.ts';
import { designLessonStringsZh } from './mechanisms.ts';
import { tradeOffStringsZh } from './trade-off.ts';
import { pasteDialogStringsZh } from './paste.ts';
import { loadStringsZh } from './load.ts';
import { clusterMapStringsZh } from './map.ts';
import { outcomeStringsZh } from './outcome.ts';
import { panelStringsZh } from './panels.ts';
import { pictureStringsZh } from './pictures.ts';
import { publishedResultStringsZh } from './published.ts';
import { recoveryStringsZh } from './recovery.ts';
import { shareDialogStringsZh } from './sharing.ts';
import { helpDialogStringsZh } from './guide.ts';
import { storyResultStringsZh } from './result.ts';
import { linkAndFileStringsZh } from './share.ts';
import { appShellStringsZh } from './shell.ts';
import { sideEffectStringsZh } from './side-effects.ts';
import { storyGalleryStringsZh } from './stories.ts';
import { storyViewStringsZh } from './story.ts';
import { timeControlStringsZh } from './time.ts';
import { streamingStringsZh } from './streams.ts';
import { readStringsZh } from './reads.ts';
import { clusterLayoutStringsZh } from './layouts.ts';
import { interactionStringsZh } from './interactions.ts';
import { transactionStringsZh } from './transactions.ts';

/** The page's strings in Simplified Chinese. Terms that Chinese engineers use in English (Region, leader, resolved ts …) are not translated. */
export const zh: Strings = {
  ...appShellStringsZh,
  ...sideEffectStringsZh,
  ...loadStringsZh,
  ...clusterMapStringsZh,
  ...designLessonStringsZh,
  ...tradeOffStringsZh,
  ...captureStringsZh,
  ...designComparisonStringsZh,
  ...diagramStringsZh,
  ...dockStringsZh,
  ...causeStringsZh,
  ...chartStringsZh,
  ...timeControlStringsZh,
  ...interactionStringsZh,
  ...outcomeStringsZh,
  ...panelStringsZh,
  ...storyGalleryStringsZh,
  ...explanatoryPanelStringsZh,
  ...fidelityStringsZh,
  ...glossaryStringsZh,
  ...userActionStringsZh,
  ...pasteDialogStringsZh,
  ...linkAndFileStringsZh,
  ...storyViewStringsZh,
  ...compareStringsZh,
  ...breakRuleStringsZh,
  damage: violationClause,
  ...failureHuntStringsZh,
  ...clusterLayoutStringsZh,
  ...publishedResultStringsZh,
  ...streamingStringsZh,
  ...recoveryStringsZh,
  ...readStringsZh,
  ...transactionStringsZh,
  ...shareDialogStringsZh,
  ...helpDialogStringsZh,
  ...pictureStringsZh,
  ...storyResultStringsZh,
  ...importedClusterStringsZh,
  ...importedBoardStringsZh,
  ...courseStringsZh,
  ...builderStringsZh,
};
