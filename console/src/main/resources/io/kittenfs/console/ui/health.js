// Says how the cluster is, on the pages that watch it.

import { h, every, show } from './dom.js';
import { badge, bar, card } from './controls.js';
import { duration, message, reason, size } from './format.js';
import { icon } from './icons.js';
import { remedyOf, withoutCommands } from './advice.js';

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

/** @param {ClusterStatus} status */
export function health({ problems, replicas }) {
  const { tone, title } = verdict(problems);
  return banner(
    tone,
    title,
    tone === 'good' &&
      h(
        'p',
        {},
        'All objects can be read and written. ',
        replicas === 1
          ? message('Each has one copy, so a lost disk loses objects: keep a backup with `kittenfs backup`.')
          : 'Each has three copies, so any one disk may fail.',
      ),
    tone === 'warn' && h('p', {}, 'All objects can still be read.'),
    tone === 'info'
      ? h('p', {}, 'All objects can be read and written meanwhile. Until that is done, some have one copy.')
      : problems.map(withRemedy),
  );
}

/** @param {ClusterStatus} status */
export const risks = ({ warnings = [] }) => warnings.length > 0 && card('Warnings', warnings.map(withRemedy));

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

/** @type {(worker: WorkerStatus, all: WorkerStatus[]) => Children} its name, its directory, and its machine if there are several */
export const label = (worker, all) => [
  h('strong', {}, `Disk ${worker.index}`),
  h(
    'small',
    {},
    countMachines(all) > 1 && `${new URL(worker.url).hostname}: `,
    worker.directory?.replace(/(?<=[^:])[/\\]worker$/, '') ?? 'directory unknown',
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

/**
 * Draws now, and again every three seconds. A failure takes the place of the verdict, which would be stale.
 * @type {(verdictPlace: Element, left: AbortSignal, draw: () => Promise<void>) => Promise<void>}
 */
export const keepDrawing = async (verdictPlace, left, draw) => {
  await draw();
  every(3, left, () =>
    draw().catch((failure) =>
      show(verdictPlace, banner('bad', 'These figures are out of date', h('p', {}, message(reason(failure))))),
    ),
  );
};
