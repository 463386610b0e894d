import type { Frame } from '../../model/frame.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Page } from './page.ts';
import type { UiState } from './store.ts';

const BUDGET_MS = 150;

/** The same run with follower replication if it has none, and without if it has. */
export function otherReplication(scenario: ScenarioDoc): ScenarioDoc {
  const { replication } = scenario.config;
  const mode = replication.mode === 'leader' ? 'broadcast' : 'leader';
  return {
    ...scenario,
    stopOnViolation: false,
    config: { ...scenario.config, replication: { ...replication, mode } },
  };
}

/** Keeps a variant of the page's run at the moment that the page shows, in a worker of its own. Returns a function that ends it. */
export function followRun(
  { store, startSpareEngine }: Pick<Page, 'store' | 'startSpareEngine'>,
  vary: (scenario: ScenarioDoc) => ScenarioDoc,
  show: (frame: Frame | null) => void,
): () => void {
  const engine = startSpareEngine();
  let shown: Pick<UiState, 'scenario' | 'commands' | 'shownAt'> | null = null;
  let isBusy = false;
  const catchUp = async () => {
    for (;;) {
      const { scenario, commands, shownAt, journey } = store.getState();
      if (scenario === null || journey !== null) return;
      if (shown?.scenario !== scenario || shown.commands !== commands) {
        if (shown?.scenario !== scenario) show(null);
        shown = { scenario, commands, shownAt: -1 };
        if (!(await engine.load(vary({ ...scenario, commands }))).ok) return;
      } else if (shown.shownAt === shownAt) return;
      const { frame } = await engine.seek(Math.floor(shownAt), BUDGET_MS);
      if (frame.at < Math.floor(shownAt) && frame.run === 'running') continue;
      shown = { scenario, commands, shownAt };
      show(frame);
    }
  };
  const follow = () => {
    if (isBusy) return;
    isBusy = true;
    // A closed or crashed engine has no more frames, and the page's own run goes on without it.
    void catchUp().then(
      () => {
        isBusy = false;
      },
      () => undefined,
    );
  };
  const unsubscribe = store.subscribe(follow);
  follow();
  return () => {
    unsubscribe();
    engine.close();
  };
}
