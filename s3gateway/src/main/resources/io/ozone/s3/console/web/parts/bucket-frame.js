// The heading and the tabs of a bucket's pages.

import { h } from '../lib/dom.js';
import { count, size } from '../lib/format.js';
import { call, when } from '../lib/http.js';
import { address } from '../lib/routes.js';
import { bucketPath } from '../lib/s3.js';
import { icon } from '../shared/icons.js';
import { heading } from './controls.js';

const TABS = [
  ['objects', 'Objects', 'folder'], ['snapshots', 'Snapshots', 'camera'],
  ['settings', 'Settings', 'settings'], ['access', 'Access', 'shield']];

const COPIES = new Map([['RATIS/3', 'Three copies'], ['RATIS/1', 'One copy']]);

export const replicationName = scheme =>
  COPIES.get(scheme) ?? scheme.replace(/^EC\/rs-(\d+)-(\d+)-1024k$/, 'Erasure code $1+$2');

/** Usage, quotas and replication; undefined for a user who may not see them. */
export const bucketInfo = (bucket, parameters) =>
  call('GET', bucketPath(bucket), 'GetBucketInfo', parameters).catch(when('AccessDenied'));

export const bucketSummary = info => info && [
  count(info.usedKeys, 'object'),
  `${size(info.usedBytes)} with copies`,
  replicationName(info.replication),
  info.versioning === 'ENABLED' && 'Versioned'].filter(Boolean).join(' · ');

export const bucketFrame = (bucket, tab, remark, actions) => [
  heading({ title: bucket, back: ['Buckets', 'buckets'], remark, actions }),
  h('nav.tabs', { 'aria-label': 'Bucket' }, TABS.map(([page, label, picture]) =>
    h('a', { href: address(page, { bucket }), 'aria-current': page === tab && 'page' }, icon(picture), label)))];
