// The overview: whether the data is safe, how much room is left, what takes it, and which disks there are.

import { h, show, update } from './dom.js';
import { attempt, bar, button, card, heading, legend } from './controls.js';
import { counted, duration, message, number, size, time, visible } from './format.js';
import { withoutCommands } from './advice.js';
import { ask, inParallel, pages } from './api.js';
import { MILLISECONDS, PER_SECOND, chart } from './charts.js';
import {
  backupLine,
  countMachines,
  disk,
  health,
  isUp,
  keepDrawing,
  label,
  progress,
  risks,
  shortly,
  state,
} from './health.js';
import { linkTo } from './address.js';
import { listBuckets } from './directory.js';
import { isBucket, isInternal, usage, usageOf } from './folder.js';
import { covers } from './login.js';

/** @import {Usage} from './folder.js' */

const STEP_SECONDS = 10;

/** Measuring more keys than this takes long enough to wait for a click. */
const MEASURED_UNASKED = 20_000;

const COUNTED_EXACTLY = 5000;

/** @type {(workers: WorkerStatus[], part: (worker: WorkerStatus) => number) => number} */
const sum = (workers, part) => workers.reduce((all, worker) => all + part(worker), 0);

/** @type {(status: ClusterStatus, workers: WorkerStatus[]) => string} */
function limitingDisk(status, workers) {
  const worker = workers.find((it) => it.index === status.fills_first);
  return worker && workers.length > 1 ? `; disk ${worker.index} fills first` : '';
}

/**
 * Returns a function that says how many objects there are. The disks also count the markers of buckets and folders, and the parts of uploads.
 * So a small store is listed whenever their figures change, and a large one gets an estimate.
 * @type {(left: AbortSignal) => (workers: WorkerStatus[]) => Promise<string>}
 */
const objectCounter = (left) => {
  let last = { keys: -1, bytes: -1, text: '' };
  return async (workers) => {
    const [keys, bytes] = [
      sum(workers, (worker) => worker.cluster_keys),
      sum(workers, (worker) => worker.cluster_bytes),
    ];
    if (keys === last.keys && bytes === last.bytes) return last.text;
    const estimate = `about ${counted(Number(keys.toPrecision(2)), 'object')}`;
    if (keys > COUNTED_EXACTLY) return estimate;
    let [seen, objects] = [0, 0];
    try {
      for await (const page of pages({}, AbortSignal.any([left, AbortSignal.timeout(2000)]))) {
        seen += page.keys.length;
        objects += usageOf(page.keys.filter(({ key }) => !isInternal(key))).keys;
        if (page.next && seen > COUNTED_EXACTLY) return estimate;
      }
    } catch {
      return estimate;
    }
    last = { keys, bytes, text: counted(objects, 'object') };
    return last.text;
  };
};

/** @type {(status: ClusterStatus, workers: WorkerStatus[], objects: string, version: string) => HTMLElement} */
const figures = (status, workers, objects, version) =>
  h(
    'dl.figures',
    {},
    [
      // Only the leader of a group counts its files.
      status.problems.some((problem) => problem.type === 'not-ready')
        ? ['Stored', 'unknown', 'until all objects can be read']
        : ['Stored', size(sum(workers, (worker) => worker.cluster_bytes)), `in ${objects}`],
      [
        'Room left',
        status.usable_bytes === undefined ? 'unknown' : size(status.usable_bytes),
        (status.replicas === 1 ? 'with one copy' : 'with three copies') + limitingDisk(status, workers),
      ],
      workers.length === 1
        ? ['Version', version.split('+')[0], 'on one machine']
        : [
            'Disks up',
            `${workers.filter(isUp).length} of ${workers.length}`,
            `on ${counted(countMachines(workers), 'machine')}`,
          ],
      ['Undo', status.keep_deleted_seconds ? duration(status.keep_deleted_seconds) : 'off', 'for deleted objects'],
    ].map(([name, value, remark]) =>
      h('div.card', {}, h('dt', {}, name), h('dd.figure', {}, value), h('dd', {}, remark)),
    ),
  );

/** @param {WorkerStatus[]} workers */
function spaceOnDisks(workers) {
  /** @type {(name: string, colour: string, of: (space: Space) => number) => {name: string, colour: string, bytes: number}} */
  const part = (name, colour, of) => ({
    name,
    colour: `var(--${colour})`,
    bytes: sum(workers, ({ space }) => (space ? of(space) : 0)),
  });
  const parts = [
    part('All copies', 'orange', (space) => space.values),
    part('Kept for undo', 'blue', (space) => space.kept),
    part('Other', 'grey', (space) => space.logs + space.other + space.reclaiming),
  ];
  const total = parts.reduce((all, { bytes }) => all + bytes, 0);
  return [
    bar(parts.map(({ bytes, colour }) => [bytes / total, colour])),
    legend(parts.map(({ name, bytes, colour }) => [`${name} ${size(bytes)}`, colour])),
  ];
}

/**
 * Measures the folders at the top that are no buckets, and so have no counters.
 * @param {AbortSignal} left
 */
async function outsideBuckets(left) {
  /** @type {Map<string, Usage>} */
  const folders = new Map();
  for await (const { keys, prefixes = [] } of pages({ delimiter: '/' }, left)) {
    folders.set('', usageOf(keys, folders.get('')));
    await inParallel(
      prefixes.filter((key) => !isBucket(key) && !isInternal(key)),
      async (key) => folders.set(key, await usage(key, left)),
    );
  }
  return folders;
}

