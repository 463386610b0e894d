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
    /** Stores a value; null removes the key. Returns false if the browser refused. */
    set(key: string, value: string | null): boolean {
      try {
        if (value === null) storage().removeItem(key);
        else storage().setItem(key, value);
        return true;
      } catch {
        return false;
      }
    },
    /** Returns a value, and removes its key. */
    take(key: string): string | null {
      const value = this.get(key);
      this.set(key, null);
      return value;
    },
  };
}

export const browserStorage = guarded(() => localStorage);
export const tabStorage = guarded(() => sessionStorage);
