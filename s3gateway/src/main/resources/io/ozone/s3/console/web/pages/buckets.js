import { debounced, h } from '../lib/dom.js';
import { count, day, number, size } from '../lib/format.js';
import { call, session } from '../lib/http.js';
import { go } from '../lib/routes.js';
import { onBucket, setVersioning } from '../lib/s3.js';
import { badge, bar, button, empty, faint, failure, field, heading, input, labelled, link, note, searchBox, tick, toast } from '../parts/controls.js';
import { ask } from '../parts/dialogs.js';
import { pagedList, table } from '../parts/table.js';

const NAME_RULE = '3 to 63 lower-case letters, digits, dots and hyphens.';

export async function buckets() {
  let prefix = '';
  const load = async After => {
    const page = await call('GET', '/', 'ListUsableBuckets', { Prefix: prefix, After, delimiter: '/' });
    return { ...page, next: page.truncated ? page.buckets.at(-1).name : undefined };
  };
  const list = pagedList(load, (page, pager) => [
    page.partial && note('info', 'The cluster has too many buckets to check them all. Type the start of a name to find others.'),
    page.buckets.length === 0 ? nothing(prefix) : [table(page.buckets, COLUMNS), pager(count(page.buckets.length, 'bucket'))],
  ], error => failure(error, list.reload));
  const reload = debounced(250, list.first);
  await list.first();
  return [
    heading({ title: 'Buckets', remark: 'A bucket holds objects, and has its own settings and permissions.', actions: createButton() }),
    h('div.card.list', h('div.toolbar', searchBox('Filter by prefix', ({ target }) => {
      prefix = target.value.trim();
      reload();
    })), list.element)];
}

const COLUMNS = [
  ['Name', ({ name }) => link(labelled('bucket', name), 'objects', { bucket: name }), 'title'],
  ['Your access', accessOf],
  ['Objects', ({ info }) => info && number(info.usedKeys), 'figure'],
  ['Size with copies', ({ info }) => info && usage(info), 'figure'],
  ['Versioning', ({ info }) => info && (info.versioning === 'ENABLED' ? badge('On', 'good') : faint('Off'))],
  ['Created', ({ created }) => day(created), 'tight']];

function accessOf({ reads, writes, folders }) {
  if (reads) {
    return badge(writes ? 'Read and write' : 'Read', 'info');
  }
  return folders || writes ? badge(folders ? 'Some folders' : 'Upload', 'info') : badge('None');
}

const usage = ({ usedBytes, quotaBytes }) => quotaBytes > 0
  ? [`${size(usedBytes)} of ${size(quotaBytes)}`, bar(usedBytes / quotaBytes, usedBytes > 0.9 * quotaBytes ? 'risk' : '')]
  : size(usedBytes);

function nothing(prefix) {
  if (prefix) {
    return empty('search', 'Nothing matches', `None of your buckets begins with “${prefix}”.`,
      button(`Open ${prefix}`, () => go('objects', { bucket: prefix })));
  }
  return session.user.may.createBucket
    ? empty('bucket', 'No buckets yet', 'Create a bucket, and then upload files to it.', createButton())
    : empty('bucket', 'No buckets for you yet', 'Ask an administrator to give you access to a bucket.');
}

const createButton = () => session.user.may.createBucket && button('Create bucket', create, { picture: 'plus', style: 'primary' });

function create() {
  let bucket;
  const action = async data => {
    bucket = data.get('name');
    await onBucket('PUT', bucket, {}, data.has('directories') ? { headers: { 'x-ozone-directories': 'true' } } : {});
    if (data.has('versioning')) {
      await setVersioning(bucket, 'Enabled').catch(error => toast(`The bucket has no versioning. ${error.message}`, 'bad'));
    }
  };
  ask({ title: 'Create a bucket', submit: 'Create bucket', action, after: () => go('objects', { bucket }) },
    field('Name', input('name', { required: true, pattern: '[a-z0-9][a-z0-9.\\-]{1,61}[a-z0-9]', title: NAME_RULE }), NAME_RULE),
    tick({ name: 'versioning' }, 'Keep versions', 'Replaced and deleted objects can be restored. Versions take space.'),
    tick({ name: 'directories' }, 'Real directories', 'Hadoop and Spark need them for ofs://. Such a bucket keeps no versions.'));
}
