const STEP_BY_ARROW_KEY: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowLeft: -1 };

/** 1 for the right arrow, -1 for the left one, 0 for any other key. */
export function horizontalArrowKeyStep(key: string): 1 | -1 | 0 {
  return STEP_BY_ARROW_KEY[key] ?? 0;
}
