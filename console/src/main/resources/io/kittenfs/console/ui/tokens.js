// Tokens, which programs use: their table, the dialogs that create and delete them, and the page My keys.

import { h, show } from './dom.js';
import { badge, button, confirm, copyable, dialog, empty, field, heading, select, table } from './controls.js';
import { day, time, visible } from './format.js';
import { icon } from './icons.js';
import { ask, url } from './api.js';
import { asOwner, ownPassword } from './login.js';
import { readPrefix } from './prefix.js';
import { ROOT } from './root.js';

const CA_FILE = '~/Downloads/ca.pem';

export const certificate = () =>
  h('a.button', { href: `${ROOT}/ca.pem`, download: 'ca.pem' }, icon('download'), 'Download ca.pem');

/** @type {(bucket: string) => Promise<boolean>} */
const exists = async (bucket) =>
  !bucket ||
  (await ask('GET', url('/kv', { prefix: `${bucket}/`, limit: 1 }))).keys.length > 0 ||
  (await ask('GET', url('/kv:buckets', { after: bucket.slice(0, -1) }))).buckets.some(
    (/** @type {{name: string}} */ it) => it.name === bucket,
  );

/** @type {(token: NewToken, caller: Caller) => void} */
const present = (token, caller) => {
  const configuration = h('div.stack');
  /** @type {(chosen: string) => void} */
  const draw = (chosen) =>
    show(
      configuration,
      h(
        'div.switch',
        { role: 'group', 'aria-label': 'Program' },
        Object.keys(token.configurations).map((program) =>
          button(program, () => draw(program), { 'aria-pressed': String(program === chosen) }),
        ),
      ),
      copyable(token.configurations[chosen], 'the configuration'),
    );
  draw('restic');
  dialog(
    `Token ${token.name}`,
    h('p', {}, 'Copy what you need now. It is not shown again.'),
    h(
      'dl.facts',
      {},
      [
        ['Token', token.token],
        ['S3 access key', token.access_key],
        ['S3 secret key', token.secret_key],
      ].map(([name, text]) => [h('dt', {}, name), h('dd', {}, copyable(text, name))]),
    ),
    h('h3', {}, 'Paste into a terminal'),
    configuration,
    caller.has_ca && h('div.row.apart', {}, h('small', {}, `It expects the certificate in ${CA_FILE}.`), certificate()),
  ).classList.add('wide');
};

const OWN_KEYS = '/ui/own/keys';

const lifetime = () => select({ '': 'Never', '1d': 'After a day', '30d': 'After 30 days', '365d': 'After a year' });

/** @type {(path: string, caller: Caller) => string} */
const withConfigurations = (path, caller) =>
  url(path, { endpoint: location.origin + ROOT, ca_file: caller.has_ca ? CA_FILE : null });

const tokenName = () =>
  h('input', {
    required: true,
    pattern: '[A-Za-z0-9._@\\-]{1,64}',
    title: 'The letters a to z, digits and . _ @ -',
    placeholder: 'laptop',
  });

/** @type {(tokens: Token[], caller: Caller, draw: () => Promise<void>) => void} */
export const createToken = (tokens, caller, draw) => {
  const own = ownPassword(caller);
  const name = tokenName();
  const folder = h('input', { placeholder: 'backups' });
  const rights = select({
    'read,write': 'Read and write',
    read: 'Only read',
    write: 'Only write',
    'read,safe_write': 'Read and write, but destroy nothing',
    admin: 'Administer the store',
  });
  const ttl = lifetime();
  let warned = '';
  confirm({
    title: 'New token',
    content: [
      field('Name', name),
      field('Bucket or folder', folder, 'Leave it empty for all objects.'),
      field('Rights', rights),
      field('Expires', ttl),
      own.field,
    ],
    label: 'Create',
    action: async () => {
      if (tokens.some((token) => token.name === name.value))
        throw new Error('A token has this name already. Choose another one.');
      const prefix = await readPrefix(folder);
      const bucket = prefix.split('/')[0];
      if (bucket !== warned && !(await exists(bucket))) {
        warned = bucket;
        throw new Error(
          `There is no bucket ${bucket}, so no quota limits this token. Check the name, or press Create again.`,
        );
      }
      const made = await own.ask('POST', withConfigurations('/tokens', caller), {
        name: name.value,
        rights: rights.value.split(','),
        prefixes: prefix ? [prefix] : undefined,
        ttl: ttl.value || undefined,
      });
      present(made, caller);
      await draw();
    },
  });
};

