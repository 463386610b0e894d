import type { ScenarioCommand } from '../document/document.ts';
import { atSeconds } from './scripted-story.ts';

/** Returns a command that delays all messages from store `from` to store `to`. */
export function slowOneWay(
  when: number,
  id: string,
  from: number,
  to: number,
  addUs: number,
): ScenarioCommand {
  return { at: atSeconds(when), do: 'fault', id, fault: 'slow-link', with: { ...way(from, to), addUs } };
}

/** Returns a command that cuts the link from store `from` to store `to`, in that direction only. */
export function cutOneWay(when: number, id: string, from: number, to: number): ScenarioCommand {
  return { at: atSeconds(when), do: 'fault', id, fault: 'cut-link', with: way(from, to) };
}

/** Returns a command that cuts the link between two stores in both directions. */
export function cutBetween(when: number, id: string, from: number, to: number): ScenarioCommand {
  return {
    at: atSeconds(when),
    do: 'fault',
    id,
    fault: 'cut-link',
    with: { ...way(from, to), ways: 'both' },
  };
}

function way(from: number, to: number) {
  return { from: `store-${from}`, to: `store-${to}`, ways: 'one' };
}
