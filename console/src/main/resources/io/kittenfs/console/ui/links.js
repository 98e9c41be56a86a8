// Links that need no token: for downloads, for previews, and to share.

import {h, show} from './dom.js';
import {attempt, copyable, dialog, field, form, select} from './controls.js';
import {time} from './format.js';
import {ask, url, valueOf} from './api.js';
import {ROOT} from './root.js';
import {ownPassword} from './login.js';
import {nameOf} from './folder.js';

/** @import {Item} from './folder.js' */
/** @typedef {{url: string, expires_at?: string}} Link */

/** Proxies refuse longer request lines. */
const MAX_URL_LENGTH = 8000;

/**
 * Browsers name a download after its path, but remove the segments . and .. from it.
 * @param {string} key
 */
const pathOf = key => (/(^|\/)\.\.?(\/|$)|\0|\/$/.test(key) ? valueOf(key) : `/kv/${key.split('/').map(encodeURIComponent).join('/')}`);

/** @type {(method: 'GET' | 'ZIP', key: string, ttl: string) => Promise<Link>} */
const sign = (method, key, ttl) => ask('POST', '/kv:sign', {key, method, ttl});

/**
 * A link that outlasts the session. The secret cannot sign, so it creates a token that ends with the link.
 * @type {(own: typeof ask, method: 'GET' | 'ZIP', key: string, ttl: string) => Promise<Link>}
 */
const signForLonger = async (own, method, key, ttl) => {
  const wanted = {key, method, ttl};
  if ((await own('GET', '/whoami')).kind !== 'secret') return own('POST', '/kv:sign', wanted);
  const {token} = await own('POST', '/tokens', {name: 'console-links', rights: ['read'], ttl});
  return ask('POST', '/kv:sign', wanted, {headers: {Authorization: `Bearer ${token}`}});
};

/** @type {(caller: Caller, key: string, ttl: string) => Promise<string>} */
export const linkToFile = async (caller, key, ttl) => ROOT + (caller.kind === 'anybody' ? pathOf(key) : (await sign('GET', key, ttl)).url);

/**
 * Saves one file as it is, and anything else as a ZIP file.
 * @type {(caller: Caller, folder: string, items: Item[]) => Promise<void>}
 */
export const download = async (caller, folder, items) => {
  const [{key, value}] = items;
  if (items.length === 1 && value) return h('a', {href: await linkToFile(caller, key, '1h'), download: nameOf(key)}).click();
  const prefix = items.length === 1 ? key : folder;
  const names = items.length === 1 ? [] : items.map(item => `&name=${encodeURIComponent(item.key.slice(folder.length))}`);
  const href = ROOT + (caller.kind === 'anybody' ? url('/kv:zip', {prefix}) : (await sign('ZIP', prefix, '1m')).url) + names.join('');
  if (href.length > MAX_URL_LENGTH) throw new Error('That is too many names for one download. Select fewer, or download the whole folder.');
  // The browser would report a refusal without its reason.
  const {ok, status} = await fetch(href, {method: 'HEAD', headers: {'Kitten-Console': 'true'}});
  if (!ok) throw new Error(status === 404 ? 'A folder is empty, or an object is no longer there.' : 'The download cannot begin now. Try again later.');
  h('a', {href, download: ''}).click();
};

/** @param {string} link */
async function qrCode(link) {
  if (['localhost', '127.0.0.1', '[::1]'].includes(location.hostname)) return h('small', {}, 'It works on this machine only, because it names localhost.');
  // A long link has no code.
  const code = await ask('POST', '/ui/qr', undefined, {body: link}).catch(() => null);
  return code && h('svg.qr', {viewBox: `0 0 ${code.size} ${code.size}`, role: 'img', 'aria-label': 'The link as a QR code'}, h('path', {d: code.path, fill: '#000'}));
}

/** @type {(caller: Caller, item: Item, isPublic: boolean) => Promise<void>} */
export const share = async (caller, {key, value}, isPublic) => {
  const method = value ? 'GET' : 'ZIP';
  const isSigned = caller.kind !== 'anybody' && !isPublic;
  const lifetime = select({'1h': 'An hour', '12h': 'Up to twelve hours', '1d': 'A day', '7d': 'Seven days', '30d': '30 days'}, '12h');
  const place = h('div.stack');
  /** @type {(link: Link, ttl: string) => Promise<void>} */
  const present = async ({url: path, expires_at: end}, ttl) => {
    const link = location.origin + ROOT + path;
    const code = await qrCode(link);
    if (ttl !== lifetime.value) return draw();
    show(place, h('p', {}, end ? [`Anyone with this link can ${value ? 'open it' : 'download this folder, with all that is added,'} until `, time(end), ', unless your access ends sooner.']
      : 'Anyone who reaches this store can open this link.'), copyable(link, 'the link'), code);
  };
  const draw = async () => {
    const ttl = lifetime.value;
    show(place);
    if (ttl.endsWith('h')) return present(isSigned ? await sign(method, key, ttl) : {url: value ? pathOf(key) : url('/kv:zip', {prefix: key})}, ttl);
    const own = ownPassword(caller);
    show(place, form([own.field], h('button.primary', {}, 'Create the link'), async () => present(await signForLonger(own.ask, method, key, ttl), ttl)));
  };
  lifetime.addEventListener('change', () => attempt(lifetime, draw));
  await draw();
  dialog('Share', isSigned && field('The link works for', lifetime), place);
};
