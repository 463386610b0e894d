import { actionWords } from '../actions/index.ts';
import type { ActionSentences } from '../actions/index.ts';
import { waitCauseWords } from './causes.ts';
import type { CauseSentences } from './causes.ts';
import { caveatWords } from './caveats.ts';
import type { CaveatSentences } from './caveats.ts';
import { clientWords } from './clients.ts';
import type { ClientSentences } from './clients.ts';
import { faultWords } from './faults.ts';
import type { FaultSentences } from './faults.ts';
import { resolvedTsHoldWords } from './held.ts';
import type { ResolvedTsHoldSentences } from './held.ts';
import { inspectionWords } from './inspection.ts';
import type { InspectionSentences } from './inspection.ts';
import { timeAxisMarkWords } from './marks.ts';
import type { TimeAxisMarkSentences } from './marks.ts';
import { cancelReasonWords, operatorWords, recoveryWords } from './operators.ts';
import type { CancelReasonSentences, OperatorSentences, RecoverySentences } from './operators.ts';
import { outcomeWords } from './outcome.ts';
import type { OutcomeSentences } from './outcome.ts';
import { refusalWords } from './refusals.ts';
import type { ExpectationSentences, RefusalSentences } from './refusals.ts';
import { pdIdleWords } from './pd-idle.ts';
import type { PdIdleSentences } from './pd-idle.ts';
import { serverWords } from './servers.ts';
import type { ServerSentences } from './servers.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';
import type { RecoveryToolSentences } from './tools.ts';
import { recoveryToolWords } from './tools.ts';
import { violationWords } from './violations/index.ts';
import type { ViolationSentences } from './violations/index.ts';
import { workloadWords } from './workloads.ts';
import type { WorkloadSentences } from './workloads.ts';
import { streamWords } from './streaming.ts';
import type { StreamSentences } from './streaming.ts';

/** Every message that the engine can produce, with its parameters. */
export type Sentences = ResolvedTsHoldSentences &
  CauseSentences &
  ActionSentences &
  InspectionSentences &
  TimeAxisMarkSentences &
  FaultSentences &
  OperatorSentences &
  CancelReasonSentences &
  RecoverySentences &
  RefusalSentences &
  ExpectationSentences &
  PdIdleSentences &
  ServerSentences &
  RecoveryToolSentences &
  CaveatSentences &
  OutcomeSentences &
  ClientSentences &
  StreamSentences &
  WorkloadSentences &
  ViolationSentences;
type Parameterless = {
  [K in keyof Sentences]: Sentences[K] extends readonly [] ? K : never;
}[keyof Sentences];

/**
 * A message id followed by its parameters. All ids without parameters share one member of the union, because the compiler cannot reduce a
 * union of over 1,000.
 */
export type Statement = readonly [Parameterless] | StatementOf<Omit<Sentences, Parameterless>>;
/** A translatable message, or a text that is the same in every language. */
export type TextOrStatement = string | Statement;

/** The English text of every message. */
export const english: TranslationsFor<Sentences> = {
  ...resolvedTsHoldWords,
  ...waitCauseWords,
  ...actionWords,
  ...faultWords,
  ...operatorWords,
  ...cancelReasonWords,
  ...recoveryWords,
  ...refusalWords,
  ...pdIdleWords,
  ...serverWords,
  ...recoveryToolWords,
  ...caveatWords,
  ...outcomeWords,
  ...clientWords,
  ...streamWords,
  ...workloadWords,
  ...timeAxisMarkWords,
  ...inspectionWords,
  ...violationWords,
};
