export type { Result } from '../base/result.ts';
export type { Violation } from '../checks/index.ts';
export type { EngineOptions, Refusal, WrittenFile } from '../engine/api.ts';
export type { InspectReport } from '../headless/inspect.ts';
export type { FailureReport, LayoutReport, LayoutsReport } from '../headless/layouts.ts';
export type { ComparedTry, TriesComparison } from '../model/tries.ts';
export type { VaryPoint, VaryReport } from '../scenario/trade-off/report.ts';
export { checkList, faultList, type CheckEntry, type FaultEntry } from '../headless/lists.ts';
export type { FailedSeed, SweepReport } from '../headless/sweep-report.ts';
export type { Action } from '../model/command.ts';
export { describe } from '../model/describe.ts';
export type { Condition, RunCondition } from '../model/condition.ts';
export type { CompareReport, Figure } from '../model/figures.ts';
export type { Frame } from '../model/frame.ts';
export type { EntityRef, Inspection } from '../model/inspection.ts';
export type { Delivery, Effect, Gap, Outcome, RunResult, Safety, Service } from '../model/outcome.ts';
export type {
  Moment,
  RaftideApi,
  StepKind,
  TimedText,
  WordedFrame,
  WrittenInspection,
} from '../model/page-api.ts';
export type { Quantiles } from '../model/quantiles.ts';
export type { RangeFigures, RangeTable, TimeRange } from '../model/range.ts';
export type {
  CaveatReport,
  CheckReport,
  DamageReport,
  NotJudgedReport,
  RecoveryReport,
  ReplicationReport,
  Report,
} from '../model/report.ts';
export type { ReaderReport } from '../model/reads.ts';
export type { StreamReport } from '../model/streaming/rows.ts';
export type { TimersName, TimersReport } from '../model/timers.ts';
export type { TraceEvent, TraceRecord } from '../model/trace.ts';
export type { Statement } from '../model/words/index.ts';
export type { ActionSpec } from '../scenario/actions/index.ts';
export type { ScenarioDoc } from '../scenario/document/document.ts';
export { parseScenario } from '../scenario/document/parse.ts';
export { libraryDoc, libraryList } from '../scenario/library/index.ts';
export type { RuleSpec } from '../scenario/rules/index.ts';
export type { Time } from './arguments.ts';
export {
  createEngine,
  decodeLink,
  encodeLink,
  parseAction,
  type ActionInput,
  type Engine,
  type ScenarioInput,
} from './checked.ts';
export {
  compare,
  inspect,
  layouts,
  sweep,
  tries,
  type TriesOptions,
  withTimers,
  type CompareOptions,
  type InspectOptions,
  type LayoutsOptions,
  vary,
  type VaryOptions,
  type Scenario,
  type SweepOptions,
} from './commands.ts';
export { explain } from './explain.ts';
export { actionList, ruleList } from './lists.ts';
