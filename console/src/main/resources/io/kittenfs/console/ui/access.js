// The pages for credentials: all tokens for admins, a person's own keys, and the certificate that clients must trust.

import {h, show} from './dom.js';
import {badge, button, card, confirm, copyable, dialog, empty, field, heading, select, table} from './controls.js';
import {time, visible} from './format.js';
import {icon} from './icons.js';
import {ask, url} from './api.js';
import {isSignedOn, logOut, newPassword, ownPassword} from './login.js';
import {addPerson} from './person.js';
import {ROOT} from './root.js';

const CA_FILE = '~/Downloads/ca.pem';

const certificate = () => h('a.button', {href: `${ROOT}/ca.pem`, download: 'ca.pem'}, icon('download'), 'Download ca.pem');

/** @type {(bucket: string) => Promise<boolean>} */
const exists = async bucket => !bucket
  || (await ask('GET', url('/kv', {prefix: `${bucket}/`, limit: 1}))).keys.length > 0
  || (await ask('GET', url('/kv:buckets', {after: bucket.slice(0, -1)}))).buckets.some((/** @type {{name: string}} */ it) => it.name === bucket);

/** @type {(token: NewToken, caller: Caller) => void} */
const present = (token, caller) => {
  const configuration = h('div.stack');
  /** @type {(chosen: string) => void} */
  const draw = chosen => show(configuration,
    h('div.switch', {role: 'group', 'aria-label': 'Program'}, Object.keys(token.configurations).map(program =>
      button(program, () => draw(program), {'aria-pressed': String(program === chosen)}))),
    copyable(token.configurations[chosen], 'the configuration'));
  draw('restic');
  dialog(`Token ${token.name}`,
    h('p', {}, 'Copy what you need now. It is not shown again.'),
    h('dl.facts', {}, [['Token', token.token], ['S3 access key', token.access_key], ['S3 secret key', token.secret_key]].map(([name, text]) =>
      [h('dt', {}, name), h('dd', {}, copyable(text, name))])),
    h('h3', {}, 'Paste into a terminal'), configuration,
    caller.has_ca && h('div.row.apart', {}, h('small', {}, `It expects the certificate in ${CA_FILE}.`), certificate())).classList.add('wide');
};

/** @type {(id: string, caller: Caller) => void} */
export const changePassword = (id, caller) => {
  const password = newPassword();
  const own = ownPassword(caller);
  confirm({
    title: 'Change password',
    content: [field('New password', password, 'At least 8 characters. It only logs in here, so programs that use the old one need a key from My keys. Shared links stop working, and the user logs in again.'), own.field],
    label: 'Change',
    action: async () => {
      await own.ask('PUT', `/tokens/${id}/password`, {password: password.value, login_only: true});
      if (id === caller.id) logOut();
    },
  });
};

const OWN_KEYS = '/ui/own/keys';

const lifetime = () => select({'': 'Never', '1d': 'After a day', '30d': 'After 30 days', '365d': 'After a year'});

/** @type {(path: string, caller: Caller) => string} */
const withConfigurations = (path, caller) => url(path, {endpoint: location.origin + ROOT, ca_file: caller.has_ca ? CA_FILE : null});

const tokenName = () => h('input', {required: true, pattern: '[A-Za-z0-9._@\\-]{1,64}', title: 'Letters, digits and . _ @ -', placeholder: 'laptop'});

/** @type {(tokens: Token[], caller: Caller, draw: () => Promise<void>) => void} */
const create = (tokens, caller, draw) => {
  const own = ownPassword(caller);
  const name = tokenName();
  const folder = h('input', {placeholder: 'backups'});
  const rights = select({
    'read,write': 'Read and write', read: 'Only read', write: 'Only write', 'read,safe_write': 'Read and write, but destroy nothing', admin: 'Administer the store',
  });
  const ttl = lifetime();
  let warned = '';
  confirm({
    title: 'New token',
    content: [field('Name', name), field('Bucket or folder', folder, 'Leave it empty for all objects.'), field('Permissions', rights), field('Expires', ttl), own.field],
    label: 'Create',
    action: async () => {
      if (tokens.some(token => token.name === name.value)) throw new Error('A token has this name already. Choose another one.');
      const prefix = folder.value.trim();
      const bucket = prefix.split('/')[0];
      if (bucket !== warned && !await exists(bucket)) {
        warned = bucket;
        throw new Error(`There is no bucket ${bucket}, so no quota limits this token. Check the name, or press Create again.`);
      }
      const made = await own.ask('POST', withConfigurations('/tokens', caller), {
        name: name.value,
        rights: rights.value.split(','),
        prefixes: prefix ? [prefix.endsWith('/') ? prefix : `${prefix}/`] : undefined,
        ttl: ttl.value || undefined,
      });
      present(made, caller);
      await draw();
    },
  });
};

/** @param {Token} token */
const isPerson = token => Boolean(token.account?.notes?.subject);

