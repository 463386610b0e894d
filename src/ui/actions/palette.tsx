import { Command } from 'cmdk';
import { useMemo, useState } from 'react';
import { ACTIONS, formatAction } from '../../scenario/actions/index.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import { TOOLS } from '../../scenario/link/viewpoint.ts';
import { libraryList } from '../../scenario/library/index.ts';
import { isDisabled, nameOfVerb } from '../narration/verbs.ts';
import { allOffers, offersFor } from '../offers/offers.ts';
import type { Offer } from '../offers/offer.ts';
import { isReady, offer as readyOffer, textToFinish } from '../offers/offer.ts';
import { refTo } from '../base/refs.ts';
import { searchInPage } from '../base/story-search.ts';
import { TOOL_KEYS } from '../base/tool-keys.ts';
import { resizeDock } from '../state/dock-height.ts';
import { huntHere, openBuilder, openHunt } from '../state/navigate.ts';
import { DRAWN_HUNT } from '../state/screen.ts';
import { usePage } from '../state/context.ts';
import { selectMessage } from '../state/messages.ts';
import type { Page } from '../state/page.ts';
import { showTool, toggleDock } from '../state/tools.ts';
import { THEME_CHOICES } from '../theme/theme.ts';
import { LANGUAGES, say, tellStory } from '../strings/index.ts';
import { useJudged } from './judge.ts';
import { rank } from './palette-rank.ts';
import { takeOffer } from './take-offer.ts';
import { clientVerbsIn, takeVerb } from './take-verb.ts';

interface Choice {
  readonly words: string;
  readonly hint: string;
  readonly impossible: string;
  readonly group: keyof typeof say.palette.groups;
  readonly offer?: Offer;
  readonly run: () => void;
}

/** The value of the row that runs the typed text. It is then the only row, so Enter runs what is highlighted. */
const TYPED = 'typed';

/** What is searched ({@link rank}); no two actions have the same. */
function valueOf({ group, words, hint }: Choice): string {
  return `${words}\t${hint}\t${group}`;
}

