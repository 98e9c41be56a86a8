// What an action of the console needs, where that is more than one verb. A button is offered only if its action is allowed.

import { may, mayDestroy } from './login.js';

/** @typedef {(caller: Caller, keyOrFolder: string) => boolean} Right */

/** @type {(...needed: string[]) => Right} */
const all =
  (...needed) =>
  (caller, key) =>
    needed.every((what) => may(caller, what, key));

/** Also for a rename. */
export const mayMove = all('get', 'put', 'delete');

export const mayReadHistory = all('get', 'list', 's3:GetObjectVersion', 's3:ListBucketVersions');

/** @type {Right} for what can destroy data: undo, expiry, tags, locks, and freeing space */
export const mayRewrite = (caller, key) =>
  mayDestroy(caller) && all('put', 'delete', 's3:DeleteObjectVersion')(caller, key);
