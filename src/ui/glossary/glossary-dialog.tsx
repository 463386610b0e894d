import { useRef, useState } from 'react';
import { GLOSSARY_AREAS, termName } from '../strings/terms.ts';
import type { Term } from '../strings/terms.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { ModalDialog } from '../widgets/dialog.tsx';
import { TERM_REFERENCES } from './references.ts';
import { searchTerms } from './search.ts';

/** The glossary dialog: a searchable list of technical terms that the page uses. */
export function GlossaryDialog() {
  const field = useRef<HTMLInputElement>(null);
  const [text, setText] = useState('');
  const matchingTerms = searchTerms(text);
  return (
    <ModalDialog title={say.glossary.title} intro={say.glossary.intro} focus={field}>
      <div className="sticky top-0 z-10 flex items-center gap-3 bg-panel pb-2">
        <input
          ref={field}
          type="search"
          value={text}
          onChange={(event) => setText(event.target.value)}
          placeholder={say.glossary.search}
          aria-label={say.glossary.search}
          className="field flex-1"
        />
        <output className="num text-2xs text-ink-3">{say.glossary.found(matchingTerms.length)}</output>
      </div>
      {matchingTerms.length === 0 && (
        <p className="chart-voice py-4 text-[15px] text-ink-3">{say.glossary.none}</p>
      )}
      {text.trim() === '' ? (
        GLOSSARY_AREAS.map((area) => (
          <section key={area} className="mt-4 first-of-type:mt-1">
            <h3 className="mb-1 text-xs font-semibold text-ink-2">{say.glossary.areas[area]}</h3>
            <TermList terms={matchingTerms.filter((term) => term.area === area)} />
          </section>
        ))
      ) : (
        <TermList terms={matchingTerms} />
      )}
    </ModalDialog>
  );
}

function TermList({ terms }: { terms: readonly Term[] }) {
  const language = useUi((state) => state.language);
  return (
    <dl>
      {terms.map(({ id, names }) => (
        <div
          key={id}
          className="grid gap-x-5 border-t border-hairline py-[7px] tablet-sm:grid-cols-[170px_1fr]"
        >
          <dt className="text-xs font-medium">
            {termName(id, language)}
            <span className="block text-2xs font-normal text-ink-3">
              {names
                .filter((name, i) => (i === 0 ? name !== termName(id, language) : !name.startsWith(names[0])))
                .join(', ')}
            </span>
          </dt>
          <dd className="text-xs text-ink-2">
            {say.meanings[id]}
            <span className="mt-[2px] block text-2xs text-ink-3">{TERM_REFERENCES[id].source}</span>
          </dd>
        </div>
      ))}
    </dl>
  );
}
