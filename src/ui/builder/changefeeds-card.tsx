import { initialTables } from '../../model/catalogue.ts';
import { filterAccepts } from '../../model/table-filter.ts';
import { sinkKindOf, spanCountOf, CHANGEFEED_TARGETS } from '../../scenario/builder/changefeeds.ts';
import { hasTargetWithoutSite } from '../../scenario/builder/distances.ts';
import type { ChangefeedSpec } from '../../scenario/document/document.ts';
import { say } from '../strings/index.ts';
import { ROUND_TRIP_STEPS_US } from './value-steps.ts';
import { formatRoundTrip } from '../strings/format.ts';
import { useBuilder } from './context.ts';
import { EditButton, RemoveButton, Slider, Stepper, Toggle } from './controls.tsx';

const TABLES_SHOWN = 8;

export function ChangefeedsCard() {
  const { scenario } = useBuilder();
  const { changefeeds } = scenario.cluster;
  const strings = say.builder;
  return (
    <section className="builder-card" data-card="feeds" aria-label={strings.changefeeds} tabIndex={-1}>
      {changefeeds.length === 0 ? (
        <div>
          <h2>{strings.changefeeds}</h2>
          <p className="builder-note">{strings.noChangefeeds}</p>
        </div>
      ) : (
        <>
          {changefeeds.map((changefeed) => (
            <Changefeed key={changefeed.id} changefeed={changefeed} />
          ))}
          {hasTargetWithoutSite(scenario) && (
            <div>
              <Slider
                name={strings.toTarget}
                steps={ROUND_TRIP_STEPS_US}
                value={2 * scenario.config.net.crossClusterUs}
                words={formatRoundTrip}
                edit={(us) => ({ do: 'targetDistance', us })}
              />
            </div>
          )}
        </>
      )}
      <EditButton edit={{ do: 'addChangefeed' }} className="builder-add builder-add-feed">
        + {strings.changefeed}
      </EditButton>
    </section>
  );
}

function Changefeed({ changefeed: spec }: { changefeed: ChangefeedSpec }) {
  const changefeed = spec.id;
  const hasSpanPerTable = useBuilder().scenario.cluster.tables !== undefined;
  const strings = say.builder;
  const hasRedo = spec.redo !== undefined;
  const hasSyncpoints = spec.syncpointIntervalUs !== undefined;
  return (
    <fieldset aria-label={strings.changefeedTo(changefeed)}>
      <h2>
        {strings.changefeedTo(changefeed)}
        <RemoveButton edit={{ do: 'removeChangefeed', changefeed }} name={changefeed} />
      </h2>
      <div className="builder-choices builder-targets">
        {CHANGEFEED_TARGETS.map((target) => (
          <EditButton
            key={target}
            edit={{ do: 'target', changefeed, target }}
            aria-pressed={target === sinkKindOf(spec)}
          >
            {strings.targets[target]}
          </EditButton>
        ))}
      </div>
      <Toggle name={strings.redo} isOn={hasRedo} edit={{ do: 'redo', changefeed, isOn: !hasRedo }} />
      <Toggle
        name={strings.syncpoints}
        isOn={hasSyncpoints}
        edit={{ do: 'syncpoints', changefeed, isOn: !hasSyncpoints }}
      />
      {!hasSpanPerTable && (
        <Stepper
          name={strings.spans}
          value={spanCountOf(spec)}
          edit={(value) => ({ do: 'spans', changefeed, value })}
        />
      )}
      <Tables changefeed={spec} />
    </fieldset>
  );
}

/** A switch for each of the first `TABLES_SHOWN` tables that the run begins with, and the changefeed's filter rules. */
function Tables({ changefeed: { id: changefeed, filter } }: { changefeed: ChangefeedSpec }) {
  const { tables } = useBuilder().scenario.cluster;
  if (tables === undefined) return null;
  return (
    <>
      {initialTables(tables)
        .slice(0, TABLES_SHOWN)
        .map(({ name: table }) => {
          const isOn = filterAccepts(filter, table);
          return (
            <Toggle
              key={table}
              name={table}
              isOn={isOn}
              edit={{ do: 'table', changefeed, table, isOn: !isOn }}
            />
          );
        })}
      <p className="builder-note">{say.builder.filter((filter ?? ['*.*']).join(', '))}</p>
    </>
  );
}
