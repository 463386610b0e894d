export type { Result } from '../base/result.ts';
export type { EngineOptions } from '../engine/api.ts';
export type { Action } from '../model/command.ts';
export { describe } from '../model/describe.ts';
export type { Condition, RunCondition } from '../model/condition.ts';
export type { EntityRef, Frame } from '../model/frame.ts';
export type {
  BranchInfo,
  Moment,
  RaftideApi,
  StepKind,
  TimedText,
  WordedFrame,
  WrittenInspection,
} from '../model/page-api.ts';
export type { Report } from '../model/report.ts';
export type { TraceEvent, TraceRecord } from '../model/trace.ts';
export type { ScenarioDoc } from '../scenario/document/document.ts';
export { parseScenario } from '../scenario/document/parse.ts';
export { libraryDoc, libraryList } from '../scenario/library/index.ts';
export type { Time } from './arguments.ts';
export { createEngine, decodeLink, encodeLink, parseAction, type Engine } from './checked.ts';
