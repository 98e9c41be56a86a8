// The dialog of one file.

import { h, show } from './dom.js';
import { button, confirm, dialog, notice, showFailure } from './controls.js';
import { counted, reason, size, time, visible } from './format.js';
import { icon } from './icons.js';
import { send, valueOf } from './api.js';
import { address, enterFile, leaveFile } from './address.js';
import { may } from './login.js';
import { folderOf, lookUp, nameOf } from './folder.js';
import { history } from './history.js';
import { changed } from './live.js';
import { download } from './links.js';
import { share } from './shares.js';
import { noPreview, preview } from './preview.js';
import { describeExpiry, properties } from './properties.js';
import { mayMove, mayReadHistory, mayRewrite } from './rights.js';
import { remove } from './deletion.js';
import { askWhereTo, rename } from './destination.js';
import { typed } from './typed.js';

/** @param {number} minutes as the field takes them, to the hour if they are many */
function timeLeft(minutes) {
  if (minutes < 120) return `${Math.max(1, Math.round(minutes))}min`;
  const hours = Math.round(minutes / 60);
  return `${Math.floor(hours / 24)}d${hours % 24}h`.replace(/^0d|(?<=d)0h$/, '');
}

/** @type {(value: Value, caller: Caller) => Promise<void>} */
const expire = async ({ key, etag, expires_at: listed }, caller) => {
  const unchanged = { headers: { 'If-Match': etag } };
  const headers = may(caller, 'get', key) ? (await send('HEAD', valueOf(key), unchanged)).headers : undefined;
  const end = headers ? headers.get('Expires') : listed;
  const ttl = typed('duration', 'Delete it after', 'From now, such as 12h, 7d or never.', {
    defaultValue: end ? timeLeft((Date.parse(end) - Date.now()) / 60_000) : 'never',
    required: true,
  });
  const name = visible(nameOf(key));
  confirm({
    title: `Expiry of ${name}`,
    content: [
      headers && h('p', {}, 'Expires: ', describeExpiry(headers)),
      ttl.field,
      h('p.quiet', {}, 'Unless its bucket keeps versions, that is for good. It does not put off a lifecycle rule.'),
    ],
    label: 'Save',
    action: async () => {
      const wanted = await ttl.change('0');
      if (wanted === undefined) return;
      await send('PATCH', valueOf(key, { ttl: wanted }), unchanged);
      notice(`Changed the expiry of ${name}.`);
      await changed();
    },
  });
};

/** @type {(value: Value, caller: Caller, isPublic: boolean, steps: HTMLElement | false) => HTMLDialogElement} */
const details = (value, caller, isPublic, steps) => {
  const { key } = value;
  const name = visible(nameOf(key));
  const item = { key, value };
  const content = h('div');
  const mayGet = may(caller, 'get', key);
  /** @type {(isAllowed: boolean, label: string, action: () => unknown) => HTMLElement | false} */
  const change = (isAllowed, label, action) =>
    isAllowed &&
    button(label, () => {
      box.close();
      return action();
    });
  const box = dialog(
    name,
    content,
    h(
      'div.row',
      {},
      mayGet &&
        button([icon('download'), 'Download'], () => download(caller, folderOf(key), [item]), { className: 'primary' }),
      mayGet && button('Share', () => share(caller, item, isPublic)),
      change(mayMove(caller, key), 'Rename', () => rename(caller, item)),
      change(mayGet && may(caller, 'put'), 'Copy', () => askWhereTo(caller, 'Copy', [item])),
      change(mayMove(caller, key), 'Move', () => askWhereTo(caller, 'Move', [item])),
      change(mayRewrite(caller, key), 'Expiry', () => expire(value, caller)),
      change(may(caller, 'delete', key), 'Delete', () => remove(caller, [item])),
    ),
    h(
      'dl.facts',
      {},
      Object.entries({
        Size: `${size(value.size)} (${counted(value.size, 'byte')})`,
        Type: value.content_type,
        Modified: time(value.modified_at),
        ...(!mayGet && value.expires_at && { Expires: time(value.expires_at) }),
        [value.digest.split(':')[0].toUpperCase()]: h('code', {}, value.digest.split(':')[1]),
      }).map(([fact, text]) => [h('dt', {}, fact), h('dd', {}, text)]),
      mayGet && properties(value, caller),
    ),
    mayReadHistory(caller, key) && history(value, caller, () => box.close()),
  );
  box.classList.add('viewer');
  if (steps) box.querySelector('h2')?.after(steps);
  if (mayGet)
    preview(value, caller).then(
      (shown) => show(content, shown),
      (failure) => show(content, noPreview(reason(failure))),
    );
  return box;
};

/**
 * Keeps the dialog of a file and the URL in step.
 * @param {import('./console.js').Visit} visit
 * @param {() => Value[]} files those of the page, in their order
 * @param {(key: string) => boolean} isPublic
 */
export function viewer({ caller, left }, files, isPublic) {
  /** @type {HTMLDialogElement | undefined} */
  let shown;
  /** @type {(value: Value, pressed?: number) => void} */
  const open = (value, pressed) => {
    const all = files();
    const position = all.findIndex((other) => other.key === value.key);
    const steps = ['Previous object', 'Next object'].map((label, side) => {
      const neighbour = all[position + 2 * side - 1];
      return button(label, () => open(neighbour, side), { disabled: !neighbour });
    });
    shown?.close();
    enterFile(value.key);
    const box = (shown = details(
      value,
      caller,
      isPublic(value.key),
      position >= 0 && all.length > 1 && h('div.row.steps', {}, steps),
    ));
    if (pressed !== undefined) steps[pressed].focus();
    box.addEventListener('close', () => box === shown && !left.aborted && address().open === value.key && leaveFile());
    box.addEventListener('keydown', (event) => {
      if (!event.altKey && !(event.target instanceof HTMLMediaElement))
        steps[['ArrowLeft', 'ArrowRight'].indexOf(event.key)]?.click();
    });
  };
  const followUrl = async () => {
    const key = address().open;
    if (key === null) return shown?.close();
    const value = await lookUp(key);
    if (left.aborted || address().open !== key) return;
    if (value) open(value);
    else showFailure(`${visible(nameOf(key))} is no longer there.`);
  };
  addEventListener('hashchange', () => followUrl().catch((failure) => showFailure(reason(failure))), { signal: left });
  return { open, followUrl };
}
