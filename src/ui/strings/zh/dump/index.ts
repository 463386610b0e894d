import type { SentenceCatalogue } from '../../../../dump/words/index.ts';
import { captureZh } from './capture.ts';
import { clusterZh } from './cluster.ts';
import { logsZh } from './logs.ts';
import { inputsZh } from './inputs.ts';
import { lossesZh } from './losses.ts';
import { placementZh } from './placement.ts';
import { planZh } from './plan.ts';
import { schedulingZh } from './scheduling.ts';
import { textsZh } from './texts.ts';

/** Chinese text for the findings about an imported cluster. It is loaded with the dialog that shows them. */
export const importedZh: SentenceCatalogue = {
  ...textsZh,
  ...planZh,
  ...clusterZh,
  ...schedulingZh,
  ...captureZh,
  ...placementZh,
  ...inputsZh,
  ...lossesZh,
  ...logsZh,
};
