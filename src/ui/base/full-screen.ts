/** On an iPhone the property is undefined, not null: Safari has no Fullscreen API there. */
export function isFullScreen(): boolean {
  return document.fullscreenElement instanceof Element;
}

/** The whole screen for the page, or back. A browser that cannot or will not leaves things as they are. */
export async function toggleFullScreen(): Promise<void> {
  if (isFullScreen()) await document.exitFullscreen();
  else if (document.fullscreenEnabled)
    await document.documentElement.requestFullscreen().catch(() => undefined);
}
