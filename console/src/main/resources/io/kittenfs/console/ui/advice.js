// Adapts the store's messages to the console. Their advice is written for a terminal; here it is a button or a page.
// Every text of the store passes through this file: refusals, problems, warnings and events.

const COMMAND = /\b(kittenfs|mc|aws|curl) [a-z-]|\b(GET|HEAD|PUT|POST|PATCH|DELETE) \/|\bJSON\b|\{"|[\s(][?&][a-z_]+=/;

/** The jobs that the console cannot do. The flags of the server stay, too. */
const NEEDS_TERMINAL =
  /\bkittenfs (serve|backup|restore|confirm-(time|backups)|replace-disk|repair-import|purge-token|bucket drop-events|cluster (recover|takeover))\b/;

/** @param {string} text */
export const withoutCommands = (text) =>
  text
    .split(/(?<=\.) +/)
    .filter((sentence) => !COMMAND.test(sentence) || NEEDS_TERMINAL.test(sentence))
    .join(' ');

export const UNKNOWN = 'A change may or may not have been made.';

/** @type {Record<number, string>} by status, for requests about objects */
const ABOUT_OBJECTS = {
  404: 'The object is no longer there.',
  412: 'The object was changed meanwhile. Look at it again.',
  413: 'The object is larger than the store allows.',
  503: 'The store cannot do this at the moment. Try again later; an admin sees the cause under Overview.',
  504: `The store did not confirm it. ${UNKNOWN}`,
  507: 'The disk is full. Free space under Deleted, or add a disk.',
};

/**
 * What to show for a refusal by the store; undefined if it has failed, and nothing more is known.
 * @type {(status: number, problem: {detail?: string, reason?: string}, isAboutObjects: boolean) => string | undefined}
 */
export const explain = (status, { detail, reason }, isAboutObjects) => {
  if (reason === 'quota-exceeded')
    return 'The quota of the bucket has no room for it. Free space under Deleted, or ask for a larger quota.';
  if (isAboutObjects && (status in ABOUT_OBJECTS || status >= 500 || status === 421)) return ABOUT_OBJECTS[status];
  // The user has typed that parameter into a field.
  const text = detail?.replace(/^The (parameter )?\?[a-z_]+=/, 'The value');
  return text && (withoutCommands(text) || (status < 500 ? 'The store has refused this.' : undefined));
};

/** @typedef {{text: string, page?: [label: string, name: string], isComplete?: boolean}} Remedy complete if the store's own adds nothing */

/** @type {Remedy['page'][]} */
const [BUCKETS, DISKS] = [
  ['Buckets', 'buckets'],
  ['Disks', 'workers'],
];

/** @type {Remedy} */
const GIVE_UP = {
  text: 'To give up a disk, press Remove beside it. With three copies, three other disks must be up.',
  page: DISKS,
};

/** @type {Remedy} */
const NEEDS_ROOM = {
  text: 'Add a disk, or delete objects and then free their space under Deleted.',
  page: DISKS,
  isComplete: true,
};

/** @type {Record<string, Remedy>} by the type of a problem */
const REMEDIES = {
  'bucket-nearly-full': {
    text: 'Free space or raise the quota in the settings of that bucket.',
    page: BUCKETS,
    isComplete: true,
  },
  'lock-without-quota': { text: 'Set a quota in the settings of that bucket.', page: BUCKETS, isComplete: true },
  'public-uploads': { text: 'Give that bucket a quota, or make it private.', page: BUCKETS, isComplete: true },
  'no-read-events': {
    text: 'Replace the rule under Events, in the settings of that bucket.',
    page: BUCKETS,
    isComplete: true,
  },
  'disk-nearly-full': NEEDS_ROOM,
  'disk-full': GIVE_UP,
  'disk-no-inodes': GIVE_UP,
  'disk-read-only': GIVE_UP,
  'disk-replaced': GIVE_UP,
  'disk-slow': GIVE_UP,
  'worker-down': GIVE_UP,
  'copies-missing': { text: '', page: DISKS },
  'not-ready': { text: '', page: DISKS },
  'master-closed': { text: 'Restart KittenFS on that machine.', isComplete: true },
  'store-closed': { text: 'Restart KittenFS on that machine.', isComplete: true },
};

/** @type {(problem: Problem) => Remedy} */
export const remedyOf = ({ type, remedy }) => {
  const { text = '', page, isComplete } = REMEDIES[type] ?? {};
  return { text: isComplete ? text : `${withoutCommands(remedy)} ${text}`.trim(), page };
};
