/**
 * Wraps a web storage so that its errors are ignored. Storage may be full, or forbidden as in an embed, where even accessing it throws. The
 * page then works without remembering.
 */
function guarded(storage: () => Storage) {
  return {
    get(key: string): string | null {
      try {
        return storage().getItem(key);
      } catch {
        return null;
      }
    },
    /** Stores a value; null removes the key. */
    set(key: string, value: string | null): void {
      try {
        if (value === null) storage().removeItem(key);
        else storage().setItem(key, value);
      } catch {
        // A failure to store is ignored: nothing that is stored is worth interrupting the user for.
      }
    },
  };
}

export const browserStorage = guarded(() => localStorage);
export const tabStorage = guarded(() => sessionStorage);
