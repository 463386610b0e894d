import type { StatementOf, TranslationsFor } from '../statement.ts';
import { captureViolations } from './capture.ts';
import type {
  CaptureViolations,
  DifferenceSentences,
  DownstreamFindingSentences,
  SubscriptionStates,
} from './capture.ts';
import { livenessViolations } from './liveness.ts';
import type { LivenessViolations } from './liveness.ts';
import { raftViolations } from './raft.ts';
import type { RaftViolations } from './raft.ts';
import { regionViolations } from './regions.ts';
import type { EpochRules, RegionViolations } from './regions.ts';
import { schemaViolations } from './schemas.ts';
import type { SchemaViolations } from './schemas.ts';
import { targetWords } from './targets.ts';
import type { TargetSentences, TargetViolations } from './targets.ts';
import { txnViolations } from './txns.ts';
import type { TxnViolations } from './txns.ts';
import { writeViolations } from './writes.ts';
import type { TsFloorSentences, WriteViolations } from './writes.ts';
import { streamViolations } from './streaming.ts';
import type { StreamViolations } from './streaming.ts';

/** Messages for the violations that checks find. Each message id begins with the id of its check. */
type Violations = RaftViolations &
  RegionViolations &
  WriteViolations &
  TxnViolations &
  StreamViolations &
  SchemaViolations &
  TargetViolations &
  LivenessViolations &
  CaptureViolations;
export type ViolationStatement = StatementOf<Violations>;

/** The violation messages, together with the messages nested in them. */
export type ViolationSentences = Violations &
  EpochRules &
  TsFloorSentences &
  SubscriptionStates &
  DownstreamFindingSentences &
  TargetSentences &
  DifferenceSentences;

export const violationWords: TranslationsFor<ViolationSentences> = {
  ...raftViolations,
  ...regionViolations,
  ...writeViolations,
  ...txnViolations,
  ...streamViolations,
  ...targetWords,
  ...schemaViolations,
  ...captureViolations,
  ...livenessViolations,
};
