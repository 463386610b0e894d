import { CLUSTER_VIEWS } from '../base/tool-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { hasDock, showTool } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { Switch } from './switch.tsx';

/** The switch among the Inspector's views of the whole cluster. None is chosen while the Inspector shows a selection. */
export function ClusterViewSwitch() {
  const { controller } = usePage();
  const chosen = useUi(({ tool, selection }) =>
    tool === 'inspector' && selection === null ? 'servers' : tool,
  );
  return (
    <Switch
      label={say.dock.wholeCluster}
      chosen={chosen}
      onChoose={(id) => showTool(controller, id)}
      choices={CLUSTER_VIEWS.map((id) => ({ id, words: say.dock.tools[id] }))}
    />
  );
}

/** The same switch for the title row of a selection, where it takes no height from the facts. A narrow window gives it a row of its own. */
export function ClusterViewSwitchInTitle() {
  const isInDock = useUi((state) => state.tool === 'inspector' && hasDock(state));
  return (
    isInDock && (
      <div className="-my-1 flex-none self-center max-laptop:hidden">
        <ClusterViewSwitch />
      </div>
    )
  );
}
