import type { RefObject } from 'react';
import { messageOf } from '../../base/result.ts';
import { copyText } from '../base/clipboard.ts';
import { saveFile } from '../base/file.ts';
import { imageAttributionFor } from '../image/attribution.ts';
import { exportImage } from '../image/export-image.ts';
import { usePage } from '../state/context.ts';
import { formatCount } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import type { FlowDiagram } from './flow/columns.ts';
import { flowToMermaid } from './flow/mermaid.ts';
import { messageStrings } from './labels.ts';

/** Mermaid's default `maxTextSize`: it refuses to draw a diagram whose source is longer. */
const MERMAID_CHARS_MAX = 50_000;

interface Props {
  /** The part of the file's name that says which diagram it is. */
  readonly name: string;
  readonly diagram: () => FlowDiagram;
  readonly figure: RefObject<HTMLElement | null>;
}

/** The buttons that copy a diagram of messages as Mermaid, and save it as SVG. */
export function DiagramExports({ name, diagram, figure }: Props) {
  const { controller, store } = usePage();
  const strings = messageStrings().flow;
  const copy = async () => {
    const source = flowToMermaid(diagram());
    if (source.length > MERMAID_CHARS_MAX) {
      controller.toast(
        'problem',
        strings.tooLong(formatCount(source.length), formatCount(MERMAID_CHARS_MAX)),
      );
      return;
    }
    const isCopied = await copyText(source);
    if (!isCopied) saveFile(`raftide-${name}.mmd`, source, 'text/plain');
    controller.toast('info', isCopied ? strings.copied : strings.notCopied);
  };
  const saveImage = async (pane: HTMLElement) => {
    const attribution = imageAttributionFor(store.getState(), pane);
    try {
      saveFile(
        `raftide-${name}.svg`,
        await exportImage(pane, 'svg', {
          ...attribution,
          words: `${diagram().title} · ${attribution.words}`,
        }),
      );
    } catch (error) {
      controller.toast('problem', say.sharing.failed(messageOf(error)));
    }
  };
  return (
    <>
      <Button className="min-h-[25px]" onClick={() => void copy()}>
        {strings.copy}
      </Button>
      <Button className="min-h-[25px]" onClick={() => figure.current && void saveImage(figure.current)}>
        {strings.save}
      </Button>
    </>
  );
}
