import { fail, ok } from '../../base/result.ts';
import { refTo } from '../base/refs.ts';
import { RECOVERY_DELAY_US } from '../narration/design-verbs/recovery.ts';
import { actionButtonLabel, actionTargetRegion, type ActionButtonVerb } from '../narration/verbs.ts';
import { applyClickedAction } from '../state/apply-click.ts';
import type { Controller } from '../state/controller.ts';
import type { RunStore } from '../state/run-store.ts';
import type { UiState } from '../state/store.ts';
import { isInDetailMode } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { isRegionChanging, storyNeedsTestWrite, verbKeepingTarget } from './action-button-verbs.ts';

const SEEK_STEP_US = 10_000;

/**
 * Carries out a click on the action button that the user has `seen`, or shows why it cannot act. If the action was only possible earlier,
 * the run is rewound first. If it is too early, the run goes on first.
 */
export async function clickActionButton(controller: Controller, seen: ActionButtonVerb): Promise<void> {
  const clickedIn = controller.store.getState();
  const carryOut = (turn: Controller) => new ButtonClick(turn, seen, clickedIn).carryOut();
  if (isInDetailMode(clickedIn)) await controller.intend(carryOut);
  else await controller.playAfter(async (turn) => ((await carryOut(turn)) ? ok(true) : fail('refused')));
}

class ButtonClick {
  private readonly store: RunStore;
  /** All of the click's edits are one step of Undo. */
  private readonly gesture = {};

  constructor(
    private readonly turn: Controller,
    private readonly seen: ActionButtonVerb,
    private readonly clickedIn: UiState,
  ) {
    this.store = turn.run.store;
  }

  /** Returns true if the action was applied. */
  async carryOut(): Promise<boolean> {
    const { turn, store, verb } = this;
    const wayBack = verb?.action === null ? verb.wayBack : undefined;
    if (wayBack === undefined && this.strideUs === undefined) return this.act();
    if (isInDetailMode(this.clickedIn)) turn.pause();
    if (wayBack !== undefined) await turn.seek(wayBack.to);
    // The run cannot reach its first recovery point while the disaster that came too early lies ahead.
    if (wayBack !== undefined && this.strideUs !== undefined)
      await turn.edit(({ document }) => {
        const commands = document.commands.filter(({ at }) => at <= wayBack.to);
        return ok({ document: { ...document, commands }, names: ['commands'], gesture: this.gesture });
      });
    const from = store.getState().cursor;
    for (let { strideUs } = this; strideUs !== undefined; { strideUs } = this) {
      const previousCursor = store.getState().cursor;
      await turn.seekBy(strideUs);
      if (turn.isInterrupted) return false;
      if (store.getState().cursor <= previousCursor) break;
    }
    const { cursor } = store.getState();
    const hasActed = await this.act();
    // A button that only goes forward has said so in its label.
    if (wayBack !== undefined && !store.signal.aborted)
      turn.toast('info', say.story.verbs.wentBack[cursor > from ? 'early' : wayBack.why](cursor));
    return hasActed;
  }

  /** True if the user has selected something else while the click was waiting. That must not change the click's target. */
  private get hasNewSelection(): boolean {
    return this.store.getState().selection !== this.clickedIn.selection;
  }

  /** The button as it is now, after the clicks before this one. */
  private get verb(): ActionButtonVerb | undefined {
    const { selection, lastRegion } = this.hasNewSelection ? this.clickedIn : this.store.getState();
    const state = { ...this.store.getState(), selection, lastRegion };
    return this.store.signal.aborted ? undefined : verbKeepingTarget(this.seen, state);
  }

  private get strideUs(): number | undefined {
    const { verb } = this;
    return verb?.action === null ? undefined : verb?.strideUs;
  }

  /** Acts at the time shown. A quick second click skips the slow motion of the first, and acts as soon as the first action is done. */
  private async act(): Promise<boolean> {
    const { turn, store, gesture, clickedIn } = this;
    const { frame, selection, lastRegion } = store.getState();
    if (frame === null) return false;
    // Remember the chosen Region: after a split or a merge another Region is in the middle, but the user still means this one.
    if (!this.hasNewSelection)
      store.setState({ lastRegion: actionTargetRegion(frame, selection, lastRegion) ?? null });
    for (
      let at = store.getState().cursor;
      this.verb?.action === null && isRegionChanging(store.getState().episode, at);
      at += SEEK_STEP_US
    )
      await turn.seek(at + SEEK_STEP_US);
    const { verb } = this;
    if (verb === undefined) return false;
    const { action } = verb;
    if (action === null) {
      turn.toast('info', say.story.verbs.cannot(actionButtonLabel(verb), verb.why));
      return false;
    }
    const { commands, cursor } = store.getState();
    const latestCommand = commands.findLast(({ at }) => at <= cursor + RECOVERY_DELAY_US);
    if (action.do === 'recover' && latestCommand?.do === 'disaster' && latestCommand.at === cursor)
      await turn.seekBy(RECOVERY_DELAY_US);
    if (store.signal.aborted) return false;
    // Record the click now, so that the story's sentence mentions it at once, however busy the worker is.
    store.setState({ clicked: action });
    if (verb.id === 'transfer' && action.do === 'txnBegin')
      turn.select(refTo.txn({ name: action.txn, startTs: 0 }));
    const sendsTestWrite = storyNeedsTestWrite(store.getState());
    const result = await applyClickedAction(turn, action, {
      also: verb.also,
      sendsTestWrite,
      gesture,
      clickedIn,
    });
    store.setState({ clicked: null });
    return result.ok;
  }
}
