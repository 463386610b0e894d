import type { Controller } from './controller.ts';

/** Opens the form of the command that began an active fault. */
export function editFault({ store }: Controller, id: string): void {
  const { commands, cursor } = store.getState();
  const commandIndex = commands.findLastIndex(
    (each) => each.do === 'fault' && each.id === id && each.at <= cursor,
  );
  if (commandIndex >= 0) store.setState({ editing: commandIndex });
}
