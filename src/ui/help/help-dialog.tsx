import type { ReactNode } from 'react';
import { splitTerms } from '../glossary/split.ts';
import type { TermId } from '../strings/terms.ts';
import { usePage, useUi } from '../state/context.ts';
import { setLetterShortcuts } from '../state/letter-keys.ts';
import { say } from '../strings/index.ts';
import type { Strings } from '../strings/index.ts';
import { ModalDialog } from '../widgets/dialog.tsx';
import { TextPiecesWithTerms } from '../glossary/term.tsx';
import { Button } from '../widgets/controls.tsx';
import { KEYBOARD_SHORTCUTS } from './key-list.ts';

export function HelpDialog() {
  const { store } = usePage();
  const hasLetterKeys = useUi((state) => state.hasLetterKeys);
  const seenTerms = new Set<TermId>();
  return (
    <ModalDialog title={say.help.title} intro={say.guide.intro}>
      <div className="grid grid-cols-1 gap-x-10 gap-y-6 tablet-lg:grid-cols-[1fr_1.2fr]">
        <section>
          <h3 className="mb-2 text-xs font-semibold">{say.help.legend}</h3>
          <ul className="flex flex-col gap-[7px] text-xs text-ink-2">
            {SIGNS.map(({ sign, words }) => (
              <li key={words} className="flex items-center gap-3">
                <svg aria-hidden="true" width="34" height="22" viewBox="0 0 34 22" className="shrink-0">
                  {sign}
                </svg>
                <span>
                  <TextPiecesWithTerms pieces={splitTerms(say.guide.signs[words], seenTerms)} />
                </span>
              </li>
            ))}
          </ul>
          <div className="mt-5 flex flex-wrap gap-2">
            <Button onClick={() => store.setState({ dialog: 'glossary' })}>{say.glossary.title}</Button>
            <Button onClick={() => store.setState({ dialog: 'fidelity' })}>{say.fidelity.open}</Button>
          </div>
        </section>
        <section>
          <label className="mb-3 flex min-h-6 items-center gap-2 text-xs font-semibold">
            <input
              type="checkbox"
              className="accent-[var(--accent)]"
              checked={hasLetterKeys}
              onChange={({ target }) => setLetterShortcuts(store, target.checked)}
            />
            {say.help.letterKeys}
          </label>
          <dl className="grid grid-cols-[auto_1fr] content-start gap-x-4 gap-y-[6px]">
            {KEYBOARD_SHORTCUTS.map(([keys, words]) => (
              <div key={words} className="contents text-xs">
                <dt className="flex gap-1">
                  {keys.map((key) => (
                    <kbd key={key} className="kbd">
                      {key}
                    </kbd>
                  ))}
                </dt>
                <dd className="text-ink-2">{say.guide.keys[words]}</dd>
              </div>
            ))}
          </dl>
        </section>
      </div>
    </ModalDialog>
  );
}

const cell = (fill: string, stroke: string, more?: ReactNode) => (
  <>
    <rect x="3.5" y="4.5" width="27" height="13" rx="4" fill={fill} stroke={stroke} />
    {more}
  </>
);

function figure(words: string): ReactNode {
  return (
    <text x="17" y="15" textAnchor="middle" className="num" fontSize="11" fill="var(--ink-2)">
      {words}
    </text>
  );
}

const WATER = { fill: 'var(--water)', stroke: 'var(--water)' };

/** The symbols of the drawing of the cluster that the help dialog explains. */
const SIGNS: readonly { readonly sign: ReactNode; readonly words: keyof Strings['guide']['signs'] }[] = [
  { sign: cell('var(--ink)', 'var(--ink)'), words: 'leader' },
  { sign: cell('var(--panel)', 'var(--ink-3)'), words: 'follower' },
  { sign: cell('var(--panel)', 'var(--accent)'), words: 'about' },
  {
    sign: cell('none', 'var(--ink-3)', <path d="m6 17 12-12m-6 12L24 5m-6 12L30 5" stroke="var(--ink-3)" />),
    words: 'down',
  },
  {
    sign: <path d="M17 5a6 6 0 1 1-6 6" fill="none" stroke="var(--ink-2)" strokeWidth="2.4" />,
    words: 'arc',
  },
  { sign: figure('t6'), words: 'term' },
  { sign: figure('#102'), words: 'commit' },
  { sign: figure('· 7'), words: 'stamp' },
  { sign: <path d="M4 11h17m0-4 8 4-8 4z" {...WATER} />, words: 'append' },
  { sign: <path d="M4 11h17m0-4 8 4-8 4z" {...WATER} fill="var(--panel)" />, words: 'reply' },
  {
    sign: <path d="M4 11h14l5.5-4 5.5 4-5.5 4L18 11" fill="var(--accent)" stroke="var(--accent)" />,
    words: 'vote',
  },
  { sign: <path d="m13 7 8 8m0-8-8 8" stroke="var(--accent)" strokeWidth="1.7" />, words: 'dropped' },
  { sign: <path d="M14.5 7v8m5-8v8" stroke="var(--accent)" strokeWidth="2.2" />, words: 'waiting' },
  { sign: <path d="M4 9h26v10H4z" fill="var(--water)" opacity="0.6" />, words: 'tide' },
  {
    sign: <circle cx="17" cy="11" r="3" fill="none" stroke="var(--deep)" strokeWidth="1.5" />,
    words: 'write',
  },
  { sign: <rect x="14" y="8" width="6" height="6" fill="var(--ink)" />, words: 'lock' },
  { sign: <path d="M4 11h26" stroke="var(--ink-2)" strokeDasharray="1.5 3" />, words: 'newest' },
  { sign: figure('3 ms'), words: 'fsync' },
  { sign: figure('→ 4'), words: 'sorter' },
];
