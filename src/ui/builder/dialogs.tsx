import { US_PER_MS } from '../../model/time.ts';
import { shownZones } from '../../scenario/builder/distances.ts';
import { serverRoundTripUs } from '../../scenario/document/distances.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { zoneName } from '../base/zone-name.ts';
import { saveFile } from '../base/file.ts';
import { NO_CLICKS } from '../../scenario/document/authorship.ts';
import { usePage, useUi } from '../state/context.ts';
import { scenarioFileOf } from '../base/scenario-file.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { ModalDialog } from '../widgets/dialog.tsx';
import { useBuilder } from './context.ts';

const ROUND_TRIP_MIN_MS = 0.1;
const ROUND_TRIP_MAX_MS = LIMITS.roundTripUs / US_PER_MS;

/** A dialog that edits the round-trip time between each pair of zones, in milliseconds. */
export function ZoneRoundTripsDialog({ onClose }: { onClose: () => void }) {
  const { scenario, session } = useBuilder();
  const { controller } = usePage();
  const zones = shownZones(scenario);
  const zonePairs = zones.flatMap((a, i) => zones.slice(i + 1).map((b) => [a, b] as const));
  // A number is applied when its field is left, and a field that is removed gets no blur event.
  const close = () => {
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    onClose();
  };
  return (
    <ModalDialog
      title={say.builder.distances}
      intro={say.builder.distancesIntro}
      width="text"
      onClose={close}
    >
      <div className="grid gap-x-8 gap-y-2 pt-1 tablet-sm:grid-cols-2">
        {zonePairs.map(([a, b]) => {
          const roundTripMs = serverRoundTripUs(scenario, a.id, b.id) / US_PER_MS;
          const commit = (input: HTMLInputElement) => {
            if (!input.checkValidity()) {
              const pair = `${zoneName(a)} ↔ ${zoneName(b)}`;
              controller.toast(
                'info',
                say.builder.badRoundTrip(pair, ROUND_TRIP_MIN_MS, ROUND_TRIP_MAX_MS, roundTripMs),
              );
              input.valueAsNumber = roundTripMs;
            } else if (input.valueAsNumber !== roundTripMs)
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
                min={ROUND_TRIP_MIN_MS}
                max={ROUND_TRIP_MAX_MS}
                step="any"
                defaultValue={roundTripMs}
                className="field num w-[84px] invalid:border-bad"
                onBlur={({ target }) => commit(target)}
                onKeyDown={({ key, currentTarget }) => key === 'Enter' && commit(currentTarget)}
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
  const { clicks, captioned } = useUi(({ history }) => history?.present ?? NO_CLICKS);
  const [file, json] = scenarioFileOf({ document: useBuilder().scenario, clicks, captioned });
  return (
    <ModalDialog title={say.builder.json} intro={say.builder.jsonIntro(file)} width="text" onClose={onClose}>
      <textarea
        readOnly
        value={json}
        rows={18}
        aria-label={say.builder.json}
        className="field num mb-3 block w-full py-2"
      />
      <Button look="ink" onClick={() => saveFile(file, json)}>
        {say.sharing.saveDocument}
      </Button>
    </ModalDialog>
  );
}
