import type { FailingRun, HuntState } from '../../hunt/index.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { useNames } from '../state/use-names.ts';
import { say, tell } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';

interface HarmProps {
  readonly state: HuntState;
  /** True while the search is running. The phase alone does not say so, since a search that ends with an error stays in its phase. */
  readonly isWorking: boolean;
  readonly onOpen: (harmful: FailingRun) => void;
}

/**
 * Shown if the failing run that was found breaks only an internal invariant: offers a run with a violation that a client or a changefeed's
 * target can see, or says that none was found.
 */
export function VisibleViolationSearchStatus({ state, isWorking, onOpen }: HarmProps) {
  const names = useNames();
  const { harm } = state;
  if (harm === null) return null;
  const words = say.hunt.harm;
  const violatingRun = harm.shrunk ?? harm.find;
  return (
    <section className="hunt-harm" aria-label={words.name}>
      <h2>{words.name}</h2>
      {violatingRun === null ? (
        <p>{words[whyNone(state, isWorking)](harm.runs)}</p>
      ) : (
        <>
          <p>
            {words.found(violatingRun.scenario.commands.length, formatTimeToMs(violatingRun.finding.at))}{' '}
            <b className="text-accent font-semibold">
              {tell(violatingRun.finding.says ?? violatingRun.finding.words, names)}
            </b>
          </p>
          <Button onClick={() => onOpen(violatingRun)}>{words.watch}</Button>
        </>
      )}
    </section>
  );
}

/**
 * Returns why no run with a client-visible violation is shown. `futures` is computed only after the search for such a run has used up its
 * budget, so if it is present, none was found.
 */
function whyNone({ futures }: HuntState, isWorking: boolean): 'hunting' | 'stopped' | 'none' {
  if (futures !== null) return 'none';
  return isWorking ? 'hunting' : 'stopped';
}
