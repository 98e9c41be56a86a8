// Shows the quota of a bucket, and asks for one.

import {h} from './dom.js';
import {badge, field} from './controls.js';
import {counted, size} from './format.js';
import {icon} from './icons.js';

/** @type {[name: string, bytes: number][]} those of the commands, the largest first */
const UNITS = [['TiB', 2 ** 40], ['TB', 1e12], ['GiB', 2 ** 30], ['GB', 1e9], ['MiB', 2 ** 20], ['MB', 1e6], ['KiB', 2 ** 10], ['kB', 1e3], ['B', 1]];

/** @param {string} text */
function readBytes(text) {
  const [, digits, name] = /^(\d{1,18})\s*([a-z]*)$/i.exec(text) ?? [];
  const unit = digits && UNITS.find(([each]) => each.toLowerCase() === (name || 'b').toLowerCase());
  const bytes = unit ? BigInt(digits) * BigInt(unit[1]) : -1n;
  if (bytes < 0n || bytes >= 2n ** 63n) throw new Error('Write the size as a whole number with a unit, such as 1500MB or 2GiB.');
  return String(bytes);
}

/** @param {string} text */
function readCount(text) {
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
 * @type {(quota?: Quota) => [fields: HTMLElement[], read: () => import('./directory.js').Limits]}
 */
export const quotaFields = (quota = {}) => {
  const bytes = h('input', {defaultValue: quota.bytes === undefined ? '' : exactSize(quota.bytes), autocapitalize: 'none'});
  const objects = h('input', {defaultValue: String(quota.objects ?? ''), inputMode: 'numeric'});
  /** @type {(input: HTMLInputElement, read: (text: string) => string) => string | undefined} */
  const limit = ({value, defaultValue}, read) => {
    if (value === defaultValue) return undefined;
    return /^\s*(none)?\s*$/i.test(value) ? 'none' : read(value.trim());
  };
  return [
    [field('Size limit', bytes, 'Such as 50GB or 2TiB. Leave it empty for none.'), field('Object limit', objects, 'Leave it empty for none.')],
    () => ({quota_bytes: limit(bytes, readBytes), quota_objects: limit(objects, readCount)})];
};

/** @type {(limit: number | undefined, used: number | undefined, write: (limit: number) => string) => HTMLElement | false} */
const oneLimit = (limit, used, write) => {
  if (limit === undefined) return false;
  if (used === undefined) return h('div', {}, write(limit));
  const share = `${limit ? Math.floor(100 * used / limit) : 100} % used`;
  // As the cluster's status counts nine tenths.
  const isNearly = used >= limit - Math.floor(limit / 10);
  return h('div.row', {}, `${write(limit)} `,
    isNearly ? badge('warn', icon('warn'), used >= limit ? 'Full' : 'Nearly full', `, ${share}`) : h('span.quiet', {}, `(${share})`));
};

/** @type {(bucket: Bucket) => import('./dom.js').Child} */
export const quotaOf = ({settings, usage}) => settings && (settings.quota
  ? h('div', {}, oneLimit(settings.quota.bytes, usage?.bytes, size), oneLimit(settings.quota.objects, usage?.objects, count => counted(count, 'object')))
  : 'None');
