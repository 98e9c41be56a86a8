// The buckets page: what S3 programs need, what is public, and what expires.

import {h, show} from './dom.js';
import {button, card, confirm, copyable, empty, field, heading, select, table} from './controls.js';
import {counted, visible} from './format.js';
import {icon} from './icons.js';
import {ask, url} from './api.js';
import {linkTo} from './address.js';
import {covers, may} from './login.js';
import {BUCKET_NAME, createFolder, isBucket, contents, nameOf} from './folder.js';

/** @type {(prefixes: string[], key: string) => boolean} */
export const isBelow = (prefixes, key) => prefixes.some(prefix => key.startsWith(prefix));

/** @type {(folder: string, open: PublicFolders, changed: () => Promise<void>) => HTMLElement} */
export const visibility = (folder, open, changed) => {
  const now = isBelow(open.list, folder) ? 'list' : isBelow(open.read, folder) ? 'read' : 'private';
  const isPartly = allOf(open).some(prefix => prefix.startsWith(folder) || (prefix.includes('*') && folder.startsWith(prefix.split('*')[0])));
  return button(now !== 'private' ? [icon('globe'), 'Public'] : isPartly ? [icon('globe'), 'Partly public'] : [icon('lock'), 'Private'], () => {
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

/** @param {PublicFolders} open */
const allOf = open => [...new Set([...open.read, ...open.list, ...open.patterns ?? []])];

/** @param {string[]} folders */
const publicFolders = folders => card('Public folders',
  h('p', {}, folders.length ? 'These need no token. Open one to change that.' : 'All files are private. To publish a folder, open it under Files.'),
  h('div.row', {}, folders.map(folder => h('a.button', {href: linkTo(folder.replace(/[^/]*\*.*/s, ''))}, icon('globe'), visible(folder)))));

/** @param {LifecycleRule[]} rules */
const lifecycle = rules => card('Lifecycle rules',
  rules.map(({prefix, days, enabled}) => h('p', {}, h('a', {href: linkTo(prefix)}, visible(prefix)), `: deleted after ${counted(days, 'day')}`, !enabled && ' (turned off)')),
  h('p.quiet', {}, rules.length === 0 && 'No rule deletes files. ', h('a', {href: '/ui/manual?page=s3.md#lifecycle-rules'}, 'Set rules with an S3 program.')));

/** @param {() => Promise<void>} created */
function newBucket(created) {
  const rule = '3 to 63 lower-case letters, digits, dots and hyphens';
  const name = h('input', {required: true, pattern: BUCKET_NAME, title: rule, autocapitalize: 'none'});
  confirm({title: 'New bucket', content: field('Name', name, `${rule}.`), label: 'Create', action: () => createFolder(`${name.value}/`).then(created)});
}

/** @param {import('./console.js').Visit} visit */
export async function buckets({page, caller, left}) {
  async function draw() {
    /** @type {Set<string>} */
    const folders = new Set();
    for await (const {items} of contents(caller, '', left)) items.map(({key}) => key.slice(0, key.indexOf('/') + 1)).filter(isBucket).forEach(key => folders.add(key));
    /** @type {{public_folders: PublicFolders, lifecycle_rules: LifecycleRule[]} | false} */
    const settings = may(caller, 'admin') && await ask('GET', '/settings:backup');
    const open = settings && caller.kind !== 'anybody' && settings.public_folders;
    show(page,
      heading('Buckets', may(caller, 'write') && covers(caller, '') && button([icon('plus'), 'New bucket'], () => newBucket(draw), {className: 'primary'})),
      card('S3 endpoint', copyable(location.origin, 'the endpoint'), h('p.quiet', {}, 'Use path-style addressing, and any region, such as us-east-1. ',
        caller.kind === 'anybody' ? 'Any access key and secret key work.' : 'Each token comes with an access key and a secret key.')),
      folders.size === 0 ? empty('archive', 'No buckets yet', h('p', {}, 'A bucket is a folder at the top level.'))
        : table([['Bucket', 'name'], ['Access', 'actions']], [...folders].sort().map(folder =>
          [h('a.item', {href: linkTo(folder)}, icon('folder'), h('span', {}, nameOf(folder))), open && visibility(folder, open, draw)])),
      h('div.columns', {}, open && publicFolders(allOf(open)), settings && lifecycle(settings.lifecycle_rules)));
  }
  await draw();
}
