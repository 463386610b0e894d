import { hash32 } from '../../base/hash.ts';

/** Returns eight hex digits that detect a damaged link. It is not a signature. */
export function checksum(text: string): string {
  return hash32(text, 0x7f4a7c15).toString(16).padStart(8, '0');
}
