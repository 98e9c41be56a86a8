// Shows when an object expires, and shows and changes its tags, its retention and its legal hold.

import { h, show } from './dom.js';
import { button, confirm, field, iconButton, select } from './controls.js';
import { counted, reason, time, timeText, visible } from './format.js';
import { send, url, valueOf } from './api.js';
import { findBucket } from './directory.js';
import { isBucket, nameOf } from './folder.js';
import { may } from './login.js';
import { mayRewrite } from './rights.js';
import { exchange, xmlOf } from './documents.js';
import { describeLifecycle } from './rules.js';
import { typed } from './typed.js';

/** @import {Child} from './dom.js' */
/** @import {Tree} from './documents.js' */
/** @typedef {(kind: 'tags' | 'retention' | 'hold', document: Tree[0], headers?: Record<string, string>) => Promise<void>} Save */

const MAX_TAGS = 10;

/** @type {(tags: string[][], save: Save) => void} */
const editTags = (tags, save) => {
  const rows = h('div.stack');
  /** @param {string[]} tag */
  const add = ([name, value]) => {
    const inputs = [
      h('input', { value: name, maxLength: 128, autocapitalize: 'none' }),
      h('input', { value, maxLength: 256, autocapitalize: 'none' }),
    ];
    /** @type {HTMLElement} */
    const row = h(
      'div.tag',
      {},
      field('Name', inputs[0]),
      field('Value', inputs[1]),
      iconButton('close', 'Remove this tag', () => row.remove()),
    );
    rows.append(row);
    inputs[0].focus();
  };
  (tags.length ? tags : [['', '']]).forEach(add);
  confirm({
    title: 'Tags',
    content: [
      rows,
      h(
        'div',
        {},
        button('Add a tag', () => add(['', ''])),
      ),
      h('small', {}, `Up to ${MAX_TAGS}. A lifecycle rule may delete objects that have a certain tag.`),
    ],
    label: 'Save',
    action: () =>
      save('tags', [
        'Tagging',
        [
          [
            'TagSet',
            [...rows.children]
              .map((row) => [...row.querySelectorAll('input')].map((input) => input.value))
              .filter(([name, value]) => name || value)
              .map(([name, value]) => [
                'Tag',
                [
                  ['Key', name],
                  ['Value', value],
                ],
              ]),
          ],
        ],
      ]),
  });
};

/** @type {(caller: Caller, name: string, lock: VersionLock, save: Save) => void} */
const editRetention = (caller, name, lock, save) => {
  const mode = select({
    ...(lock.mode !== 'compliance' && { GOVERNANCE: 'Governance: an admin can end it early' }),
    COMPLIANCE: 'Compliance: nobody can end it early',
  });
  const days = typed('days', 'Keep it for', 'From now, such as 30d or 1y.', { required: true });
  /** @type {Record<string, string>} */
  const bypass = { 'X-Amz-Bypass-Governance-Retention': 'true' };
  /** @type {HTMLDialogElement} */
  const box = confirm({
    title: `Retention of ${name}`,
    content: [
      h(
        'p',
        {},
        'Nobody can destroy this version during that time. The object can still be deleted or replaced, and then restored.',
      ),
      days.field,
      field('Mode', mode),
      lock.mode === 'governance' &&
        may(caller, 'admin') &&
        h(
          'div',
          {},
          button('End the retention now', () => save('retention', ['Retention', []], bypass).then(() => box.close())),
        ),
    ],
    label: 'Save',
    action: async () => {
      const count = Number(await days.read());
      if (!count) throw new Error('Keep it for: Write whole days, such as 30d.');
      const until = new Date(Date.now() + count * 86_400_000).toISOString();
      if (lock.until && Date.parse(until) < Date.parse(lock.until))
        throw new Error(`It is kept until ${lock.until} already. Choose a longer time.`);
      const action = () =>
        save(
          'retention',
          [
            'Retention',
            [
              ['Mode', mode.value],
              ['RetainUntilDate', until],
            ],
          ],
          lock.mode === 'governance' && may(caller, 'admin') ? bypass : {},
        );
      if (mode.value === 'GOVERNANCE') return action();
      return confirm({
        title: 'This cannot be taken back',
        content: `This version of ${name} stays and takes space until ${timeText(until)}. Nobody can end that early, not even an admin.`,
        word: 'lock',
        label: 'Lock',
        isDangerous: true,
        action,
      });
    },
  });
};

/** @type {(name: string, isOn: boolean, save: Save) => void} */
const editHold = (name, isOn, save) =>
  confirm({
    title: `Legal hold of ${name}`,
    content: isOn
      ? 'Without the hold, this version can be destroyed once it has no retention.'
      : 'Nobody can destroy this version until an admin releases the hold.',
    label: isOn ? 'Release' : 'Hold',
    isDangerous: isOn,
    action: () => save('hold', ['LegalHold', [['Status', isOn ? 'OFF' : 'ON']]]),
  });

