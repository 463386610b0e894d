import { Minus, Plus } from 'lucide-react';
import { useEffect, useState } from 'react';
import { US_PER_S } from '../../model/time.ts';
import { newScenario, presetScenario, PRESETS } from '../../scenario/builder/presets.ts';
import { isPreset } from '../../scenario/layouts/presets.ts';
import { CATALOGUE, STORY_TOPICS } from '../../scenario/library/catalogue.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { EXPLAIN_ANY_VIOLATION } from '../../scenario/link/viewpoint.ts';
import { parseMarkup, stripMarkup } from '../narration/markup.ts';
import { usePage, useUi } from '../state/context.ts';
import { huntFailuresInOpenScenario, showBrokenRule, compareLayoutsWithOpenRun } from '../state/navigate.ts';
import { runHasFindings } from '../state/rules.ts';
import { RUN_SCREEN } from '../state/screen.ts';
import type { BuilderStartingPoint } from '../state/screen.ts';
import { widthInLetters, seconds } from '../strings/format.ts';
import { say, translateStory } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { RunBadge } from '../widgets/outcome-badge.tsx';
import { UndoButtons } from '../widgets/undo-buttons.tsx';
import { cssScaleUnitStyle, useDisplayMode } from '../widgets/use-display-mode.ts';
import { ChangefeedsCard } from './changefeeds-card.tsx';
import { BuilderContext, useBuilder } from './context.ts';
import { ScenarioJsonDialog } from './dialogs.tsx';
import { scenarioSummarySentence } from './sentence.ts';
import { BuilderSession } from './session.ts';
import { Timeline } from './timeline.tsx';
import { nextStepFrom, RUN_LENGTHS_US } from './value-steps.ts';
import { WorkloadCard } from './workload-card.tsx';
import { ZonesEditor } from './zones.tsx';
import './builder.css';

/** Matches leading punctuation. A line may break after a button, so the punctuation that follows a button is rendered together with it. */
const PUNCTUATION = /^[,;.；。]/;

/** How far a layout preset is run at first. On production timers, a failure and the elections after it take this long. */
const LAYOUT_MOMENT_US = 60 * US_PER_S;

/** How long Copy link waits for the preview. A link that is made before its end lacks only the run's fingerprint. */
const LINK_WAIT_MS = 1_000;

/** The screen that edits a scenario with form controls, starting from a new scenario or from the open run. */
export function BuilderScreen({ from }: { from: BuilderStartingPoint }) {
  const page = usePage();
  const [session] = useState(() => new BuilderSession(page));
  useEffect(() => {
    const stop = session.start();
    return stop;
  }, [session]);
  // Starting from a scenario also changes `from`, so a remount, as for another language, goes on with the edited scenario.
  useEffect(() => {
    if (from === 'new') session.startFrom(newScenario(say.builder.ownTitle));
  }, [session, from]);
  return (
    <BuilderContext.Provider value={session}>
      <Header />
      <Body />
    </BuilderContext.Provider>
  );
}

function WhyButton() {
  const { store } = usePage();
  const { session } = useBuilder();
  if (!useUi(runHasFindings)) return null;
  return (
    <Button
      look="ink"
      className="max-tablet-sm:px-2"
      onClick={() => void session.settled().then(() => showBrokenRule(store, EXPLAIN_ANY_VIOLATION))}
    >
      {say.breaking.why}
    </Button>
  );
}

