/** True if the page is in full-screen mode. On an iPhone `fullscreenElement` is undefined, not null: Safari has no Fullscreen API there. */
export function isFullScreen(): boolean {
  return document.fullscreenElement instanceof Element;
}

/** Enters or leaves full-screen mode. Does nothing if the browser lacks or refuses that mode. */
export async function toggleFullScreen(): Promise<void> {
  if (isFullScreen()) await document.exitFullscreen();
  else if (document.fullscreenEnabled)
    await document.documentElement.requestFullscreen().catch(() => undefined);
}