/** @type {(header: string | null) => VersionLock} without a retention that has ended */
const lockOf = (header) => {
  const parts = Object.fromEntries((header ?? '').split('; ').map((part) => part.split('=')));
  const mode = ['compliance', 'governance'].find((each) => Date.parse(parts[each]) > Date.now());
  return {
    mode,
    until: mode && parts[mode],
    legal_hold: parts['legal-hold'] === 'on',
    days_after: Number(parts['days-after'] ?? 0),
  };
};

/** @type {(lock: VersionLock) => Child} */
const describeRetention = ({ mode, until, days_after: days }) => {
  const period = mode && ['Until ', time(until), ` (${mode})`];
  return days
    ? [
        period && [period, ', and '],
        `${period ? 'for' : 'For'} ${counted(days, 'day')} after it is deleted or replaced`,
      ]
    : period || 'None';
};

/**
 * When an object goes and why, from the answer to its HEAD.
 * @type {(headers: Headers, rules?: LifecycleRule[]) => Child}
 */
export const describeExpiry = (headers, rules = []) => {
  const [own, byRule] = [headers.get('Expires'), new URLSearchParams(headers.get('Kitten-Rule-Expiry') ?? '')];
  const [at, rule] = [byRule.get('at'), rules.find(({ id }) => id === byRule.get('rule'))];
  if (!at) return own ? time(new Date(own).toISOString()) : 'Never';
  return [
    Date.parse(at) > Date.now() ? time(at) : 'By midnight (UTC)',
    ', by a lifecycle rule',
    rule && `: ${visible(describeLifecycle(rule))}`,
  ];
};

/**
 * Rows for the facts of an object, which fill themselves.
 * @type {(value: Value, caller: Caller) => HTMLElement}
 */
export const properties = ({ key, etag, version }, caller) => {
  const place = h('div.rows');
  const bucket = key.slice(0, key.indexOf('/') + 1);
  /** @param {string} action */
  const mayUse = (action) => mayRewrite(caller, key) && may(caller, action, key);
  const read = () => send('HEAD', valueOf(key), { headers: { 'If-Match': etag } });
  /** @type {Save} */
  const save = async (kind, document, headers) => {
    // Without versions, the request cannot name the object that is shown.
    if (!version) await read();
    await exchange('PUT', url(`/ui/${kind}`, { key, versionId: version }), xmlOf(document), headers);
    await draw();
  };
  /** @type {(name: string, text: Child, edit: false | (() => void), label?: string) => Child} */
  const row = (name, text, edit, label = 'Change') => [
    h('dt', {}, name),
    h(
      'dd.row',
      {},
      h('span', {}, text),
      edit && button(label, edit, { className: 'text dotted', 'aria-label': `${label} ${name.toLowerCase()}` }),
    ),
  ];
  /** @returns {Promise<void>} */
  const draw = () =>
    Promise.all([read(), isBucket(bucket) ? findBucket(bucket).catch(() => undefined) : undefined]).then(
      ([{ headers }, found]) => {
        const [tags, lock] = [
          [...new URLSearchParams(headers.get('Kitten-Tags') ?? '')],
          lockOf(headers.get('Kitten-Object-Lock')),
        ];
        const canLock = Boolean(found?.settings?.object_lock) || headers.has('Kitten-Object-Lock');
        show(
          place,
          row('Expires', describeExpiry(headers, found?.settings?.lifecycle_rules), false),
          headers.has('Kitten-Tags-Withheld')
            ? row('Tags', 'You may not see them', false)
            : row(
                'Tags',
                tags.map((tag) => visible(tag.join('='))).join(', ') || 'None',
                isBucket(bucket) &&
                  mayUse('s3:PutObjectTagging') &&
                  may(caller, 's3:GetObjectTagging', key) &&
                  (() => editTags(tags, save)),
              ),
          canLock && [
            may(caller, 's3:GetObjectRetention', key) &&
              row(
                'Retention',
                describeRetention(lock),
                mayUse('s3:PutObjectRetention') && (() => editRetention(caller, visible(nameOf(key)), lock, save)),
              ),
            may(caller, 's3:GetObjectLegalHold', key) &&
              row(
                'Legal hold',
                lock.legal_hold ? 'On' : 'Off',
                (lock.legal_hold ? may(caller, 'admin') : mayUse('s3:PutObjectLegalHold')) &&
                  (() => editHold(visible(nameOf(key)), lock.legal_hold, save)),
                lock.legal_hold ? 'Release' : 'Set',
              ),
          ],
        );
      },
      (failure) => show(place, row('Expiry, tags and lock', `Unknown. ${reason(failure)}`, false)),
    );
  void draw();
  return place;
};
