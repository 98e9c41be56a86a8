// The lifecycle rules and the events of a bucket. A change edits the document of S3, so what the console cannot set stays as it is.

import { h } from './dom.js';
import { button, confirm, dialog, field, nameList, notice, select } from './controls.js';
import { counted, number, size, visible } from './format.js';
import { ask, url } from './api.js';
import { changed } from './live.js';
import { append, exchange, xmlOf } from './documents.js';
import { readPrefix } from './prefix.js';
import { typed } from './typed.js';

/** @typedef {'lifecycle' | 'events'} Kind */
/** @import {Tree} from './documents.js' */

/** @param {LifecycleRule} rule */
const selection = ({ refinement }) =>
  [
    ...Object.entries(refinement?.tags ?? {}).map((tag) => `the tag ${tag.join('=')}`),
    refinement?.larger_than !== undefined && `more than ${size(refinement.larger_than)}`,
    refinement?.smaller_than !== undefined && `less than ${size(refinement.smaller_than)}`,
  ]
    .filter(Boolean)
    .join(' and ')
    .replace(/^(?=.)/, ' with ');

/** @param {LifecycleRule} rule */
export const describeLifecycle = (rule) =>
  `In ${rule.prefix}${selection(rule)}, delete ${[
    rule.refinement?.date && `objects on ${rule.refinement.date.slice(0, 10)}`,
    rule.days && `objects${rule.all_versions ? ' with all their versions' : ''} after ${counted(rule.days, 'day')}`,
    rule.deleted_days && `all versions of deleted objects after ${counted(rule.deleted_days, 'day')}`,
    rule.noncurrent_days
      ? `old versions after ${counted(rule.noncurrent_days, 'day')}`
      : rule.newer_versions && 'old versions',
    rule.newer_versions && `but not the newest ${number(rule.newer_versions)}`,
    rule.expired_markers && 'leftover delete markers',
    rule.abort_uploads_after_days && `unfinished uploads after ${counted(rule.abort_uploads_after_days, 'day')}`,
  ]
    .filter(Boolean)
    .join(', ')}${(rule.refinement ?? rule).enabled ? '' : ' (turned off)'}`;

/** @type {Record<string, string>} */
const EVENTS = { 's3:ObjectCreated:*': 'uploads', 's3:ObjectRemoved:*': 'deletions', 's3:ObjectAccessed:*': '' };

/** @param {EventRule} rule */
export const describeEvents = ({ events, prefix, suffix, arn }) =>
  `Send ${events
    .map((event) => EVENTS[event] ?? event)
    .filter(Boolean)
    .join(' and ')}${prefix || suffix ? ` of ${prefix}*${suffix}` : ''} to ${arn.split(':')[4]}`;

/**
 * Lists rules, each with a button that removes it, above the fields of a new one.
 * @type {(title: string, bucket: string, kind: Kind, rules: string[], fields: import('./dom.js').Child, submit?: (add: (rule: Tree) => Promise<void>) => Promise<unknown>) => Promise<void>}
 */
const edit = async (title, bucket, kind, rules, fields, submit) => {
  const path = `/ui/rules/${bucket}/${kind}`;
  const read = async () => (await exchange('GET', path)) ?? xmlOf(['LifecycleConfiguration', []]);
  const shown = await read();
  /** @param {(root: Element) => unknown} change */
  const save = async (change) => {
    const root = await read();
    if (!root.isEqualNode(shown) || root.childElementCount !== rules.length)
      throw new Error('The rules were changed meanwhile. Close this, and look again.');
    await change(root);
    await (kind === 'lifecycle' && !root.childElementCount ? exchange('DELETE', path) : exchange('PUT', path, root));
    box.close();
    notice(`Changed the rules of ${bucket}.`);
    await changed();
  };
  const content = [
    rules.map((text, index) =>
      h(
        'div.row.apart.top.well',
        {},
        h('p', {}, visible(text)),
        button('Remove', () => save((root) => root.children[index].remove()), {
          'aria-label': `Remove rule ${index + 1}`,
        }),
      ),
    ),
    fields,
  ];
  const box = submit
    ? confirm({ title, content, label: 'Add rule', action: () => submit((rule) => save((root) => append(root, rule))) })
    : dialog(title, content);
};

/**
 * Runs an action that sets a rule, and asks first if that rule removes something at once.
 * @type {(name: string, rule: {folder?: string, days?: string, noncurrent_days?: string}, action: () => Promise<unknown>) => Promise<unknown>}
 */
