import { useEffect, useState } from 'react';
import { fail, ok, type Result } from '../../base/result.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { toSparse } from '../../scenario/document/sparse.ts';
import { saveFile } from '../base/file.ts';
import { captionsOf, withCaption } from '../state/authoring.ts';
import { usePage, useUi } from '../state/context.ts';
import { retell } from '../state/rerun.ts';
import { say } from '../strings/index.ts';
import { Sheet } from '../widgets/dialog.tsx';
import { beatsOf, CaptionLine, lineOf, type Line } from './caption-line.tsx';
import { NewCaption } from './new-caption.tsx';

/** Makes a story of what was done: its title, what it shows, and captions at its moments. */
export function AuthorDialog() {
  const { controller, store } = usePage();
  const scenario = useUi((state) => state.scenario);
  useEffect(() => controller.pause(), [controller]);
  if (scenario === null) return null;
  return (
    <Sheet
      title={say.author.title}
      intro={say.author.intro}
      wide
      onClose={() => store.setState({ dialog: null })}
    >
      <CaptionsForm scenario={scenario} onDone={() => store.setState({ dialog: null })} />
    </Sheet>
  );
}

interface Draft {
  readonly title: string;
  readonly shows: string;
  readonly lines: readonly Line[];
}

/** The form's fields. Each follows the run, except while it has an edit that is not yet applied. */
function useDraft(scenario: ScenarioDoc) {
  const page = usePage();
  const captions = useUi(captionsOf);
  const [edits, setEdits] = useState<Partial<Draft> | null>(null);
  const [problem, setProblem] = useState('');
  const draft: Draft = {
    title: scenario.title,
    shows: scenario.shows,
    lines: captions.map(lineOf),
    ...edits,
  };
  const tell = async ({ title, shows, lines }: Draft): Promise<Result<unknown>> => {
    const beats = beatsOf(lines, page.store.getState().untilUs);
    if (title.trim() === '') return fail(say.author.emptyTitle);
    if (typeof beats === 'string') return fail(beats);
    return retell(page, { title: title.trim(), shows: shows.trim(), beats });
  };
  const edit = (change: Partial<Draft>) => {
    const next = { ...edits, ...change };
    setEdits(next);
    return next;
  };
  const apply = async (applied = edits) => {
    const done = applied === null ? ok(true) : await tell({ ...draft, ...applied });
    setProblem(done.ok ? '' : done.error);
    // The author may have typed on while the run was rebuilt.
    if (done.ok) setEdits((newest) => (newest === applied ? null : newest));
    return done;
  };
  const discard = () => {
    setEdits(null);
    setProblem('');
  };
  return { ...draft, isEdited: edits !== null, problem, edit, apply, discard };
}

/** The captions, the title and the summary of the open run. In a dialog, `onDone` closes it; elsewhere a new caption applies at once. */
export function CaptionsForm({ scenario, onDone }: { scenario: ScenarioDoc; onDone?: () => void }) {
  const page = usePage();
  const { title, shows, lines, isEdited, problem, edit, apply, discard } = useDraft(scenario);
  const finish = async () => {
    const done = await apply();
    if (done.ok) onDone?.();
    return done;
  };
  const submit = async () => {
    if ((await finish()).ok) page.controller.toast('info', say.author.applied);
  };
  const copy = () => page.copyLink(finish().then((done) => (done.ok ? page.link() : done)));
  const save = async () => {
    if (!(await finish()).ok) return;
    const told = await page.engine.document();
    saveFile(`${told.id}.raftide.json`, `${JSON.stringify(toSparse(told), null, 2)}\n`);
  };

  return (
    <form
      className="flex flex-col gap-4"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
    >
      <NewCaption
        add={(added, at) => {
          const beats = withCaption(
            lines.map(({ beat }) => beat),
            added,
            at,
            page.store.getState().marks,
          );
          const edits = edit({
            lines: beats.map((beat) => lines.find((line) => line.beat === beat) ?? lineOf(beat)),
          });
          if (onDone === undefined) void apply(edits);
        }}
      />
      <Captions lines={lines} setLines={(next) => edit({ lines: next })} />
      <label className="flex flex-col gap-1 text-2xs text-ink-2">
        {say.author.name}
        <input
          value={title}
          onChange={(event) => edit({ title: event.target.value })}
          className="field text-sm"
          autoComplete="off"
        />
      </label>
      <label className="flex flex-col gap-1 text-2xs text-ink-2">
        {say.author.shows}
        <textarea
          value={shows}
          rows={3}
          onChange={(event) => edit({ shows: event.target.value })}
          className="field h-auto field-sizing-content resize-y py-2 text-xs leading-[17px]"
        />
      </label>

      <div
        className={`flex flex-wrap items-center gap-2 border-t border-hairline bg-panel py-2 ${isEdited ? 'sticky -bottom-3' : ''}`}
      >
        <button type="submit" className="btn btn-ink">
          {say.author.apply}
        </button>
        <button type="button" className="btn" onClick={() => void copy()}>
          {say.header.copyLink}
        </button>
        <button type="button" className="btn" onClick={() => void save()}>
          {say.author.file}
        </button>
        {(isEdited || onDone !== undefined) && (
          <button type="button" className="btn btn-ghost" onClick={onDone ?? discard}>
            {say.author.cancel}
          </button>
        )}
        <p className="text-2xs text-warn" role="alert">
          {problem}
        </p>
      </div>
    </form>
  );
}

function Captions({
  lines,
  setLines,
}: {
  lines: readonly Line[];
  setLines: (lines: readonly Line[]) => void;
}) {
  return (
    <section aria-label={say.author.captions}>
      <div className="flex items-center justify-between">
        <h3 className="text-sm font-semibold">{say.author.captions}</h3>
        {lines.length > 1 && (
          <button type="button" className="btn btn-ghost" onClick={() => setLines([])}>
            {say.author.removeAll}
          </button>
        )}
      </div>
      {lines.length === 0 && <p className="mt-1 text-xs text-ink-2">{say.author.noCaptions}</p>}
      <ol>
        {lines.map((line, index) => (
          <CaptionLine
            key={line.beat.id}
            line={line}
            next={lines[index + 1]?.beat}
            number={index + 1}
            change={(next) => setLines(lines.with(index, next))}
            remove={() => setLines(lines.toSpliced(index, 1))}
          />
        ))}
      </ol>
    </section>
  );
}
