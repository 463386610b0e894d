/**
 * Copies `text`. False if the browser refuses, or has no clipboard, as on a page that came over plain http. WebKit allows copying
 * only during the click, so pass a text that is still being made as a promise. If that rejects, nothing is copied.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  try {
    if (typeof text === 'string' || typeof ClipboardItem === 'undefined') {
      const resolvedText = typeof text === 'string' ? text : await text;
      await navigator.clipboard.writeText(resolvedText);
    } else {
      const blob = text.then((ready) => new Blob([ready], { type: 'text/plain' }));
      await Promise.all([blob, navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })])]);
    }
    return true;
  } catch {
    return false;
  }
}
