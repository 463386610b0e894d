/** What a point of a trade-off says beyond its outcome. They are no statements, since that union is as large as TypeScript allows. */
export interface PointNote {
  readonly is: keyof typeof pointWords;
  readonly about: string;
}

export const pointWords = {
  violated: (checks: string): string => `A guarantee is broken: ${checks}.`,
  crashed: (error: string): string => `The run did not finish: ${error}.`,
  defaultDelay: (value: string): string =>
    `${value} is a default, and without raw keys RawKV’s default delays do not apply.`,
};
