// The dialog of one file.

import {h, show} from './dom.js';
import {button, confirm, copyable, dialog, field, notice} from './controls.js';
import {counted, reason, size, time, visible} from './format.js';
import {icon} from './icons.js';
import {ask, send, url, valueOf} from './api.js';
import {may} from './login.js';
import {folderOf, kindOf} from './folder.js';
import {isPicture, picture} from './pictures.js';
import {remove} from './deletion.js';
import {qr} from './qr.js';

/** @typedef {() => Promise<void>} Changed */

const MAX_TEXT_BYTES = 256 << 10;

/** @param {Value} value */
async function preview(value) {
  if (isPicture(value)) return h('div.preview', {}, await picture(value, 1400));
  if (kindOf({key: value.key, value}) !== 'text' || value.size > MAX_TEXT_BYTES) return null;
  return h('pre.preview', {tabIndex: 0}, await (await send('GET', valueOf(value.key))).text());
}

/**
 * A URL that needs no token. The secret cannot sign, so a tab that has it creates a token for that.
 * @type {(key: string, caller: Caller, ttl: string) => Promise<string>}
 */
const signed = async (key, caller, ttl) => {
  if (caller.kind === 'secret' && !sessionStorage.getItem('signer')) {
    sessionStorage.setItem('signer', (await ask('POST', '/tokens', {name: 'console-links', rights: ['read'], ttl: '30d'})).token);
  }
  const signer = sessionStorage.getItem('signer');
  try {
    return (await ask('POST', '/kv:sign', {key, method: 'GET', ttl}, signer ? {headers: {Authorization: `Bearer ${signer}`}} : {})).url;
  } catch (failure) {
    sessionStorage.removeItem('signer');
    throw failure;
  }
};

/** @type {(link: string, isSigned: boolean) => void} */
const share = (link, isSigned) => dialog('Share',
  h('p', {}, isSigned ? 'Anyone with this link can open the file for seven days, while the token that signed it is valid.' : 'Anyone who reaches this store can open this link.'),
  copyable(link, 'the link'),
  ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname) ? h('small', {}, 'It works on this machine only, because it names localhost.') : qr(link));

/** @type {(value: Value, title: 'Copy' | 'Move', changed: Changed) => void} */
const copy = (value, title, changed) => {
  const target = h('input', {value: value.key, required: true});
  confirm({
    title,
    content: field('New name, with its folders', target),
    label: title,
    action: async () => {
      await send('PUT', valueOf(target.value, title === 'Move' ? {modified_at: value.modified_at, expires_at: value.expires_at} : {}),
        {headers: {'Kitten-Copy-From': encodeURIComponent(value.key), 'Kitten-Copy-If-Match': value.etag, 'If-None-Match': '*'}});
      if (title === 'Move') await send('DELETE', valueOf(value.key), {headers: {'If-Match': value.etag}});
      await changed();
    },
  });
};

/** @type {(value: Value, changed: Changed) => void} */
const expire = (value, changed) => {
  const ttl = h('input', {value: '7d', required: true, pattern: '0|[0-9]+(m|h|d)', title: 'Such as 30m, 12h or 7d'});
  confirm({
    title: 'Expiry',
    content: field('Delete it for good after', ttl, 'Such as 12h or 7d; 0 for never.'),
    label: 'Save',
    action: () => send('PATCH', valueOf(value.key, {ttl: ttl.value})).then(changed),
  });
};

/** @type {(key: string, etag: string) => Promise<{etag: string}>} */
const swapVersions = (key, etag) => ask('POST', url('/kv:undo', {key}), undefined, {headers: {'If-Match': etag}});

/** @type {(value: Value, caller: Caller, isPublic: boolean, changed: Changed) => void} */
export const details = (value, caller, isPublic, changed) => {
  const {key} = value;
  const name = key.slice(folderOf(key).length) || key;
  const needsSignature = caller.kind !== 'anybody' && !isPublic;
  const [content, former] = [h('div'), h('div')];
  /** @param {string} ttl */
  const link = async ttl => new URL(needsSignature ? await signed(key, caller, ttl) : valueOf(key), location.href).href;
  /** @type {(label: string, action: () => unknown) => HTMLElement | false} */
  const change = (label, action) => may(caller, 'write') && button(label, () => {
    box.close();
    return action();
  });
  const box = dialog(visible(name), content,
    h('dl.facts', {}, Object.entries({
      Size: `${size(value.size)} (${counted(value.size, 'byte')})`,
      Type: value.content_type,
      Modified: time(value.modified_at),
      Expires: time(value.expires_at) ?? 'Never',
      'SHA-256': h('code', {}, value.digest.replace('sha-256:', '')),
    }).map(([fact, text]) => [h('dt', {}, fact), h('dd', {}, text)])),
    former,
    h('div.row', {},
      button([icon('download'), 'Download'], async () => h('a', {href: await link('1m'), download: name}).click(), {className: 'primary'}),
      button('Share', async () => share(await link('7d'), needsSignature)),
      change('Copy', () => copy(value, 'Copy', changed)),
      change('Move', () => copy(value, 'Move', changed)),
      change('Expiry', () => expire(value, changed)),
      change('Delete', () => remove([{key, value}], changed))));
  box.classList.add('wide');
  preview(value).then(shown => show(content, shown), failure => show(content, h('small', {}, `No preview: ${reason(failure)}`)));
  ask('GET', url('/kv', {prefix: key, deleted: 'all', limit: 1})).then((/** @type {KeyPage} */ {keys: [kept]}) => show(former, kept?.key === key
    && h('div.row.apart.well', {}, h('span', {}, `It replaced a version with ${size(kept.size)} from `, time(kept.modified_at), '.'),
      change('Restore that version', async () => {
        const {etag} = await swapVersions(key, value.etag);
        notice(`Restored the former version of ${visible(name)}.`, () => swapVersions(key, etag).then(changed));
        await changed();
      }))), failure => show(former, h('small', {}, `Former versions are unknown: ${reason(failure)}`)));
};
