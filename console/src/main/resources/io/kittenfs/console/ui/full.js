// Says how full a bucket is whose quota has refused an upload, and offers the ways out.

import { h, show } from './dom.js';
import { button } from './controls.js';
import { counted, size } from './format.js';
import { changeQuota } from './bucket.js';
import { findBucket } from './directory.js';
import { may } from './login.js';
import { objectsOf } from './quota.js';
import { freeSpace, mayFreeSpace } from './versions.js';

/** @type {(caller: Caller, name: string) => HTMLElement} stays empty for a user who has only a part of the bucket */
export const fullBucket = (caller, name) => {
  const place = h('div.stack');
  findBucket(name).then(
    (bucket) => {
      const { usage, settings: { quota } = {} } = bucket ?? {};
      if (!bucket || !usage || !quota) return;
      const [former, canFree] = [usage.version_bytes + usage.held_bytes, mayFreeSpace(caller, bucket)];
      const used = [
        quota.bytes !== undefined && `${size(usage.bytes)} of its ${size(quota.bytes)}`,
        quota.objects !== undefined && `${counted(usage.objects, 'object')} of its ${quota.objects}`,
      ]
        .filter(Boolean)
        .join(' and ');
      show(
        place,
        h(
          'p',
          {},
          `The bucket ${name} has used ${used}. `,
          quota.objects !== undefined && usage.versions > 0 && `It holds ${objectsOf(bucket)}. `,
          former > 0 && `Deleted objects and old versions take ${size(former)}. `,
          !canFree &&
            !may(caller, 'admin') &&
            (may(caller, 'delete', `${name}/`)
              ? 'Delete objects, or ask an admin for a larger quota.'
              : 'Ask an admin for a larger quota.'),
        ),
        h(
          'div.row',
          {},
          canFree && button('Free space', () => freeSpace(bucket), { className: 'primary' }),
          may(caller, 'admin') && button('Change quota', () => changeQuota(bucket)),
        ),
      );
    },
    () => {},
  );
  return place;
};
