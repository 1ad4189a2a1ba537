// Who may use a bucket: the short way for users and groups, and the bucket's policy.

import { h } from '../lib/dom.js';
import { session, when } from '../lib/http.js';
import { listGroups, listUsers } from '../lib/iam.js';
import { refresh } from '../lib/routes.js';
import { onBucket } from '../lib/s3.js';
import { bucketTemplates } from '../lib/templates.js';
import { requireUnchanged } from '../lib/unchanged.js';
import { bucketFrame, bucketInfo, bucketSummary } from '../parts/bucket-frame.js';
import { button, field, form, guardedSection, row, section, submitButton, toast } from '../parts/controls.js';
import { ask, confirm } from '../parts/dialogs.js';
import { folderField, giveAccess, levelChoice } from '../parts/permissions.js';
import { policyEditor } from '../parts/policy-editor.js';

const POLICY = { policy: '' };

export async function access({ bucket }) {
  const [info, policy] = await Promise.all([bucketInfo(bucket), policySection(bucket)]);
  return [
    bucketFrame(bucket, 'access', bucketSummary(info)),
    session.user.may.users && section({
      title: 'Users and groups',
      remark: 'Let a user or a group read or write this bucket. The pages Users and Groups show who has which access.',
      actions: button('Give access', () => askForHolder(bucket), { picture: 'plus', style: 'primary' }),
    }),
    policy];
}

async function askForHolder(bucket) {
  const [groups, users] = await Promise.all([session.user.may.groups ? listGroups() : [], listUsers()]);
  const holders = [...groups, ...users];
  const options = (label, some) => some.length > 0 &&
    h('optgroup', { label }, some.map(holder => h('option', { value: `${holder.kind} ${holder.name}` }, holder.name)));
  const action = data => giveAccess(holders.find(({ kind, name }) => `${kind} ${name}` === data.get('holder')), bucket, data);
  ask({ title: `Give access to ${bucket}`, submit: 'Give access', action, after: () => {} },
    field('User or group', h('select', { name: 'holder', required: true },
      h('option', { value: '' }, 'Choose…'), options('Groups', groups), options('Users', users))),
    levelChoice(), folderField());
}

const policySection = bucket => guardedSection('Bucket policy', async () => {
  const load = () => onBucket('GET', bucket, POLICY).then(response => response.text(), when('NoSuchBucketPolicy', ''));
  const document = await load();
  const change = async (method, body) => {
    requireUnchanged('the policy', document, await load());
    await onBucket(method, bucket, POLICY, { body });
  };
  const save = async data => {
    await change('PUT', data.get('document'));
    toast('Saved the policy');
    refresh();
  };
  const remove = () => confirm({
    title: 'Remove the bucket policy', submit: 'Remove',
    action: () => change('DELETE').then(() => 'Removed the policy'),
  }, 'What the policy allows and denies no longer applies.');
  return section({ title: 'Bucket policy', remark: 'It applies together with the policies of users and groups. A Deny overrides every Allow.' },
    form(save, policyEditor(document, bucketTemplates(bucket), bucket),
      row(submitButton('Save policy'), document && button('Remove policy', remove, { style: 'danger' }))));
});
