import { h } from '../lib/dom.js';
import { count, size, time } from '../lib/format.js';
import { call, when } from '../lib/http.js';
import { refresh } from '../lib/routes.js';
import { bucketPath, listObjects, SNAPSHOTS } from '../lib/s3.js';
import { requireUnchanged } from '../lib/unchanged.js';
import { bucketFrame, bucketInfo, bucketSummary } from '../parts/bucket-frame.js';
import { button, empty, failure, field, form, iconButton, input, labelled, link, row, section, submitButton, toast } from '../parts/controls.js';
import { ask, confirm, typedName } from '../parts/dialogs.js';
import { pagedList, table } from '../parts/table.js';

const PERIODS = ['Hourly', 'Daily', 'Weekly', 'Monthly'];

const change = (bucket, action, parameters) => call('POST', bucketPath(bucket), action, parameters);

export async function snapshots({ bucket }) {
  let schedule;
  const load = async next => {
    // S3 shows the names to everybody who may list the bucket.
    const page = typeof next === 'object' ? undefined
      : await call('GET', bucketPath(bucket), 'ListSnapshots', { After: next }).catch(when('AccessDenied'));
    schedule ??= page?.schedule;
    return page ? { ...page, next: page.truncated ? page.snapshots.at(-1).name : undefined } : namesOnly(bucket, next);
  };
  const list = pagedList(load, (page, pager) => renderPage(bucket, page, pager), error => failure(error, list.reload));
  const [info] = await Promise.all([bucketInfo(bucket), list.first()]);
  return [
    bucketFrame(bucket, 'snapshots', bucketSummary(info),
      button('Take snapshot', () => askToCreate(bucket), { picture: 'camera', style: 'primary' })),
    h('div.card.list', list.element),
    schedule && scheduleSection(bucket, schedule)];
}

async function namesOnly(bucket, next) {
  const page = await listObjects(bucket, SNAPSHOTS, { delimiter: '/', limit: 200, next });
  const names = page.entries.filter(entry => entry.folder).map(entry => entry.key.slice(SNAPSHOTS.length, -1));
  return { snapshots: names.map(name => ({ name })), next: page.next };
}

function renderPage(bucket, { snapshots: all, usedBytes }, pager) {
  if (all.length === 0) {
    return empty('camera', 'No snapshots', 'A snapshot keeps the objects as they are now. It takes space only when they change.');
  }
  const space = usedBytes === undefined ? '' : ` · ${size(usedBytes)} is kept only for snapshots`;
  return [table(all, [
    ['Name', ({ name }) => link(labelled('camera', name), 'objects', { bucket, prefix: `${SNAPSHOTS}${name}/` }), 'title'],
    ['Taken', ({ createdMillis }) => time(createdMillis), 'tight'],
    ['Objects', ({ usedNamespace }) => usedNamespace?.toLocaleString('en'), 'figure'],
    ['Size with copies', snapshot => snapshot.usedBytes !== undefined && size(snapshot.usedBytes), 'figure'],
    ['', ({ name }) => row(
      button('Restore', () => askToRestore(bucket, name), { picture: 'restore', style: 'small' }),
      iconButton('trash', `Delete ${name}`, () => askToDelete(bucket, name))), 'actions']]),
  pager(count(all.length, 'snapshot') + space)];
}

function askToCreate(bucket) {
  const value = `manual-${new Date().toISOString().slice(0, 19).replace(/[T:]/g, '-')}`;
  const action = data => change(bucket, 'CreateSnapshot', { Snapshot: data.get('name') }).then(() => 'Took the snapshot');
  ask({ title: `Take a snapshot of ${bucket}`, submit: 'Take snapshot', action },
    field('Name', input('name', { value, required: true, maxlength: 255, pattern: '[^\\/]+', title: 'A name without a slash' })))
    .querySelector('input').select();
}

function askToRestore(bucket, Snapshot) {
  const action = async () => {
    const { undo } = await change(bucket, 'RestoreSnapshot', { Snapshot });
    return `Restored ${Snapshot}. To undo it, restore ${undo}.`;
  };
  ask({ title: `Restore the bucket to ${Snapshot}`, submit: 'Restore bucket', danger: true, action },
    h('p', 'All objects become what they were in the snapshot. ', h('strong', 'Objects and versions that the snapshot lacks are deleted.'),
      ' Writers wait until the restore has finished.'),
    h('p.faint', 'A snapshot of the current state is taken first, so you can undo the restore. ',
      'To restore a single object, open the snapshot instead.'),
    typedName(bucket));
}

const askToDelete = (bucket, Snapshot) => confirm({
  title: `Delete the snapshot ${Snapshot}`, submit: 'Delete',
  action: () => change(bucket, 'DeleteSnapshot', { Snapshot }).then(() => 'Deleted the snapshot'),
}, 'The data that only this snapshot has is deleted for good.');

function scheduleSection(bucket, schedule) {
  const save = async data => {
    const current = (await call('GET', bucketPath(bucket), 'ListSnapshots')).schedule;
    requireUnchanged('the schedule', PERIODS.map(period => schedule[period]), PERIODS.map(period => current[period]));
    await change(bucket, 'PutSnapshotSchedule', Object.fromEntries(data));
    toast('Saved the schedule');
    refresh();
  };
  return section({ title: 'Schedule', remark: 'How many snapshots of each period to keep. Older ones are deleted. With 0, none is taken.' },
    form(save,
      h('div.columns', PERIODS.map(period =>
        field(period, input(period, { type: 'number', min: 0, max: 1000, required: true, value: schedule[period] })))),
      row(submitButton('Save schedule', ''))));
}