/** Everything that can be done now, by words; and any action as text. */
export function Palette() {
  const page = usePage();
  const { store, controller } = page;
  const [text, setText] = useState(store.getState().paletteText);
  const close = () => store.setState({ paletteOpen: false, paletteText: '' });
  // What is offered is the moment at which the palette was opened: a list that changes under the eyes cannot be read.
  const [entries] = useState(() => makeEntries(page, close, setText));
  const actions = useVerdicts(entries);
  const typed = parseAction(text.trim());
  // A name alone, such as `scan`, searches the list. With a space behind it, it is that action with its defaults.
  const looksTyped = /^[a-zA-Z]+ +[a-zA-Z]+=/.test(text.trim()) || (typed.ok && text.endsWith(' '));
  const filter = useFilter(entries, text);
  // Stories come last: a word in some description must not take Enter away from a command of that name.
  const groups = (Object.keys(say.palette.groups) as Choice['group'][]).toSorted(
    (a, b) => Number(a === 'stories') - Number(b === 'stories'),
  );

  return (
    <Command.Dialog
      open
      onOpenChange={(open) => {
        if (!open) close();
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
        placeholder={say.palette.placeholder}
        className="h-[48px] w-full border-b border-line bg-transparent px-4 text-[15px] text-ellipsis outline-none placeholder:text-ink-3"
      />
      <Command.List className="max-h-[52vh] overflow-y-auto p-[6px]">
        {looksTyped ? (
          <Command.Item
            value={TYPED}
            className="menu-item"
            onSelect={() => {
              close();
              void controller.actText(text.trim());
            }}
          >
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
                  key={valueOf(action)}
                  value={valueOf(action)}
                  disabled={action.impossible !== ''}
                  onSelect={action.run}
                  className="menu-item offer-item"
                  title={action.impossible}
                >
                  <span className="flex items-baseline gap-3">
                    <span className="min-w-0 flex-1 truncate">{action.words}</span>
                    {/* The words say the same: on a narrow page they have the whole line. */}
                    <span className="num shrink-0 truncate text-2xs text-ink-3 max-sm:hidden">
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

/** The choices, with the engine's verdict on those that are offers. */
function useVerdicts(choices: readonly Choice[]): readonly Choice[] {
  const offers = useMemo(() => choices.flatMap(({ offer }) => offer ?? []), [choices]);
  const reasons = new Map(useJudged(offers)?.map(({ impossible }, i) => [offers[i], impossible]));
  return choices.map((choice) => ({ ...choice, impossible: reasons.get(choice.offer) ?? choice.impossible }));
}

/** Stories are ranked by the library's search, and everything else by its words. */
function useFilter(choices: readonly Choice[], text: string): typeof rank {
  const [search] = useState(searchInPage);
  return useMemo(() => {
    // Enter on a mistyped action must not open a story that has one of its words.
    const found = search(text).filter(({ isPartial }) => !isPartial);
    const scores = new Map<string, number>(found.map(({ id }, place) => [id, 1 / (place + 1)]));
    const stories = choices.filter(({ group }) => group === 'stories');
    const ofStory = new Map(stories.map((story) => [valueOf(story), scores.get(story.hint) ?? 0]));
    return (value, sought) => (value === TYPED ? 1 : (ofStory.get(value) ?? rank(value, sought)));
  }, [choices, search, text]);
}

/** Lets the engine judge a choice whose hint is the text of an action. */
function withOffer(choice: Choice): Choice {
  const action = parseAction(choice.hint);
  return action.ok ? { ...choice, offer: readyOffer('processes', action.value, choice.words, []) } : choice;
}

/** Everything that can be done at this moment, the selection's own actions first. */
function makeEntries(page: Page, close: () => void, setText: (text: string) => void): readonly Choice[] {
  const { store, controller } = page;
  const { frame, selection } = store.getState();
  const fromOffer =
    (group: Choice['group']) =>
    (offer: Offer): Choice => ({
      words: offer.words,
      hint: formatAction(offer.action),
      impossible: offer.impossible,
      offer,
      group,
      run: () => {
        if (isReady(offer)) {
          close();
          takeOffer(page, offer);
        } else setText(textToFinish(offer));
      },
    });
  const plain = (group: Choice['group'], words: string, hint: string, run: () => void): Choice => ({
    words,
    hint,
    impossible: '',
    group,
    run: () => {
      close();
      run();
    },
  });
  const own = frame === null || selection === null ? [] : offersFor(frame, selection);
  const others = frame === null ? [] : allOffers(frame).filter((offer) => !own.includes(offer));
  return [
    ...own.map(fromOffer('selection')),
    ...clientVerbsIn(store.getState()).map((verb) => ({
      ...plain(
        'data',
        nameOfVerb(verb),
        verb.action === null ? '' : formatAction(verb.action),
        () => void takeVerb(controller, verb.id),
      ),
      impossible: verb.action === null && isDisabled(verb) ? verb.why : '',
    })),
    plain('time', say.timeline.play, 'Space', () => controller.play()),
    plain('time', say.timeline.pause, 'Space', () => controller.pause()),
    plain('time', say.timeline.stepEvent, '.', () => void controller.step('event')),
    plain('time', say.timeline.stepMessage, 'M', () => void controller.step('message')),
    plain('time', say.timeline.stepTick, 'T', () => void controller.step('tick')),
    plain('messages', say.palette.nextMessage, ']', () => void selectMessage(controller, 1)),
    plain('messages', say.palette.previousMessage, '[', () => void selectMessage(controller, -1)),
    plain('time', say.timeline.stepBack, ',', () => void controller.stepBack()),
    plain('time', say.timeline.toNewest, 'End', () => void controller.seek(store.getState().newest)),
    ...others.map((offer) => fromOffer(offer.group)(offer)),
    // No menu has these, and nothing need be typed after their names.
    ...ACTIONS.filter(
      ({ id, params }) => params.length === 0 && others.every(({ action }) => action.do !== id),
    ).map(({ id }) =>
      withOffer(plain('processes', say.palette.run(id), id, () => void controller.actText(id))),
    ),
    ...TOOLS.map((id) =>
      plain('go', say.palette.show(say.dock.tools[id]), TOOL_KEYS[id] ?? '', () => showTool(controller, id)),
    ),
    ...(frame === null
      ? []
      : frame.regions.map((row) =>
          plain('go', say.palette.select(`Region ${row.id}`), '', () =>
            controller.select(refTo.region(row.id)),
          ),
        )),
    ...(frame === null
      ? []
      : frame.stores.map((row) =>
          plain('go', say.palette.select(say.map.storeName(row.id)), '', () =>
            controller.select(refTo.store(row.id)),
          ),
        )),
    ...libraryList().map((story) =>
      plain('stories', tellStory(story.id, story.title), story.id, () => page.openStory(story.id)),
    ),
    plain('page', store.getState().tool === null ? say.dock.open : say.dock.close, 'P', () =>
      toggleDock(controller),
    ),
    plain('page', say.header.copyLink, 'Y', () => void page.copyLink()),
    plain('page', say.share.open, '', () => store.setState({ dialog: 'share' })),
    plain('page', say.stories.title, 'G', () => store.setState({ dialog: 'stories' })),
    plain('page', say.header.newScenario, say.builder.makeYourOwn, () => openBuilder(store, 'new')),
    plain('page', say.header.editScenario, say.builder.makeYourOwn, () => openBuilder(store, 'open-run')),
    plain('page', say.author.title, 'E', () => showTool(controller, 'script')),
    plain('page', say.compare.open, 'V', () => showTool(controller, 'variant')),
    plain('page', say.header.inspect, 'pd-ctl', () => store.setState({ dialog: 'inspect' })),
    plain('page', say.header.huntHere, say.header.hunt, () => void huntHere(page)),
    plain('page', say.hunt.huntDrawn, say.header.hunt, () => openHunt(store, DRAWN_HUNT)),
    plain('page', say.fidelity.open, '', () => store.setState({ dialog: 'fidelity' })),
    plain('page', say.glossary.title, 'H', () => store.setState({ dialog: 'glossary' })),
    plain('page', say.help.title, '?', () => store.setState({ dialog: 'help' })),
    ...THEME_CHOICES.map((theme) => plain('page', say.header.theme[theme], '', () => page.setTheme(theme))),
    plain('page', say.dock.resetHeight, '', () => resizeDock(store, null)),
    ...LANGUAGES.map(({ id, name }) =>
      plain('page', `${say.header.language}: ${name}`, '', () => void page.setLanguage(id)),
    ),
  ];
}
