// The access page: tokens, public folders, and the certificate that clients must trust.

import {h, show} from './dom.js';
import {badge, button, card, confirm, copyable, dialog, empty, field, heading, select, table} from './controls.js';
import {time, visible} from './format.js';
import {icon} from './icons.js';
import {ask, url} from './api.js';
import {logOut, newPassword, ownPassword} from './login.js';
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
    content: [field('New password', password, 'At least 8 characters. Shared links stop working, and the user logs in again.'), own.field],
    label: 'Change',
    action: async () => {
      await own.ask('PUT', `/tokens/${id}/password`, {password: password.value});
      if (id === caller.id) logOut();
    },
  });
};

/** @type {(tokens: Token[], caller: Caller, draw: () => Promise<void>) => void} */
const create = (tokens, caller, draw) => {
  const own = ownPassword(caller);
  const name = h('input', {required: true, pattern: '[A-Za-z0-9._@\\-]{1,64}', title: 'Letters, digits and . _ @ -', placeholder: 'laptop'});
  const folder = h('input', {placeholder: 'backups'});
  const rights = select({
    'read,write': 'Read and write', read: 'Only read', write: 'Only write', 'read,safe_write': 'Read and write, but destroy nothing', admin: 'Administer the store',
  });
  const ttl = select({'': 'Never', '1d': 'After a day', '30d': 'After 30 days', '365d': 'After a year'});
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
      const made = await own.ask('POST', url('/tokens', {endpoint: location.origin + ROOT, ca_file: caller.has_ca ? CA_FILE : null}), {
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

/** @type {(tokens: Token[], caller: Caller, draw: () => Promise<void>) => HTMLElement} */
const list = (tokens, caller, draw) => table([['Name', 'name'], ['Access key'], ['Permissions'], ['Objects'], ['Created'], ['Last used'], ['Expires'], ['Actions', 'actions']], tokens.map(token => [
  h('div.row', {}, h('strong', {}, token.name), token.id === caller.id && badge('info', 'this login'),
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
      h('p', {}, 'Programs that use it will be refused, and the links that it signed stop working.')],
    word: token.id === caller.id && 'delete',
    label: 'Delete',
    isDangerous: true,
    action: () => ask('DELETE', `/tokens/${token.id}`).then(draw),
  }), {'aria-label': `Delete ${token.name}`})),
]));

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
