import type { Locator, Page } from 'playwright-core';
import type { Action } from '../model/command.ts';
import type { EntityRef } from '../model/inspection.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';
import { DemoError, firstLineOfError } from './errors.ts';
import type { Pointer } from './pointer.ts';
import type { RemoteApi } from './remote.ts';

/** A button or menu item that carries out an action when it is clicked. */
export interface ActionControl {
  readonly element: Locator;
  readonly words: string;
  /** The action of this button or menu item; null if something has to be typed first, or nothing can be done. */
  readonly action: Action | null;
  /** Why the control is disabled; '' if it can be clicked. */
  readonly disabledReason: string;
}

/** Finds and operates the page's controls by their `data-` attributes, which are the same in every language. */
export class Controls {
  constructor(
    private readonly page: Page,
    private readonly raftide: RemoteApi,
    private readonly pointer: Pointer,
    private readonly timeoutMs: number,
  ) {}

  /** Resolves when the engine has answered, the screen's code has loaded, and the page has painted both. */
  async settle(): Promise<void> {
    await this.raftide.idle();
    await this.page.evaluate(async () => {
      await document.fonts.ready;
      do await new Promise(requestAnimationFrame);
      while (document.querySelector('[data-screen-loading]') !== null);
      await new Promise(requestAnimationFrame);
    });
  }

  /**
   * Makes the action buttons and the cluster drawing usable. A lesson has no action buttons and its drawing ignores clicks, and in a low
   * window the Timeline covers both.
   */
  async showEverything(): Promise<void> {
    const shrink = this.page.locator('.dock[data-tall]:has(.tracks-tool) .dock-tabs > [aria-pressed]');
    if (await shrink.isVisible()) await shrink.click();
    if ((await this.page.locator('[data-lesson]').count()) === 0) return;
    await this.raftide.show({ look: 'story' });
    await this.settle();
  }

  /** Presses a lesson's Next or Back button, and waits until the lesson has paused at its next or previous caption and drawn it. */
  async pressLessonButton(step: 'next' | 'back'): Promise<void> {
    const button = this.page.locator(step === 'next' ? '[data-lesson-go]' : '[data-lesson-back]');
    if ((await button.count()) === 0)
      throw new DemoError(
        `${step}: no lesson is shown; open a design's step, or call show({ look: 'lesson' })`,
      );
    if (await button.isDisabled()) throw new DemoError(`${step}: this is the first stop`);
    await this.click(step, button);
    await this.waitUntilIdle();
    // Skip a lesson's quiz question, so that a demo script that counts its calls of `next` need not account for it.
    if ((await this.page.locator('[data-lesson][data-question]').count()) > 0)
      await this.pressLessonButton(step);
  }

  /** Returns the buttons of a lesson's interactive exercise ("Your turn"), once the engine has determined which are enabled. */
  async exerciseButtons(step: string): Promise<Pick<ActionControl, 'element' | 'words'>[]> {
    await this.raftide.sentence();
    await this.waitUntilIdle();
    await this.settle();
    const buttons = this.page.locator('[data-lesson-try], [data-lesson-again]');
    if ((await buttons.count()) === 0)
      throw new DemoError(`${step}: no Your turn is shown; call next until one is`);
    await this.page.locator('[aria-busy=false] > [data-lesson-again]').waitFor({ timeout: this.timeoutMs });
    return (await buttons.allTextContents()).map((words, i) => ({ words, element: buttons.nth(i) }));
  }

  /**
   * Opens the Messages tool, by the button beside the narration if there is one. Returns the labels of the arrows in its message flow
   * diagram, or null if it shows the space-time diagram instead.
   */
  async openFlow(): Promise<string[] | null> {
    const offer = this.page.locator('[data-flow-offer]');
    if (await offer.isVisible()) await this.click('flow', offer);
    else await this.raftide.show({ view: 'messages' });
    await this.settle();
    const readyDiagram = this.page.locator(':is([data-view=flow], [data-view=spacetime])[aria-busy=false]');
    await readyDiagram.waitFor({ timeout: this.timeoutMs });
    if ((await readyDiagram.getAttribute('data-view')) !== 'flow') return null;
    return readyDiagram
      .locator('.flow-arrow')
      .evaluateAll((arrows) => arrows.map(({ ariaLabel }) => ariaLabel ?? ''));
  }

