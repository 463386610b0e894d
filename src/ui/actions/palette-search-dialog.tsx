import { Command } from 'cmdk';
import { useMemo, useState } from 'react';
import { localizedStorySearch } from '../base/story-search.ts';
import { say } from '../strings/index.ts';
import { type CommandPaletteRow, mergeRepeatedRows, searchTextOfPaletteRow } from './palette-rows.ts';
import { parseTypedAction } from './form/field-texts.ts';
import { useCheckedOfferedActions } from './check-offered-actions.ts';
import { paletteMatchScore } from './palette-rank.ts';

/** The value of the palette row that runs the typed text. When shown it is the only row, so Enter runs what is highlighted. */
const TYPED = 'typed';

interface Props {
  readonly choices: readonly CommandPaletteRow[];
  readonly placeholder: string;
  readonly onTyped: (text: string) => void;
  readonly onClose: () => void;
}

/**
 * A dialog that filters its choices by search text, and also accepts any action typed as text. Malformed text stays in the input, to be
 * corrected.
 */
export function PaletteSearchDialog({ choices, placeholder, onTyped, onClose }: Props) {
  const [text, setText] = useState('');
  // Freeze the choices at opening: a list that keeps changing cannot be read.
  const [entries] = useState(() => mergeRepeatedRows(choices));
  const actions = useVerdicts(entries);
  const typed = parseTypedAction(text);
  // A name alone, such as `scan`, searches the list. With a space behind it, it is that action with its defaults.
  const looksTyped = /^[a-zA-Z]+ +[a-zA-Z]+=/.test(text.trim()) || (typed.ok && text.endsWith(' '));
  const filter = useFilter(entries, text);
  // List stories last, so that Enter runs a command with the typed name rather than a story whose description contains that word.
  const groups = (Object.keys(say.palette.groups) as CommandPaletteRow['group'][]).toSorted(
    (a, b) => Number(a === 'stories') - Number(b === 'stories'),
  );

  return (
    <Command.Dialog
      open
      onOpenChange={(open) => {
        if (!open) onClose();
      }}
      label={say.palette.title}
      filter={filter}
      overlayClassName="fixed inset-0 z-40 bg-black/35"
      contentClassName="fixed top-[12vh] left-1/2 z-50 w-[calc(100vw-24px)] max-w-[620px] -translate-x-1/2 overflow-hidden rounded-2xl border border-line bg-panel shadow-float"
      loop
    >
      <Command.Input
        value={text}
        onValueChange={setText}
        placeholder={placeholder}
        className="h-[48px] w-full border-b border-line bg-transparent px-4 text-[15px] text-ellipsis outline-none placeholder:text-ink-3"
      />
      <Command.List className="max-h-[52vh] overflow-y-auto p-[6px]">
        {looksTyped ? (
          <Command.Item value={TYPED} className="menu-item" onSelect={() => typed.ok && onTyped(text.trim())}>
            {say.palette.run(text.trim())}
            <span className="text-2xs text-ink-3">{typed.ok ? '' : typed.error}</span>
          </Command.Item>
        ) : (
          <Command.Empty className="px-3 py-4 text-xs text-ink-3">{say.palette.none}</Command.Empty>
        )}
        {(looksTyped ? [] : groups).map((group) => {
          const own = actions.filter((action) => action.group === group);
          if (own.length === 0) return null;
          return (
            <Command.Group key={group} heading={say.palette.groups[group]} className="palette-group">
              {own.map((action) => (
                <Command.Item
                  key={searchTextOfPaletteRow(action)}
                  value={searchTextOfPaletteRow(action)}
                  disabled={action.impossible !== ''}
                  onSelect={action.run}
                  className="menu-item offer-item"
                  title={action.impossible}
                >
                  <span className="flex items-baseline gap-3">
                    <span className="min-w-0 flex-1 truncate">{action.words}</span>
                    {/* The label matters more than the hint, so a narrow page hides the hint and gives the label the whole line. */}
                    <span className="num max-w-[45%] shrink-0 truncate text-2xs text-ink-3 max-sm:hidden">
                      {action.hint}
                    </span>
                  </span>
                  <span className="truncate text-2xs leading-[14px]">{action.impossible}</span>
                </Command.Item>
              ))}
            </Command.Group>
          );
        })}
      </Command.List>
    </Command.Dialog>
  );
}

/** Returns the command palette's rows, with the engine's reason filled in for each action that it would refuse. */
function useVerdicts(choices: readonly CommandPaletteRow[]): readonly CommandPaletteRow[] {
  const offers = useMemo(() => choices.flatMap(({ offer }) => offer ?? []), [choices]);
  const reasons = new Map(
    useCheckedOfferedActions(offers)?.map(({ impossible }, i) => [offers[i], impossible]),
  );
  return choices.map((choice) => ({ ...choice, impossible: reasons.get(choice.offer) ?? choice.impossible }));
}

/** Returns the palette's ranking function: stories are ranked by the library's search, and other rows by their text. */
function useFilter(choices: readonly CommandPaletteRow[], text: string): typeof paletteMatchScore {
  const [search] = useState(localizedStorySearch);
  return useMemo(() => {
    // Offer only stories that match the whole search text. Otherwise Enter on a mistyped action would open a story that contains one of its
    // words.
    const found = search(text).filter(({ isPartial }) => !isPartial);
    const scores = new Map<string, number>(found.map(({ id }, place) => [id, 1 / (place + 1)]));
    const stories = choices.filter(({ group }) => group === 'stories');
    const ofStory = new Map(
      stories.map((story) => [searchTextOfPaletteRow(story), scores.get(story.hint) ?? 0]),
    );
    return (value, sought) =>
      value === TYPED ? 1 : (ofStory.get(value) ?? paletteMatchScore(value, sought));
  }, [choices, search, text]);
}
