// Links that need no token: for downloads and previews.

import { h } from './dom.js';
import { ask, url, valueOf } from './api.js';
import { ROOT } from './root.js';
import { nameOf } from './folder.js';

/** @import {Item} from './folder.js' */

/** Proxies refuse longer request lines. */
const MAX_URL_LENGTH = 8000;

/**
 * Browsers name a download after its path, but remove the segments . and .. from it.
 * @param {string} key
 */
export const pathOf = (key) =>
  /(^|\/)\.\.?(\/|$)|\0|\/$/.test(key) ? valueOf(key) : `/kv/${key.split('/').map(encodeURIComponent).join('/')}`;

/** @type {(method: 'GET' | 'ZIP', key: string, ttl: string) => Promise<{url: string}>} */
const sign = (method, key, ttl) => ask('POST', '/kv:sign', { key, method, ttl });

/** @type {(caller: Caller, key: string, ttl: string, as?: 'pdf' | 'bytes') => Promise<string>} `as` replaces the stored type */
export const linkToFile = async (caller, key, ttl, as) => {
  const path = caller.kind === 'anybody' ? pathOf(key) : (await sign('GET', key, ttl)).url;
  return ROOT + path + (as ? `${path.includes('?') ? '&' : '?'}kitten-console-as=${as}` : '');
};

/**
 * Saves one file as it is, and anything else as a ZIP file.
 * @type {(caller: Caller, folder: string, items: Item[]) => Promise<void>}
 */
export const download = async (caller, folder, items) => {
  const [{ key, value }] = items;
  // Browsers add the extension of its type to a name without one.
  const as = /.\.[^.]/s.test(nameOf(key)) ? undefined : 'bytes';
  if (items.length === 1 && value)
    return h('a', { href: await linkToFile(caller, key, '1h', as), download: nameOf(key) }).click();
  const prefix = items.length === 1 ? key : folder;
  const names =
    items.length === 1 ? [] : items.map((item) => `&name=${encodeURIComponent(item.key.slice(folder.length))}`);
  const href =
    ROOT +
    (caller.kind === 'anybody' ? url('/kv:zip', { prefix }) : (await sign('ZIP', prefix, '1m')).url) +
    names.join('');
  if (href.length > MAX_URL_LENGTH)
    throw new Error('That is too many names for one download. Select fewer, or download the whole folder.');
  // The browser would report a refusal without its reason.
  const { ok, status } = await fetch(href, { method: 'HEAD', headers: { 'Kitten-Console': 'true' } });
  if (!ok)
    throw new Error(
      status === 404
        ? 'A folder is empty, or an object is no longer there.'
        : 'The download cannot begin now. Try again later.',
    );
  h('a', { href, download: '' }).click();
};
