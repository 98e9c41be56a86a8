// Says how the cluster is, on the pages that watch it.

import { h, byId, every } from './dom.js';
import { badge, bar, card } from './controls.js';
import { counted, duration, message, reason, size, time } from './format.js';
import { icon } from './icons.js';
import { remedyOf, withoutCommands } from './advice.js';
import { ROOT } from './root.js';

/** @import {Children} from './dom.js' */
/** @typedef {'good' | 'info' | 'warn' | 'bad'} Tone */

/** @type {(problems: Problem[]) => {tone: Tone, label: string, title: string}} */
export const verdict = (problems) => {
  /** @param {string[]} types */
  const has = (...types) => problems.some((problem) => types.includes(problem.type));
  if (has('not-ready')) return { tone: 'bad', label: 'Unavailable', title: 'Some objects cannot be read or written' };
  if (has('values-damaged')) return { tone: 'bad', label: 'Damaged objects', title: 'Some objects are damaged' };
  if (problems.some((problem) => !problem.planned))
    return { tone: 'warn', label: 'Needs attention', title: 'The store needs attention' };
  return problems.length
    ? { tone: 'info', label: 'Copying', title: 'Making copies' }
    : { tone: 'good', label: 'Healthy', title: 'All is well' };
};

/** @type {(tone: Tone, title: string, ...text: Children) => HTMLElement} */
const banner = (tone, title, ...text) =>
  h(`section.banner.${tone}`, {}, icon(tone), h('div', {}, h('h2', {}, title), text));

/** @param {Problem} problem */
function withRemedy(problem) {
  const { text, page } = remedyOf(problem);
  return h(
    'p',
    {},
    h('strong', {}, message(withoutCommands(problem.text) || problem.text)),
    ' ',
    message(text),
    ' ',
    page && location.hash !== `#/${page[1]}` && h('a', { href: `#/${page[1]}` }, `Open ${page[0]}`),
  );
}

/**
 * Each cause has one message. Its consequences show in the title.
 * @param {ClusterStatus} status
 */
export function health({ problems, replicas }) {
  const { tone, title } = verdict(problems);
  const causes = problems.filter((problem) => !problem.secondary);
  const lacksCopies = problems.some((problem) => problem.secondary && problem.type === 'copies-missing');
  return banner(
    tone,
    title,
    tone === 'good' &&
      h(
        'p',
        {},
        'All objects can be read and written. ',
        replicas === 1
          ? 'Each has one copy, so a lost disk loses objects.'
          : 'Each has three copies, so any one disk may fail.',
      ),
    tone === 'warn' && h('p', {}, `All objects can still be read${lacksCopies ? ', but some lack a copy' : ''}.`),
    tone === 'info'
      ? h('p', {}, 'All objects can be read and written meanwhile. Until that is done, some have one copy.')
      : (causes.length ? causes : problems).map(withRemedy),
  );
}

/** @param {ClusterStatus} status */
export const risks = ({ warnings = [] }) => warnings.length > 0 && card('Warnings', warnings.map(withRemedy));

/** @param {Backups} backups */
export const backupLine = ({ state, last }) =>
  h(
    'p.card.backups',
    {},
    state === 'off'
      ? [
          'The store makes no backups by itself. ',
          h('a', { href: `${ROOT}/ui/manual?page=backup.md`, target: '_blank' }, 'Set them up'),
        ]
      : last
        ? [
            'The last complete backup is of ',
            time(last.time),
            `. It has ${counted(last.objects, 'object')}, and added ${size(last.added_bytes)}.`,
          ]
        : 'No complete backup is known yet.',
    state === 'running' && ' A backup is running.',
  );

/** @param {Rebalance} rebalance */
export function progress(rebalance) {
  const { state, slots_done: done, slots_total: total, eta_seconds: seconds, members = [] } = rebalance;
  return (
    (state === 'running' || members.length > 0) &&
    card(
      'Moving data',
      state === 'running' && [
        h('progress', { max: total || 1, value: done, 'aria-label': 'Share that has moved' }),
        h(
          'p.quiet',
          {},
          `${Math.floor((100 * done) / (total || 1))} % done, ${size(rebalance.bytes_per_second)} a second`,
          seconds !== null && `, about ${duration(seconds)} left`,
        ),
      ],
      members.map(({ add, remove }) =>
        h('p.quiet', {}, add === undefined ? `Disk ${remove} is giving up a copy.` : `Disk ${add} is getting a copy.`),
      ),
      rebalance.waiting_for && h('p', {}, message(withoutCommands(rebalance.waiting_for) || 'It waits for a disk.')),
    )
  );
}

/** @param {WorkerStatus[]} workers */
export const countMachines = (workers) => new Set(workers.map((worker) => new URL(worker.url).hostname)).size;

/** @param {WorkerStatus} worker */
export const directoryOf = (worker) => worker.directory?.replace(/(?<=[^:])[/\\]worker$/, '');

/** @type {(worker: WorkerStatus, all: WorkerStatus[]) => Children} its name, its directory, and its machine if there are several */
export const label = (worker, all) => [
  h('strong', {}, `Disk ${worker.index}`),
  h(
    'small',
    {},
    countMachines(all) > 1 && `${new URL(worker.url).hostname}: `,
    directoryOf(worker) ?? 'directory unknown',
  ),
];

/** @param {WorkerStatus} worker */
export const isUp = (worker) => worker.state === 'up' || worker.state === 'draining';

/** @param {WorkerStatus} worker */
export const state = (worker) =>
  badge(`${{ up: 'good', draining: 'info', down: 'bad' }[worker.state] ?? 'warn'}.dot`, worker.state);

/** @param {WorkerStatus} worker */
export const disk = ({ disk_free: free, disk_total: total }) =>
  free === null || !total
    ? h('small', {}, 'unknown')
    : h(
        'div.disk',
        {},
        bar([[1 - free / total, free / total < 0.1 ? 'var(--bad)' : 'var(--grey)']]),
        h('small', {}, `${size(free)} free of ${size(total)}`),
      );

/** Limits the wait for facts that the store has at hand. */
export const shortly = () => AbortSignal.timeout(8000);

/**
 * Draws a page again. While that fails or is overdue, the page says so, loses its verdict, and turns grey.
 * @type {(left: AbortSignal, draw: () => Promise<unknown>, patience?: number) => Promise<void>} in milliseconds
 */
export const refresh = async (left, draw, patience = 10_000) => {
  /** @param {string} [why] */
  const mark = (why) => {
    if (left.aborted) return;
    const page = byId('page');
    page.querySelector('.outdated')?.remove();
    page.firstElementChild?.classList.toggle('stale', Boolean(why));
    if (!why) return;
    const warning = banner('bad', 'This page is out of date', h('p', {}, message(why)));
    warning.classList.add('outdated');
    page.querySelector('.heading')?.after(warning);
  };
  const overdue = setTimeout(() => mark('The store has not answered yet.'), patience);
  await draw().then(
    () => mark(),
    (failure) => mark(reason(failure)),
  );
  clearTimeout(overdue);
};

/** @type {(left: AbortSignal, draw: () => Promise<void>) => Promise<void>} now, and again every three seconds */
export const keepDrawing = async (left, draw) => {
  await draw();
  every(3, left, () => refresh(left, draw));
};
