import { useState } from 'react';
import type { Action } from '../../model/command.ts';
import { type DraftAction, formatAction } from '../../scenario/actions/index.ts';
import { libraryList } from '../../scenario/library/index.ts';
import { TOOL_PANEL_IDS } from '../../scenario/link/viewpoint.ts';
import { refTo } from '../base/refs.ts';
import { isWhatIf, TOOL_SHORTCUT_KEYS } from '../base/tool-keys.ts';
import { isButtonDisabled, actionButtonLabel } from '../narration/verbs.ts';
import type { OfferedMenuAction } from '../offers/offer.ts';
import { allOfferedActions, offeredActionsFor } from '../offers/offers.ts';
import { isRedundantAction } from '../offers/redundant.ts';
import { applyActionKeepingScript } from '../state/apply-click.ts';
import { usePage, useUi } from '../state/context.ts';
import { resizeDock } from '../state/dock-height.ts';
import { selectMessage } from '../state/messages.ts';
import { huntFailuresInOpenScenario, openBuilder, openFailureHunt } from '../state/navigate.ts';
import { canOpenWaterfall, explainSlowestWrite, explainWorstLag } from '../state/open-waterfall.ts';
import type { Controller } from '../state/controller.ts';
import type { Page } from '../state/page.ts';
import { RANDOM_SCENARIO_HUNT } from '../state/screen.ts';
import { canActOnScreen, isDocumentShown } from '../state/shown.ts';
import { isInDetailMode, showTool, toggleDock } from '../state/tools.ts';
import { LANGUAGES, say, translateStory } from '../strings/index.ts';
import { THEME_CHOICES } from '../theme/theme.ts';
import { allActionButtonVerbs } from './action-button-verbs.ts';
import { clickActionButton } from './click-action-button.ts';
import { paletteRowForAction, paletteRowsForActionKinds } from './palette-rows.ts';
import type { CommandPaletteRow } from './palette-rows.ts';
import { PaletteSearchDialog } from './palette-search-dialog.tsx';
import { paletteRowsForSettings } from './palette-settings.ts';
import { runActionOrOpenForm } from './run-action-or-open-form.ts';

/** The command palette: a searchable list of the actions and page commands at the moment it opens. It also accepts any action typed as text. */
export function CommandPalette() {
  const page = usePage();
  const close = () => page.store.setState({ paletteOpen: false });
  const [choices] = useState(() => makeEntries(page, close));
  const hasRun = useUi(canActOnScreen);
  const run = (turn: Controller, action: Action, staysPaused: boolean) => {
    close();
    const apply = (target: Controller) => applyActionKeepingScript(target, action);
    // A typed action resumes playback unless the bottom panel is open. With Shift the run stays paused, so that several actions can have
    // the same time.
    void (staysPaused || isInDetailMode(page.store.getState()) ? apply(turn) : turn.playAfter(apply));
  };
  return (
    <PaletteSearchDialog
      choices={choices}
      placeholder={say.palette.placeholder}
      onTyped={hasRun ? run : null}
      onClose={close}
    />
  );
}

/**
 * Returns the palette rows that open a latency waterfall for the run so far: the slowest write and, if the run has a delivery lag, the
 * worst lag.
 */
function questionsOf({ store, controller }: Page): (readonly [words: string, run: () => void])[] {
  const { frame, cursor } = store.getState();
  const { explainSlowest, explainLag } = say.story.chart;
  if (!canOpenWaterfall(store.getState())) return [];
  const write = [explainSlowest, () => void explainSlowestWrite(controller, 0, cursor)] as const;
  const lag = [explainLag, () => void explainWorstLag(controller, 0, cursor, null)] as const;
  return frame?.outcome.delivery.length === 0 ? [write] : [write, lag];
}

type MakeRow = (
  group: CommandPaletteRow['group'],
  words: string,
  hint: string,
  run: () => void,
) => CommandPaletteRow;

/** Returns all rows of the palette. A screen that does not show the open run has none that act on it. */
function makeEntries(page: Page, close: () => void): readonly CommandPaletteRow[] {
  const makePlainRow: MakeRow = (group, words, hint, run) => ({
    words,
    hint,
    impossible: '',
    group,
    run: () => {
      close();
      run();
    },
  });
  return [
    ...(canActOnScreen(page.store.getState()) ? runRows(page, makePlainRow, close) : []),
    ...historyRows(page, makePlainRow),
    ...libraryList().map((story) =>
      makePlainRow('stories', translateStory(story.id, story.title), story.id, () =>
        page.openStory(story.id),
      ),
    ),
    ...pageRows(page, makePlainRow),
  ];
}

