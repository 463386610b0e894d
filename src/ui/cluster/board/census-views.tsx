import { say } from '../../strings/index.ts';
import { ActionsMenu } from '../../actions/actions-menu.tsx';
import { StageTabs } from '../../widgets/stage-tabs.tsx';
import { CensusCharts } from './census-charts.tsx';
import { StoreBars } from './store-bars.tsx';
import './census.css';

/** The two halves of the board as instruments. This one stands in the tide's place. */
export function RegionsView() {
  return (
    <section aria-label={say.views.regions} className="census census-view" data-view="regions">
      <ActionsMenu>
        <CensusCharts />
      </ActionsMenu>
    </section>
  );
}

export function StoresView() {
  return (
    <section aria-label={say.views.stores} className="census census-view" data-view="stores">
      <header className="-mt-2 flex min-h-2 shrink-0 items-center min-[1000px]:min-h-[38px]">
        <StageTabs />
      </header>
      <ActionsMenu>
        <StoreBars />
      </ActionsMenu>
    </section>
  );
}
