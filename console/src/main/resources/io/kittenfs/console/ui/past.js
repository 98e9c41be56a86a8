// A folder as it was at a time, and the way back to that.

import { h, show } from './dom.js';
import { badge, button, confirm, empty, heading, nameList, notice, table } from './controls.js';
import { counted, number, size, time, visible } from './format.js';
import { icon } from './icons.js';
import { ask, url } from './api.js';
import { address, linkTo } from './address.js';
import { Change, askAndRun, updateExpiries } from './change.js';
import { MAY_BE_FINAL, undoLimits } from './deletion.js';
import { kindOf, nameOf } from './folder.js';
import { downloadVersion } from './history.js';
import { may } from './login.js';
import { planOf } from './plan.js';
import { hasMoreReaders, readerLists, readersOf } from './readers.js';
import { mayRewrite } from './rights.js';
import { typed } from './typed.js';

/** @type {(folder: string, at: string) => string} */
export const linkToPast = (folder, at) => `${linkTo(folder, 'past')}?at=${encodeURIComponent(at)}`;

/** @param {string} folder */
export function askWhen(folder) {
  const when = typed('time', 'Time', 'Such as yesterday, Tuesday 14:00 or 2h ago.', { required: true });
  confirm({
    title: `See ${visible(nameOf(folder))} as it was`,
    content: when.field,
    label: 'Show',
    action: async () => location.assign(linkToPast(folder, await when.read())),
  });
}

/** @type {(prefix: string, at: string, after: string | null, delimiter?: string) => Promise<VersionPage>} */
const read = (prefix, at, after, delimiter) =>
  ask('GET', url('/kv:versions', { prefix, at, after, delimiter, limit: delimiter ? 200 : 1000 }));

/** @param {Gap[]} gaps */
const incomplete = (gaps) =>
  gaps.length > 0 &&
  h(
    'p.well.warn',
    {},
    'Objects of that time may be missing: the history is incomplete until ',
    time(
      gaps
        .map((gap) => gap.to)
        .sort()
        .at(-1),
    ),
    '.',
  );

/** @type {(prefix: string, at: string) => Promise<unknown>} */
const putBack = async (prefix, at) => {
  const { steps, gaps } = await planOf('POST', '/kv:undo', { prefix, at });
  /** @param {(line: FolderStep['line']) => unknown} isMeant */
  const keysOf = (isMeant) => steps.filter(({ line }) => isMeant(line)).map(({ key }) => key);
  const [returns, reverts] = [
    keysOf((line) => line?.undo && !line.if_match),
    keysOf((line) => line?.undo && line.if_match),
  ];
  const [goes, stays] = [keysOf((line) => line?.delete), keysOf((line) => !line)];
  if (returns.length + reverts.length + goes.length === 0)
    return notice(
      stays.length + gaps.length ? 'Nothing that is known of that time differs.' : 'This folder is as it was then.',
    );
  const { hasVersions, isCertain, isPossible } = await undoLimits([prefix]);
  const name = visible(nameOf(prefix));
  const readers = await readersOf([...returns, ...reverts]);
  const review = async () => {
    if (hasVersions) updateExpiries(steps, (await planOf('POST', '/kv:undo', { prefix, at })).steps);
    if (!hasMoreReaders(await readersOf([...returns, ...reverts]), readers)) return false;
    await putBack(prefix, at);
    return true;
  };
  const content = [
    h('p', {}, `${visible(prefix)} becomes as it was on `, time(at), '.'),
    nameList('Come back', returns, prefix),
    nameList('Get their earlier content', reverts, prefix),
    nameList('Are deleted, being newer', goes, prefix),
    nameList('Stay, since their past is unknown', stays, prefix),
    readerLists(readers, prefix),
    incomplete(gaps),
    !isCertain && h('p.warn', {}, MAY_BE_FINAL),
  ];
  return askAndRun(
    { title: `Put ${name} back`, content, word: !isCertain && 'back', label: 'Put back', isDangerous: true, review },
    new Change(steps),
    {
      text: (done) => {
        const deleted = done.filter(({ line }) => line?.delete).length;
        return `Restored ${counted(done.length - deleted, 'object')}${deleted ? `, and deleted ${number(deleted)}` : ''}.`;
      },
      whyLeft: (left) => `Others changed ${counted(left.length, 'object')} meanwhile.`,
      undone: isPossible && ((done) => `Undid Put back for ${counted(done.length, 'object')} in ${name}.`),
      then: async () => {
        location.assign(linkTo(prefix));
        return stays.length + gaps.length && 'Some of the past is unknown, so objects may differ.';
      },
    },
  );
};

/** @param {import('./console.js').Visit} visit */
export async function past({ page, caller, path }) {
  const { at } = address();
  if (!at || !path.endsWith('/')) return location.replace(linkTo(path));
  /** @type {import('./dom.js').Child[][]} */
  const rows = [];
  /** @type {(after: string | null) => Promise<void>} */
  const draw = async (after) => {
    const { prefixes, versions, next, gaps = [] } = await read(path, at, after, '/');
    rows.push(
      ...prefixes.map((key) => [
        h('a.item', { href: linkToPast(key, at) }, icon('folder'), h('span', {}, visible(nameOf(key)))),
        '',
        '',
        '',
      ]),
      ...versions
        .filter(({ key }) => key !== path)
        .map((entry) => [
          h('div.item', {}, icon(entry.value ? kindOf(entry) : 'file'), h('span', {}, visible(nameOf(entry.key)))),
          entry.value && size(entry.value.size),
          entry.latest ? 'The same' : badge('warn', entry.value ? 'Changed or deleted' : 'No longer kept'),
          entry.value &&
            (entry.kind !== 'undo' || may(caller, 'admin')) &&
            button('Download', () => downloadVersion(entry), { 'aria-label': `Download ${nameOf(entry.key)}` }),
        ]),
    );
    show(
      page,
      heading(
        [visible(path), h('span', {}, ' on ', time(at))],
        h('a.button', { href: linkTo(path) }, 'Now'),
        button('Another time', () => askWhen(path)),
        mayRewrite(caller, path) &&
          button([icon('undo'), 'Put back'], () => putBack(path, at), { className: 'primary' }),
      ),
      incomplete(gaps),
      rows.length
        ? table([['Name', 'name'], ['Size', 'number'], ['Today'], ['Actions', 'actions']], rows)
        : empty('folder', gaps.length ? 'Nothing is known of that time' : 'It was empty then'),
      next &&
        h(
          'div',
          {},
          button('Show more', () => draw(next)),
        ),
    );
  };
  await draw(null);
}