  /** Waits until the page has settled and, if the Timeline is open, until that is drawn. It loads on first use, and fetches its own data. */
  async timelineDrawn(): Promise<void> {
    await this.settle();
    if (await this.page.locator('#tab-tracks[aria-selected=true]').isVisible())
      await this.page.locator('.tracks-tool[aria-busy=false]').waitFor({ timeout: this.timeoutMs });
  }

  /** Waits until a chart on the page shows the selected range, whose controls and table load on first use. */
  async rangeDrawn(): Promise<void> {
    await this.timelineDrawn();
    if (await this.page.locator('[data-seeker] ~ .chart-title').isVisible())
      await this.page.locator('.range-buttons').first().waitFor({ timeout: this.timeoutMs });
  }

  async askWhy(): Promise<void> {
    const button = this.page.locator('[data-break-offer]:not([data-secondary])');
    await this.raftide.sentence();
    await this.settle();
    await button.waitFor({ timeout: this.timeoutMs }).catch(() => {
      throw new DemoError(
        'why: the run has not violated an invariant, and its scenario does not demonstrate a safety rule',
      );
    });
    await this.click('why', button);
  }

  /**
   * Presses a button of a lesson's interactive exercise. Waits until the run plays, which shows that the page has handled the press, and
   * then pauses it. After "Start again", it only waits until the lesson has paused.
   */
  async pressSwitch(step: string, button: Locator): Promise<void> {
    const startsAgain = (await button.getAttribute('data-lesson-again')) !== null;
    await this.click(step, button);
    if (startsAgain) return this.waitUntilIdle();
    const end = performance.now() + this.timeoutMs;
    while (!(await this.raftide.moment()).playing)
      if (performance.now() > end)
        throw new DemoError(`${step}: the page did not respond within ${this.timeoutMs / 1_000} s`);
    await this.raftide.pause();
  }

  private async waitUntilIdle(): Promise<void> {
    const unfinishedStep = this.page.locator('[data-lesson]:not([data-stop]), [data-lesson] progress');
    await unfinishedStep.first().waitFor({ state: 'detached', timeout: this.timeoutMs });
  }

  async click(step: string, target: Locator, button: 'left' | 'right' = 'left'): Promise<void> {
    try {
      await this.pointer.click(target, button);
    } catch (error) {
      throw new DemoError(
        `${step}: it is hidden or covered, so it cannot be clicked (${firstLineOfError(error)})`,
      );
    }
  }

  async select(step: string, ref: EntityRef): Promise<void> {
    const element = await this.thing(step, ref);
    // Do not click an item that is already selected: that would open its menu.
    if ((await element.getAttribute('aria-pressed')) !== 'true') await this.click(step, element);
    await this.settle();
  }

  /**
   * Selects the entity that an action button will act on. An entity that the current view does not draw is selected through the API instead
   * of by a click.
   */
  async selectTarget(step: string, ref: EntityRef): Promise<void> {
    const isHidden = (await this.drawnAs(ref)) === undefined && (await this.raftide.inspect(ref)) !== null;
    await (isHidden ? this.raftide.select(ref) : this.select(step, ref));
  }

  messages(): Promise<{ readonly ref: EntityRef; readonly name: string }[]> {
    return this.page
      .locator('[data-spot][data-ref^="message:"]')
      .evaluateAll((all: HTMLElement[]) =>
        all.map(({ dataset, ariaLabel }) => ({ ref: dataset['ref'] ?? '', name: ariaLabel ?? '' })),
      );
  }

  /** Returns the names of a trade-off's points. Waits for the chart, which is loaded when it is first shown. */
  async points(step: string): Promise<string[]> {
    await this.settle();
    if ((await this.page.locator('[data-trade-off]').count()) > 0)
      await this.page.locator('[data-view=trade-off]').waitFor({ timeout: this.timeoutMs });
    const names = await this.page
      .locator('[data-point]')
      .evaluateAll((all: HTMLElement[]) => all.map(({ dataset }) => dataset['point'] ?? ''));
    if (names.length === 0)
      throw new DemoError(
        `${step}: no trade-off is shown; call vary, and after a click name a setting with --over`,
      );
    return [...new Set(names)].reverse();
  }

