import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';

const GENERATIONS = ['batch-tso', 'hlc'] as const;

/**
 * Timestamps from PD, or hybrid logical clocks. The run is built anew with the other design, and goes on from the same moment. `isBrief`
 * has no room for the sentence on what differs, so it shows that after a click.
 */
export function ClockSwitch({ isBrief = false }: { isBrief?: boolean }) {
  const { controller, store } = usePage();
  const current = useUi((state) => state.scenario?.config.causalTs.generation);
  const words = say.story.clocks;
  if (current === undefined) return null;
  const choose = async (generation: (typeof GENERATIONS)[number]) => {
    const { scenario, commands, cursor, selection, playing, versions, rate } = store.getState();
    if (scenario === null || generation === current) return;
    const config = { ...scenario.config, causalTs: { ...scenario.config.causalTs, generation } };
    const loaded = await controller.load(
      { ...scenario, config, commands },
      { at: Math.floor(cursor), selection, play: playing },
    );
    if (!loaded.ok) {
      controller.toast('problem', loaded.error);
      return;
    }
    store.setState({ versions, rate });
    if (isBrief) controller.toast('info', words.differs[generation]);
  };
  return (
    <div className="stage-clocks" data-brief={isBrief || undefined}>
      <fieldset className="switch" aria-label={words.title}>
        {GENERATIONS.map((generation) => (
          <button
            key={generation}
            type="button"
            aria-label={words.names[generation]}
            title={words.differs[generation]}
            aria-pressed={generation === current}
            onClick={() => void choose(generation)}
          >
            {(isBrief ? words.brief : words.short)[generation]}
          </button>
        ))}
      </fieldset>
      {!isBrief && <p>{words.differs[current]}</p>}
    </div>
  );
}
