// The pages of files: those of a folder, and the deleted ones.

import { h, released, show } from './dom.js';
import { button, confirm, empty, field, heading, iconButton } from './controls.js';
import { number, visible } from './format.js';
import { icon } from './icons.js';
import { ask } from './api.js';
import { address, linkTo } from './address.js';
import { covers, may, mayDownload, mayDestroy } from './login.js';
import { MAX_ITEMS, OUTSIDE_BUCKETS, createFolder, deleted, folderOf, contents, isBucket, usage } from './folder.js';
import { Listing } from './listing.js';
import { changed, drawOnChange, follow } from './live.js';
import { isBelow, mayPublish, visibility } from './buckets.js';
import { viewer } from './details.js';
import { destroy, withFolders } from './deleted.js';
import { remove, restore } from './deletion.js';
import { askWhereTo, nameInput, rename } from './destination.js';
import { deleters, lockBadges } from './history.js';
import { download } from './links.js';
import { share } from './shares.js';
import { askWhen } from './past.js';
import { mayMove, mayReadHistory, mayRewrite } from './rights.js';
import { searcher } from './search.js';
import { uploadControls } from './upload.js';

/** @import {Visit} from './console.js' */
/** @import {Item} from './folder.js' */

/** @type {(prefix: string, root: string, page: string) => import('./dom.js').Child} */
const breadcrumbs = (prefix, root, page) =>
  ['', ...(prefix.match(/[^/]*\/|[^/]+/g) ?? [])].map((part, index, parts) => {
    const name = index === 0 ? root : visible(part.endsWith('/') ? part.slice(0, -1) || '/' : `${part}…`);
    return index === parts.length - 1
      ? name
      : [h('a', { href: linkTo(parts.slice(0, index + 1).join(''), page) }, name), h('span.quiet', {}, ' / ')];
  });

/**
 * Returns a function that reads a list into a listing, and abandons the read before.
 * @type {(listing: Listing, visit: Visit, isDeleted: boolean) => () => Promise<void>}
 */
const reader = (listing, { caller, path, left }, isDeleted) => {
  const remark = h('div.row.quiet');
  listing.element.prepend(remark);
  let reads = 0;
  return async () => {
    const read = ++reads;
    /** @type {Item[]} */
    const items = [];
    /** @param {boolean} isComplete */
    const set = async (isComplete) => {
      const shown = isDeleted
        ? await withFolders(
            caller,
            folderOf(path),
            items.flatMap((item) => item.value ?? []),
            left,
          )
        : items;
      if (read === reads) listing.set(shown, isComplete);
    };
    for await (const page of (isDeleted ? deleted : contents)(caller, path, left)) {
      if (read !== reads) return;
      const isFirst = read === 1 && items.length === 0;
      items.push(...page.items);
      if (page.hasMore && items.length >= MAX_ITEMS) {
        show(
          remark,
          `These are only the first ${number(items.length)}.`,
          button('Find all that begin with the filter', () => {
            location.hash = linkTo(folderOf(path) + listing.filter.value, isDeleted ? 'deleted' : 'keys');
          }),
        );
        return set(false);
      }
      if (page.hasMore && isFirst) await set(false);
      if (page.hasMore && read === 1) show(remark, `Reading the folder: ${number(items.length)} so far…`);
    }
    await released();
    if (read !== reads) return;
    show(remark);
    await set(true);
  };
};

/** @param {string} parent */
function newFolder(parent) {
  const name = nameInput();
  confirm({
    title: 'New folder',
    content: field('Name', name),
    label: 'Create',
    action: async () => {
      const folder = `${parent}${name.value}/`;
      const action = async () => {
        await createFolder(folder);
        location.hash = linkTo(folder);
      };
      if (parent || isBucket(folder)) return action();
      const title = `${visible(name.value)} cannot be a bucket`;
      return confirm({ title, content: OUTSIDE_BUCKETS, label: 'Create a folder', isDangerous: true, action });
    },
  });
}

