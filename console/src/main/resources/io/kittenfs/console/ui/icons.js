// Line drawings on a grid of 20 by 20.

import { h } from './dom.js';

const SHEET = 'M4.5 2.5h7l4 4v11h-11zM11.5 2.5v4h4';
const RING = 'M2.5 10a7.5 7.5 0 1 0 15 0a7.5 7.5 0 1 0-15 0';
const FRAME = 'M2.5 4h15v12h-15z';

const PATHS = {
  folder: 'M2.5 4h5l2 2h8v10h-15z',
  file: SHEET,
  text: `${SHEET}M7.5 10.5h5M7.5 13.5h5`,
  image: `${FRAME}M2.5 14l4.5-5l4 4.5l2.5-2l4 3.5M13 7.5h.5`,
  video: `${FRAME}M8.5 7.5v5l4-2.5z`,
  audio: 'M3 8.5v3M6.5 5.5v9M10 3v14M13.5 7v6M17 8.5v3',
  archive: 'M2.5 3.5h15v4h-15zM4 7.5v9h12v-9M8 11h4',
  overview: 'M3 3v14h14M6.5 12.5l3-4l3 2l4-5.5',
  machine: 'M3 3.5h14v5.5h-14zM3 11h14v5.5h-14zM6 6.25h.5M6 13.75h.5',
  key: 'M2 10a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0M9 10h9v3.5M14.5 10v2.5',
  upload: 'M10 13v-10M6 7l4-4l4 4M3 13v4h14v-4',
  download: 'M10 3v10M6 9l4 4l4-4M3 13v4h14v-4',
  plus: 'M10 4v12M4 10h12',
  list: 'M3 5h14M3 10h14M3 15h14',
  grid: 'M3 3h5.5v5.5h-5.5zM11.5 3h5.5v5.5h-5.5zM3 11.5h5.5v5.5h-5.5zM11.5 11.5h5.5v5.5h-5.5z',
  trash: 'M3 5.5h14M7.5 5.5v-2.5h5v2.5M5 5.5l1 11.5h8l1-11.5',
  undo: 'M7 4l-4 4l4 4M3 8h9.5a4 4 0 0 1 0 8h-3',
  copy: 'M7 7h10v10h-10zM13 4v-1h-10v10h1',
  close: 'M5 5l10 10M15 5l-10 10',
  lock: 'M4.5 9h11v8h-11zM7 9v-3a3 3 0 0 1 6 0v3',
  globe: `${RING}M2.5 10h15M10 2.5q-6 7.5 0 15q6-7.5 0-15`,
  link: 'M8.5 11.5a3.5 3.5 0 0 0 5 0l3-3a3.5 3.5 0 0 0-5-5l-1 1M11.5 8.5a3.5 3.5 0 0 0-5 0l-3 3a3.5 3.5 0 0 0 5 5l1-1',
  logout: 'M8 3h-4.5v14h4.5M8 10h9M13.5 6.5l3.5 3.5l-3.5 3.5',
  good: `${RING}M6.5 10.3l2.5 2.4l4.5-5`,
  info: `${RING}M10 5.5v4.5l3 2`,
  warn: 'M10 3l8 14h-16zM10 8.5v3.5M10 14.5v.1',
  bad: `${RING}M10 6v4.5M10 13.7v.1`,
};

/** @typedef {keyof typeof PATHS} Icon */

/** @param {Icon} name */
export const icon = (name) =>
  h(`svg.icon.icon-${name}`, { viewBox: '0 0 20 20', 'aria-hidden': 'true' }, h('path', { d: PATHS[name] }));
