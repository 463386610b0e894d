import { useRef } from 'react';
import { saveFile } from '../base/file.ts';
import { scenarioFileOf } from '../base/scenario-file.ts';
import { usePage } from '../state/context.ts';
import type { ShownRun } from '../state/shown.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { ShareSection } from './share-section.tsx';

/** The controls that save the open scenario as a JSON file, and that load one. `run` is null while no scenario is open. */
export function DocumentSection({ run }: { run: ShownRun | null }) {
  const page = usePage();
  const { controller } = page;
  const input = useRef<HTMLInputElement>(null);
  return (
    <ShareSection title={say.sharing.document} words={say.sharing.documentWords}>
      <div className="flex flex-wrap gap-2">
        {run !== null && (
          <Button onClick={() => saveFile(...scenarioFileOf(run))}>{say.sharing.saveDocument}</Button>
        )}
        <Button onClick={() => input.current?.click()}>{say.sharing.openDocument}</Button>
        <input
          ref={input}
          type="file"
          accept=".json,application/json"
          className="sr-only"
          tabIndex={-1}
          aria-label={say.sharing.openDocument}
          onChange={(event) => {
            const file = event.target.files?.[0];
            // Clear the field. Otherwise choosing the same file again, after correcting it, would be no change.
            event.target.value = '';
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
