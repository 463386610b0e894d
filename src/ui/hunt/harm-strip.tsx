import type { Failing, HuntState } from '../../hunt/index.ts';
import { formatMoment } from '../../model/time.ts';
import { tell } from '../strings/index.ts';
import { sayLong } from '../strings/long.ts';

/** Where the find breaks only an internal invariant: the run in which a client or target is harmed, or that there was none. */
export function HarmStrip({ state, onOpen }: { state: HuntState; onOpen: (harmful: Failing) => void }) {
  const { harm } = state;
  if (harm === null) return null;
  const words = sayLong().hunt.harm;
  const harmful = harm.shrunk ?? harm.find;
  return (
    <section className="hunt-harm" aria-label={words.name}>
      <h2>{words.name}</h2>
      {harmful === null ? (
        <p>{words[whyNone(state)](harm.runs)}</p>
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

/** The futures begin only once the hunt for the harm has used up its budget. */
function whyNone({ phase, stopped, futures }: HuntState): 'hunting' | 'stopped' | 'none' {
  if (phase === 'harm') return 'hunting';
  return stopped && futures === null ? 'stopped' : 'none';
}
