import { messageOf } from '../../base/result.ts';
import { saveFile } from '../base/file.ts';
import { imageAttributionFor } from '../image/attribution.ts';
import { paneElement, exportImage, type PictureFormat } from '../image/export-image.ts';
import { usePage, useUi } from '../state/context.ts';
import { brokenRuleOf } from '../state/screen.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { ShareSection } from './share-section.tsx';

/** The panes that can be exported as an image: the screen's main view, and the open bottom panel (`details`). */
type PaneName = 'story' | 'breaking' | 'details';

function panesOf({ screen, tool }: UiState): readonly PaneName[] {
  if (brokenRuleOf(screen) !== null) return ['breaking'];
  return tool === null ? ['story'] : ['story', 'details'];
}

const nameOf = (pane: PaneName): string => (pane === 'details' ? say.dock.title : say.story.screen);

export function ImageSection() {
  const page = usePage();
  const { controller, store } = page;
  const panes = useUi(panesOf);
  const save = async (name: PaneName, format: PictureFormat) => {
    await controller.idle();
    const link = await page.link();
    const pane = paneElement(name);
    if (pane === null) return;
    const attribution = imageAttributionFor(store.getState(), pane, link.ok ? link.value : '');
    try {
      saveFile(`raftide-${name}.${format}`, await exportImage(pane, format, attribution));
    } catch (error) {
      controller.toast('problem', say.sharing.failed(messageOf(error)));
    }
  };
  return (
    <ShareSection title={say.sharing.picture} words={say.sharing.pictureWords}>
      <ul>
        {panes.map((name) => (
          <li key={name} className="flex items-center gap-2 border-t border-hairline py-[5px] text-xs">
            <span className="flex-1">{nameOf(name)}</span>
            {(['png', 'svg'] as const).map((format) => (
              <Button
                key={format}
                className="num h-7 px-2 text-2xs uppercase"
                aria-label={say.sharing.save(nameOf(name), format.toUpperCase())}
                onClick={() => void save(name, format)}
              >
                {format}
              </Button>
            ))}
          </li>
        ))}
      </ul>
    </ShareSection>
  );
}