function Header() {
  const page = usePage();
  const { session } = useBuilder();
  const [showsJson, setShowsJson] = useState(false);
  const strings = say.builder;
  const startFrom = (id: string) => {
    const preset = PRESETS.find((each) => each === id);
    const scenario = preset === undefined ? libraryDoc(id) : presetScenario(preset, strings.ownTitle);
    if (scenario !== null) session.startFrom(scenario, isPreset(id) ? LAYOUT_MOMENT_US : undefined);
  };
  const linkSoon = async () => {
    await Promise.race([session.settled(), new Promise((resolve) => setTimeout(resolve, LINK_WAIT_MS))]);
    return page.link();
  };
  const tools = (
    <>
      <select
        className="field max-w-40 field-sizing-content"
        aria-label={strings.startFrom}
        value=""
        onChange={({ target }) => startFrom(target.value)}
      >
        <option value="" disabled>
          {strings.startFrom}
        </option>
        {PRESETS.map((preset) => (
          <option key={preset} value={preset}>
            {preset === 'empty' ? strings.emptyCluster : say.layouts.presets[preset]}
          </option>
        ))}
        {STORY_TOPICS.map((group) => (
          <optgroup key={group} label={say.stories.groups[group]}>
            {CATALOGUE.filter((listing) => listing.group === group).map(({ id }) => (
              <option key={id} value={id}>
                {translateStory(id, libraryDoc(id)?.title ?? id)}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
      <UndoButtons />
      <Button className="max-tablet-sm:px-2" aria-haspopup="dialog" onClick={() => setShowsJson(true)}>
        {strings.showJson}
      </Button>
      <Button className="max-tablet-sm:px-2" onClick={() => compareLayoutsWithOpenRun(page.store)}>
        {say.layouts.open}
      </Button>
      <WhyButton />
    </>
  );
  return (
    <>
      <HeaderBar
        hasLink={false}
        link={
          <Button look="ink" onClick={() => void page.copyLink(linkSoon())}>
            {say.header.copyLink}
          </Button>
        }
      >
        {tools}
      </HeaderBar>
      {showsJson && <ScenarioJsonDialog onClose={() => setShowsJson(false)} />}
    </>
  );
}

function Body() {
  const { scenario, isRunning, isStale } = useBuilder();
  const sentence = scenarioSummarySentence(scenario);
  const pieces = parseMarkup(sentence);
  return (
    <main
      className="story builder"
      style={cssScaleUnitStyle(useDisplayMode())}
      data-view="builder"
      data-running={isRunning}
      data-stale={isStale}
      aria-label={say.header.builder}
    >
      <p
        className="story-caption chart-voice"
        data-caption=""
        data-length={widthInLetters(stripMarkup(sentence)) > 76 ? 'middling' : 'short'}
      >
        <span>
          {pieces.map(({ words, refs: [card] }, i) =>
            card === undefined ? (
              words.replace(PUNCTUATION, '')
            ) : (
              <span key={card} className="whitespace-nowrap">
                <button
                  type="button"
                  onClick={() => document.querySelector<HTMLElement>(`[data-card="${card}"]`)?.focus()}
                >
                  {words}
                </button>
                {PUNCTUATION.exec(pieces[i + 1]?.words ?? '')?.[0]}
              </span>
            ),
          )}
        </span>
      </p>
      <div className="builder-stage">
        <WorkloadCard />
        <ZonesEditor />
        <ChangefeedsCard />
      </div>
      <Timeline />
      <Footer />
    </main>
  );
}

function Footer() {
  const page = usePage();
  const { scenario, moment, session } = useBuilder();
  const strings = say.builder;
  // These need the edits, but not the end of the preview.
  const whenEdited = (act: () => Promise<void> | void) => () => void page.controller.recorded.then(act);
  const watch = async () => {
    page.store.setState({ screen: RUN_SCREEN });
    await page.controller.playFrom((scenario.commands[0]?.at ?? 0) - US_PER_S);
  };
  const renderLengthButton = (way: 1 | -1) => {
    const next = nextStepFrom(RUN_LENGTHS_US, moment, way);
    return (
      <button
        type="button"
        data-repeats=""
        aria-label={way === 1 ? strings.runLonger : strings.runShorter}
        aria-disabled={next === undefined}
        onClick={() => next === undefined || session.runTo(next)}
      >
        {way === 1 ? <Plus aria-hidden="true" /> : <Minus aria-hidden="true" />}
      </button>
    );
  };
  return (
    <footer className="builder-foot">
      <span className="builder-row">
        {strings.runsTo}
        <span className="builder-stepper">
          {renderLengthButton(-1)}
          <output className="num" aria-label={strings.runsTo}>
            {seconds(moment)}
          </output>
          {renderLengthButton(1)}
        </span>
      </span>
      <span className="builder-verdict">
        <RunBadge />
      </span>
      <span className="story-offers">
        <Button onClick={whenEdited(() => huntFailuresInOpenScenario(page.store))}>{say.header.hunt}</Button>
        <Button aria-haspopup="dialog" onClick={whenEdited(() => page.store.setState({ dialog: 'author' }))}>
          {strings.addCaption}
        </Button>
        <Button look="ink" onClick={whenEdited(watch)}>
          {strings.watch}
        </Button>
      </span>
    </footer>
  );
}
