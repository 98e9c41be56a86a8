// Asks where files and folders should go.

import { h, show } from './dom.js';
import { button, confirm, field } from './controls.js';
import { counted, reason, visible } from './format.js';
import { icon } from './icons.js';
import { findBucket } from './directory.js';
import { folderOf, contents, isBucket, nameOf, parentOf } from './folder.js';
import { transfer } from './transfer.js';

/** @import {Item} from './folder.js' */

const MAX_OFFERED = 200;

/** @param {string} [value] */
export const nameInput = (value) =>
  h('input', {
    value,
    required: true,
    pattern: '(?!\\.\\.?$|\\s+$)[^\\/]+',
    title: 'A name without a slash, and not only spaces',
    autocapitalize: 'none',
  });

/** @type {(caller: Caller, item: Item) => void} */
export const rename = (caller, item) => {
  const name = nameInput(nameOf(item.key));
  confirm({
    title: 'Rename',
    content: field('New name', name),
    label: 'Rename',
    action: () => transfer(caller, 'Move', [[item, parentOf(item.key) + name.value + (item.value ? '' : '/')]]),
  });
  const dot = item.value ? name.value.lastIndexOf('.') : -1;
  name.setSelectionRange(0, dot > 0 ? dot : name.value.length);
};

/**
 * Offers the folders inside the one that a field names.
 * @type {(caller: Caller, target: HTMLInputElement, moving: Item[]) => HTMLElement}
 */
const folderPicker = (caller, target, moving) => {
  const place = h('div.picker', { role: 'group', 'aria-label': 'Folders' });
  /** @type {(folder: string, label: string) => HTMLElement} */
  const choice = (folder, label) =>
    button(
      [icon('folder'), label],
      () => {
        target.value = folder;
        target.focus();
        return draw(folder);
      },
      { className: 'text item' },
    );
  /** @param {string} folder */
  async function draw(folder) {
    /** @type {Item[]} */
    const inside = [];
    for await (const { items } of contents(caller, folder)) {
      inside.push(...items.filter((item) => !item.value && !moving.some(({ key }) => key === item.key)));
      if (inside.length > MAX_OFFERED || !place.isConnected) break;
    }
    show(
      place,
      folder && choice(parentOf(folder), 'One folder up'),
      inside.slice(0, MAX_OFFERED).map(({ key }) => choice(key, visible(nameOf(key)))),
      inside.length > MAX_OFFERED && h('small', {}, 'There are more. Type the name of the folder.'),
    );
  }
  draw(folderOf(target.value)).catch((failure) => show(place, h('small', {}, reason(failure))));
  return place;
};

/** @type {(caller: Caller, verb: 'Copy' | 'Move', items: Item[]) => void} */
export const askWhereTo = (caller, verb, items) => {
  const isOneFile = items.length === 1 && Boolean(items[0].value);
  const target = h('input', { value: isOneFile ? items[0].key : parentOf(items[0].key), autocapitalize: 'none' });
  const action = async () => {
    const path = target.value.split('/').filter(Boolean).join('/');
    if (/(^|\/)\.\.?(\/|$)/.test(path)) throw new Error('Write the whole path, without . and .. in it.');
    const parts = items[0].key.split('/');
    if (path && path.split('/').some((name, index) => !name.trim() && name !== parts[index]))
      throw new Error('A name cannot be only spaces.');
    const folder = path && `${path}/`;
    const isFolder =
      !isOneFile ||
      !path ||
      target.value.endsWith('/') ||
      (await contents(caller, folder).next()).value?.exists ||
      (isBucket(folder) && (await findBucket(folder)));
    await transfer(
      caller,
      verb,
      items.map((item) => [item, isFolder ? folder + item.key.slice(parentOf(item.key).length) : path]),
    );
  };
  confirm({
    title: `${verb} ${items.length === 1 ? visible(nameOf(items[0].key)) : counted(items.length, 'item')}`,
    content: [
      field(
        isOneFile ? 'To this folder, or this new name' : 'To this folder',
        target,
        'End a new folder with a slash.',
      ),
      folderPicker(caller, target, items),
    ],
    label: verb,
    action,
  });
};
