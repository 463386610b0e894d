/** Returns a value that follows `target` smoothly. `name` identifies the value among those of one chart. */
export type EaseTowardsTarget = (name: string, target: number, halfLifeMs?: number) => number;

/** Remembers eased values between animation frames, so that a scale does not jump. */
export class Easing {
  private readonly values = new Map<string, number>();

  /**
   * Returns the easing function for the next animation frame. `elapsedMs` is the real time since the last frame; null jumps to every target
   * at once.
   */
  after(elapsedMs: number | null): EaseTowardsTarget {
    return (name, target, halfLifeMs = 110) => {
      const previousValue = this.values.get(name) ?? target;
      const easingFraction = elapsedMs === null ? 1 : 1 - 0.5 ** (elapsedMs / halfLifeMs);
      const value = previousValue + (target - previousValue) * easingFraction;
      this.values.set(name, value);
      return value;
    };
  }
}
