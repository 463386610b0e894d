import { useState } from 'react';
import { isTool } from '../../scenario/link/viewpoint.ts';
import { saveFile } from '../base/file.ts';
import { isLocalLink } from '../base/local-link.ts';
import { editableCaptionsOf } from '../script/authoring.ts';
import { usePage, useUi } from '../state/context.ts';
import { brokenRuleOf } from '../state/screen.ts';
import { say } from '../strings/index.ts';
import { Select, Button } from '../widgets/controls.tsx';
import { embedSnippet } from './embed-snippet.ts';
import { ShareSection } from './share-section.tsx';
import type { SharedLink } from './use-link.ts';

/** The checkbox that shares the run as a lesson. Shown only for a plain run, since an open lesson is always shared as a lesson. */
export function ShareAsLessonToggle({
  link,
  onChange,
}: {
  link: SharedLink;
  onChange: (isLesson: boolean) => void;
}) {
  const isOffered = useUi(
    ({ screen, lesson, tradeOff }) =>
      screen.kind === 'run' && (lesson?.isOpen !== true || link.isLesson) && tradeOff === null,
  );
  const hasCaptions = useUi((state) => editableCaptionsOf(state).length > 0);
  if (!isOffered) return null;
  return (
    <div className="mb-4 flex flex-wrap items-center gap-x-3 rounded-xl border border-line bg-sea px-3 py-1">
      <label className="flex min-h-[30px] items-center gap-2 text-sm font-semibold">
        <input
          type="checkbox"
          className="accent-[var(--accent)]"
          checked={link.isLesson}
          disabled={!hasCaptions}
          onChange={({ target }) => onChange(target.checked)}
        />
        {say.sharing.asLesson}
      </label>
      <p className="mr-auto text-2xs text-ink-2">
        {hasCaptions ? say.sharing.asLessonWords : say.sharing.needsCaptions}
      </p>
      {link.isLesson && link.text !== '' && (
        <a className="btn" href={link.text} target="_blank" rel="noopener">
          {say.sharing.preview}
        </a>
      )}
    </div>
  );
}

export function LinkSection({ link }: { link: SharedLink }) {
  const page = usePage();
  return (
    <ShareSection
      title={say.sharing.link}
      words={link.isLesson ? say.sharing.lessonLinkWords : say.sharing.linkWords}
    >
      <div className="flex gap-2">
        <input
          readOnly
          value={link.text}
          aria-label={say.sharing.link}
          onFocus={(event) => event.target.select()}
          className="num h-[30px] min-w-0 flex-1 rounded-md border border-line bg-paper px-2 text-2xs"
        />
        <Button look="ink" onClick={() => void page.copyLink(link.isLesson ? link.make() : undefined)}>
          {say.header.copyLink}
        </Button>
      </div>
      <p className="num mt-1 text-2xs text-ink-3">{say.sharing.length(link.text.length)}</p>
    </ShareSection>
  );
}

export function SingleFileSection({ link, name }: { link: SharedLink; name: string }) {
  const page = usePage();
  const [busy, setBusy] = useState(false);
  const save = async () => {
    setBusy(true);
    const made = link.make();
    const fileResult = await page.oneFile(made);
    setBusy(false);
    if (!(await made).ok) page.controller.toast('problem', say.sharing.oneFileNeedsLink);
    else if (fileResult.ok) saveFile(`raftide-${name}.html`, fileResult.value);
    else page.controller.toast('problem', say.sharing.failed(fileResult.error));
  };
  return (
    <ShareSection title={say.sharing.oneFile} words={say.sharing.oneFileWords}>
      <Button disabled={busy} onClick={() => void save()}>
        {busy ? say.sharing.making : say.sharing.saveOneFile}
      </Button>
    </ShareSection>
  );
}

const EMBED_VIEWS = [
  'story',
  'map',
  'tide',
  'sorter',
  'latency',
  'messages',
  'log',
  'servers',
  'tracks',
  'heat',
  'recovery',
] as const;

export function EmbedSection({ link, title }: { link: SharedLink; title: string }) {
  const { controller } = usePage();
  // Only the story view can show a lesson, or the runs with and without a rule.
  const needsStory = useUi(({ screen }) => brokenRuleOf(screen) !== null) || link.isLesson;
  const [pane, setPane] = useState<(typeof EMBED_VIEWS)[number]>('story');
  const snippet = link.text === '' ? '' : embedSnippet(link.text, needsStory ? 'story' : pane, title);
  return (
    <ShareSection
      title={say.sharing.embed}
      words={link.isLesson ? say.sharing.lessonEmbedWords : say.sharing.embedWords}
    >
      <Select
        className="field mb-1"
        aria-label={say.sharing.embedView}
        hidden={needsStory}
        value={pane}
        options={EMBED_VIEWS}
        labelOf={(id) => (isTool(id) ? say.dock.tools[id] : say.sharing.views[id])}
        onChange={setPane}
      />
      <textarea
        readOnly
        value={snippet}
        rows={5}
        aria-label={say.sharing.embed}
        onFocus={(event) => event.target.select()}
        className="num w-full resize-none rounded-md border border-line bg-paper px-2 py-1 text-2xs"
      />
      <Button
        className="mt-1"
        disabled={snippet === ''}
        onClick={() =>
          void controller.copy(
            snippet,
            say.sharing[isLocalLink(link.text) ? 'snippetCopiedLocal' : 'snippetCopied'],
          )
        }
      >
        {say.sharing.copySnippet}
      </Button>
    </ShareSection>
  );
}
