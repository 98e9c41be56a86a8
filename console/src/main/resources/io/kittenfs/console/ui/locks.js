// Says what locks keep, and ends the locks of old versions that an admin may end.

import { h } from './dom.js';
import { button, confirm, notice } from './controls.js';
import { counted, size, timeText, visible } from './format.js';
import { ask, url } from './api.js';
import { exchange, xmlOf } from './documents.js';
import { nameOf } from './folder.js';

/** @import {Tree} from './documents.js' */
/** @typedef {{key: string} | {prefix: string}} Scope */

/** @type {(scope: Scope, signal?: AbortSignal) => Promise<OldVersionTotals>} */
export const oldVersions = (scope, signal) =>
  ask('GET', url('/kv:versions', { ...scope, totals: true }), undefined, { signal });

/**
 * Describes the locks of old versions, in a few words and in full. Both are empty if there are none, or if they are unknown.
 * @type {(scope: Scope, signal?: AbortSignal) => Promise<{label: string, text: string}>}
 */
export const whatLocksKeep = async (scope, signal) => {
  const totals = await oldVersions(scope, signal).catch(() => undefined);
  if (!totals?.locked.versions) return { label: '', text: '' };
  const { locked, locked_until: until, legal_holds: holds } = totals;
  const label = [until && `until ${timeText(until)}`, holds.versions && 'by a legal hold']
    .filter(Boolean)
    .join(' and ');
  const where = holds.versions
    ? ` An admin can release a hold under History, also for a deleted object: ${holds.keys.map(visible).join(', ')}.`
    : '';
  return {
    label: `locked ${label}`,
    text: `Locked ${label}: ${counted(locked.versions, 'old version')} with ${size(locked.bytes)}.${where}`,
  };
};

/**
 * The buttons that end a legal hold and a governance retention. Only admins may do that.
 * @type {(entry: Version, draw: () => Promise<unknown>) => import('./dom.js').Child}
 */
export const unlockButtons = ({ key, version, stored_at: stored, lock }, draw) => {
  const name = `${visible(nameOf(key))} of ${timeText(stored)}`;
  /** @type {(kind: string, document: Tree[0]) => Promise<unknown>} */
  const save = (kind, document) =>
    exchange('PUT', url(`/ui/${kind}`, { key, versionId: version }), xmlOf(document), {
      'X-Amz-Bypass-Governance-Retention': 'true',
    }).then(draw);
  /** @type {(label: string, kind: string, root: string, without: Tree, before: Tree) => HTMLElement} */
  const end = (label, kind, root, without, before) =>
    button(label, () =>
      confirm({
        title: label,
        content: h('p', {}, `The version ${name} can then be destroyed, unless it has another lock.`),
        label,
        isDangerous: true,
        action: async () => {
          await save(kind, [root, without]);
          notice(`Ended the ${kind} of ${name}.`, () => save(kind, [root, before]));
        },
      }),
    );
  const until = lock?.until ?? '';
  return [
    lock?.legal_hold && end('Release the hold', 'hold', 'LegalHold', [['Status', 'OFF']], [['Status', 'ON']]),
    lock?.mode === 'governance' &&
      Date.parse(until) > Date.now() &&
      end(
        'End the retention',
        'retention',
        'Retention',
        [],
        [
          ['Mode', 'GOVERNANCE'],
          ['RetainUntilDate', until],
        ],
      ),
  ];
};
