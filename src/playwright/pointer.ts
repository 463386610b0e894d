import type { Locator, Page } from 'playwright-core';
import type { Clock } from './clock.ts';

const GLIDE_MS = 550;
/** How long the pointer hovers before a click: long enough to see the page's preview. */
const HOVER_MS = 250;
const KEYSTROKE_MS = 35;

/** A mouse and a keyboard that an audience can follow. Pictures and videos do not show the real pointer, so the page draws one. */
export class Pointer {
  private point: { x: number; y: number } | null = null;

  constructor(
    private readonly page: Page,
    private readonly clock: () => Clock,
    private readonly pace: number,
    private readonly timeoutMs: number,
  ) {}

  async click(target: Locator, button: 'left' | 'right' = 'left'): Promise<void> {
    const timeout = this.timeoutMs;
    await target.scrollIntoViewIfNeeded({ timeout });
    const box = await target.boundingBox({ timeout });
    // Click right of the middle, where the pointer hides less of a label.
    const position = { x: (box?.width ?? 0) * 0.75, y: (box?.height ?? 0) * 0.5 };
    if (box !== null) await this.glideTo(box.x + position.x, box.y + position.y);
    await target.click({ button, position, timeout });
  }

  async type(text: string): Promise<void> {
    const start = this.clock().now();
    for (const [i, letter] of Array.from(text).entries()) {
      await this.page.keyboard.type(letter);
      // Schedule each keystroke from the start of typing, not from the previous one, since a video frame may last longer than the time
      // between two keystrokes.
      const msUntilNextKey = start + (i + 1) * KEYSTROKE_MS * this.pace - this.clock().now();
      if (msUntilNextKey > 0) await this.clock().wait(msUntilNextKey);
    }
    await this.clock().wait(HOVER_MS * this.pace);
  }

  private async glideTo(x: number, y: number): Promise<void> {
    await this.page.evaluate(drawPointer);
    const from = this.point ?? { x: x + 160, y: y - 120 };
    const start = this.clock().now();
    // Move by elapsed time and not by a fixed number of steps, so that a slow machine only makes fewer steps.
    for (let part = 0; part < 1;) {
      part = this.pace === 0 ? 1 : Math.min(1, (this.clock().now() - start) / (GLIDE_MS * this.pace));
      const easedProgress = part * part * (3 - 2 * part);
      await this.page.mouse.move(
        from.x + (x - from.x) * easedProgress,
        from.y + (y - from.y) * easedProgress,
      );
      if (part < 1) await this.clock().nextFrame();
    }
    this.point = { x, y };
    await this.clock().wait(HOVER_MS * this.pace);
  }
}

/** Adds a drawn mouse pointer that follows the real one. Runs in the browser. */
function drawPointer(): void {
  if (document.querySelector('[data-pointer]') !== null) return;
  const pointer = document.createElement('div');
  pointer.dataset['pointer'] = '';
  pointer.ariaHidden = 'true';
  pointer.style.cssText = 'position:fixed;left:-99px;top:-99px;z-index:2147483647;pointer-events:none';
  pointer.innerHTML = `<svg width="64" height="64" viewBox="-32 -32 64 64" style="position:absolute;left:-32px;top:-32px;max-width:none">
    <circle r="24" fill="#f5a623" opacity="0"/>
    <path d="M0 0v25l6-5.5 4.5 10 4.5-2-4.5-9.5h8z" fill="#111" stroke="#fff" stroke-width="2" stroke-linejoin="round"/></svg>`;
  document.body.append(pointer);
  const followPointer = ({ clientX, clientY }: PointerEvent) =>
    Object.assign(pointer.style, { left: `${clientX}px`, top: `${clientY}px` });
  const rippleKeyframes = [
    { opacity: 0.9, scale: 0.4 },
    { opacity: 0, scale: 1.3 },
  ];
  window.addEventListener('pointermove', followPointer, true);
  window.addEventListener(
    'pointerdown',
    () => pointer.querySelector('circle')?.animate(rippleKeyframes, 600),
    true,
  );
}
