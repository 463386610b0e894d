import { compileFunction } from 'node:vm';
import { must } from '../../src/base/assert.ts';
import { orThrow } from '../../src/model/arguments.ts';
import type { Action } from '../../src/model/command.ts';
import { parseDuration } from '../../src/model/time.ts';
import { libraryDoc, withTimers } from '../../src/package/index.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { storyNeedsTestWrite } from '../../src/ui/actions/action-button-verbs.ts';
import { startEngine, valueOf } from './tab.ts';

interface Options {
  readonly keepScript?: boolean;
}

/**
 * Plays the source of a Playwright demo on an engine, with steps that give the commands which the driver's clicks give. Returns the engine,
 * and the actions and captions in their order. `e2e/demo-script.spec.ts` plays such scripts with the real driver.
 */
export async function playDemo(source: string) {
  const engine = startEngine();
  const steps: string[] = [];
  const runDemo = async (run: string | object, _options: object, script: (demo: object) => Promise<void>) => {
    const scenario = typeof run === 'string' ? must(libraryDoc(run), run) : valueOf(parseScenario(run));
    valueOf(await engine.load(scenario));
    let isDockOpen = false;
    const act = async (action: Action, isButton: boolean, { keepScript }: Options) => {
      isDockOpen ||= keepScript === true;
      const keeps = (keepScript ?? (isDockOpen || !isButton)) ? 'script' : 'nothing';
      const sendsTestWrite = isButton && storyNeedsTestWrite({ scenario });
      valueOf(await engine.act(action, { keeps, continues: 'always', sendsTestWrite }));
      steps.push(action.do);
    };
    const button =
      (kind: string) =>
      ({ keepScript, capture, ...fields }: Options & { capture?: string }) =>
        act(
          { do: kind, ...fields, ...(capture !== undefined && { process: capture }) } as Action,
          true,
          keepScript === undefined ? {} : { keepScript },
        );
    const seek = (at: string) => engine.seek(must(parseDuration(at), at), Infinity);
    await script({
      record: () => null,
      hold: () => null,
      seek,
      playTo: seek,
      split: button('splitRegion'),
      merge: button('mergeRegion'),
      moveLeader: button('transferLeader'),
      killCapture: button('kill'),
      do: (text: string, options: Options = {}) => act(orThrow(parseAction(text)), false, options),
      caption: (words: string) => steps.push(words),
    });
  };
  const body = `return (async () => {${source.replaceAll(/^import .*$/gm, '')}})()`;
  await compileFunction(body, ['runDemo', 'libraryDoc', 'withTimers'])(runDemo, libraryDoc, withTimers);
  return { engine, steps };
}
