// The page on which an admin manages one user: rights, password, status, keys and links.

import { h, show } from './dom.js';
import { button, confirm, field, heading, notice, select, table } from './controls.js';
import { day, visible } from './format.js';
import { ask } from './api.js';
import { listBuckets } from './directory.js';
import { logOut, newPassword, ownPassword } from './login.js';
import { readPrefix } from './prefix.js';
import { linkTable, listLinks } from './shares.js';
import { badges, deleteButton, isDisabled, isSignedOnUser, rightsOf, tokenTable } from './tokens.js';

/** @typedef {{user: Token, caller: Caller, draw: () => Promise<void>}} Managed */

/** @param {Token} user who is about to lose access. The store does not record which admin has created a token */
const ofAdmins = (user) =>
  user.rights.includes('admin')
    ? ' Tokens and users that this admin has created keep working, so check them under Access.'
    : '';

/** By the actions of a grant. */
const RIGHTS = /** @type {Record<string, string>} */ ({
  'list,get,put,delete': 'Read and write',
  'list,get': 'Only read',
  put: 'Only upload',
});

/** @type {(id: string, caller: Caller, draw?: () => Promise<void>) => void} */
export const changePassword = (id, caller, draw) => {
  const password = newPassword();
  const own = ownPassword(caller);
  confirm({
    title: 'Change password',
    content: [
      field(
        'New password',
        password,
        'At least 8 characters. It is no key for S3, so S3 programs that use the old one need a key from My keys. All shared links of the user end, and the user logs in again. Keys keep working.',
      ),
      own.field,
    ],
    label: 'Change',
    action: async () => {
      await own.ask('PUT', `/tokens/${id}/password`, { password: password.value });
      if (id === caller.id) return logOut();
      notice('Changed the password.');
      await draw?.();
    },
  });
};

/**
 * Asks, and changes the user. A change that may add rights needs the admin's password.
 * @param {Managed} managed
 * @param {{title: string, content: import('./dom.js').Child, label: string, addsRights?: boolean}} question
 * @param {() => object | Promise<object>} change
 */
function askToChange({ user, caller, draw }, { title, content, label, addsRights }, change) {
  const own = addsRights ? ownPassword(caller) : { ask, field: null };
  confirm({
    title,
    content: [typeof content === 'string' ? h('p', {}, content) : content, own.field],
    label,
    action: async () => {
      const changed = await own.ask('POST', `/tokens/${user.id}/change`, await change());
      notice(isDisabled(changed) ? `${user.name} is disabled.` : `${user.name} may now ${rightsOf(changed)}.`);
      await draw();
    },
  });
}

/** @param {Managed} managed */
async function giveBucket(managed) {
  const { buckets } = await listBuckets();
  const bucket = h(
    'select',
    { required: true },
    h('option', { value: '' }, 'Choose one'),
    buckets.map(({ name }) => h('option', { value: `${name}/` }, name)),
    h('option', { value: '*' }, 'All buckets'),
  );
  const folder = h('input', { autocapitalize: 'none' });
  const rights = select(RIGHTS);
  bucket.addEventListener('change', () => folder.toggleAttribute('disabled', bucket.value === '*'));
  const prefix = async () => (bucket.value === '*' ? '' : bucket.value + (await readPrefix(folder, bucket.value)));
  askToChange(
    managed,
    {
      title: `Give ${managed.user.name} a bucket`,
      content: [
        field('Bucket', bucket),
        field(
          'Rights',
          rights,
          'They replace those for exactly this bucket or folder. All other rights stay, and add to them.',
        ),
        field('Only this folder', folder, 'Leave it empty for the whole bucket.'),
      ],
      label: 'Give',
      addsRights: true,
    },
    async () => ({ give: [{ prefix: await prefix(), actions: rights.value.split(',') }] }),
  );
  bucket.focus();
}

/** @type {(managed: Managed, names: string[]) => void} */
const joinGroup = (managed, names) => {
  const group = h(
    'select',
    {},
    names.map((name) => h('option', { value: name }, name)),
  );
  askToChange(
    managed,
    { title: `Add ${managed.user.name} to a group`, content: field('Group', group), label: 'Add', addsRights: true },
    () => ({ join: [group.value] }),
  );
  group.focus();
};

