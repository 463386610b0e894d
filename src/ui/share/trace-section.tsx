import { useState } from 'react';
import type { TraceFormat } from '../../worker/protocol.ts';
import { saveFile } from '../base/file.ts';
import { usePage } from '../state/context.ts';
import type { ShownRun } from '../state/shown.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { ShareSection } from './share-section.tsx';

const TRACE_FILES: readonly { readonly format: TraceFormat; readonly name: string; readonly file: string }[] =
  [
    { format: 'perfetto', name: 'Perfetto', file: 'perfetto.json' },
    { format: 'shiviz', name: 'ShiViz', file: 'shiviz.log' },
    { format: 'jsonl', name: 'JSONL', file: 'jsonl' },
  ];

export function TraceExportSection({ run }: { run: ShownRun }) {
  const { controller, engine } = usePage();
  const [busy, setBusy] = useState(false);
  const save = async (format: TraceFormat, file: string) => {
    setBusy(true);
    const exportResult = await engine.exportTrace(run.document, run.at, format);
    setBusy(false);
    if (exportResult.ok) saveFile(`raftide-${run.document.id}.${file}`, exportResult.value, 'text/plain');
    else controller.toast('problem', say.sharing.failed(exportResult.error));
  };
  return (
    <ShareSection title={say.sharing.trace} words={say.sharing.traceWords}>
      <div className="flex flex-wrap gap-2">
        {TRACE_FILES.map(({ format, name, file }) => (
          <Button
            key={format}
            disabled={busy}
            aria-label={say.sharing.save(say.sharing.trace, name)}
            onClick={() => void save(format, file)}
          >
            {name}
          </Button>
        ))}
      </div>
    </ShareSection>
  );
}
