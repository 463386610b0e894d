import { say } from '../strings/index.ts';
import { ModalDialog } from '../widgets/dialog.tsx';

export function FidelityDialog() {
  const columns = [
    { title: say.fidelity.modelled, kind: 'modelled' },
    { title: say.fidelity.simplified, kind: 'simplified' },
    { title: say.fidelity.ignored, kind: 'ignored' },
  ] as const;
  return (
    <ModalDialog title={say.fidelity.about}>
      <p className="max-w-[52em] text-sm">{say.fidelity.is}</p>
      <p className="mt-2 max-w-[52em] text-sm text-ink-2">{say.fidelity.isNot}</p>
      <p className="mt-5 mb-2 text-sm font-semibold">{say.fidelity.title}</p>
      <div className="grid grid-cols-1 gap-6 tablet-lg:grid-cols-3">
        {columns.map(({ title, kind }) => (
          <section key={kind}>
            <h3 className="mb-1 text-xs font-semibold text-ink-2">{title}</h3>
            <ul>
              {Object.values(say.fidelityNotes[kind]).map(([what, words]) => (
                <li key={what} className="border-t border-hairline py-[7px]">
                  <div className="text-xs font-medium">{what}</div>
                  <div className="text-2xs text-ink-2">{words}</div>
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
    </ModalDialog>
  );
}
