import { useState } from 'react';
import { formatMoment, US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { shareOf } from '../chart/time-scale.ts';
import { moveCommand } from '../state/command-edits.ts';
import { stepWords } from '../state/command-words.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';

/** What a client asks, and what only ends an earlier fault, gets no handle. */
const MINOR: ReadonlySet<string> = new Set([
  'put',
  'batchPut',
  'get',
  'heal',
  'restart',
  'resume',
  'drainCapture',
]);
const HANDLES_MAX = 4;
const STEP_US = 10 * US_PER_MS;

/** The script's main commands on a line of time. Each can be dragged, and the run is then computed again up to the same moment. */
export function ScriptStrip() {
  const { controller } = usePage();
  const { commands, script, untilUs, shownAt } = useUi((state) => ({
    commands: state.commands,
    script: state.scenario?.commands,
    untilUs: state.untilUs,
    shownAt: state.shownAt,
  }));
  const [draft, setDraft] = useState<{ readonly index: number; readonly at: SimTime } | null>(null);
  if (script === undefined || script.every((command) => MINOR.has(command.do))) return null;
  // From the script as it was opened, so that the scale does not change under the pointer.
  const end = Math.min(untilUs, 1.2 * (script.at(-1)?.at ?? 0) + US_PER_S);
  const handles = commands
    .map((command, index) => ({ command, index, at: draft?.index === index ? draft.at : command.at }))
    .filter(({ command }) => !MINOR.has(command.do) && command.at <= end)
    .slice(0, HANDLES_MAX);
  const drop = async () => {
    if (draft === null) return;
    await moveCommand(controller, draft.index, draft.at);
    setDraft((now) => (now === draft ? null : now));
  };
  const percent = (at: SimTime) => `${100 * shareOf({ from: 0, to: end }, Math.min(at, end))}%`;
  return (
    <fieldset className="script-strip" aria-label={say.pictures.script}>
      <div>
        <i style={{ width: percent(shownAt) }} />
        {handles.map(({ command, index, at }, place) => {
          const words = stepWords(command, commands);
          const next = handles[place + 2]?.at ?? end;
          // The last labels stand left of their handles where there is more room.
          const isLeft = place + 2 >= handles.length && place < 2 && at > end - at;
          const edges = isLeft
            ? { left: 0, right: percent(end - at) }
            : { left: percent(at), right: percent(end - next) };
          return (
            <span
              key={index}
              title={words}
              data-below={place % 2 === 1 || undefined}
              data-left={isLeft || undefined}
              style={edges}
            >
              {draft?.index === index ? formatMoment(at) : words}
            </span>
          );
        })}
      </div>
      {handles.map(({ command, index, at }) => (
        <input
          key={JSON.stringify({
            ...command,
            at: commands.filter((other, i) => i < index && other.do === command.do).length,
          })}
          type="range"
          aria-label={say.pictures.when(stepWords(command, commands))}
          aria-valuetext={formatMoment(at)}
          max={end}
          step={STEP_US}
          value={at}
          onChange={({ target }) => setDraft({ index, at: Number(target.value) })}
          onPointerUp={() => void drop()}
          onKeyUp={() => void drop()}
        />
      ))}
    </fieldset>
  );
}
