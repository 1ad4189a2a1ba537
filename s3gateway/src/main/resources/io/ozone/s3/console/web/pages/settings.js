import { h } from '../lib/dom.js';
import { count, number, size, UNITS } from '../lib/format.js';
import { call } from '../lib/http.js';
import { go, refresh } from '../lib/routes.js';
import { bucketPath, getVersioning, onBucket, setVersioning } from '../lib/s3.js';
import { requireUnchanged } from '../lib/unchanged.js';
import { bucketFrame, bucketInfo, bucketSummary, replicationName } from '../parts/bucket-frame.js';
import { badge, button, field, form, guardedSection, input, note, row, section, select, submitButton, toast } from '../parts/controls.js';
import { ask, typedName } from '../parts/dialogs.js';
import { lifecycleSection } from '../parts/lifecycle.js';

const QUOTA_POWERS = [2, 3, 4, 5];

export async function settings({ bucket }) {
  const [info, versioning, lifecycle] = await Promise.all([
    bucketInfo(bucket, { Offers: 'true' }), versioningSection(bucket), lifecycleSection(bucket)]);
  return [
    bucketFrame(bucket, 'settings', bucketSummary(info)),
    versioning,
    info
      ? h('div.pair', quotaSection(bucket, info), replicationSection(bucket, info))
      : section({ title: 'Quota and replication' }, note('info', 'You need the permission ozone:GetBucketInfo to see them.')),
    lifecycle,
    section({
      title: 'Delete this bucket',
      remark: 'Only a bucket without objects, versions and snapshots can be deleted.',
      actions: button('Delete bucket', () => askToDelete(bucket), { picture: 'trash', style: 'danger' }),
    })];
}

function saved(message) {
  toast(message);
  refresh();
}

const versioningSection = bucket => guardedSection('Versioning', async () => {
  const status = await getVersioning(bucket);
  const on = status === 'Enabled';
  const toggle = () => setVersioning(bucket, on ? 'Suspended' : 'Enabled').then(() => saved(`Versioning is ${on ? 'suspended' : 'on'}`));
  return section({
    title: ['Versioning ', on ? badge('On', 'good') : badge(status || 'Off')],
    remark: 'With versioning, replaced and deleted objects can be restored. Suspending it keeps the existing versions.',
    actions: button(on ? 'Suspend' : 'Turn on', toggle),
  });
});

function quotaSection(bucket, { quotaBytes, quotaKeys, usedBytes, usedKeys }) {
  const power = quotaBytes > 0 ? QUOTA_POWERS.findLast(one => quotaBytes % 1024 ** one === 0) ?? QUOTA_POWERS[0] : 3;
  const unit = select('power', QUOTA_POWERS.map(one => [one, UNITS[one]]), power);
  const save = async data => {
    const current = await call('GET', bucketPath(bucket), 'GetBucketInfo');
    requireUnchanged('the quota', [quotaBytes, quotaKeys], [current.quotaBytes, current.quotaKeys]);
    const Bytes = Math.ceil(Number(data.get('space')) * 1024 ** Number(data.get('power')));
    await call('POST', bucketPath(bucket), 'PutBucketQuota', { Bytes, Keys: Number(data.get('keys')) });
    saved('Saved the quota');
  };
  const limit = (name, value, step) => input(name, { type: 'number', min: 0, step, placeholder: 'No limit', value: value > 0 && value });
  return section({ title: 'Quota', remark: 'Writes beyond a limit fail. Space counts all copies and versions.' }, form(save,
    h('div.columns.quota',
      field('Space', limit('space', quotaBytes / 1024 ** power, 'any'), `${size(usedBytes)} used`),
      field('Unit', unit),
      field('Objects', limit('keys', quotaKeys, 1), `${number(usedKeys)} used`)),
    row(submitButton('Save quota', ''))));
}

function replicationSection(bucket, { replication, offers = [], datanodes }) {
  const offered = offers.map(offer => [offer.replication, `${replicationName(offer.replication)}: ${offer.summary}`]);
  const options = new Map(offered).has(replication)
    ? offered
    : [[replication, replicationName(replication) || 'The default of the cluster'], ...offered];
  const hint = datanodes === undefined
    ? 'The size of the cluster is not known. Three copies need 3 datanodes, and the code 6+3 needs 9.'
    : `These fit the cluster, which has ${count(datanodes, 'datanode')}.`;
  const save = async data => {
    await call('POST', bucketPath(bucket), 'PutBucketReplication', { Replication: data.get('replication') });
    saved('Saved the replication');
  };
  const remark = "Applies to new objects. The command 'ozone sh bucket rewrite' converts the existing ones.";
  return section({ title: 'Replication', remark }, form(save,
    field('Store new objects as', Object.assign(select('replication', options, replication), { required: true }), hint),
    row(submitButton('Save replication', ''))));
}

const askToDelete = bucket => ask({
  title: `Delete the bucket ${bucket}`, submit: 'Delete bucket', danger: true, after: () => go('buckets'),
  action: () => onBucket('DELETE', bucket).then(() => `Deleted ${bucket}`),
}, typedName(bucket));
