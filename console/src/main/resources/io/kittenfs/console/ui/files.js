// The pages of files: those of a folder, and the deleted ones.

import {h, released, show} from './dom.js';
import {button, confirm, empty, field, heading, select} from './controls.js';
import {number, visible} from './format.js';
import {icon} from './icons.js';
import {ask, pages, url} from './api.js';
import {covers, may} from './login.js';
import {MAX_ITEMS, folderOf, itemsOf, linkTo, usage} from './folder.js';
import {Listing} from './listing.js';
import {follow} from './live.js';
import {details} from './details.js';
import {remove, restore} from './deletion.js';
import {uploadControls} from './upload.js';

/** @import {Visit} from './console.js' */
/** @import {Item} from './folder.js' */
/** @typedef {{read: string[], list: string[]}} PublicFolders */

/** @type {(prefix: string, root: string, page: string) => import('./dom.js').Child} */
const breadcrumbs = (prefix, root, page) => ['', ...prefix.match(/[^/]*\/|[^/]+/g) ?? []].map((part, index, parts) => {
  const name = index === 0 ? root : visible(part.endsWith('/') ? part.slice(0, -1) || '/' : `${part}…`);
  return index === parts.length - 1 ? name : [h('a', {href: linkTo(parts.slice(0, index + 1).join(''), page)}, name), h('span.quiet', {}, ' / ')];
});

/**
 * Returns a function that reads a list into a listing, and abandons the read before.
 * @type {(listing: Listing, visit: Visit, isDeleted: boolean) => () => Promise<void>}
 */
const reader = (listing, {caller, path, left}, isDeleted) => {
  const remark = h('div.row.quiet');
  listing.element.prepend(remark);
  let reads = 0;
  return async () => {
    const read = ++reads;
    const prefixes = covers(caller, path) ? [path] : caller.prefixes.filter(own => own.startsWith(path));
    if (!isDeleted && !covers(caller, path)) return listing.set(prefixes.map(key => ({key})), true);
    /** @type {Item[]} */
    const items = [];
    for (const prefix of prefixes) {
      for await (const page of pages(isDeleted ? {prefix, deleted: true} : {prefix, delimiter: '/'}, left)) {
        if (read !== reads) return;
        const isFirst = read === 1 && items.length === 0;
        items.push(...itemsOf(page, prefix));
        if (page.next && items.length >= MAX_ITEMS) {
          show(remark, `These are only the first ${number(items.length)}.`, button('Find all that begin with the filter', () => {
            location.hash = linkTo(folderOf(path) + listing.filter.value, isDeleted ? 'deleted' : 'keys');
          }));
          return listing.set(items, false);
        }
        if (page.next && isFirst) listing.set(items, false);
        if (page.next && read === 1) show(remark, `Reading the folder: ${number(items.length)} so far…`);
      }
    }
    await released();
    if (read !== reads) return;
    show(remark);
    listing.set(items, true);
  };
};

/** @type {(prefixes: string[], key: string) => boolean} */
const isBelow = (prefixes, key) => prefixes.some(prefix => key.startsWith(prefix));

/** @type {(folder: string, open: PublicFolders, changed: () => Promise<void>) => HTMLElement} */
const visibility = (folder, open, changed) => {
  const now = isBelow(open.list, folder) ? 'list' : isBelow(open.read, folder) ? 'read' : 'private';
  return button(now === 'private' ? [icon('lock'), 'Private'] : [icon('globe'), 'Public'], () => {
    const choice = select({private: 'Private: only with a token', read: 'Public: anyone can read its files', list: 'Public: anyone can read and list its files'}, now);
    confirm({
      title: `Who can read ${visible(folder)}`,
      content: field('Access', choice, 'This replaces what was set for the folders inside it.'),
      label: 'Save',
      action: () => (choice.value === 'private' ? ask('DELETE', url('/kv:public', {prefix: folder}))
        : ask('PUT', url('/kv:public', {prefix: folder, list: choice.value === 'list'}))).then(changed),
    });
  });
};

/** @param {string} parent */
function newFolder(parent) {
  const name = h('input', {required: true, pattern: '[^\\/]+', title: 'A name without a slash'});
  confirm({
    title: 'New folder',
    content: field('Name', name, 'A folder exists as long as it has files.'),
    label: 'Open',
    action: () => {
      location.hash = linkTo(`${parent}${name.value}/`);
    },
  });
}

/** @param {Visit} visit */
export async function files(visit) {
  const {page, caller, path, left} = visit;
  if (!covers(caller, path) && caller.prefixes.length === 1) return location.replace(linkTo(caller.prefixes[0]));
  const folder = folderOf(path);
  const mayWrite = may(caller, 'write') && covers(caller, path);
  const mayPublish = may(caller, 'admin') && caller.kind !== 'anybody';
  /** @type {PublicFolders} */
  let open = {read: [], list: []};
  const access = h('div');
  const listing = new Listing({
    folder,
    isDeleted: false,
    opener: ({key, value}, content) => (value
      ? button(content, () => details(value, caller, isBelow(open.read, key), draw), {className: 'text item'})
      : h('a.item', {href: linkTo(key)}, content)),
    isPublic: ({key}) => isBelow(open.read, key) && !isBelow(open.read, folder),
    measure: async key => [...(await usage(key, left)).values()]
      .reduce((all, one) => ({keys: all.keys + one.keys, bytes: all.bytes + one.bytes}), {keys: 0, bytes: 0}),
    actions: mayWrite && (items => button([icon('trash'), 'Delete'], () => remove(items, draw))),
    nothing: () => empty('folder', path ? 'This folder is empty' : 'No files yet', mayWrite
      && h('p', {}, 'Drop files or folders here, or copy them with ', h('code', {}, 'kittenfs cp'), ' or any S3 program.')),
  }, left);
  const read = reader(listing, visit, false);
  /** @returns {Promise<void>} */
  async function draw() {
    if (left.aborted) return;
    if (mayPublish) open = await ask('GET', '/kv:public');
    show(access, mayPublish && folder && visibility(folder, open, draw));
    await read();
  }
  show(page, heading(breadcrumbs(path, 'Files', 'keys'), access,
    mayWrite && [button('New folder', () => newFolder(folder)), uploadControls(folder, page, draw)]), listing.element);
  await (covers(caller, path) ? follow(path, left, draw) : draw());
}

/** @param {Visit} visit */
export async function deletedFiles(visit) {
  /** @type {Listing} */
  const listing = new Listing({
    folder: folderOf(visit.path),
    isDeleted: true,
    opener: (_, content) => h('div.item', {}, content),
    isPublic: () => false,
    measure: async () => undefined,
    actions: may(visit.caller, 'write') && (items => button([icon('undo'), 'Restore'], () => restore(items).finally(read), {className: 'primary'})),
    nothing: () => empty('trash', 'No deleted files', h('p', {}, 'Deleted files wait here for a while. To get a replaced version back, open its file.')),
  }, visit.left);
  const read = reader(listing, visit, true);
  show(visit.page, heading(breadcrumbs(visit.path, 'Deleted', 'deleted')), listing.element);
  await read();
}
