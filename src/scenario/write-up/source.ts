import type { NameWords, Names } from '../../model/names.ts';
import type { Postmortem } from '../../model/postmortem.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { TriesReport } from '../../model/tries.ts';
import type { Statement } from '../../model/words/index.ts';
import type { TriesWords } from '../../model/words/tries.ts';
import type { WriteUpWords } from '../../model/words/write-up.ts';
import type { TrackLabels } from '../../tracks/labels.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';

export const WRITE_UP_FORMATS = ['html', 'markdown'] as const;
export type WriteUpFormat = (typeof WRITE_UP_FORMATS)[number];

/** The run that an incident report describes. */
export interface PostmortemRequest {
  readonly scenario: ScenarioDoc;
  readonly until: SimTime;
  /** The commands that the user has reclassified: from routine to part of the incident, or the reverse. */
  readonly toggled?: readonly ScenarioCommand[] | undefined;
}

/** The language of an incident report. The page supplies its own, and the command line English. */
export interface WriteUpLanguage {
  /** The value of HTML's `lang` attribute. */
  readonly tag: string;
  readonly words: WriteUpWords;
  readonly tries: TriesWords;
  readonly trackLabels: TrackLabels;
  readonly nameWords: NameWords;
  readonly tell: (statement: Statement, names: Names) => string;
  readonly tellEvent: (event: TraceEvent, names: Names) => string;
  readonly describeRule: (id: string) => string;
  /** The scenario's title, translated if it is a built-in one. */
  readonly title: string;
}

/** A finished comparison of mitigations for the same incident. */
export interface Alternatives {
  readonly report: TriesReport;
  /** The scenario that all mitigations share. */
  readonly scenario: ScenarioDoc;
  /** The names that the user gave the mitigations, by their index in the report; '' for one that is named after its commands. */
  readonly names: readonly string[];
}

export interface WriteUpSource {
  readonly scenario: ScenarioDoc;
  readonly postmortem: Postmortem;
  readonly alternatives: Alternatives | null;
  readonly link: string | null;
  readonly language: WriteUpLanguage;
}
