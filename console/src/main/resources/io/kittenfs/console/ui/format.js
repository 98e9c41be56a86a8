// Writes numbers, times and names for people.

import { h } from './dom.js';

const NUMBERS = new Intl.NumberFormat('en');
const TIMES = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
const MOMENTS = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });
const DAYS = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeZone: 'UTC' });

/** @param {number} value */
export const number = (value) => NUMBERS.format(value);

/** @type {(count: number, noun: string) => string} */
export const counted = (count, noun) => `${number(count)} ${noun}${count === 1 ? '' : 's'}`;

/** @param {string} text who made a change. The history escapes letters outside ASCII as a URL does */
export const author = (text) =>
  visible(text.replace(/(%[89A-F][0-9A-F])+/g, (letters) => new URLSearchParams(`_=${letters}`).get('_') ?? letters));

/** @param {number} bytes */
export function size(bytes) {
  const units = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];
  let unit = 0;
  while (bytes >= 999.5 && unit < units.length - 1) {
    bytes /= 1000;
    unit++;
  }
  return `${bytes.toFixed(unit > 0 && bytes < 9.95 ? 1 : 0)} ${units[unit]}`;
}

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds >= 3 * 86_400) return counted(Math.floor(seconds / 86_400), 'day');
  if (seconds >= 7200) return counted(Math.floor(seconds / 3600), 'hour');
  return seconds >= 120 ? counted(Math.floor(seconds / 60), 'minute') : counted(seconds, 'second');
}

/**
 * A name without characters that are invisible or reorder others, so that cat\u202Egnp.exe does not look like a picture.
 * @param {string} name
 */
export const visible = (name) =>
  name.replace(
    /[\p{Cc}\p{Bidi_Control}]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** @param {string} text a time in RFC 3339 */
export const timeText = (text) => TIMES.format(new Date(text));

/** @param {string | undefined} text a day in UTC, such as 2026-12-30 */
export const day = (text) => text && DAYS.format(new Date(text));

/** @param {string | undefined} text a time in RFC 3339 */
export const time = (text) => text && h('time', { dateTime: text, title: text }, timeText(text));

/** @param {string} text a time in RFC 3339, which is shown with its seconds */
export const exactTime = (text) => h('time', { dateTime: text, title: text }, MOMENTS.format(new Date(text)));

/** A count of bytes, also as the first of two: 900 of the 1,000 bytes. */
const BYTES = /(?<![\w.,/-])\d[\d,]*(?= of (?:the |its )?\d[\d,]* bytes\b)|(?<![\w.,/-])\d[\d,]* bytes\b/g;

/**
 * A message of the store, with its `commands` as code, its times in the user's zone, and its sizes in units.
 * @param {string} text
 */
export const message = (text) =>
  text.split(/(`(?:kittenfs |--)[^`]+`|\d{4}-\d\d-\d\dT[\d:.]+Z)/).map((part, index) => {
    if (index % 2 === 0) return part.replace(BYTES, (count) => size(Number(count.replace(/\D/g, ''))));
    if (part.startsWith('`')) return h('code', {}, part.slice(1, -1));
    return Number.isNaN(Date.parse(part)) ? part : time(part);
  });

/** @param {unknown} failure */
export const reason = (failure) => (failure instanceof Error ? failure.message : String(failure));
