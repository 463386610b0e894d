import path from 'node:path';
import { format, resolveConfig } from 'prettier';
import { root } from '../sources.mjs';
import { actionsPage } from './actions.ts';
import { checksPage } from './checks.ts';
import { commandsPage } from './commands.ts';
import { faultsPage } from './faults.ts';
import { glossaryPage } from './glossary.ts';
import { keysPage } from './keys.ts';
import { knownBugsPage } from './known-bugs.ts';
import { meaningsJson } from './meanings.ts';
import { validationPage } from './published.ts';
import { rulesPage } from './rules.ts';
import { scenarioPage } from './scenario.ts';
import { settingsPage } from './settings.ts';
import { storiesPage } from './stories.ts';

const WRITERS = {
  commands: commandsPage,
  scenario: scenarioPage,
  settings: settingsPage,
  actions: actionsPage,
  faults: faultsPage,
  rules: rulesPage,
  checks: checksPage,
  stories: storiesPage,
  keys: keysPage,
  glossary: glossaryPage,
};

/** It is formatted, so that the lint leaves it as it is. */
function generated(file: string, write: () => string | Promise<string>) {
  const filepath = path.join(root, file);
  return { file, text: async () => format(await write(), { ...(await resolveConfig(filepath)), filepath }) };
}

/** The generated pages, each with its path from the project's root. */
export const PAGES = [
  ...Object.entries(WRITERS).map(([name, write]) => generated(`docs/reference/${name}.md`, write)),
  generated('docs/protocols/known-bugs.md', knownBugsPage),
  generated('docs/validation.md', validationPage),
  generated('src/scenario/trade-off/meanings.json', meaningsJson),
];
