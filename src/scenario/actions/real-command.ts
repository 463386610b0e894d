import { ACTION_DECLARATIONS } from '../../model/actions/index.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { isTestWrite } from '../document/test-write.ts';

/**
 * Returns what an operator would type on a real cluster for some commands; null unless each has such a command. The stores of a pasted cluster
 * get their real ids, since the simulated ones would name other machines there.
 */
export function realCommandOf(
  commands: readonly ScenarioCommand[],
  { cluster: { stores } }: ScenarioDoc,
): string | null {
  const isPasted = stores.some(({ realId }) => realId !== undefined);
  const realIdOf = (store: number) => (isPasted ? (stores[store - 1]?.realId ?? '<id>') : store);
  const texts = commands
    .filter((command) => !isTestWrite(command, commands))
    .map((command) => {
      const realCommand = ACTION_DECLARATIONS[command.do].realCommand as
        | ((action: object) => string)
        | undefined;
      const action =
        'store' in command && command.store !== undefined
          ? { ...command, store: realIdOf(command.store) }
          : command;
      return (
        realCommand?.(action).replaceAll(/\bstore-(\d+)/g, (_, id) => `store-${realIdOf(Number(id))}`) ?? ''
      );
    });
  return texts.length > 0 && texts.every(Boolean) ? texts.join('; ') : null;
}
