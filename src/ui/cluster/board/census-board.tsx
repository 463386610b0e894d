import { ActionsMenu } from '../../actions/actions-menu.tsx';
import { CensusCharts } from './census-charts.tsx';
import { StoreBars } from './store-bars.tsx';
import './census.css';

/** The story view's stage for an imported cluster: its stores now, and beside them the change and the outages over time. */
export function CensusBoard() {
  return (
    <ActionsMenu>
      <div className="census census-board">
        <StoreBars />
        <CensusCharts />
      </div>
    </ActionsMenu>
  );
}
