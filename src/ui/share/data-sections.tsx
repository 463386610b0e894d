import { useRef, useState } from 'react';
import { omitDefaults } from '../../scenario/document/omit-defaults.ts';
import type { TraceFormat } from '../../worker/protocol.ts';
import { saveFile } from '../base/file.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { ShareSection } from './share-section.tsx';

const TRACE_FILES: readonly { readonly format: TraceFormat; readonly name: string; readonly file: string }[] =
  [
    { format: 'perfetto', name: 'Perfetto', file: 'perfetto.json' },
    { format: 'shiviz', name: 'ShiViz', file: 'shiviz.log' },
    { format: 'jsonl', name: 'JSONL', file: 'jsonl' },
  ];

export function TraceExportSection() {
  const { controller, engine, store } = usePage();
  const [busy, setBusy] = useState(false);
  const save = async (format: TraceFormat, file: string) => {
    setBusy(true);
    controller.pause();
    const made = await engine.exportTrace(format);
    setBusy(false);
    if (made.ok)
      saveFile(`raftide-${store.getState().scenario?.id ?? 'run'}.${file}`, made.value, 'text/plain');
    else controller.toast('problem', say.sharing.failed(made.error));
  };
  return (
    <ShareSection title={say.sharing.trace} words={say.sharing.traceWords}>
      <div className="flex flex-wrap gap-2">
        {TRACE_FILES.map(({ format, name, file }) => (
          <button
            key={format}
            type="button"
            className="btn"
            disabled={busy}
            aria-label={say.sharing.save(say.sharing.trace, name)}
            onClick={() => void save(format, file)}
          >
            {name}
          </button>
        ))}
      </div>
    </ShareSection>
  );
}

export function DocumentSection() {
  const page = usePage();
  const { controller, engine } = page;
  const input = useRef<HTMLInputElement>(null);
  const save = async () => {
    await controller.retelling;
    const scenario = await engine.document();
    saveFile(`${scenario.id}.raftide.json`, `${JSON.stringify(omitDefaults(scenario), null, 2)}\n`);
  };
  return (
    <ShareSection title={say.sharing.document} words={say.sharing.documentWords}>
      <div className="flex flex-wrap gap-2">
        <button type="button" className="btn" onClick={() => void save()}>
          {say.sharing.saveDocument}
        </button>
        <button type="button" className="btn" onClick={() => input.current?.click()}>
          {say.sharing.openDocument}
        </button>
        <input
          ref={input}
          type="file"
          accept=".json,application/json"
          className="sr-only"
          tabIndex={-1}
          aria-label={say.sharing.openDocument}
          onChange={(event) => {
            const file = event.target.files?.[0];
            if (file !== undefined)
              void page.openFile(file).then((opened) => {
                if (!opened.ok) controller.toast('problem', opened.error);
              });
          }}
        />
      </div>
    </ShareSection>
  );
}
