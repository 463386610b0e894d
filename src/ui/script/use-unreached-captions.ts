import { useEffect, useState } from 'react';
import { captionTimeOf } from '../../scenario/document/captions.ts';
import type { CaptionSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { hasOwnCaptions } from '../../scenario/library/original.ts';
import { usePage } from '../state/context.ts';
import { captionTimesOf, loadOrThrow } from './caption-times.ts';

const NONE: readonly CaptionSpec[] = [];

/**
 * Returns an author's captions whose event does not happen in the run; none until that is known. A spare engine plays the run to find out,
 * so the answer does not depend on how far the page has played.
 */
export function useUnreachedCaptions(document: ScenarioDoc | undefined): readonly CaptionSpec[] {
  const { startSpareEngine, store, crashed } = usePage();
  const [found, setFound] = useState<{ document: ScenarioDoc; beats: readonly CaptionSpec[] } | null>(null);
  useEffect(() => {
    if (document === undefined || !hasOwnCaptions(document)) return undefined;
    const { marks, commands } = store.getState();
    const knownMarks = commands === document.commands ? marks : [];
    if (document.beats.every((beat) => captionTimeOf(beat, knownMarks) !== null)) return undefined;
    const owner = new AbortController();
    const engine = startSpareEngine(owner.signal);
    loadOrThrow(engine, document)
      .then(() => captionTimesOf(engine, document))
      .then(
        (times) =>
          owner.signal.aborted ||
          setFound({ document, beats: document.beats.filter((_, i) => times[i] === null) }),
      )
      .catch((error: unknown) => owner.signal.aborted || crashed(error))
      .finally(() => engine.close());
    return () => owner.abort();
  }, [document, startSpareEngine, store, crashed]);
  return found !== null && found.document === document ? found.beats : NONE;
}
