import { useEffect, useState } from 'react';
import { isTool } from '../../scenario/link/viewpoint.ts';
import { copyText } from '../base/clipboard.ts';
import { saveFile } from '../base/file.ts';
import { usePage, useUi } from '../state/context.ts';
import type { EmbedView } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { embedSnippet } from './embed-snippet.ts';
import { Part } from './part.tsx';

function useLink(): string {
  const page = usePage();
  const [link, setLink] = useState('');
  useEffect(() => {
    let open = true;
    void page.link().then((made) => {
      if (open && made.ok) setLink(made.value);
    });
    return () => {
      open = false;
    };
  }, [page]);
  return link;
}

export function LinkPart() {
  const page = usePage();
  const link = useLink();
  return (
    <Part title={say.sharing.link} words={say.sharing.linkWords}>
      <div className="flex gap-2">
        <input
          readOnly
          value={link}
          aria-label={say.sharing.link}
          onFocus={(event) => event.target.select()}
          className="num h-[30px] min-w-0 flex-1 rounded-md border border-line bg-paper px-2 text-2xs"
        />
        <button type="button" className="btn btn-ink" onClick={() => void page.copyLink()}>
          {say.header.copyLink}
        </button>
      </div>
      <p className="num mt-1 text-2xs text-ink-3">{say.sharing.length(link.length)}</p>
    </Part>
  );
}

export function OneFilePart() {
  const page = usePage();
  const [busy, setBusy] = useState(false);
  const save = async () => {
    setBusy(true);
    const made = await page.oneFile(page.link());
    setBusy(false);
    if (made.ok) saveFile(`raftide-${page.store.getState().scenario?.id ?? 'run'}.html`, made.value);
    else page.controller.toast('problem', say.sharing.failed(made.error));
  };
  return (
    <Part title={say.sharing.oneFile} words={say.sharing.oneFileWords}>
      <button type="button" className="btn" disabled={busy} onClick={() => void save()}>
        {busy ? say.sharing.making : say.sharing.saveOneFile}
      </button>
    </Part>
  );
}

const EMBEDDED = [
  'story',
  'map',
  'tide',
  'sorter',
  'latency',
  'messages',
  'log',
  'servers',
  'heat',
  'recovery',
] as const;

export function EmbedPart() {
  const { controller } = usePage();
  const link = useLink();
  const title = useUi((state) => state.title);
  const [pane, setPane] = useState<EmbedView>('story');
  const snippet = link === '' ? '' : embedSnippet(link, pane, title);
  return (
    <Part title={say.sharing.embed} words={say.sharing.embedWords}>
      <select
        className="field mb-1"
        aria-label={say.sharing.embedView}
        value={pane}
        onChange={({ target }) => setPane(EMBEDDED.find((id) => id === target.value) ?? 'story')}
      >
        {EMBEDDED.map((id) => (
          <option key={id} value={id}>
            {isTool(id) ? say.dock.tools[id] : say.sharing.views[id]}
          </option>
        ))}
      </select>
      <textarea
        readOnly
        value={snippet}
        rows={5}
        aria-label={say.sharing.embed}
        onFocus={(event) => event.target.select()}
        className="num w-full resize-none rounded-md border border-line bg-paper px-2 py-1 text-2xs"
      />
      <button
        type="button"
        className="btn mt-1"
        onClick={() =>
          void copyText(snippet).then((copied) =>
            copied
              ? controller.toast('info', say.sharing.snippetCopied)
              : controller.toast('problem', say.sharing.clipboard),
          )
        }
      >
        {say.sharing.copySnippet}
      </button>
    </Part>
  );
}
