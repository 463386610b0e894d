import { US_PER_MS } from '../../model/time.ts';
import { upstreamZones } from '../../scenario/builder/distances.ts';
import { roundTripUs } from '../../scenario/document/distances.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { omitDefaults } from '../../scenario/document/omit-defaults.ts';
import { zoneName } from '../base/zone-name.ts';
import { saveFile } from '../base/file.ts';
import { say } from '../strings/index.ts';
import { ModalDialog } from '../widgets/dialog.tsx';
import { useBuilder } from './context.ts';

/** A dialog that edits the round-trip time between each pair of zones, in milliseconds. */
export function ZoneRoundTripsDialog({ onClose }: { onClose: () => void }) {
  const { scenario, session } = useBuilder();
  const zones = upstreamZones(scenario.cluster);
  const pairs = zones.flatMap((a, i) => zones.slice(i + 1).map((b) => [a, b] as const));
  return (
    <ModalDialog title={say.builder.distances} intro={say.builder.distancesIntro} onClose={onClose}>
      <div className="grid gap-x-8 gap-y-2 pt-1 sm:grid-cols-2">
        {pairs.map(([a, b]) => {
          const ms = roundTripUs(scenario, a.id, b.id) / US_PER_MS;
          const commit = (input: HTMLInputElement) => {
            if (input.valueAsNumber !== ms)
              session.edit({
                do: 'distance',
                between: [a.id, b.id],
                us: Math.round(input.valueAsNumber * US_PER_MS),
              });
          };
          return (
            <label key={`${a.id} ${b.id}`} className="flex items-center gap-2">
              <span className="flex-1">
                {zoneName(a)} ↔ {zoneName(b)}
              </span>
              <input
                type="number"
                required
                min={0.1}
                max={LIMITS.roundTripUs / US_PER_MS}
                step="any"
                defaultValue={ms}
                className="field num w-[84px] invalid:border-bad"
                onChange={({ target }) => target.validity.valid && commit(target)}
                onBlur={({ target }) => {
                  if (!target.reportValidity()) target.valueAsNumber = ms;
                }}
              />
              ms
            </label>
          );
        })}
      </div>
    </ModalDialog>
  );
}

export function ScenarioJsonDialog({ onClose }: { onClose: () => void }) {
  const { scenario } = useBuilder();
  const file = `${scenario.id}.raftide.json`;
  const json = `${JSON.stringify(omitDefaults(scenario), null, 2)}\n`;
  return (
    <ModalDialog title={say.builder.json} intro={say.builder.jsonIntro(file)} onClose={onClose}>
      <textarea
        readOnly
        value={json}
        rows={18}
        aria-label={say.builder.json}
        className="field num mb-3 block w-full py-2"
      />
      <button type="button" className="btn btn-ink" onClick={() => saveFile(file, json)}>
        {say.sharing.saveDocument}
      </button>
    </ModalDialog>
  );
}
