import { Command } from 'cmdk';
import { useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Action } from '../../model/command.ts';
import { localizedStorySearch } from '../base/story-search.ts';
import type { Controller } from '../state/controller.ts';
import { usePage } from '../state/context.ts';
import { isRunReady } from '../state/store.ts';
import { useNames } from '../state/use-names.ts';
import { say, tell } from '../strings/index.ts';
import { type CommandPaletteRow, mergeRepeatedRows, searchTextOfPaletteRow } from './palette-rows.ts';
import { parseTypedAction } from './form/field-texts.ts';
import { fetchActionRefusals, useCheckedOfferedActions } from './check-offered-actions.ts';
import { actionTextOfPhrase } from './palette-phrase.ts';
import { isMeant, rankPaletteRows } from './palette-rank.ts';

/** The value of the palette row that runs the typed text. When shown it is the first row, so Enter runs what is highlighted. */
const TYPED = 'typed';

/** The value of a palette row that does nothing. It comes first while only stories match, so that Enter opens none by accident. */
const NO_COMMAND = 'no command';

const takeFocus = (input: HTMLInputElement | null) => input?.focus();

interface Props {
  readonly choices: readonly CommandPaletteRow[];
  readonly placeholder: string;
  /** Takes an action that was typed as text, and whether Shift was held with Enter; null where no action can be taken. */
  readonly onTyped: ((turn: Controller, action: Action, hasShift: boolean) => void) | null;
  readonly onClose: () => void;
}

/**
 * A dialog that filters its choices by search text, and also accepts any action typed as text. Malformed or refused text stays in the input, to
 * be corrected.
 */
export function PaletteSearchDialog({ choices, placeholder, onTyped, onClose }: Props) {
  const { store } = usePage();
  const [text, setText] = useState('');
  const hasShift = useRef(false);
  const takeTypedAhead = () => {
    const { typedAhead } = store.getState();
    store.setState({ typedAhead: '' });
    setText((typed) => typed + typedAhead);
  };
  // Freeze the choices at opening: a list that keeps changing cannot be read.
  const [entries] = useState(() => mergeRepeatedRows(choices));
  const actions = useVerdicts(entries);
  // A name alone, such as `scan`, searches the list. With a space behind it, it is that action with its defaults.
  const looksTyped =
    /^[a-zA-Z]+ +[a-zA-Z]+=/.test(text.trim()) || (text.endsWith(' ') && parseTypedAction(text).ok);
  const [search] = useState(localizedStorySearch);
  // Offer only stories that match the whole search text.
  const stories = useMemo(
    () => search(text).flatMap(({ id, isPartial }) => (isPartial ? [] : id)),
    [search, text],
  );
  const rows = rankPaletteRows(actions, text, stories);
  const hasMatch = rows[0] !== undefined && isMeant(rows[0], text);
  const phrased = looksTyped || hasMatch ? null : actionTextOfPhrase(text, store.getState().commands);
  const actionText = looksTyped ? text.trim() : phrased;
  const isSearch = text.trim() !== '';
  const groupOrder = isSearch
    ? rows.map(({ group }) => group)
    : (Object.keys(say.palette.groups) as CommandPaletteRow['group'][]);
  const groups = [...new Set(groupOrder)].sort((a, b) => Number(a === 'stories') - Number(b === 'stories'));
  const [opener] = useState(() => document.activeElement);
  // The dialog has no trigger of its own to which the focus could return. A row that opens something else moves the focus afterwards.
  const close = () => {
    flushSync(onClose);
    if (opener instanceof HTMLElement) opener.focus();
  };

  return (
    <Command.Dialog
      open
      onOpenChange={(open) => {
        if (!open) close();
      }}
      label={say.palette.title}
      shouldFilter={false}
      onKeyDown={({ key, shiftKey }) => {
        hasShift.current = key === 'Enter' && shiftKey;
      }}
      overlayClassName="fixed inset-0 z-40 bg-black/35"
      contentClassName="fixed top-[12vh] left-1/2 z-50 w-[calc(100vw-24px)] max-w-[620px] -translate-x-1/2 overflow-hidden rounded-2xl border border-line bg-panel shadow-float"
      loop
    >
      <Command.Input
        // The dialog would select the text when it gives the focus, and the next letter would replace what was typed ahead.
        ref={takeFocus}
        onFocus={takeTypedAhead}
        value={text}
        onValueChange={setText}
        placeholder={placeholder}
        className="h-[48px] w-full border-b border-line bg-transparent px-4 text-[15px] text-ellipsis outline-none placeholder:text-ink-3"
      />
      <Command.List className="max-h-[52vh] overflow-y-auto p-[6px]">
        {actionText !== null ? (
          <TypedRow
            text={actionText}
            checksAtOnce={phrased !== null}
            onTyped={onTyped && ((turn, action) => onTyped(turn, action, hasShift.current))}
          />
        ) : (
          <Command.Empty className="px-3 py-4 text-xs text-ink-3">{say.palette.none}</Command.Empty>
        )}
        {actionText === null && rows.length > 0 && !hasMatch && (
          <Command.Item value={NO_COMMAND} className="menu-item offer-item" data-impossible="">
            {say.palette.onlyStories}
          </Command.Item>
        )}
        {(looksTyped ? [] : groups).map((group) => {
          const groupRows = rows.filter((action) => action.group === group);
          if (groupRows.length === 0) return null;
          return (
            <Command.Group key={group} heading={say.palette.groups[group]} className="palette-group">
              {groupRows.map((action) => (
                <ChoiceRow
                  key={searchTextOfPaletteRow(action)}
                  action={action}
                  isBest={isSearch && action === rows[0]}
                />
              ))}
            </Command.Group>
          );
        })}
      </Command.List>
    </Command.Dialog>
  );
}

