// Shows the quota of a bucket, and asks for one.

import { h } from './dom.js';
import { badge, field } from './controls.js';
import { counted, number, size } from './format.js';
import { icon } from './icons.js';
import { typed } from './typed.js';

/** @type {[name: string, bytes: number][]} those of the commands, the largest first */
const UNITS = [
  ['TiB', 2 ** 40],
  ['TB', 1e12],
  ['GiB', 2 ** 30],
  ['GB', 1e9],
  ['MiB', 2 ** 20],
  ['MB', 1e6],
  ['KiB', 2 ** 10],
  ['kB', 1e3],
  ['B', 1],
];

/** @param {string} text */
function readCount(text) {
  if (/^(none)?$/i.test(text)) return 'none';
  if (!/^\d{1,18}$/.test(text)) throw new Error('Write the number of objects in digits, such as 10000.');
  return text;
}

/** @param {number} bytes */
function exactSize(bytes) {
  const [name, unit] = UNITS.find(([, each]) => bytes >= each && bytes % each === 0) ?? ['B', 1];
  return `${bytes / unit} ${name}`;
}

/**
 * The fields of a quota, and a function that reads those that the user has changed.
 * @type {(quota?: Quota) => [fields: HTMLElement[], read: () => Promise<import('./directory.js').Settings>]}
 */
export const quotaFields = (quota = {}) => {
  const bytes = typed('size', 'Quota', 'Such as 50GB or 1.5TB. Empty: none.', {
    defaultValue: quota.bytes === undefined ? '' : exactSize(quota.bytes),
  });
  const objects = h('input', { defaultValue: String(quota.objects ?? ''), inputMode: 'numeric' });
  return [
    [bytes.field, field('Quota of objects', objects, 'Empty: none.')],
    async () => ({
      quota_bytes: await bytes.change('none'),
      quota_objects: objects.value === objects.defaultValue ? undefined : readCount(objects.value.trim()),
    }),
  ];
};

/** @type {(limit: string, use?: QuotaUse) => HTMLElement} */
const oneLimit = (limit, use) =>
  h(
    'div.row',
    {},
    use ? `${limit} ` : limit,
    use &&
      (use.level === 'ok'
        ? h('span.quiet', {}, `(${use.percent} % used)`)
        : badge('warn', icon('warn'), use.level === 'full' ? 'Full' : 'Nearly full', `, ${use.percent} % used`)),
  );

/** @type {(bucket: Bucket) => import('./dom.js').Child} */
export const quotaOf = ({ settings, quota_use: use }) =>
  settings &&
  (settings.quota
    ? h(
        'div',
        {},
        settings.quota.bytes !== undefined && oneLimit(size(settings.quota.bytes), use?.bytes),
        settings.quota.objects !== undefined && oneLimit(counted(settings.quota.objects, 'object'), use?.objects),
      )
    : 'None');

/** @param {Bucket} bucket a quota counts both kinds */
export const objectsOf = ({ present_objects: present = 0, usage }) =>
  counted(present, 'object') +
  (usage?.versions ? `, plus ${number(usage.versions)} in old versions and deletions` : '');
