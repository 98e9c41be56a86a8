// The buckets page: what each bucket holds, what S3 programs need, what is public, and what expires.

import { every, h, isInUse, show } from './dom.js';
import { badge, button, card, confirm, copyable, empty, field, heading, select, table } from './controls.js';
import { number, size, visible } from './format.js';
import { icon } from './icons.js';
import { ask, url } from './api.js';
import { ROOT } from './root.js';
import { linkTo } from './address.js';
import { may } from './login.js';
import { newBucket, showBucket } from './bucket.js';
import { listBuckets } from './directory.js';
import { refresh } from './health.js';
import { drawOnChange } from './live.js';
import { objectsOf, quotaOf } from './quota.js';
import { describeLifecycle } from './rules.js';

/** @type {(prefixes: string[], key: string) => boolean} */
export const isBelow = (prefixes, key) => prefixes.some((prefix) => key.startsWith(prefix));

/** @type {(folder: string, open: PublicFolders, changed: () => Promise<void>) => HTMLElement} */
export const visibility = (folder, open, changed) => {
  const now = isBelow(open.list, folder) ? 'list' : isBelow(open.read, folder) ? 'read' : 'private';
  const isPartly =
    isBelow(open.by_policy ?? [], folder) ||
    allOf(open).some(
      (prefix) => prefix.startsWith(folder) || (prefix.includes('*') && folder.startsWith(prefix.split('*')[0])),
    );
  return button(
    now !== 'private' ? [icon('globe'), 'Public'] : isPartly ? [icon('globe'), 'Partly public'] : 'Private',
    () => {
      const choice = select(
        {
          private: 'Private: only with a token',
          read: 'Public: anyone can read its objects',
          list: 'Public: anyone can read and list its objects',
        },
        now,
      );
      confirm({
        title: `Who can read ${visible(folder)}`,
        content: field('Access', choice, 'This replaces what was set for the folders inside it.'),
        label: 'Save',
        action: () =>
          (choice.value === 'private'
            ? ask('DELETE', url('/kv:public', { prefix: folder }))
            : ask('PUT', url('/kv:public', { prefix: folder, list: choice.value === 'list' }))
          ).then(() => changed()),
      });
    },
  );
};

/** @param {PublicFolders} open */
const allOf = (open) => [...new Set([...open.read, ...open.list, ...(open.patterns ?? []), ...(open.by_policy ?? [])])];

/** @param {string[]} folders */
const publicFolders = (folders) =>
  card(
    'Public folders',
    h(
      'p',
      {},
      folders.length
        ? 'These need no token. Open one to change that.'
        : 'All objects are private. To publish a folder, open it under Objects.',
    ),
    h(
      'div.row',
      {},
      folders.map((folder) =>
        h('a.button', { href: linkTo(folder.replace(/[^/]*\*.*/s, '')) }, icon('globe'), visible(folder)),
      ),
    ),
  );

/** @param {LifecycleRule[]} rules */
const lifecycle = (rules) =>
  card(
    'Lifecycle rules',
    rules.map((rule) => h('p', {}, visible(describeLifecycle(rule)))),
    h('p.quiet', {}, rules.length === 0 && 'These buckets have none. ', 'Change them in the settings of a bucket.'),
  );

/** @type {(caller: Caller, existing: Bucket[]) => string[]} the prefixes of the buckets that it may create; '' for all */
const creatable = (caller, existing) =>
  may(caller, 's3:CreateBucket', '')
    ? ['']
    : caller.prefixes.filter(
        (prefix) =>
          /^[a-z0-9.-]+\/?$/.test(prefix) &&
          may(caller, 's3:CreateBucket', prefix) &&
          !existing.some(({ name }) => prefix === `${name}/`),
      );

/** @param {Caller} caller */
export const mayPublish = (caller) => may(caller, 'admin') && caller.kind !== 'anybody';

/** @type {(caller: Caller, bucket: Bucket, changed: () => Promise<void>) => import('./dom.js').Child[]} */
const row = (caller, bucket, changed) => {
  const { name, usage, counting, settings } = bucket;
  const unknown = counting ? 'counting' : '–';
  return [
    h(
      'a.item',
      { href: linkTo(`${name}/`) },
      icon('folder'),
      h('span', {}, name),
      settings?.object_lock?.mode
        ? badge('neutral', 'lock')
        : settings?.versioning === 'enabled' && badge('neutral', 'versions'),
    ),
    usage ? h('span', { title: objectsOf(bucket) }, number(bucket.present_objects ?? 0)) : unknown,
    usage ? size(usage.bytes) : unknown,
    quotaOf(bucket) ?? '–',
    settings &&
      h(
        'div.row.end.top',
        {},
        mayPublish(caller) && visibility(`${name}/`, settings.public_folders ?? { read: [], list: [] }, changed),
        button('Settings', () => showBucket(caller, name), { 'aria-label': `Settings of ${name}` }),
      ),
  ];
};

/** @param {import('./console.js').Visit} visit */
export async function buckets({ page, caller, left }) {
  let [pages, draws, isCounting] = [1, 0, false];
  /** @returns {Promise<void>} */
  async function draw(wanted = pages) {
    const own = ++draws;
    /** @type {[BucketPage, {public_folders: PublicFolders} | false]} */
    const [{ buckets: all, next }, settings] = await Promise.all([
      listBuckets(left, wanted),
      may(caller, 'admin') && ask('GET', '/settings:backup'),
    ]);
    if (own !== draws) return;
    pages = wanted;
    isCounting = all.some((bucket) => bucket.counting);
    const prefixes = creatable(caller, all);
    show(
      page,
      heading(
        'Buckets',
        prefixes.length > 0 &&
          button([icon('plus'), 'New bucket'], () => newBucket(caller, prefixes), { className: 'primary' }),
      ),
      card(
        'S3 endpoint',
        ROOT
          ? h('p', {}, `S3 does not work below ${ROOT}/. Give its programs the store’s own host name or port.`)
          : copyable(location.origin, 'the endpoint'),
        h(
          'p.quiet',
          {},
          'Use path-style addressing, and any region, such as us-east-1. ',
          caller.kind === 'anybody'
            ? 'Any access key and secret key work.'
            : 'Each token comes with an access key and a secret key.',
        ),
      ),
      all.length === 0
        ? empty('archive', 'No buckets yet', h('p', {}, 'A bucket is a folder at the top level.'))
        : table(
            [['Bucket', 'name'], ['Objects', 'number'], ['Size', 'number'], ['Quota'], ['Settings', 'actions']],
            all.map((bucket) => row(caller, bucket, draw)),
          ),
      next &&
        h(
          'div.row.quiet',
          {},
          `These are the first ${number(all.length)}.`,
          button('Show more', () => draw(pages + 1)),
        ),
      settings &&
        h(
          'div.columns',
          {},
          mayPublish(caller) && publicFolders(allOf(settings.public_folders)),
          lifecycle(all.flatMap((bucket) => bucket.settings?.lifecycle_rules ?? [])),
        ),
    );
  }
  drawOnChange(left, draw);
  await draw();
  every(5, left, async () => isCounting && !isInUse() && refresh(left, draw));
}
