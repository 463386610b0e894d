import { useState } from 'react';
import { termName } from '../strings/terms.ts';
import type { TermId } from '../strings/terms.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import type { PopoverAnchorProps } from '../widgets/popover-button.tsx';
import { FloatingCard } from '../widgets/floating-card.tsx';
import { TERM_REFERENCES } from './references.ts';

/** A popup card with a glossary term's meaning, source and related terms. */
export function TermCard({ first, ...place }: PopoverAnchorProps & { first: TermId }) {
  return (
    <FloatingCard {...place} label={first} className="w-[340px] max-w-[calc(100vw-16px)] p-[14px]">
      <Meaning first={first} close={place.onClose} />
    </FloatingCard>
  );
}

function Meaning({ first, close }: { first: TermId; close: () => void }) {
  const { store } = usePage();
  const language = useUi((state) => state.language);
  const [id, setId] = useState(first);
  const { source, see } = TERM_REFERENCES[id];
  return (
    <div aria-live="polite">
      <p className="chart-voice text-[17px] leading-[22px] font-medium">{termName(id, language)}</p>
      <p className="mt-1 text-xs text-ink-2">{say.meanings[id]}</p>
      <p className="mt-2 text-2xs text-ink-3">{source}</p>
      <div className="mt-2 flex flex-wrap items-center gap-[5px]">
        {see.map((other) => (
          <Button key={other} className="min-h-[24px] px-2 text-2xs" onClick={() => setId(other)}>
            {termName(other, language)}
          </Button>
        ))}
        <Button
          look="ghost"
          className="ml-auto min-h-[24px] px-2 text-2xs text-ink-2"
          onClick={() => {
            close();
            store.setState({ dialog: 'glossary' });
          }}
        >
          {say.glossary.all}
        </Button>
      </div>
    </div>
  );
}
