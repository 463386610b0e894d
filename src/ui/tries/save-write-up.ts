import type { OpenTries } from '../../scenario/document/kept-tries.ts';
import { writeUpOf, type WriteUpFormat } from '../../scenario/write-up/write-up.ts';
import { saveFile } from '../base/file.ts';
import { zoneNameIn } from '../base/zone-name.ts';
import type { Page } from '../state/page.ts';
import { triesStrings, type ShownTries, labelOf, asOnStage, tellOnStage } from './rows.ts';

export async function saveWriteUp(
  page: Page,
  { request: { scenario, toggled } }: OpenTries,
  { report, rows }: ShownTries,
  format: WriteUpFormat,
): Promise<void> {
  if (report === null) return;
  const link = await page.link();
  const text = writeUpOf(
    {
      scenario,
      toggled,
      report,
      words: triesStrings(),
      language: document.documentElement.lang,
      link: link.ok ? link.value : null,
      tell: (statement) => tellOnStage(statement, scenario),
      nameOfTry: (index) => rows.find(({ result }) => result?.index === index)?.name ?? '',
      nameOfCommand: (command) => labelOf(command, scenario.commands, scenario),
      nameOfZone: (id) => zoneNameIn(scenario.cluster, id),
      withNames: (words) => asOnStage(words, scenario),
    },
    format,
  );
  saveFile(`raftide-incident.${format === 'html' ? 'html' : 'md'}`, text, `text/${format}`);
}
