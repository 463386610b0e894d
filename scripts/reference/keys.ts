import { TOOL_PANEL_IDS } from '../../src/scenario/link/viewpoint.ts';
import { isWhatIf, TOOL_SHORTCUT_KEYS } from '../../src/ui/base/tool-keys.ts';
import { KEYBOARD_SHORTCUTS } from '../../src/ui/help/key-list.ts';
import { dock } from '../../src/ui/strings/en/dock.ts';
import { guide } from '../../src/ui/strings/en/guide.ts';
import { code, codes, page, prose, table } from './markdown.ts';

export function keysPage(): string {
  const { intro, keys: words } = guide;
  const { tools: names, whatIf } = dock;
  const tools = TOOL_PANEL_IDS.flatMap((id) => {
    const key = TOOL_SHORTCUT_KEYS[id];
    return key === undefined ? [] : [[isWhatIf(id) ? `${whatIf} ${names[id]}` : names[id], code(key)]];
  });
  return page('Keys', `This page lists Raftide’s keyboard shortcuts. ${intro}`, [
    'On a Mac, `Ctrl` means `⌘`. Text fields, menus and dialogs keep their usual key bindings.',
    table(
      ['key', 'what it does'],
      KEYBOARD_SHORTCUTS.map(([keys, what]) => [codes(keys), prose(words[what])]),
    ),
    '## Tools',
    'The tools are the tabs of the tools panel, which `P` opens and closes. For a tool without a key, press `Ctrl K` and type its name.',
    table(['tool', 'key'], tools),
  ]);
}