/** @param {Visit} visit */
export async function files(visit) {
  const { page, caller, path, left } = visit;
  if (!covers(caller, path) && caller.prefixes.length === 1) return location.replace(linkTo(caller.prefixes[0]));
  const { find } = address();
  const folder = folderOf(path);
  const mayPut = may(caller, 'put', folder);
  /** @type {(items: Item[], verb: string) => boolean} */
  const mayAll = (items, verb) => items.every(({ key }) => may(caller, verb, key));
  const whole = !find && path === folder && mayDownload(caller, folder) && [{ key: folder }];
  /** @type {PublicFolders} */
  let open = { read: [], list: [] };
  const access = h('div');
  const dialogs = viewer(
    visit,
    () => listing.files(),
    (key) => isBelow(open.read, key),
  );
  /** @type {Listing} */
  const listing = new Listing(
    {
      folder,
      isDeleted: false,
      opener: ({ key, value }, content) =>
        value
          ? button(content, () => dialogs.open(value), { className: 'text item' })
          : h('a.item', { href: linkTo(key) }, content),
      isPublic: ({ key }) => isBelow(open.read, key) && !isBelow(open.read, folder),
      measure: (key) => usage(key, left),
      actions:
        covers(caller, path) &&
        ((items, areAll) => [
          items.every(({ key }) => mayDownload(caller, key)) &&
            button([icon('download'), 'Download'], () =>
              download(caller, folder, (areAll && items.length > 1 && whole) || items),
            ),
          items.length === 1 &&
            mayDownload(caller, items[0].key) &&
            button('Share', () => share(caller, items[0], Boolean(items[0].value) && isBelow(open.read, items[0].key))),
          items.every(({ key }) => mayMove(caller, key)) && [
            items.length === 1 && button('Rename', () => rename(caller, items[0])),
            button('Move', () => askWhereTo(caller, 'Move', items)),
          ],
          mayAll(items, 'delete') && button([icon('trash'), 'Delete'], () => remove(caller, items)),
        ]),
      shortcuts: {
        Delete: (items) => mayAll(items, 'delete') && remove(caller, items),
        F2: (items) => items.length === 1 && mayMove(caller, items[0].key) && rename(caller, items[0]),
      },
      search: (text) => {
        location.hash = `${linkTo(path)}?find=${encodeURIComponent(text)}`;
      },
      nothing: () =>
        find
          ? empty('file', 'Nothing found')
          : empty(
              'folder',
              path ? 'This folder is empty' : 'No objects yet',
              mayPut && h('p', {}, 'Press Upload, or drop files or folders here.'),
            ),
    },
    left,
  );
  show(
    page,
    find
      ? heading(
          `“${visible(find)}” in ${visible(path) || 'all objects'}`,
          h('a.button', { href: linkTo(path) }, 'End the search'),
        )
      : heading(
          breadcrumbs(path, 'Objects', 'keys'),
          whole &&
            iconButton('download', 'Download this folder', () => download(caller, folder, whole), {
              className: 'plain desktop',
            }),
          access,
          whole &&
            folder && [
              button('Share', () => share(caller, whole[0], false), { 'aria-label': 'Share this folder' }),
              mayReadHistory(caller, folder) && button('As it was', () => askWhen(folder)),
            ],
          mayPut && [button('New folder', () => newFolder(folder)), uploadControls(caller, folder, page, changed)],
        ),
    listing.element,
  );
  const read = find ? searcher(listing, visit, find) : reader(listing, visit, false);
  /** @returns {Promise<void>} */
  async function draw() {
    if (mayPublish(caller)) open = await ask('GET', '/kv:public');
    show(access, mayPublish(caller) && folder && visibility(folder, open, draw));
    await read();
  }
  drawOnChange(left, draw);
  await (covers(caller, path) && !find ? follow(path, left, draw) : draw());
  if (!document.querySelector('dialog')) await dialogs.followUrl();
}

/** @param {Visit} visit */
export async function deletedFiles(visit) {
  const { page, caller, path, left } = visit;
  const lockOf = lockBadges(caller, left);
  const listing = new Listing(
    {
      folder: folderOf(path),
      isDeleted: true,
      opener: (item, content) =>
        h(
          'div',
          {},
          item.value
            ? h('div.item', { tabIndex: -1 }, content)
            : h('a.item', { href: linkTo(item.key, 'deleted') }, content),
          lockOf(item),
        ),
      isPublic: () => false,
      measure: async () => undefined,
      actions:
        may(caller, 'put') &&
        may(caller, 'delete') &&
        mayDestroy(caller) &&
        ((items) =>
          items.every(({ key }) => mayRewrite(caller, key)) && [
            button([icon('undo'), 'Restore'], () => restore(items), { className: 'primary' }),
            button([icon('trash'), 'Free space'], () => destroy(items)),
          ]),
      shortcuts: {},
      author: may(caller, 'admin') ? deleters(left) : undefined,
      nothing: () =>
        empty(
          'trash',
          'No deleted objects',
          h('p', {}, 'Deleted objects wait here for a while. To get a replaced version back, open its object.'),
        ),
    },
    left,
  );
  const read = reader(listing, visit, true);
  show(page, heading(breadcrumbs(path, 'Deleted', 'deleted')), listing.element);
  drawOnChange(left, read);
  await (covers(caller, path) ? follow(path, left, read) : read());
}
