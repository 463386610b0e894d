import { Download } from 'lucide-react';
import { zipFiles } from '../base/archive.ts';
import { saveFile } from '../base/file.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';

/** A button that downloads everything that changefeeds have written up to the playhead, as one ZIP archive. */
export function DownloadFilesButton() {
  const { controller, crashed, engine, store } = usePage();
  const downloadFiles = async (): Promise<void> => {
    const files = await engine.written();
    if (files.length === 0) controller.toast('info', say.written.nothing);
    else saveFile(`${store.getState().scenario?.id ?? 'raftide'}.zip`, await zipFiles(files));
  };
  return (
    <Button className="self-start" onClick={() => void downloadFiles().catch(crashed)}>
      <Download size={13} aria-hidden="true" />
      {say.written.take}
    </Button>
  );
}
