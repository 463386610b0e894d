import type { EngineCalls } from '../../worker/protocol.ts';

/** Packs the files into one ZIP archive. */
export async function zipFiles(files: Awaited<ReturnType<EngineCalls['written']>>): Promise<Blob> {
  const { strToU8, zipSync } = await import('fflate');
  const bytes = zipSync(Object.fromEntries(files.map(({ path, text }) => [path, strToU8(text)])));
  return new Blob([bytes], { type: 'application/zip' });
}
