// The history of one file: its old versions, its deletions, and what undo keeps.

import { h, show } from './dom.js';
import { badge, button, dialog, table } from './controls.js';
import { author, counted, exactTime, reason, size, timeText, visible } from './format.js';
import { ask, send, url } from './api.js';
import { expiryAtStake, restoring } from './change.js';
import { bringBack } from './deletion.js';
import { may } from './login.js';
import { nameOf, timeOf } from './folder.js';
import { unlockButtons, whatLocksKeep } from './locks.js';
import { mayReadHistory, mayRewrite } from './rights.js';

/** @import {Item} from './folder.js' */

const PAGE = 20;

/** @type {[string]} the column that only admins get */
const BY = ['By'];

/**
 * No link opens an old version, so its bytes pass through this page. Without a type, no browser shows them as a page.
 * @param {Version} entry
 */
export async function downloadVersion({ key, version }) {
  const bytes = await (await send('GET', url('/kv:versions', { key, version }))).blob();
  const href = URL.createObjectURL(bytes.slice(0, bytes.size, 'application/octet-stream'));
  h('a', { href, download: nameOf(key) }).click();
  URL.revokeObjectURL(href);
}

/** @param {Version} entry */
const describe = ({ kind, latest, value }) => {
  if (!value) return 'Deleted';
  if (latest) return `${size(value.size)}, present`;
  return kind === 'undo' ? `${size(value.size)}, kept for undo` : size(value.size);
};

/** @param {Version} entry */
const locked = ({ latest, lock }) => {
  if (!lock) return '';
  const period =
    latest && lock.days_after
      ? `until ${counted(lock.days_after, 'day')} after it is deleted or replaced`
      : lock.until && Date.parse(lock.until) > Date.now() && `until ${timeText(lock.until)} (${lock.mode})`;
  if (!period && !lock.legal_hold) return '';
  return `, locked ${[period, lock.legal_hold && 'by a legal hold'].filter(Boolean).join(' and ')}`;
};

/**
 * Shows nothing for a file that has only its present value, without a lock.
 * @type {(value: Value, caller: Caller, close: () => void) => HTMLElement}
 */
export const history = (present, caller, close) => {
  const { key, etag } = present;
  const element = h('div.stack');
  const isAdmin = may(caller, 'admin');
  /** @type {Version[]} */
  const entries = [];
  /** @param {Version} entry */
  const restore = async ({ version }) => {
    const name = visible(nameOf(key));
    close();
    return bringBack(
      `Restore a version of ${name}`,
      [{ ...restoring(key, etag, version), expires_at: await expiryAtStake(present) }],
      {
        text: () => `Restored a former version of ${name}.`,
        whyLeft: () => `Not restored: ${name} was changed meanwhile, or that version is no longer kept.`,
        undone: (done) => (done.length ? `Undid that change of ${name}.` : ''),
      },
    );
  };
  /** @param {Version} entry */
  const row = (entry) => {
    const isFormer = Boolean(entry.value) && !entry.latest;
    return [
      exactTime(entry.stored_at),
      describe(entry) + locked(entry),
      ...(isAdmin ? [author(entry.stored_by ?? '')] : []),
      h(
        'div.row',
        {},
        isFormer && (isAdmin || entry.kind !== 'undo') && button('Download that version', () => downloadVersion(entry)),
        isFormer && mayRewrite(caller, key) && button('Restore that version', () => restore(entry)),
        isFormer && isAdmin && unlockButtons(entry, () => load()),
      ),
    ];
  };
  /** @type {(after?: string) => Promise<void>} */
  const load = async (after) => {
    /** @type {VersionPage} */
    const page = await ask('GET', url('/kv:versions', { key, after_version: after, limit: PAGE }));
    if (!after) entries.length = 0;
    entries.push(...page.versions);
    const older = page.next_version;
    show(
      element,
      (entries.length > 1 || Boolean(entries[0]?.lock)) && [
        h('h3', {}, 'History'),
        table([['Stored'], ['Version'], ...(isAdmin ? [BY] : []), ['Actions', 'actions']], entries.map(row)),
        older && button('Show older ones', () => load(older)),
      ],
    );
  };
  load().catch((failure) => show(element, h('small', {}, `Former versions are unknown: ${reason(failure)}`)));
  return element;
};

/**
 * Returns a function that gives an element for a row of Deleted, and fills it later. It fills each once, and one at a time,
 * so that other requests do not wait.
 * @returns {(item: Item, fill: (label: HTMLElement) => Promise<unknown>) => HTMLElement}
 */
function lazyLabels() {
  /** @type {Map<string, HTMLElement>} */
  const labels = new Map();
  /** @type {Promise<unknown>} */
  let last = Promise.resolve();
  return (item, fill) => {
    const id = `${timeOf(item)} ${item.key}`;
    const label = labels.get(id) ?? h('small');
    if (!labels.has(id))
      last = last.then(() => (label.isConnected ? fill(label) : labels.delete(id))).catch(() => labels.delete(id));
    labels.set(id, label);
    return label;
  };
}

/**
 * Returns a function that names who has deleted an object.
 * @param {AbortSignal} left
 */
export function deleters(left) {
  const labelOf = lazyLabels();
  return (/** @type {Value} */ value) =>
    labelOf({ key: value.key, value }, async (label) => {
      /** @type {VersionPage} */
      const { versions } = await ask('GET', url('/kv:versions', { key: value.key, limit: PAGE }), undefined, {
        signal: left,
      });
      const name = versions.find((entry) => entry.value)?.ended_by;
      show(label, name && `by ${author(name.replace(/ \([^(]*$/, ''))}`);
    });
}

/**
 * Returns a function that shows the lock of a deleted folder or object. That of an object opens its history.
 * @type {(caller: Caller, left: AbortSignal) => (item: Item) => HTMLElement | false}
 */
export const lockBadges = (caller, left) => {
  const labelOf = lazyLabels();
  /** @type {(item: Item, place: HTMLElement) => Promise<void>} */
  const fill = async (item, place) => {
    const { key, value } = item;
    const { label } = await whatLocksKeep(value ? { key } : { prefix: key }, left);
    /** @param {Value} deleted */
    const open = (deleted) => {
      /** @type {HTMLDialogElement} */
      const box = dialog(
        visible(nameOf(key)),
        history(deleted, caller, () => box.close()),
      );
      box.classList.add('wide');
      box.addEventListener('close', () => fill(item, place));
    };
    show(
      place,
      label && [
        badge('warn', label),
        value &&
          button('History', () => open(value), { className: 'text dotted', 'aria-label': `History of ${nameOf(key)}` }),
      ],
    );
  };
  return (item) => mayReadHistory(caller, item.key) && labelOf(item, (place) => fill(item, place));
};
