/**
 * A note on a trade-off chart or one of its points. It is not one of the engine's usual messages (`Statement`), since that union is as
 * large as TypeScript allows.
 */
export interface TradeOffRemark {
  readonly is: keyof typeof tradeOffRemarkWords;
  readonly about: string;
}

/** Names the checkpoint of the changefeed or view `id`, or the recovery point if `id` is ''. */
const progressLabelOf = (id: string) => (id === '' ? 'The recovery point' : `The checkpoint of ${id}`);

export const tradeOffRemarkWords = {
  violated: (checks: string): string => `An invariant was violated: ${checks}.`,
  crashed: (error: string): string => `The run did not finish: ${error}.`,
  defaultDelay: (value: string): string =>
    `${value} is a default, and without raw keys RawKV’s default delays do not apply.`,
  shortRun: (id: string): string =>
    `${progressLabelOf(id)} did not complete one period, so its age only measures the length of the run.`,
  earlyDisaster: (id: string): string =>
    `${progressLabelOf(id)} did not complete one period before the disaster. Move the disaster later.`,
  mixedUnits: (values: string): string =>
    `Only some of the times have a unit. The list was read as ${values}.`,
  mixedCommas: (values: string): string =>
    `Every comma separates two values. The list was read as ${values}.`,
  runWarning: (warning: string): string => `${warning.replace(/^the /, 'The ')}.`,
  ignored: (names: string): string =>
    `The simulated sink ignores ${names}, so these runs say nothing about the real effect.`,
  throttled: (opsPerS: string): string =>
    `targetOpsPerS throttles all threads together to ${opsPerS} operations per second; 0 removes the limit.`,
  rpoMoment: (): string =>
    'RPO depends on the timing of the disaster; the median data at risk is a fairer comparison.',
  shortSyncpoints: (): string =>
    'Real TiCDC rejects a syncpoint interval under 30 s, and its default is 10 min.',
  shortSession: (): string => 'Real TiCDC replaces a lease under 5 s with its default of 10 s.',
  leaseShortened: (): string =>
    'Where the leader lease would outlast the election timeout, it is shortened to 90% of it.',
};

/** The English text for each reason why a trade-off curve is flat (`FlatCurveReason`). */
export const flatCurveWords = {
  unmeasured: 'Neither metric was measured in these runs.',
  identical: 'These runs are identical: the setting had no effect here.',
  otherFigure: (name: string, least: string, most: string): string =>
    `The clearest change is in another metric. ${name} ranges from ${least} to ${most}.`,
  undecided: (name: string, least: string, most: string): string =>
    least === most
      ? `${name} stays at ${most}, but one seed cannot rule out a small effect.`
      : `${name} ranges from ${least} to ${most}, but one seed cannot distinguish that from noise.`,
};
