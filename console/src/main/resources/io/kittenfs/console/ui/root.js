// Where the store is. A proxy may serve it below a path, beside other stores and programs.

/** That path, without a final slash; usually empty. */
export const ROOT = new URL('..', import.meta.url).pathname.slice(0, -1);

/** @typedef {'authorization'} Credential */

/** The credentials of this tab for this store. */
export const session = {
  /** @param {Credential} name */
  get: name => sessionStorage.getItem(ROOT + name),
  /** @type {(name: Credential, text: string) => void} */
  set: (name, text) => sessionStorage.setItem(ROOT + name, text),
  clear: () => sessionStorage.removeItem(`${ROOT}authorization`),
};
