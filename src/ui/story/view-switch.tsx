import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Switch } from '../widgets/switch.tsx';
import type { StoryViewContents } from '../state/story-view-contents.ts';
import { viewChoicesOf } from './view-choices.ts';

/** Switches the main view: the story's own view, a capture's sorter, or the plain cluster diagram with its resolved ts. */
export function ViewSwitch(contents: StoryViewContents) {
  const { store } = usePage();
  const view = useUi(({ stageView }) => stageView);
  const choices = viewChoicesOf(contents);
  return (
    <Switch
      label={say.story.stage.shows}
      chosen={choices.some(({ id }) => id === view) ? view : 'plain'}
      onChoose={(stageView) => store.setState({ stageView })}
      choices={choices}
    />
  );
}
