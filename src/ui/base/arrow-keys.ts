type Step = 1 | -1 | 0;

/** The step to the right and down that each arrow key makes. */
export const ARROW_KEY_STEPS: Readonly<Record<string, readonly [x: Step, y: Step]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** 1 for the right arrow, -1 for the left one, 0 for any other key. */
export function horizontalArrowKeyStep(key: string): Step {
  return ARROW_KEY_STEPS[key]?.[0] ?? 0;
}
