import { say } from '../../strings/index.ts';
import { ActionsMenu } from '../../actions/actions-menu.tsx';
import { StageTabs } from '../../widgets/stage-tabs.tsx';
import { ImportedCharts } from './imported-charts.tsx';
import { StoreBars } from './store-bars.tsx';
import './imported.css';

/** The two halves of the board as instruments. This one stands in the tide's place. */
export function RegionsPane() {
  return (
    <section aria-label={say.panes.regions} className="census imported-view" data-view="regions">
      <ActionsMenu>
        <ImportedCharts />
      </ActionsMenu>
    </section>
  );
}

export function StoresPane() {
  return (
    <section aria-label={say.panes.stores} className="census imported-view" data-view="stores">
      <header className="-mt-2 flex min-h-2 shrink-0 items-center min-[1000px]:min-h-[38px]">
        <StageTabs />
      </header>
      <ActionsMenu>
        <StoreBars />
      </ActionsMenu>
    </section>
  );
}
