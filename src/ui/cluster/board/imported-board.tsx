import { ActionsMenu } from '../../actions/actions-menu.tsx';
import { ImportedCharts } from './imported-charts.tsx';
import { StoreBars } from './store-bars.tsx';
import './imported.css';

/** The story view's stage for an imported cluster: its stores now, and beside them the change and the outages over time. */
export function ImportedBoard() {
  return (
    <ActionsMenu>
      <div className="census imported-board">
        <StoreBars />
        <ImportedCharts />
      </div>
    </ActionsMenu>
  );
}
