// Where the store is. A proxy may serve it below a path, beside other stores and programs.

/** That path, without a final slash; usually empty. */
export const ROOT = new URL('..', import.meta.url).pathname.slice(0, -1);

/** @typedef {'authorization' | 'warning'} Item */

/** What this tab keeps for this store: its credentials, and a warning for the login page. */
export const session = {
  /** @param {Item} name */
  get: (name) => sessionStorage.getItem(ROOT + name),
  /** @type {(name: Item, text: string) => void} */
  set: (name, text) => sessionStorage.setItem(ROOT + name, text),
  /** @param {Item} name */
  clear: (name = 'authorization') => sessionStorage.removeItem(ROOT + name),
};