  async clickPoint(name: string): Promise<void> {
    const names = await this.points('point');
    if (!names.includes(name))
      throw new DemoError(`point: there is no ${name}; there are ${names.join(', ')}`);
    const mark = this.page.locator(`[data-point=${JSON.stringify(name)}]`).first();
    // Focus the chart's point before clicking it: where lines cross, the focused dot is drawn on top.
    await mark.focus();
    await this.click('point', mark);
  }

  verbIds(): Promise<string[]> {
    return this.page
      .locator('[data-verb]')
      .evaluateAll((all: HTMLElement[]) => all.map(({ dataset }) => dataset['verb'] ?? ''));
  }

  /** Finds an action's button, or else its item in the More menu, which then stays open. Null if there is neither. */
  async verb(step: string, id: string): Promise<ActionControl | null> {
    const element = this.page.locator(
      `[data-verb=${JSON.stringify(id)}], [data-more-verb=${JSON.stringify(id)}]`,
    );
    const moreButton = this.page.locator('[data-more]:enabled');
    if ((await element.count()) === 0 && (await moreButton.count()) > 0) {
      await this.click(step, moreButton);
      await this.page.getByRole('menuitem').first().waitFor({ timeout: this.timeoutMs });
    }
    if ((await element.count()) === 0) return null;
    const { why, action } = await element.evaluate((button: HTMLElement) => ({
      // A button that first rewinds the run has no `data-action` yet, but can still be clicked.
      why: button.ariaDisabled === 'true' ? button.title : '',
      action: button.dataset['action'] ?? 'null',
    }));
    return { element, words: id, action: JSON.parse(action) as Action | null, disabledReason: why };
  }

  /** Opens an entity's context menu with a right click, and returns its items. */
  async menu(step: string, ref: EntityRef): Promise<readonly ActionControl[]> {
    await this.click(step, await this.thing(step, ref), 'right');
    const items = this.page.getByRole('menuitem').or(this.page.locator('[data-omitted]'));
    await this.page
      .getByRole('menuitem')
      .first()
      .waitFor({ timeout: this.timeoutMs })
      .catch(() => Promise.reject(new DemoError(`${step}: ${ref} has no menu in this view`)));
    // A menu item is busy until the engine has said whether its action is possible.
    await this.page
      .locator('[role=menuitem][aria-busy=true]')
      .first()
      .waitFor({ state: 'detached', timeout: this.timeoutMs });
    const itemDetails = await items.evaluateAll((all: HTMLElement[]) =>
      all.map((item) => ({
        words: item.firstChild?.textContent ?? '',
        action: item.dataset['action'] ?? 'null',
        disabledReason: item.querySelector('span')?.textContent ?? '',
      })),
    );
    return itemDetails.map((item, i) => ({
      ...item,
      element: items.nth(i),
      action: JSON.parse(item.action) as Action | null,
    }));
  }

  async closeMenu(): Promise<void> {
    const menu = this.page.getByRole('menu');
    if ((await menu.count()) === 0) return;
    await menu.press('Escape');
    await menu.waitFor({ state: 'detached', timeout: this.timeoutMs });
  }

  async typeIntoPalette(text: string): Promise<void> {
    await this.closeMenu();
    await this.page.keyboard.press('ControlOrMeta+k');
    await this.page.locator('[cmdk-input]:focus').waitFor({ timeout: this.timeoutMs });
    // Without the trailing space, the command palette would treat a bare action name as a search of its list.
    await this.pointer.type(`${text} `);
    // Shift+Enter keeps the run paused. If it played on, the demo's next action could lie in the past, and discard scripted commands.
    await this.page.keyboard.press('Shift+Enter');
  }

