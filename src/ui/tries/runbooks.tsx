import { runbookText } from '../../scenario/actions/runbook.ts';
import { usePage } from '../state/context.ts';
import { Button } from '../widgets/controls.tsx';
import { triesStrings, type TryRow } from './rows.ts';

/** The real cluster's commands (a runbook) for each remedy that has them. The winner's runbook is expanded. */
export function Runbooks({ rows }: { rows: readonly TryRow[] }) {
  const { controller } = usePage();
  const words = triesStrings();
  return rows.map(({ name, runbook, isBest }, place) => {
    if (runbook === null) return null;
    const text = runbookText(runbook, words.runbook);
    return (
      <details key={name} className="tries-runbook" open={isBest && place === 0}>
        <summary>{words.onRealCluster(name)}</summary>
        <pre>{text}</pre>
        <Button onClick={() => void controller.copy(text, words.copied)}>{words.copy}</Button>
      </details>
    );
  });
}