function ChoiceRow({ action, isBest }: { action: CommandPaletteRow; isBest: boolean }) {
  return (
    <Command.Item
      value={searchTextOfPaletteRow(action)}
      // The best match stays selected even if it is impossible, so that Enter does not take the next row in its place.
      disabled={action.impossible !== '' && !isBest}
      data-impossible={action.impossible !== '' || undefined}
      onSelect={() => action.impossible === '' && action.run()}
      className="menu-item offer-item"
      title={action.impossible}
    >
      <span className="flex items-baseline gap-3">
        <span className="min-w-0 flex-1 truncate">{action.words}</span>
        {/* The label matters more than the hint, so a narrow page hides the hint and gives the label the whole line. */}
        <span className="num max-w-[45%] shrink-0 truncate text-2xs text-ink-3 max-tablet-sm:hidden">
          {action.hint}
        </span>
      </span>
      <span className="truncate text-2xs leading-[14px]">{action.impossible}</span>
    </Command.Item>
  );
}

/** The row that runs a typed action, or says why it cannot be run. */
function TypedRow({
  text,
  checksAtOnce,
  onTyped,
}: {
  text: string;
  /** True to ask the engine before Enter is pressed, so that a search for something that does not exist says what does. */
  checksAtOnce: boolean;
  onTyped: ((turn: Controller, action: Action) => void) | null;
}) {
  const names = useNames();
  const page = usePage();
  const [refused, setRefused] = useState<{ text: string; why: string } | null>(null);
  const isAsking = useRef(false);
  const action = useMemo(() => parseTypedAction(text), [text]);
  const isChecked = checksAtOnce && onTyped !== null;
  useEffect(() => {
    if (!isChecked || !action.ok || !isRunReady(page.store.getState())) return;
    fetchActionRefusals(page, [action.value]).then(
      ([why]) => setRefused(why ? { text, why: tell(why, names) } : null),
      page.crashed,
    );
  }, [page, text, action, isChecked, names]);
  const run = async () => {
    if (!action.ok || onTyped === null || isAsking.current) return;
    isAsking.current = true;
    await page.controller.intend(async (turn) => {
      const [refusal] = await fetchActionRefusals(page, [action.value]);
      if (refusal) setRefused({ text, why: tell(refusal, names) });
      else onTyped(turn, action.value);
    });
    isAsking.current = false;
  };
  const refusal = refused?.text === text ? refused.why : null;
  const mistake = action.ok ? null : action.error;
  const problem = onTyped === null ? say.palette.noRun : (mistake ?? refusal);
  return (
    <Command.Item value={TYPED} className="menu-item" onSelect={() => void run()}>
      {problem === null ? (
        say.palette.run(text)
      ) : (
        <span className="py-1 whitespace-normal text-bad" role="alert" data-refusal={refusal ?? undefined}>
          {problem}
        </span>
      )}
    </Command.Item>
  );
}

/** Returns the command palette's rows, with the engine's reason filled in for each action that it would refuse. */
function useVerdicts(choices: readonly CommandPaletteRow[]): readonly CommandPaletteRow[] {
  const offers = useMemo(() => choices.flatMap(({ offer }) => offer ?? []), [choices]);
  const reasons = new Map(
    useCheckedOfferedActions(offers)?.map(({ impossible }, i) => [offers[i], impossible]),
  );
  return choices.map((choice) =>
    choice.isRedundant === true
      ? choice
      : { ...choice, impossible: reasons.get(choice.offer) ?? choice.impossible },
  );
}
