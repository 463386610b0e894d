import { memo } from 'react';
import { sidewaysStep } from '../base/arrow-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { showPane } from '../state/show-pane.ts';
import { offeredOf, STAGES } from '../state/panes.ts';
import type { StageId } from '../state/panes.ts';
import { say } from '../strings/index.ts';

/** Moved to with an arrow key: the tabs of the pane that comes take the focus over from those of the one that goes. */
let arriving: StageId | null = null;

/** Which pane stands in the large part of the page. On a narrow page the page's own tabs say that. */
export const StageTabs = memo(function StageTabs() {
  const { controller } = usePage();
  const stages = useUi((state) => offeredOf(STAGES, state.scenario));
  const { stage, embed } = useUi((state) => ({ stage: state.stage, embed: state.embed }));
  // What is embedded shows what its address asked for.
  if (embed !== null) return <span className="panel-title">{say.panes[stage]}</span>;
  return (
    <div
      role="tablist"
      aria-label={say.panes.stage}
      className="flex items-center gap-[2px] max-[999px]:hidden"
    >
      {stages.map((id, index) => (
        <button
          key={id}
          id={`stage-${id}`}
          type="button"
          role="tab"
          aria-selected={stage === id}
          tabIndex={stage === id ? 0 : -1}
          ref={(tab) => {
            if (tab === null || arriving !== id || stage !== id) return;
            arriving = null;
            tab.focus();
          }}
          onClick={() => showPane(controller, id)}
          onKeyDown={(event) => {
            const by = sidewaysStep(event.key);
            const next = stages[(index + by + stages.length) % stages.length];
            if (by === 0 || next === undefined) return;
            event.preventDefault();
            event.stopPropagation();
            arriving = next;
            showPane(controller, next);
          }}
          className={`panel-title rounded-md px-[7px] py-[3px] ${stage === id ? 'bg-shade text-ink' : 'font-medium text-ink-3 hover:bg-shade'}`}
        >
          {say.panes[id]}
        </button>
      ))}
    </div>
  );
});
