import { useEffect, useEffectEvent, useState } from 'react';
import { usePage } from './context.ts';
import type { Page } from './page.ts';

/**
 * Returns what `compute` makes of `input` on a spare engine; null until that is known, and for a null input. The engine is closed when it
 * has answered, when the input becomes another object, or when the component goes.
 */
export function useSpareEngine<Input, Output>(
  input: Input | null,
  compute: (engine: ReturnType<Page['startSpareEngine']>, input: Input) => Promise<Output>,
): Output | null {
  const { startSpareEngine, crashed } = usePage();
  const [known, setKnown] = useState<{ input: Input; output: Output } | null>(null);
  const computeNewest = useEffectEvent(compute);
  useEffect(() => {
    if (input === null) return undefined;
    const owner = new AbortController();
    const engine = startSpareEngine(owner.signal);
    computeNewest(engine, input)
      .then((output) => owner.signal.aborted || setKnown({ input, output }))
      .catch((error: unknown) => owner.signal.aborted || crashed(error))
      .finally(() => engine.close());
    return () => owner.abort();
  }, [input, startSpareEngine, crashed]);
  return known !== null && known.input === input ? known.output : null;
}
