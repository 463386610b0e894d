import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';

export function ExplainButton() {
  const page = usePage();
  const isReady = useUi(({ phase, opening }) => phase === 'ready' && opening === null);
  return (
    <button
      type="button"
      className="btn explain"
      data-explain=""
      disabled={!isReady}
      onClick={() => page.explainScreen()}
    >
      {say.header.explain}
      <small className="max-[900px]:hidden">{say.header.explainTakes}</small>
    </button>
  );
}
