import { useEffect, useState } from 'react';
import { DRILL_WAYS } from '../../model/drill.ts';
import type { Prospect, Rehearsal } from '../../model/drill.ts';
import type { SimTime } from '../../model/time.ts';
import { usePage } from '../state/context.ts';

/** A drag has come to rest after this long. */
const REST_MS = 150;

/** What a disaster would cost at each moment of the run on the page; null until that is known. */
export function useProspects(): readonly Prospect[] | null {
  const { engine, controller } = usePage();
  const [prospects, setProspects] = useState<readonly Prospect[] | null>(null);
  useEffect(() => {
    engine.prospects().then(setProspects, (error: unknown) => controller.toast('info', String(error)));
  }, [engine, controller]);
  return prospects;
}

/** Each way after a disaster at `at`, as they come in. */
export function useRehearsals(at: SimTime): readonly Rehearsal[] {
  const { engine, controller } = usePage();
  const [known, setKnown] = useState<{ at: SimTime; all: readonly Rehearsal[] }>({ at, all: [] });
  useEffect(() => {
    let wanted = true;
    const rehearse = async (): Promise<void> => {
      const all: Rehearsal[] = [];
      for (const way of DRILL_WAYS) {
        const rehearsal = await engine.rehearse(at, way);
        if (!wanted || rehearsal === null) return;
        all.push(rehearsal);
        setKnown({ at, all: [...all] });
      }
    };
    const timer = setTimeout(
      () => void rehearse().catch((error: unknown) => controller.toast('info', String(error))),
      REST_MS,
    );
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [engine, controller, at]);
  return known.at === at ? known.all : [];
}
