import type { FailingRun, HuntState } from '../../hunt/index.ts';
import { formatMoment } from '../../model/time.ts';
import { say, tell } from '../strings/index.ts';

interface HarmProps {
  readonly state: HuntState;
  /** True while the hunt is running. The phase alone does not say so, since a hunt that ends with an error stays in its phase. */
  readonly isWorking: boolean;
  readonly onOpen: (harmful: FailingRun) => void;
}

/**
 * Shown if the hunt's failing run breaks only an internal invariant: offers a run in which a client or target is harmed, or says that none
 * was found.
 */
export function HarmSearchStatus({ state, isWorking, onOpen }: HarmProps) {
  const { harm } = state;
  if (harm === null) return null;
  const words = say.hunt.harm;
  const harmful = harm.shrunk ?? harm.find;
  return (
    <section className="hunt-harm" aria-label={words.name}>
      <h2>{words.name}</h2>
      {harmful === null ? (
        <p>{words[whyNone(state, isWorking)](harm.runs)}</p>
      ) : (
        <>
          <p>
            {words.found(harmful.scenario.commands.length, formatMoment(harmful.finding.at))}{' '}
            <b>{tell(harmful.finding.says ?? harmful.finding.words)}</b>
          </p>
          <button type="button" className="btn" onClick={() => onOpen(harmful)}>
            {words.watch}
          </button>
        </>
      )}
    </section>
  );
}

/**
 * Returns why no harmful run is shown. The futures are computed only after the search for harm has used up its budget, so they mean that it
 * found none.
 */
function whyNone({ futures }: HuntState, isWorking: boolean): 'hunting' | 'stopped' | 'none' {
  if (futures !== null) return 'none';
  return isWorking ? 'hunting' : 'stopped';
}
