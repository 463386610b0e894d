/** Returns a value that follows `target` smoothly. The name tells the values of one picture apart. */
export type Ease = (name: string, target: number, halfLifeMs?: number) => number;

/** Remembers values between pictures, so that a scale does not jump. */
export class Easing {
  private readonly values = new Map<string, number>();

  /** For the next picture. `elapsedMs` is the viewer's time since the last one; null takes every target at once. */
  after(elapsedMs: number | null): Ease {
    return (name, target, halfLifeMs = 110) => {
      const before = this.values.get(name) ?? target;
      const share = elapsedMs === null ? 1 : 1 - 0.5 ** (elapsedMs / halfLifeMs);
      const value = before + (target - before) * share;
      this.values.set(name, value);
      return value;
    };
  }
}
