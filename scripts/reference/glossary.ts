import { TERM_REFERENCES } from '../../src/ui/glossary/references.ts';
import { glossary } from '../../src/ui/strings/en/explain.ts';
import { meanings } from '../../src/ui/strings/en/glossary.ts';
import { GLOSSARY_AREAS, TERMS } from '../../src/ui/strings/terms.ts';
import { page, prose } from './markdown.ts';

export function glossaryPage(): string {
  return page(
    'Glossary',
    'This glossary defines the terms that Raftide uses, grouped by area, with a source for each. Press `H` on the page to open the same list.',
    GLOSSARY_AREAS.flatMap((area) => [
      `## ${glossary.areas[area]}`,
      ...TERMS.filter((term) => term.area === area).map(
        ({ id, names: [name] }) =>
          `**${prose(name)}**: ${prose(meanings[id])} _Source:_ ${prose(TERM_REFERENCES[id].source)}.`,
      ),
    ]),
  );
}
