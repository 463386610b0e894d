import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';

/** JSON that a person has edited, or copied with its Markdown fence. A mistake is told by line and column. */
export function parseJson(text: string): Result<unknown> {
  // The lines stay where they are.
  const json = text.replaceAll(/^```\w*[ \t]*$/gm, '');
  try {
    return ok(JSON.parse(json));
  } catch (error) {
    const message = error instanceof Error ? error.message.replaceAll(/\s+/g, ' ') : 'unreadable';
    const placed = message.replace(/(?: in JSON)? at position (\d+).*/, (_, position: string) => {
      const lines = json.slice(0, Number(position)).split('\n');
      return ` at line ${lines.length}, column ${(lines.at(-1) ?? '').length + 1}`;
    });
    return fail(`not valid JSON: ${placed}`);
  }
}
