import { runbookText } from '../../scenario/actions/runbook.ts';
import { copyText } from '../base/clipboard.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { triesStrings, type TryRow } from './rows.ts';

/** The runbook of each try that has one. The winner's is open. */
export function Runbooks({ rows }: { rows: readonly TryRow[] }) {
  const { controller } = usePage();
  const words = triesStrings();
  const copy = async (text: string) => {
    if (await copyText(text)) controller.toast('info', words.copied);
    else controller.toast('problem', say.sharing.clipboard);
  };
  return rows.map(({ name, runbook, isBest }, place) => {
    if (runbook === null) return null;
    const text = runbookText(runbook, words.runbook);
    return (
      <details key={name} className="tries-runbook" open={isBest && place === 0}>
        <summary>{words.onRealCluster(name)}</summary>
        <pre>{text}</pre>
        <Button onClick={() => void copy(text)}>{words.copy}</Button>
      </details>
    );
  });
}