/** @type {(managed: Managed, groups: Record<string, {policies: string[]}>) => HTMLElement | false} */
const rightsTable = (managed, groups) => {
  const { user } = managed;
  /** @type {(name: string, rights: string, change: object, remark?: string, addsRights?: boolean) => import('./dom.js').Child[]} */
  const row = (name, rights, change, remark = '', addsRights) => [
    h('strong', {}, name),
    rights,
    button(
      'Take',
      () =>
        askToChange(
          managed,
          {
            title: `Take ${name} from ${user.name}`,
            content: `${remark}This also holds for the user’s keys and shared links. No object is deleted.${ofAdmins(user)}`,
            label: 'Take',
            addsRights,
          },
          () => change,
        ),
      { 'aria-label': `Take ${name}` },
    ),
  ];
  const { grants } = user.own_rights;
  const rows = [
    ...(user.own_rights.admin ? [row('Admin right', 'Everything', { admin: false })] : []),
    ...grants.map(({ prefix, actions }) => {
      const others = grants.map((other) => other.prefix).filter((other) => other !== prefix);
      const [name, rights] = [visible(prefix) || 'All buckets', RIGHTS[actions.join()] ?? actions.join(', ')];
      const inside = others.filter((other) => prefix && other.startsWith(prefix));
      return others.some((other) => prefix.startsWith(other))
        ? row(name, rights, { remove: [prefix] }, 'The user’s other rights still apply there. ')
        : row(
            name,
            rights,
            { take: [prefix] },
            inside.length ? `The rights for ${visible(inside.join(', '))} end, too. ` : '',
          );
    }),
    // Leaving a group can lift a Deny.
    ...(user.account?.groups ?? []).map((name) =>
      row(`Group ${name}`, `Policies: ${groups[name]?.policies.join(', ') || 'none'}`, { leave: [name] }, '', true),
    ),
    ...(user.account?.policies ?? []).map((name) => [
      h('strong', {}, `Policy ${name}`),
      'Attached with MinIO’s mc',
      null,
    ]),
  ];
  return rows.length > 0 && table([['Access to', 'name'], ['Rights'], ['Actions', 'actions']], rows);
};

/** @type {(managed: Managed, groups: string[]) => HTMLElement} */
const giveButtons = (managed, groups) =>
  h(
    'div.row',
    {},
    button('Give a bucket', () => giveBucket(managed), { className: 'primary' }),
    groups.length > 0 && button('Add to a group', () => joinGroup(managed, groups)),
    !managed.user.rights.includes('admin') &&
      button('Make admin', () =>
        askToChange(
          managed,
          {
            title: `Make ${managed.user.name} an admin`,
            content: 'An admin may read and delete everything, and manage all users.',
            label: 'Make admin',
            addsRights: true,
          },
          () => ({ admin: true }),
        ),
      ),
  );

/** @param {Managed} managed */
const statusButton = (managed) => {
  const { user } = managed;
  const label = isDisabled(user) ? 'Enable' : 'Disable';
  return button(label, () =>
    askToChange(
      managed,
      {
        title: `${label} ${user.name}`,
        content: isDisabled(user)
          ? 'The user can log in again, and their keys and shared links work again.'
          : `The user is logged out and can no longer log in. Their keys and shared links stop working until you enable the user again. Nothing is deleted.${ofAdmins(user)}`,
        label,
        addsRights: isDisabled(user),
      },
      () => ({ disabled: !isDisabled(user) }),
    ),
  );
};

/** @param {import('./console.js').Visit} visit with the user's id as its path */
export async function userPage({ page, caller, path }) {
  async function draw() {
    /** @type {[Token[], Record<string, {policies: string[]}>, SharedLink[]]} */
    const [all, groups, allLinks] = await Promise.all([
      ask('GET', '/tokens'),
      ask('GET', '/tokens/groups'),
      listLinks(),
    ]);
    const user = all.find((token) => token.id === path);
    if (!user) throw new Error('This user has been deleted.');
    const managed = { user, caller, draw };
    const keys = all.filter((token) => token.account?.parent === user.id);
    const links = allLinks.filter((link) => [user, ...keys].some((token) => token.id === link.shared_by_id));
    const consequence = `The user’s keys and shared links stop working, and their objects stay.${ofAdmins(user)}${isSignedOnUser(user) ? ' Remove the user at the provider first, or they can sign on again.' : ''}`;
    show(
      page,
      heading(
        [h('a', { href: '#/access' }, 'Access'), ` / ${user.name}`],
        !isSignedOnUser(user) && button('New password', () => changePassword(user.id, caller, draw)),
        user.id !== caller.id && statusButton(managed),
        deleteButton(user, consequence, caller, () => location.assign('#/access')),
      ),
      h(
        'p.row',
        {},
        badges(user, caller),
        `${user.name} may ${rightsOf(user)}. Last used: ${day(user.last_used_on) ?? 'not known'}.`,
      ),
      isSignedOnUser(user)
        ? h('p.quiet', {}, 'These rights come from the user’s groups at the provider.')
        : [
            rightsTable(managed, groups),
            giveButtons(
              managed,
              Object.keys(groups).filter((name) => !user.account?.groups?.includes(name)),
            ),
          ],
      h('h2', {}, 'Keys'),
      keys.length
        ? tokenTable(keys, caller, draw)
        : h('p.quiet', {}, 'None. The user makes keys for programs under My keys.'),
      h('h2', {}, 'Shared links'),
      links.length ? linkTable(links, caller, draw) : h('p.quiet', {}, 'None.'),
    );
  }
  await draw();
}
