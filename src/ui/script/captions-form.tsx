import { useEffect, useState } from 'react';
import { fail, ok } from '../../base/result.ts';
import type { Beat, ScenarioDoc } from '../../scenario/document/document.ts';
import { captionsOf, momentOf, withCaption } from '../state/authoring.ts';
import { usePage, useUi } from '../state/context.ts';
import { retell } from '../state/rerun.ts';
import { say } from '../strings/index.ts';
import { Sheet } from '../widgets/dialog.tsx';
import { CaptionLine } from './caption-line.tsx';
import { NewCaption } from './new-caption.tsx';
import { TextField } from './text-field.tsx';

/** Makes a story of what was done: its title, what it shows, and captions at its moments. */
export function AuthorDialog() {
  const { controller, store } = usePage();
  const scenario = useUi((state) => state.scenario);
  useEffect(() => controller.pause(), [controller]);
  if (scenario === null) return null;
  return (
    <Sheet title={say.author.title} wide onClose={() => store.setState({ dialog: null })}>
      <div className="flex flex-col gap-4">
        <CaptionsForm scenario={scenario} />
      </div>
    </Sheet>
  );
}

/** The captions, the title and the summary of the open run. Every edit applies by itself. */
export function CaptionsForm({ scenario }: { scenario: ScenarioDoc }) {
  return (
    <>
      <NewCaption story={scenario.id} />
      <Captions />
      <label className="flex flex-col gap-1 text-2xs text-ink-2">
        {say.author.name}
        <TextField
          name="title"
          aria-label={say.author.name}
          value={scenario.title}
          edit={(telling, title) => (title === '' ? fail(say.author.emptyTitle) : ok({ ...telling, title }))}
          className="field text-sm"
        />
      </label>
      <label className="flex flex-col gap-1 text-2xs text-ink-2">
        {say.author.shows}
        <TextField
          name="shows"
          aria-label={say.author.shows}
          value={scenario.shows}
          rows={3}
          edit={(telling, shows) => ok({ ...telling, shows })}
          className="field h-auto field-sizing-content resize-y py-2 text-xs leading-[17px]"
        />
      </label>
    </>
  );
}

function Captions() {
  const page = usePage();
  const captions = useUi(captionsOf);
  const [removals, setRemovals] = useState<readonly (readonly Beat[])[]>([]);
  const remove = (isMeant: (beat: Beat) => boolean) =>
    void retell(page, ({ beats, ...rest }) => {
      setRemovals((earlier) => [...earlier, beats.filter(isMeant)]);
      return ok({ ...rest, beats: beats.filter((beat) => !isMeant(beat)) });
    });
  const restore = () => {
    setRemovals(removals.slice(0, -1));
    const { marks } = page.store.getState();
    const withRestored = (beats: readonly Beat[], beat: Beat) =>
      withCaption(beats, beat, momentOf(beat, marks) ?? Infinity, marks);
    void retell(page, (telling) =>
      ok({ ...telling, beats: (removals.at(-1) ?? []).reduce(withRestored, telling.beats) }),
    );
  };
  return (
    <section aria-label={say.author.captions}>
      <div className="flex items-center">
        <h3 className="mr-auto text-sm font-semibold">{say.author.captions}</h3>
        {removals.length > 0 && (
          <button type="button" className="btn" onClick={restore}>
            {say.author.restore}
          </button>
        )}
        {captions.length > 1 && (
          <button type="button" className="btn btn-ghost" onClick={() => remove(() => true)}>
            {say.author.removeAll}
          </button>
        )}
      </div>
      {captions.length === 0 && <p className="mt-1 text-xs text-ink-2">{say.author.intro}</p>}
      <ol>
        {captions.map((beat, index) => (
          <CaptionLine
            key={beat.id}
            beat={beat}
            next={captions[index + 1]}
            number={index + 1}
            remove={() => remove(({ id }) => id === beat.id)}
          />
        ))}
      </ol>
    </section>
  );
}
