import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { SERVER_TRAITS } from '../../model/servers.ts';
import { libraryDoc, libraryList } from '../../scenario/library/index.ts';
import { buildWorld } from './build.ts';

test('every kind of server stands in some story', () => {
  const missing = new Set<string>(Object.keys(SERVER_TRAITS));
  for (const { id } of libraryList()) {
    const world = buildWorld(must(libraryDoc(id), id));
    if (!world.ok) throw new Error(world.error);
    for (const { kind } of world.value.allProcesses()) missing.delete(kind);
  }
  // No document has a recovery tool at the start; an action starts it.
  expect([...missing]).toEqual(['recovery-tool']);
});
