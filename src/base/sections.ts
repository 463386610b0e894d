/** A byte array divided into sections. The sections with the same index in two serialised states hold similar data. */
export interface SectionedBytes {
  readonly bytes: Uint8Array;
  /** Where each section ends, and the next one begins. */
  readonly ends: readonly number[];
}

export const NO_SECTIONS: SectionedBytes = { bytes: new Uint8Array(0), ends: [] };

export function oneSection(bytes: Uint8Array): SectionedBytes {
  return { bytes, ends: [bytes.length] };
}

/** Returns the offset at which a section begins. A missing section begins at the end of the bytes. */
export function sectionStart({ bytes, ends }: SectionedBytes, section: number): number {
  if (section === 0) return 0;
  return ends[section - 1] ?? bytes.length;
}