function historyRows({ store, controller }: Page, plain: MakeRow): CommandPaletteRow[] {
  const state = store.getState();
  const { past = [], future = [] } = (isDocumentShown(state) ? state.history : null) ?? {};
  const strings = say.timeline;
  return [
    {
      ...plain('time', strings.undo, 'Ctrl Z', () => void controller.undo()),
      searchWords: 'undo',
      impossible: past.length === 0 ? strings.nothingToUndo : '',
    },
    {
      ...plain('time', strings.redo, 'Ctrl Shift Z', () => void controller.redo()),
      searchWords: 'redo',
      impossible: future.length === 0 ? strings.nothingToRedo : '',
    },
  ];
}

/** Returns the rows that act on the open run or move through it, with the actions on the selected entity first. */
function runRows(page: Page, plain: MakeRow, close: () => void): CommandPaletteRow[] {
  const { store, controller } = page;
  const { frame, selection } = store.getState();
  const applyOffer = (offer: OfferedMenuAction) => {
    close();
    runActionOrOpenForm(page, offer);
  };
  const openActionForm = (action: DraftAction) => store.setState({ paletteOpen: false, asking: { action } });
  const rowOf = (offer: OfferedMenuAction): CommandPaletteRow => ({
    ...paletteRowForAction(offer, applyOffer),
    ...(frame !== null &&
      isRedundantAction(offer, frame) && { isRedundant: true, impossible: say.palette.redundant }),
  });
  const allOffers = frame === null ? [] : allOfferedActions(frame);
  const selectionOffers =
    frame === null || selection === null ? [] : offeredActionsFor(frame, selection, allOffers);
  const otherOffers = allOffers.filter((offer) => !selectionOffers.includes(offer));
  return [
    ...selectionOffers.map((offer): CommandPaletteRow => ({ ...rowOf(offer), group: 'selection' })),
    ...allActionButtonVerbs(store.getState()).map((verb) => ({
      ...plain(
        'verbs',
        actionButtonLabel(verb),
        verb.action === null ? '' : formatAction(verb.action),
        () => void clickActionButton(controller, verb),
      ),
      impossible: verb.action === null && isButtonDisabled(verb) ? verb.why : '',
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
    ...questionsOf(page).map(([words, run]) => plain('go', words, '', run)),
    ...otherOffers.map(rowOf),
    ...(frame === null ? [] : paletteRowsForActionKinds(applyOffer, openActionForm)),
    ...paletteRowsForSettings(page),
    plain('page', store.getState().tool === null ? say.dock.open : say.dock.close, 'P', () =>
      toggleDock(controller),
    ),
    plain('page', say.author.title, 'E', () => showTool(controller, 'script')),
    plain('page', say.dock.resetHeight, '', () => resizeDock(store, null)),
    ...TOOL_PANEL_IDS.map((id) =>
      plain(
        'go',
        say.palette.show(isWhatIf(id) ? `${say.dock.whatIf} ${say.dock.tools[id]}` : say.dock.tools[id]),
        TOOL_SHORTCUT_KEYS[id] ?? '',
        () => showTool(controller, id),
      ),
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
  ];
}

/** Returns the palette's rows that open a dialog or change the page's settings. */
function pageRows(page: Page, plain: MakeRow): CommandPaletteRow[] {
  const { store } = page;
  return [
    plain('page', say.header.copyLink, 'Y', () => void page.copyLink()),
    plain('page', say.share.open, '', () => store.setState({ dialog: 'share' })),
    {
      ...plain('page', say.sharing.demo, say.share.open, () => store.setState({ dialog: 'demo' })),
      searchWords: say.sharing.demoSearchWords,
    },
    {
      ...plain('page', say.sharing.report, say.share.open, () => store.setState({ dialog: 'share' })),
      searchWords: say.sharing.reportSearchWords,
    },
    plain('page', say.stories.title, 'G', () => store.setState({ dialog: 'stories' })),
    plain('page', say.header.builder, say.builder.makeYourOwn, () => openBuilder(store, 'new')),
    plain('page', say.header.editScenario, say.builder.makeYourOwn, () => openBuilder(store, 'open-run')),
    plain('page', say.header.inspect, 'pd-ctl', () => store.setState({ dialog: 'inspect' })),
    plain('page', say.header.huntHere, say.header.hunt, () => huntFailuresInOpenScenario(store)),
    plain('page', say.hunt.huntDrawn, say.header.hunt, () => openFailureHunt(store, RANDOM_SCENARIO_HUNT)),
    plain('page', say.fidelity.open, '', () => store.setState({ dialog: 'fidelity' })),
    plain('page', say.glossary.title, 'H', () => store.setState({ dialog: 'glossary' })),
    plain('page', say.help.title, '?', () => store.setState({ dialog: 'help' })),
    ...THEME_CHOICES.map((theme) => plain('page', say.header.theme[theme], '', () => page.setTheme(theme))),
    ...LANGUAGES.map(({ id, name }) =>
      plain('page', `${say.header.language}: ${name}`, '', () => void page.setLanguage(id)),
    ),
  ];
}
