import { ActionsMenu } from '../../actions/actions-menu.tsx';
import { ImportedClusterCharts } from './imported-charts.tsx';
import { StoreBars } from './store-bars.tsx';
import './imported.css';

/**
 * The main view of a cluster imported from real output: a bar for each store, beside charts of the planned change and of unavailable
 * Regions.
 */
export function ImportedClusterBoard() {
  return (
    <ActionsMenu>
      <div className="census imported-board">
        <StoreBars />
        <ImportedClusterCharts />
      </div>
    </ActionsMenu>
  );
}
