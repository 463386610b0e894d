import { memo } from 'react';
import { usePage, useUi } from '../state/context.ts';
import { rerun } from '../state/rerun.ts';
import { say } from '../strings/index.ts';
import { Switch } from './switch.tsx';

const GENERATIONS = ['batch-tso', 'hlc'] as const;

/**
 * The switch between timestamps from PD and hybrid logical clocks. The run is rebuilt with the other design, and goes on from the same
 * moment.
 */
export const TimestampSourceSwitch = memo(function TimestampSourceSwitch() {
  const { controller } = usePage();
  const config = useUi(({ history, scenario }) => (history?.present.document ?? scenario)?.config);
  const words = say.story.clocks;
  if (config === undefined) return null;
  const chooseSource = async (generation: (typeof GENERATIONS)[number]) => {
    const isSwitched = await rerun(controller, (open) => ({
      config: { ...open.config, causalTs: { ...open.config.causalTs, generation } },
    }));
    // Explain the new timestamp source in a toast, unless a later click has already switched back.
    if (isSwitched && controller.store.getState().scenario?.config.causalTs.generation === generation)
      controller.toast('info', words.differs[generation], 'rawkv-cdc');
  };
  return (
    <span className="stage-clocks">
      <Switch
        label={words.title}
        chosen={config.causalTs.generation}
        onChoose={(id) => void chooseSource(id)}
        choices={GENERATIONS.map((id) => ({
          id,
          words: words.short[id],
          name: words.names[id],
          hint: words.differs[id],
        }))}
      />
    </span>
  );
});
