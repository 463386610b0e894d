/** The reply to one time slice of a long call: the call's result, or else how far it has come. */
export type Slice<T, P = null> =
  | { readonly done: true; readonly value: T }
  | { readonly done: false; readonly progress: P };

export const finished = <T>(value: T) => ({ done: true, value }) as const;
export const unfinished = <P>(progress: P) => ({ done: false, progress }) as const;

/**
 * Repeats a long call until it has a result. Once `signal` is aborted, it makes no further call, reports no progress, and rejects with the
 * signal's reason, even if the slice under way brings the result.
 */
export async function untilDone<T, P>(
  call: () => Promise<Slice<T, P>>,
  signal: AbortSignal,
  onProgress: (progress: P) => void = () => undefined,
): Promise<T> {
  for (;;) {
    signal.throwIfAborted();
    const slice = await call();
    signal.throwIfAborted();
    if (slice.done) return slice.value;
    onProgress(slice.progress);
  }
}