/** @type {(place: HTMLElement, left: AbortSignal, keys: number, limit: number) => Promise<void>} lists at most a limit of the cluster's keys */
const showLargest = async (place, left, keys, limit) => {
  const { buckets } = await listBuckets(left);
  if (buckets.some((bucket) => bucket.counting))
    return show(place, h('p.quiet', {}, 'The store is still counting what its buckets hold.'));
  /** @type {[string, Usage][]} */
  const inside = buckets.map(({ name, usage: used, present_objects: objects = 0 }) => [
    `${name}/`,
    { keys: objects, bytes: used?.bytes ?? 0 },
  ]);
  const isComplete = inside.reduce((rest, [, each]) => rest - each.keys, keys) <= limit;
  const all = [...inside, ...(isComplete ? await outsideBuckets(left) : [])].filter(
    ([, each]) => each.keys + each.bytes > 0,
  );
  show(
    place,
    all.length > 0
      ? ranking(all)
      : isComplete && h('p.quiet', {}, 'Nothing is stored yet. ', h('a', { href: linkTo('') }, 'Upload objects')),
    !isComplete &&
      h(
        'div',
        {},
        button('Add the folders that are no buckets', () => showLargest(place, left, keys, Infinity)),
      ),
  );
};

/** @param {[string, Usage][]} folders */
function ranking(folders) {
  const largest = folders.sort(([, one], [, other]) => other.bytes - one.bytes).slice(0, 5);
  return h(
    'ul.ranking',
    {},
    largest.map(([folder, { bytes, keys }]) =>
      h(
        'li',
        {},
        h('a', { href: linkTo(folder), title: `${number(keys)} objects` }, visible(folder) || 'In no folder'),
        bar([[bytes / largest[0][1].bytes, 'var(--orange)']]),
        h('span.number', {}, size(bytes)),
      ),
    ),
  );
}

/** @param {WorkerStatus[]} workers */
const machines = (workers) =>
  h(
    'ul.machines',
    {},
    workers.map((worker) => h('li', {}, h('div', {}, label(worker, workers)), disk(worker), state(worker))),
  );

/** @param {ClusterEvent} event */
const mattersOnOneMachine = ({ type, level }) =>
  !type.startsWith('slots-') && (level === 'warn' || !/^(worker|master)-/.test(type));

/** @param {ClusterEvent[]} all */
const events = (all) =>
  all.length === 0
    ? h('p.quiet', {}, 'Nothing has happened since the start.')
    : h(
        'ul.events',
        {},
        all
          .slice(-6)
          .reverse()
          .map((event) =>
            h(
              'li',
              {},
              h('small', {}, time(event.time)),
              h(event.level === 'warn' ? 'span.warn' : 'span', {}, message(withoutCommands(event.text) || event.type)),
            ),
          ),
      );

/** @param {import('./console.js').Visit} visit */
export async function overview({ page, caller, left }) {
  const [verdict, top, space, folders, hosts, latest] = Array.from({ length: 6 }, () => h('div.stack'));
  const charts = await Promise.all([
    chart(
      'Requests',
      PER_SECOND,
      [
        { label: 'Failed', colour: 'grey', of: (step) => step.failures / STEP_SECONDS },
        { label: 'Reads', colour: 'blue', of: (step) => step.reads / STEP_SECONDS },
        { label: 'Writes', colour: 'orange', of: (step) => step.writes / STEP_SECONDS },
      ],
      left,
    ),
    chart(
      'Response time',
      MILLISECONDS,
      [
        { label: 'Median', colour: 'blue', of: (step) => step.p50_ms || null },
        { label: '99th percentile', colour: 'orange', of: (step) => step.p99_ms || null },
      ],
      left,
    ),
  ]);
  const countObjects = objectCounter(left);
  let keys = 0;
  await keepDrawing(left, async () => {
    const [status, workers, rebalance, happened, history] = await Promise.all(
      ['/', '/workers', '/rebalance', '/events', '/history'].map((route) =>
        ask('GET', route, undefined, { signal: shortly() }),
      ),
    );
    keys = sum(workers, (worker) => worker.cluster_keys);
    update(verdict, health(status));
    update(
      top,
      progress(rebalance),
      figures(status, workers, await countObjects(workers), caller.version),
      status.backups && backupLine(status.backups),
      risks(status),
    );
    update(space, spaceOnDisks(workers));
    update(hosts, machines(workers));
    update(latest, events(countMachines(workers) > 1 ? happened : happened.filter(mattersOnOneMachine)));
    // The latest step is not over yet.
    charts.forEach((each) => each.update(history.slice(0, -1)));
  });
  show(
    page,
    heading('Overview'),
    verdict,
    top,
    h(
      'div.columns',
      {},
      card('What takes the space', space, folders),
      card('Disks', hosts),
      charts.map((each) => each.element),
    ),
    card('Latest events', latest),
  );
  if (!covers(caller, '')) return;
  const measure = () => showLargest(folders, left, keys, MEASURED_UNASKED);
  const control = button('Find the largest folders', measure);
  show(folders, h('div', {}, control));
  // After a failure the button stays, and names the cause when it is clicked.
  await attempt(control, () => measure().catch(() => {}));
}
