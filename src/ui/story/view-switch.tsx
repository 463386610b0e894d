import { firstTrueKey } from '../base/first-true.ts';
import { usePage, useUi } from '../state/context.ts';
import type { StageView } from '../../scenario/library/staging.ts';
import { say } from '../strings/index.ts';
import { Switch, type SwitchChoice } from '../widgets/switch.tsx';
import type { StoryViewContents } from '../state/story-view-contents.ts';

/** Switches the main view: the story's own view, a capture's sorter, or the plain cluster diagram with its resolved ts. */
export function ViewSwitch({ own, hasChangefeed: hasTide }: StoryViewContents) {
  const { store } = usePage();
  const view = useUi(({ stageView }) => stageView);
  const words = say.story.stage;
  const plain = firstTrueKey({ writes: own === 'reads', tide: hasTide && own !== 'board' }, 'plain');
  const choices: SwitchChoice<StageView>[] = [
    ...(own === null ? [] : [{ id: 'own', words: words[own] } as const]),
    ...(hasTide ? [{ id: 'sorter', words: say.sorter.name } as const] : []),
    { id: 'plain', words: words[plain] },
  ];
  return (
    <Switch
      label={words.shows}
      chosen={choices.some(({ id }) => id === view) ? view : 'plain'}
      onChoose={(stageView) => store.setState({ stageView })}
      choices={choices}
    />
  );
}