export const askIfDue = async (name, rule, action) => {
  /** @type {DueTotals} */
  const due = await ask('GET', url(`/kv:buckets/${name}/due`, rule));
  const { objects, bytes, versions, version_bytes: oldBytes, keys = [] } = due;
  const folder = `${name}/${rule.folder ?? ''}`;
  return objects + versions === 0
    ? action()
    : confirm({
        title: `This removes data from ${visible(folder)} at once`,
        content: [
          h(
            'p',
            {},
            objects
              ? `It deletes ${counted(objects, 'object')} with ${size(bytes)}.`
              : `It destroys ${counted(versions, 'old version')} with ${size(oldBytes)}. That cannot be undone.`,
          ),
          nameList(objects ? 'Objects' : 'Old versions', keys, folder, objects || versions),
        ],
        label: 'Remove them',
        isDangerous: true,
        action,
      });
};

/** @param {Bucket} bucket */
export function editLifecycle({ name, settings }) {
  const what = select({
    '': 'Choose one',
    'Expiration Days': 'Objects',
    ...(settings?.versioning && { 'NoncurrentVersionExpiration NoncurrentDays': 'Old versions, for good' }),
    'AbortIncompleteMultipartUpload DaysAfterInitiation': 'Unfinished uploads',
  });
  what.required = true;
  const folder = h('input', { autocapitalize: 'none' });
  const age = typed('days', 'When older than', 'Such as 30d or 1y.', { required: true });
  return edit(
    `Lifecycle rules of ${name}`,
    name,
    'lifecycle',
    settings?.lifecycle_rules?.map(describeLifecycle) ?? [],
    [
      field('In the folder', folder, 'Empty: in all of the bucket.'),
      field('Delete', what),
      age.field,
      h('p.warn', {}, 'What is older already is deleted at once.'),
    ],
    async (add) => {
      const [action, element] = what.value.split(' ');
      const [prefix, days] = [await readPrefix(folder, `${name}/`), await age.read()];
      if (!days) throw new Error('When older than: Write at least one day, such as 30d.');
      const save = () =>
        add([
          [
            'Rule',
            [
              ['ID', `console-${Date.now()}`],
              ['Status', 'Enabled'],
              ['Filter', [['Prefix', prefix]]],
              [action, [[element, days]]],
            ],
          ],
        ]);
      return element === 'DaysAfterInitiation'
        ? save()
        : askIfDue(name, { folder: prefix, [element === 'Days' ? 'days' : 'noncurrent_days']: days }, save);
    },
  );
}

/** @type {(caller: Caller, bucket: Bucket) => Promise<void>} */
export const editEvents = ({ webhooks }, { name, settings }) => {
  const [title, rules] = [`Events of ${name}`, settings?.event_rules?.map(describeEvents) ?? []];
  if (!webhooks)
    return edit(
      title,
      name,
      'events',
      rules,
      h('p', {}, 'The store knows no receiver. Restart it with ', h('code', {}, '--webhook NAME=URL'), '.'),
    );
  const target = select(Object.fromEntries(webhooks.map((each) => [each, each])));
  const what = select({ 'Created Removed': 'Uploads and deletions', Created: 'Uploads', Removed: 'Deletions' });
  const [prefix, suffix] = ['inbox/', '.jpg'].map((placeholder) => h('input', { placeholder, autocapitalize: 'none' }));
  /** @type {(kind: string, value: string) => Tree} */
  const filter = (kind, value) =>
    value
      ? [
          [
            'FilterRule',
            [
              ['Name', kind],
              ['Value', value],
            ],
          ],
        ]
      : [];
  return edit(
    title,
    name,
    'events',
    rules,
    [
      field('Names begin with', prefix),
      field('Names end with', suffix),
      field('Send', what),
      field('To the webhook', target),
    ],
    async (add) =>
      add([
        [
          'QueueConfiguration',
          [
            ['Queue', `arn:minio:sqs::${target.value}:webhook`],
            [
              'Filter',
              [
                [
                  'S3Key',
                  [
                    ...filter('prefix', await readPrefix(prefix, `${name}/`, false)),
                    ...filter('suffix', suffix.value.replace(/^\*/, '')),
                  ],
                ],
              ],
            ],
            ...what.value.split(' ').map((kind) => /** @type {Tree[0]} */ (['Event', `s3:Object${kind}:*`])),
          ],
        ],
      ]),
  );
};