/** @type {(tokens: Token[], caller: Caller, draw: () => Promise<void>) => HTMLElement} */
const list = (tokens, caller, draw) => table([['Name', 'name'], ['Access key'], ['Permissions'], ['Objects'], ['Created'], ['Last used'], ['Expires'], ['Actions', 'actions']], tokens.map(token => [
  h('div.row', {}, h('strong', {}, token.name), token.id === caller.id && badge('info', 'this login'), isPerson(token) && badge('neutral', 'signed on'),
    token.account?.flags?.filter(flag => flag === 'disabled' || flag === 'rotated').map(flag => badge('warn', flag))),
  h('code', {}, token.access_key ?? token.id),
  h('div.row', {}, (token.account?.policies ?? token.account?.grants?.map(grant => grant.actions.join(', ')) ?? token.rights)
    .map(right => badge(token.rights.includes('admin') ? 'warn' : 'neutral', right))),
  token.prefixes?.map(visible).join(', ') ?? (token.rights.length ? 'All' : 'None'),
  time(token.created_at),
  token.last_used_on ?? '–',
  time(token.expires_at) ?? 'Never',
  h('div.row', {}, token.access_key && !token.account?.parent
    && button('Password', () => changePassword(token.id, caller), {'aria-label': `Password of ${token.name}`}),
  button('Delete', () => confirm({
    title: `Delete the token ${token.name}`,
    content: [token.id === caller.id && h('strong.bad', {}, 'You are logged in with this token. To log in again, you will need another token or the store’s secret.'),
      h('p', {}, isPerson(token) ? 'The sessions, keys and links of this person stop working. Remove the person at the provider first, or they can sign on again.'
        : 'Programs that use it will be refused, and the links that it signed stop working.')],
    word: token.id === caller.id && 'delete',
    label: 'Delete',
    isDangerous: true,
    action: () => ask('DELETE', `/tokens/${token.id}`).then(draw),
  }), {'aria-label': `Delete ${token.name}`})),
]));

/** @type {(caller: Caller) => {field?: HTMLElement, ask: typeof ask}} who has signed on has no password here */
const asOwner = caller => (isSignedOn(caller) ? {ask} : ownPassword(caller));

/** @type {(caller: Caller, draw: () => Promise<void>) => void} */
const createKey = (caller, draw) => {
  const own = asOwner(caller);
  const name = tokenName();
  const rights = select({'': 'All that I may do', read: 'Only read'});
  const ttl = lifetime();
  confirm({
    title: 'New key',
    content: [field('Name', name), field('Permissions', rights), field('Expires', ttl), own.field],
    label: 'Create',
    action: async () => {
      present(await own.ask('POST', withConfigurations(OWN_KEYS, caller), {name: name.value, rights: rights.value ? [rights.value] : undefined, ttl: ttl.value || undefined}), caller);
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
export async function ownKeys({page, caller}) {
  async function draw() {
    /** @type {Token[]} */
    const keys = await ask('GET', OWN_KEYS);
    show(page,
      heading('My keys', button([icon('plus'), 'New key'], () => createKey(caller, draw), {className: 'primary'})),
      keys.length ? table([['Name', 'name'], ['Access key'], ['Last used'], ['Expires'], ['Actions', 'actions']], keys.map(key => [
        h('div.row', {}, h('strong', {}, key.name), key.account?.flags?.includes('disabled') && badge('warn', 'disabled')),
        h('code', {}, key.access_key ?? key.id),
        key.last_used_on ?? '–',
        time(key.expires_at) ?? 'Never',
        button('Delete', () => deleteKey(key, caller, draw), {'aria-label': `Delete ${key.name}`}),
      ])) : empty('key', 'No keys yet', h('p', {}, 'A key lets a program such as rclone or restic do what you may do. It ends with your account.')));
  }
  await draw();
}

/** @param {import('./console.js').Visit} visit */
export async function access({page, caller}) {
  if (caller.kind === 'anybody') {
    return show(page, heading('Access'), empty('key', 'This store needs no token',
      h('p', {}, 'Anyone who reaches it has full access, and S3 programs may use any keys. For tokens and TLS, restart it with an address that other machines reach:'),
      copyable('kittenfs serve --host ADDRESS', 'the command')));
  }
  async function draw() {
    /** @type {Token[]} */
    const tokens = await ask('GET', '/tokens');
    show(page,
      heading('Access', button('Add a person', () => addPerson(tokens, caller, draw)),
        button([icon('plus'), 'New token'], () => create(tokens, caller, draw), {className: 'primary'})),
      tokens.length ? list(tokens, caller, draw) : empty('key', 'No tokens yet', h('p', {}, 'Give each program a token of its own. It comes with keys for S3.')),
      caller.has_ca && card('Certificate', h('p', {}, 'This store has its own certificate authority. Programs need its certificate to connect.'), h('div', {}, certificate())));
  }
  await draw();
}
