import type { Frame } from '../../../model/frame.ts';
import type { TraceRecord } from '../../../model/trace.ts';
import type { ScenarioCommand } from '../../document/document.ts';

/** What a Your turn says of the reader's run at one moment. */
export interface Answer<Kind extends string = string> {
  readonly kind: Kind;
  /** They fill the sentence's `{names}`, the same in every language. One that ticks is hard to read. */
  readonly figures?: Readonly<Record<string, string | number>>;
  readonly points: string;
  /** The run's speed while this is the answer. Below 1 for a state that would pass before it is read. */
  readonly rate?: number;
}

export interface Answers<Kind extends string = string> {
  /** Each has one `**phrase**`. Its Chinese has the key `<stop's id>/<kind>`. */
  readonly sentences: Readonly<Record<Kind, string>>;
  /** `past` has the commands so far, the script's too, and `records` are those that the picture is drawn from. With null, the question stands. */
  readonly of: (
    frame: Frame,
    past: readonly ScenarioCommand[],
    records: readonly TraceRecord[],
  ) => Answer<Kind> | null;
}

/** Lets the compiler check that every kind of answer has a sentence. */
export function answers<Kind extends string>(
  sentences: Answers<Kind>['sentences'],
  of: Answers<NoInfer<Kind>>['of'],
): Answers {
  return { sentences, of };
}

export function withFigures(sentence: string, { figures = {} }: Answer): string {
  return sentence.replaceAll(/\{(\w+)\}/g, (whole, name: string) => String(figures[name] ?? whole));
}
