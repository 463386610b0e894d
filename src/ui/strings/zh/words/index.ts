import type { Sentences } from '../../../../model/words/index.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';
import { actionsZh } from './actions.ts';
import { causesZh } from './causes.ts';
import { caveatsZh } from './caveats.ts';
import { clientsZh } from './clients.ts';
import { faultsZh } from './faults.ts';
import { heldBackReasonsZh } from './held.ts';
import { inspectionZh } from './inspection.ts';
import { marksZh } from './marks.ts';
import { operatorsZh } from './operators.ts';
import { outcomeZh } from './outcome.ts';
import { refusalsZh } from './refusals.ts';
import { pdIdleReasonsZh } from './pd-idle.ts';
import { serversZh } from './servers.ts';
import { toolsZh } from './tools.ts';
import { captureZh } from './violations/capture.ts';
import { livenessZh } from './violations/liveness.ts';
import { raftZh } from './violations/raft.ts';
import { regionsZh } from './violations/regions.ts';
import { schemasZh } from './violations/schemas.ts';
import { targetsZh } from './violations/targets.ts';
import { txnsZh } from './violations/txns.ts';
import { writesZh } from './violations/writes.ts';
import { workloadsZh } from './workloads.ts';
import { streamingZh } from './streaming.ts';

/** Chinese text for every message of the engine. */
export const engineZh: TranslationsFor<Sentences> = {
  ...heldBackReasonsZh,
  ...causesZh,
  ...actionsZh,
  ...faultsZh,
  ...operatorsZh,
  ...refusalsZh,
  ...pdIdleReasonsZh,
  ...serversZh,
  ...toolsZh,
  ...caveatsZh,
  ...outcomeZh,
  ...clientsZh,
  ...workloadsZh,
  ...marksZh,
  ...inspectionZh,
  ...raftZh,
  ...regionsZh,
  ...livenessZh,
  ...writesZh,
  ...txnsZh,
  ...targetsZh,
  ...schemasZh,
  ...captureZh,
  ...streamingZh,
};
