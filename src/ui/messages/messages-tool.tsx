import { messageOfRef } from '../base/refs.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Switch } from '../widgets/switch.tsx';
import { AllMessagesDiagram } from './all-messages.tsx';
import { MessageFlowView } from './flow/flow-view.tsx';
import { useFlow } from './flow/use-flow.ts';
import { messageStrings } from './labels.ts';

/** The dock's Messages tool: a sequence diagram of the selected write or the last action, or a diagram of all messages around the playhead. */
export function MessagesTool() {
  const { store, controller } = usePage();
  const state = useFlow();
  // Show the diagram of all messages if a message is selected, since only that diagram can show it. Embeds ask for that diagram as
  // `spacetime`.
  const showsAll = useUi(
    ({ showsAllMessages, selection, embed }) =>
      showsAllMessages || messageOfRef(selection) !== null || embed === 'spacetime',
  );
  const hasChoice = useUi(({ embed }) => embed !== 'spacetime');
  const chooseView = (id: 'flow' | 'all') => {
    if (messageOfRef(store.getState().selection) !== null) controller.select(null);
    store.setState({ showsAllMessages: id === 'all' });
    controller.refresh();
  };
  if (state.is === 'pending' && !showsAll)
    return (
      <p className="tool-empty chart-voice" aria-busy="true">
        {say.spacetime.waiting}
      </p>
    );
  if (state.is !== 'drawn' || !hasChoice)
    return (
      <AllMessagesDiagram
        isBehind={state.isBehind}
        note={state.is === 'too-little' ? messageStrings().flow.none : null}
      />
    );
  const viewSwitch = (
    <Switch
      className="chips"
      label={messageStrings().flow.shows}
      chosen={showsAll ? 'all' : 'flow'}
      onChoose={chooseView}
      choices={[
        { id: 'flow', words: state.action.title },
        { id: 'all', words: say.spacetime.all },
      ]}
    />
  );
  return showsAll ? (
    <AllMessagesDiagram isBehind={false} note={null}>
      {viewSwitch}
    </AllMessagesDiagram>
  ) : (
    <MessageFlowView key={state.action.spec.from} {...state}>
      {viewSwitch}
    </MessageFlowView>
  );
}