  /**
   * Performs `gesture`, and returns the time in seconds of the command that it adds to the run. Throws if the page refuses it,
   * or does not answer in time.
   */
  async command(step: string, gesture: () => Promise<void>): Promise<number> {
    const commandsBefore = (await this.raftide.commands()).map((command) => JSON.stringify(command));
    const oldToasts = await this.page
      .locator('[data-toast]')
      .evaluateAll((all: HTMLElement[]) => all.map(({ dataset }) => dataset['toast']));
    await gesture();
    const clickOutcome = await this.page.evaluate(
      async ({ known, toasts, timeoutMs }) => {
        for (const end = performance.now() + timeoutMs; performance.now() < end;) {
          // Read the toast before the run's commands: an accepted click may show a toast too, and finding its command afterwards shows that
          // it was no refusal.
          const toast = [...document.querySelectorAll<HTMLElement>('[data-toast]')].find(
            ({ dataset }) => !toasts.includes(dataset['toast']),
          );
          const unmatchedCommands = [...known];
          for (const command of await window.raftide.commands()) {
            const i = unmatchedCommands.indexOf(JSON.stringify(command));
            if (i < 0) return command.at;
            unmatchedCommands.splice(i, 1);
          }
          const refusal = toast ?? document.querySelector('[data-refusal]');
          if (refusal !== null) return refusal.textContent;
          await new Promise(requestAnimationFrame);
        }
        return `the page did not respond within ${timeoutMs / 1_000} s`;
      },
      { known: commandsBefore, toasts: oldToasts, timeoutMs: this.timeoutMs },
    );
    if (typeof clickOutcome !== 'string') return clickOutcome;
    // Close the command palette, which stays open after a refused action.
    if ((await this.page.locator('[data-refusal]').count()) > 0) await this.page.keyboard.press('Escape');
    throw new DemoError(`${step}: ${clickOutcome}`);
  }

  private drawnRefs(): Promise<string[]> {
    const elements = this.page.locator('[data-ref]:visible');
    return elements.evaluateAll((all) => all.map((each) => each.getAttribute('data-ref') ?? ''));
  }

  /**
   * Returns the reference of the element that represents an entity in the cluster drawing, which may be a stand-in for it; undefined if it
   * is not drawn.
   */
  private async drawnAs(ref: EntityRef): Promise<EntityRef | undefined> {
    await this.closeMenu();
    await this.settle();
    const visibleRefs = await this.drawnRefs();
    return [ref, ...(await this.standIns(ref))].find((each) => visibleRefs.includes(each));
  }

  private async thing(step: string, ref: EntityRef): Promise<Locator> {
    let name = await this.drawnAs(ref);
    // A picture that the script has chosen gives way to the cluster diagram, which has something to click.
    if (name === undefined && (await this.page.locator('[data-picture-leave]').count()) > 0) {
      await this.raftide.show({ picture: null });
      name = await this.drawnAs(ref);
    }
    if (name !== undefined) return this.page.locator(`[data-ref=${JSON.stringify(name)}]:visible`).first();
    if ((await this.raftide.inspect(ref)) !== null)
      throw new DemoError(`${step}: ${ref} is not drawn in this view, so it cannot be clicked`);
    const visibleRefs = await this.drawnRefs();
    const hint =
      didYouMean(ref, [...new Set(visibleRefs)]) ||
      ` (a reference looks like ${visibleRefs[0] ?? 'region:3'})`;
    throw new DemoError(`${step}: ${JSON.stringify(ref)} does not match anything${hint}`);
  }

  /**
   * Returns the references of the elements that may represent an entity in the cluster drawing: a capture's process, a store's id, or the
   * replicas of a Region that is too narrow to be drawn itself.
   */
  private async standIns(ref: EntityRef): Promise<readonly EntityRef[]> {
    const [kind, id = ''] = ref.split(':');
    const frame = await this.raftide.frame();
    if (kind === 'region') {
      const region = frame?.regions.find((row) => String(row.id) === id);
      return region === undefined
        ? []
        : [region.leader, ...region.stores].map((storeId) => `peer:${id}@${storeId}`);
    }
    if (kind !== 'process' && kind !== 'capture') return [];
    const store = frame?.stores.find(({ process }) => process === id);
    return [`process:${id}`, `capture:${id}`, ...(store === undefined ? [] : [`store:${store.id}`])];
  }
}
