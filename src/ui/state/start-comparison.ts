import { isDeepEqual } from '../../base/deep-equal.ts';
import { parseDuration } from '../../model/time.ts';
import { interactiveEndTime } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { applyVariantChanges, withRoomForCommands } from '../../scenario/document/variant.ts';
import type { VariantChanges } from '../../scenario/document/variant.ts';
import { seconds } from '../strings/format.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { compareRuns } from './comparison.ts';
import type { Page } from './page.ts';
import type { VariantProgress } from './run-state.ts';
import { withoutFlags } from '../base/without-flags.ts';

/**
 * Compares the open run with a variant of it, in place of any earlier comparison. The comparison belongs to the run and not to its tool,
 * so it lasts until it is stopped, the commands change, or another run opens.
 */
export function startComparison(
  page: Pick<Page, 'controller' | 'startSpareEngine'>,
  scenario: ScenarioDoc,
  changes: VariantChanges,
  until: string,
): void {
  const { store } = page.controller.run;
  store.getState().variant?.stop();
  const abortController = new AbortController();
  const stop = () => {
    if (abortController.signal.aborted) return;
    abortController.abort();
    store.setState({ variant: null });
  };
  const showProgress = (progress: VariantProgress) => {
    if (!abortController.signal.aborted) store.setState({ variant: { ...progress, stop } });
  };
  store.signal.addEventListener('abort', stop);
  store.subscribe(({ history, commands }, before) => {
    if (commands === before.commands || isDeepEqual(history?.present.document.commands, scenario.commands))
      return;
    // The comparison was made for other commands, whose effects may have needed less time.
    if (!abortController.signal.aborted) store.setState({ comparedUntil: null });
    stop();
  });

  const to = parseDuration(until);
  const variant = applyVariantChanges(scenario, changes);
  if (!variant.ok) return showProgress({ stage: 'failed', error: withoutFlags(variant.error) });
  if (to === null || to < 1) return showProgress({ stage: 'failed', error: say.errors.unknownTime(until) });
  const end = interactiveEndTime(scenario);
  if (to > end) return showProgress({ stage: 'failed', error: say.compare.afterEnd(until, seconds(end)) });
  const fittedScenario = withRoomForCommands(scenario, variant.value, to);
  if (!fittedScenario.ok)
    return showProgress({ stage: 'failed', error: tell(fittedScenario.error, namesOf(scenario)) });
  store.setState({ comparedUntil: to });
  showProgress({ stage: 'running', done: 0 });
  void compareRuns(
    () => page.startSpareEngine(abortController.signal),
    { a: scenario, b: variant.value },
    to,
    (done) => showProgress({ stage: 'running', done }),
  ).then((sides) =>
    showProgress(
      sides.ok
        ? { stage: 'done', sides: sides.value, to }
        : { stage: 'failed', error: tell(sides.error, namesOf(scenario)) },
    ),
  );
}
