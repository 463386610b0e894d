import type { Words } from '../../../../dump/words/index.ts';
import { captureZh } from './capture.ts';
import { clusterZh } from './cluster.ts';
import { logsZh } from './logs.ts';
import { inputsZh } from './inputs.ts';
import { lossesZh } from './losses.ts';
import { placementZh } from './placement.ts';
import { planZh } from './plan.ts';
import { schedulingZh } from './scheduling.ts';
import { textsZh } from './texts.ts';

/** Chinese for the facts of a real cluster. It is fetched with their page. */
export const importedZh: Words = {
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
