import type { Controller } from './controller.ts';

/** Opens the form of the command that began an active fault. */
export function editFault({ store }: Controller, id: string): void {
  const { commands, cursor } = store.getState();
  const editing = commands.findLastIndex(
    (each) => each.do === 'fault' && each.id === id && each.at <= cursor,
  );
  if (editing >= 0) store.setState({ editing });
}
