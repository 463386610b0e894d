import { FolderOpen, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import {
  addExampleClusterDump,
  addClusterDumpFiles,
  pastedClusterStore,
} from '../../state/pasted-cluster.ts';
import { say } from '../../strings/index.ts';
import { Button } from '../../widgets/controls.tsx';

let pasteCount = 0;

function addText(text: string): void {
  if (text.trim() !== '') void addClusterDumpFiles([new File([text], say.paste.pasted(++pasteCount))]);
}

/** The box that accepts every kind of text from a real cluster, with a list of the texts added so far. */
export function PasteBox() {
  const { readings, waiting } = useStore(pastedClusterStore);
  const [typed, setTyped] = useState('');
  const fileInput = useRef<HTMLInputElement>(null);
  const isEmpty = readings.length === 0;
  useEffect(() => {
    // Handles a paste wherever the focus is, except in a field that takes text of its own. The text bypasses the textarea, which would be too slow with
    // megabytes.
    const handlePaste = (event: ClipboardEvent) => {
      const isInField = event.target instanceof Element && event.target.matches('input:read-write');
      if (event.clipboardData === null || isInField) return;
      event.preventDefault();
      const text = event.clipboardData.getData('text/plain');
      if (text === '') void addClusterDumpFiles([...event.clipboardData.files]);
      else addText(`${typed}${typed === '' ? '' : '\n'}${text}`);
      setTyped('');
    };
    document.addEventListener('paste', handlePaste);
    return () => document.removeEventListener('paste', handlePaste);
  }, [typed]);
  return (
    <div className="pt-1">
      <textarea
        aria-label={say.paste.box}
        placeholder={isEmpty ? say.paste.hint : say.paste.hintMore}
        rows={isEmpty || typed !== '' ? 5 : 1}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
        spellCheck={false}
        autoComplete="off"
        className="field block w-full resize-none border-dashed border-ink-3 px-3 py-2 text-sm placeholder:text-ink-2"
      />
      <div className="mt-2 flex flex-wrap items-center gap-2">
        {typed !== '' && (
          <Button
            look="ink"
            onClick={() => {
              addText(typed);
              setTyped('');
            }}
          >
            {say.paste.read}
          </Button>
        )}
        <Button onClick={() => fileInput.current?.click()}>
          <FolderOpen size={13} aria-hidden="true" />
          {say.paste.files}
        </Button>
        <input
          ref={fileInput}
          type="file"
          multiple
          hidden
          aria-label={say.paste.files}
          onChange={({ target }) => {
            void addClusterDumpFiles([...(target.files ?? [])]);
            target.value = '';
          }}
        />
        {isEmpty && (
          <Button onClick={() => addExampleClusterDump(say.paste.exampleName)}>{say.paste.example}</Button>
        )}
        {readings.map((reading, i) => (
          <span key={i} className="flex max-w-full items-center rounded-full bg-shade pl-3 text-xs">
            <span className="truncate">
              <b className="font-semibold">{reading.name}</b> {[...reading.kinds].join(', ')}
            </span>
            <Button
              look="ghost"
              className="rounded-full px-2"
              aria-label={say.paste.remove(reading.name)}
              onClick={() =>
                pastedClusterStore.setState({ readings: readings.filter((each) => each !== reading) })
              }
            >
              <X size={12} />
            </Button>
          </span>
        ))}
        <output className="text-xs text-ink-2">{waiting > 0 && say.paste.reading}</output>
      </div>
    </div>
  );
}
