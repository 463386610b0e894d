import { useMemo } from 'react';
import { captionTimeOf } from '../../scenario/document/captions.ts';
import type { CaptionSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { hasOwnCaptions } from '../../scenario/library/original.ts';
import { usePage } from '../state/context.ts';
import { useSpareEngine } from '../state/use-spare-engine.ts';
import { captionTimesOf, loadOrThrow } from './caption-times.ts';

const NONE: readonly CaptionSpec[] = [];

/**
 * Returns an author's captions whose event does not happen in the run; none until that is known. A spare engine plays the run to find out,
 * so the answer does not depend on how far the page has played.
 */
export function useUnreachedCaptions(document: ScenarioDoc | undefined): readonly CaptionSpec[] {
  const { store } = usePage();
  const doubtful = useMemo(() => {
    if (document === undefined || !hasOwnCaptions(document)) return null;
    const { marks, commands } = store.getState();
    const knownMarks = commands === document.commands ? marks : [];
    return document.beats.every((beat) => captionTimeOf(beat, knownMarks) !== null) ? null : document;
  }, [document, store]);
  const unreached = useSpareEngine(doubtful, async (engine, run) => {
    await loadOrThrow(engine, run);
    const times = await captionTimesOf(engine, run);
    return run.beats.filter((_, i) => times[i] === null);
  });
  return unreached ?? NONE;
}
