import { format } from 'oxfmt';
import { PUBLISHED_DESIGN_IDS } from '../../src/scenario/library/designs.ts';
import { readSource } from '../sources.mjs';
import { actionsPage } from './actions.ts';
import { checksPage } from './checks.ts';
import { DESIGN_PAGES, designPage } from './claims.ts';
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

async function formatted(file: string, text: string): Promise<string> {
  const { code, errors } = await format(file, text, JSON.parse(readSource('.oxfmtrc.json')));
  if (errors[0] !== undefined) throw new Error(`${file}: ${errors[0].message}`);
  return code;
}

/** It is formatted, so that the lint leaves it as it is. */
function generated(file: string, write: () => string | Promise<string>) {
  return { file, text: async () => formatted(file, await write()) };
}

/** The generated pages, each with its path from the project's root. */
export const PAGES = [
  ...Object.entries(WRITERS).map(([name, write]) => generated(`docs/reference/${name}.md`, write)),
  generated('docs/protocols/known-bugs.md', knownBugsPage),
  ...PUBLISHED_DESIGN_IDS.map((design) => generated(DESIGN_PAGES[design], () => designPage(design))),
  generated('docs/validation.md', validationPage),
  generated('src/scenario/trade-off/meanings.json', meaningsJson),
];
