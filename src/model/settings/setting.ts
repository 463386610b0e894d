import { US_PER_MS, US_PER_S } from '../time.ts';

/** The type and the bounds or choices of the values that a scenario may give for a setting. */
export type SettingKind =
  | { readonly type: 'time' | 'whole'; readonly min: number; readonly max: number }
  | { readonly type: 'flag' }
  | { readonly type: 'one' | 'some'; readonly of: readonly string[] };

/**
 * A setting of the simulated systems, declared once: what a scenario may give, its value in the real system (`real`), and its value on the
 * fast timers that make a run short enough to watch (`watchable`).
 */
export interface Setting<T> {
  readonly kind: SettingKind;
  readonly real: T;
  readonly watchable: T;
}

/** The values of a group of settings. */
export type SettingValuesOf<S> = { readonly [N in keyof S]: S[N] extends Setting<infer T> ? T : never };

export const MIB = 1_024 * 1_024;

const DAY_US = 86_400 * US_PER_S;
const TIB = 1_024 * 1_024 * MIB;

/** Declares a duration setting in µs, from 0 up to the length of the longest run. */
export const durationSetting = (real: number, watchable = real): Setting<number> => ({
  kind: { type: 'time', min: 0, max: 3_600 * US_PER_S },
  real,
  watchable,
});

/** Declares an interval setting of at least 1 ms. A shorter interval would flood the event queue and starve everything else. */
export const intervalSetting = (real: number, watchable = real): Setting<number> => ({
  kind: { type: 'time', min: US_PER_MS, max: 3_600 * US_PER_S },
  real,
  watchable,
});

/** Declares a duration setting with a maximum, above which the real system refuses to start. */
export const boundedDurationSetting = (max: number, real: number, watchable = real): Setting<number> => ({
  kind: { type: 'time', min: US_PER_MS, max },
  real,
  watchable,
});

/** Declares a duration setting that may be longer than a run: real stores wait hours for a lost leader. */
export const longDurationSetting = (real: number, watchable = real): Setting<number> => ({
  kind: { type: 'time', min: US_PER_MS, max: DAY_US },
  real,
  watchable,
});

export const integerSetting = (
  min: number,
  max: number,
  real: number,
  watchable = real,
): Setting<number> => ({
  kind: { type: 'whole', min, max },
  real,
  watchable,
});

export const ticksSetting = (real: number, watchable = real) => integerSetting(1, 1_000, real, watchable);
export const countSetting = (real: number, watchable = real) => integerSetting(1, 1_000_000, real, watchable);
export const bytesSetting = (real: number, watchable = real) => integerSetting(1, TIB, real, watchable);

export const booleanSetting = (real: boolean, watchable = real): Setting<boolean> => ({
  kind: { type: 'flag' },
  real,
  watchable,
});

export const enumSetting = <const T extends string>(of: readonly T[], real: NoInfer<T>): Setting<T> => ({
  kind: { type: 'one', of },
  real,
  watchable: real,
});

/** Declares a setting that is a subset of `of`, with each value at most once. */
export const subsetSetting = <const T extends string>(
  of: readonly T[],
  real: readonly NoInfer<T>[],
): Setting<readonly T[]> => ({ kind: { type: 'some', of }, real, watchable: real });
