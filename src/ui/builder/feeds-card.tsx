import { targetOf, TARGETS } from '../../scenario/builder/feeds.ts';
import type { ChangefeedSpec } from '../../scenario/document/document.ts';
import { DISTANCES_US } from './steps.ts';
import { distanceWords } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { useBuilder } from './context.ts';
import { EditButton, RemoveButton, Slider, Stepper, Toggle } from './controls.tsx';

export function FeedsCard() {
  const { doc } = useBuilder();
  const { changefeeds } = doc.cluster;
  const words = say.builder;
  return (
    <section className="builder-card" data-card="feeds" aria-label={words.feeds} tabIndex={-1}>
      {changefeeds.length === 0 ? (
        <div>
          <h2>{words.feeds}</h2>
          <p className="builder-note">{words.noFeeds}</p>
        </div>
      ) : (
        <>
          {changefeeds.map((feed) => (
            <Feed key={feed.id} feed={feed} />
          ))}
          <div>
            <Slider
              name={words.toTarget}
              steps={DISTANCES_US}
              value={2 * doc.config.net.crossClusterUs}
              words={distanceWords}
              edit={(us) => ({ do: 'targetDistance', us })}
            />
          </div>
        </>
      )}
      <EditButton edit={{ do: 'addFeed' }} className="builder-add builder-add-feed">
        + {words.feed}
      </EditButton>
    </section>
  );
}

function Feed({ feed: spec }: { feed: ChangefeedSpec }) {
  const { id: feed, spans } = spec;
  const words = say.builder;
  const hasRedo = spec.redo !== undefined;
  const hasSyncpoints = spec.syncpointIntervalUs !== undefined;
  return (
    <fieldset aria-label={words.feedTo(feed)}>
      <h2>
        {words.feedTo(feed)}
        <RemoveButton edit={{ do: 'removeFeed', feed }} name={feed} />
      </h2>
      <div className="builder-choices builder-targets">
        {TARGETS.map((target) => (
          <EditButton
            key={target}
            edit={{ do: 'target', feed, target }}
            aria-pressed={target === targetOf(spec)}
          >
            {words.targets[target]}
          </EditButton>
        ))}
      </div>
      <Toggle name={words.redo} isOn={hasRedo} edit={{ do: 'redo', feed, isOn: !hasRedo }} />
      <Toggle
        name={words.syncpoints}
        isOn={hasSyncpoints}
        edit={{ do: 'syncpoints', feed, isOn: !hasSyncpoints }}
      />
      <Stepper name={words.spans} value={spans} edit={(value) => ({ do: 'spans', feed, value })} />
    </fieldset>
  );
}