/** @param {Token} token */
export const isSignedOnUser = (token) => token.kind === 'person';

/** @param {Token} token */
export const isDisabled = (token) => Boolean(token.account?.flags?.includes('disabled'));

/** @type {(token: Token, caller: Caller) => import('./dom.js').Child} */
export const badges = (token, caller) => [
  token.id === caller.id && badge('info', 'this login'),
  isSignedOnUser(token) && badge('neutral', 'signed on'),
  token.account?.flags?.filter((flag) => flag === 'disabled' || flag === 'rotated').map((flag) => badge('warn', flag)),
];

/** @param {Token} token */
export const rightsOf = (token) => visible(token.may.join('; '));

/** @type {(token: Token, consequence: string, caller: Caller, then: () => unknown) => HTMLElement} */
export const deleteButton = (token, consequence, caller, then) =>
  button(
    'Delete',
    () =>
      confirm({
        title: `Delete ${token.name}`,
        content: [
          token.id === caller.id &&
            h(
              'strong.bad',
              {},
              'You are logged in with this token. To log in again, you will need another token or the store’s secret.',
            ),
          h('p', {}, consequence),
        ],
        word: token.id === caller.id && 'delete',
        label: 'Delete',
        isDangerous: true,
        action: () => ask('DELETE', `/tokens/${token.id}`).then(then),
      }),
    { 'aria-label': `Delete ${token.name}` },
  );

/** @type {(tokens: Token[], caller: Caller, actions: (token: Token) => HTMLElement) => HTMLElement} */
const tableWith = (tokens, caller, actions) =>
  table(
    [['Name', 'name'], ['Access key'], ['May'], ['Last used'], ['Expires'], ['Actions', 'actions']],
    tokens.map((token) => [
      h('div.row', {}, h('strong', { title: `Created ${token.created_at}` }, token.name), badges(token, caller)),
      h('code', {}, token.access_key ?? token.id),
      rightsOf(token),
      day(token.last_used_on) ?? '–',
      time(token.expires_at) ?? 'Never',
      actions(token),
    ]),
  );

/** @type {(tokens: Token[], caller: Caller, draw: () => Promise<void>) => HTMLElement} for an admin */
export const tokenTable = (tokens, caller, draw) =>
  tableWith(tokens, caller, (token) =>
    deleteButton(token, 'Programs that use it will be refused, and its shared links stop working.', caller, draw),
  );

/** @type {(caller: Caller, draw: () => Promise<void>) => void} */
const createKey = (caller, draw) => {
  const own = asOwner(caller);
  const name = tokenName();
  const rights = select({ '': 'All that I may do', read: 'Only read' });
  const ttl = lifetime();
  confirm({
    title: 'New key',
    content: [field('Name', name), field('Rights', rights), field('Expires', ttl), own.field],
    label: 'Create',
    action: async () => {
      present(
        await own.ask('POST', withConfigurations(OWN_KEYS, caller), {
          name: name.value,
          rights: rights.value ? [rights.value] : undefined,
          ttl: ttl.value || undefined,
        }),
        caller,
      );
      await draw();
    },
  });
};

/** @type {(key: Token, caller: Caller, draw: () => Promise<void>) => void} */
const deleteKey = (key, caller, draw) => {
  const own = asOwner(caller);
  confirm({
    title: `Delete the key ${key.name}`,
    content: [h('p', {}, 'Programs that use it will be refused.'), own.field],
    label: 'Delete',
    isDangerous: true,
    action: () => own.ask('DELETE', `${OWN_KEYS}/${key.id}`).then(draw),
  });
};

/** @param {import('./console.js').Visit} visit */
export async function ownKeys({ page, caller }) {
  async function draw() {
    /** @type {Token[]} */
    const keys = await ask('GET', OWN_KEYS);
    show(
      page,
      heading(
        'My keys',
        button([icon('plus'), 'New key'], () => createKey(caller, draw), { className: 'primary' }),
      ),
      keys.length
        ? tableWith(keys, caller, (key) =>
            button('Delete', () => deleteKey(key, caller, draw), { 'aria-label': `Delete ${key.name}` }),
          )
        : empty(
            'key',
            'No keys yet',
            h('p', {}, 'A key lets a program such as rclone or restic do what you may do. It ends with your account.'),
          ),
    );
  }
  await draw();
}
