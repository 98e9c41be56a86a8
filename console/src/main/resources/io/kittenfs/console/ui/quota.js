// Shows the quota of a bucket, and asks for one.

import { h } from './dom.js';
import { badge, field } from './controls.js';
import { counted, size } from './format.js';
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

// As in the server's Quota.
const MIN_OVERHEAD = 1_000_000;
const OVERHEAD_OF_OBJECT = 8_000;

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

/** @type {(limit: number | undefined, used: number | undefined, write: (limit: number) => string) => HTMLElement | false} */
const oneLimit = (limit, used, write) => {
  if (limit === undefined) return false;
  if (used === undefined) return h('div', {}, write(limit));
  const share = `${limit ? Math.floor((100 * used) / limit) : 100} % used`;
  // As the cluster's status counts nine tenths.
  const isNearly = used >= limit - Math.floor(limit / 10);
  return h(
    'div.row',
    {},
    `${write(limit)} `,
    isNearly
      ? badge('warn', icon('warn'), used >= limit ? 'Full' : 'Nearly full', `, ${share}`)
      : h('span.quiet', {}, `(${share})`),
  );
};

/**
 * The bytes that count as used. Names and headers have a second allowance, so the fuller one counts.
 * @type {(quota: Quota, usage: BucketUsage) => number}
 */
const usedBytes = ({ bytes = 0, objects = 0 }, usage) =>
  Math.max(
    usage.bytes,
    ((usage.overhead_bytes ?? 0) * bytes) / Math.max(MIN_OVERHEAD, bytes, objects * OVERHEAD_OF_OBJECT),
  );

/** @type {(bucket: Bucket) => import('./dom.js').Child} */
export const quotaOf = ({ settings, usage }) =>
  settings &&
  (settings.quota
    ? h(
        'div',
        {},
        oneLimit(settings.quota.bytes, usage && usedBytes(settings.quota, usage), size),
        oneLimit(settings.quota.objects, usage?.objects, (count) => counted(count, 'object')),
      )
    : 'None');
