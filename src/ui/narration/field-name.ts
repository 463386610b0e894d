import { actionStatement } from '../../model/actions/index.ts';
import type { Names } from '../../model/names.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { formEn } from '../strings/en/form.ts';
import { lazyStrings, say, tell, namesOf } from '../strings/index.ts';

/** Returns the display name of a scenario field; '' if the field is known only by its path. */
export function nameOfField({ cluster, commands }: ScenarioDoc, path: string): string {
  const runNames = namesOf({ cluster });
  const zonePair = cluster.distances?.[Number(/^cluster\.distances[.[](\d+)/.exec(path)?.[1])]?.between;
  const [a = '', b = ''] = zonePair?.map((zone) => runNames.bareZone(zone)) ?? [];
  if (zonePair !== undefined) return say.tradeOff.roundTrip(a, b);
  const names: Readonly<Record<string, string>> = say.tradeOff.fields;
  const [, index, field = ''] = /^commands[.[](\d+)\]?\.(?:.*\.)?([^.]+)$/.exec(path) ?? [];
  const command = commands[Number(index)];
  return (
    names[path.replaceAll(/\.\d+|\[\d+\]/g, '')] ??
    (command ? nameOfCommandField(command, field, runNames) : '')
  );
}

function nameOfCommandField(command: ScenarioCommand, field: string, names: Names): string {
  const { kinds } = lazyStrings('form', formEn);
  const [title, labels] = (command.do === 'fault' ? kinds[command.fault] : undefined) ?? kinds[command.do];
  if (field === 'at')
    return say.tradeOff.timeOf(command.do === 'fault' ? title : tell(actionStatement(command), names));
  // Name the command by the title of its form. Its usual label would contain one value of the field that is being varied.
  const [label = field] = [labels[field]].flat();
  return say.tradeOff.fieldOf(label, title);
}
