import { samePlain } from '../../base/same.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { stepAt, type PathPlace } from '../../scenario/library/paths.ts';
import { PAUSED } from './playback.ts';
import type { RunStore } from './run-store.ts';
import type { Screen } from './screen.ts';
import type { UiState } from './store.ts';

export function pathScreen(place: PathPlace, run: ScenarioDoc): Screen {
  const step = stepAt(place);
  return { kind: 'path', ...place, run, brokenRule: step !== undefined && 'rule' in step ? step.rule : null };
}

/** Where a step pauses; null for one that plays to its story's end, and for any other screen. */
export function endOfStep(screen: Screen): SimTime | null {
  const step = screen.kind === 'path' ? stepAt(screen) : undefined;
  return step !== undefined && 'story' in step ? (step.to ?? null) : null;
}

/** The open step, unless its run has been changed. */
export function untouchedStep({ screen, scenario, commands }: UiState): PathPlace | null {
  if (screen.kind !== 'path' || scenario !== screen.run || !samePlain(commands, scenario.commands))
    return null;
  return { design: screen.design, step: screen.step };
}

/** A step pauses once at its end, so Play goes on from there. Whoever changes its run is not held at all. */
export function pauseAtStepEnd(store: RunStore): void {
  const state = store.getState();
  const { holdAt, screen, opening, cursor, scenario } = state;
  // The screen of the next step is there before its run.
  if (
    holdAt === null ||
    screen.kind !== 'path' ||
    holdAt !== endOfStep(screen) ||
    opening !== null ||
    scenario !== screen.run
  )
    return;
  if (untouchedStep(state) === null) store.setState({ holdAt: null });
  else if (cursor >= holdAt) store.setState({ holdAt: null, ...PAUSED });
}
