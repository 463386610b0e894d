import type { Frame } from '../../../model/frame.ts';
import type { TraceRecord } from '../../../model/trace.ts';
import type { ScenarioCommand } from '../../document/document.ts';

/** The feedback on the learner's run at one moment, in the interactive part of a lesson ("Your turn"). */
export interface ExerciseFeedback<Kind extends string = string> {
  readonly kind: Kind;
  /**
   * The values for the `{placeholders}` in an exercise's feedback sentence, the same in every language. Avoid values that change
   * constantly, since they are hard to read.
   */
  readonly figures?: Readonly<Record<string, string | number>>;
  readonly points: string;
  /** The playback speed while this feedback is shown. Below 1 for a state that would pass before the sentence is read. */
  readonly rate?: number;
}

export interface ExerciseFeedbackRules<Kind extends string = string> {
  /**
   * The sentence for each kind of lesson feedback, with one highlighted `**phrase**`. Its Chinese translation has the key `<caption
   * id>/<kind>`.
   */
  readonly sentences: Readonly<Record<Kind, string>>;
  /**
   * Chooses the lesson's feedback for the current frame, or null to keep showing the question. `past` has the commands so far, including
   * the scenario's own, and `records` are the trace records that the picture is drawn from.
   */
  readonly of: (
    frame: Frame,
    past: readonly ScenarioCommand[],
    records: readonly TraceRecord[],
  ) => ExerciseFeedback<Kind> | null;
}

/** Builds a lesson's `ExerciseFeedbackRules`, so that the compiler checks that every kind of feedback has a sentence. */
export function defineFeedback<Kind extends string>(
  sentences: ExerciseFeedbackRules<Kind>['sentences'],
  of: ExerciseFeedbackRules<NoInfer<Kind>>['of'],
): ExerciseFeedbackRules {
  return { sentences, of };
}

export function fillPlaceholders(sentence: string, { figures = {} }: ExerciseFeedback): string {
  return sentence.replaceAll(/\{(\w+)\}/g, (whole, name: string) => String(figures[name] ?? whole));
}
