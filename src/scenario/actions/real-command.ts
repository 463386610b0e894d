import { ACTION_DECLARATIONS } from '../../model/actions/index.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { isTestWrite } from '../document/test-write.ts';
import { storeSpecOf } from '../document/ids.ts';

/**
 * Returns what an operator would type on a real cluster for some commands; null unless each has such a command. A store
 * that was added to a pasted cluster is written `<id>`, since the real PD will choose its id.
 */
export function realCommandOf(commands: readonly ScenarioCommand[], { cluster }: ScenarioDoc): string | null {
  const isAdded = (store: number) =>
    cluster.firstNewIds !== undefined && storeSpecOf(cluster, store)?.realId === undefined;
  const isOfAddedStore = (process: string) =>
    process.startsWith('store-') && isAdded(Number(process.slice('store-'.length)));
  const texts = commands
    .filter((command) => !isTestWrite(command, commands))
    .map((command) => {
      const realCommand = ACTION_DECLARATIONS[command.do].realCommand as
        | ((action: object) => string)
        | undefined;
      const action = {
        ...command,
        ...('store' in command && command.store !== undefined && isAdded(command.store) && { store: '<id>' }),
        ...('process' in command && isOfAddedStore(command.process ?? '') && { process: 'store-<id>' }),
      };
      return realCommand?.(action) ?? '';
    });
  return texts.length > 0 && texts.every(Boolean) ? texts.join('; ') : null;
}
