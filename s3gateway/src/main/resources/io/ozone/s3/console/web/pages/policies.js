// Managed policies, which can be attached to many users, groups and roles.

import { h } from '../lib/dom.js';
import { text } from '../lib/http.js';
import { all, iam, listPolicies, members, policyOf } from '../lib/iam.js';
import { go, refresh } from '../lib/routes.js';
import { identityTemplates } from '../lib/templates.js';
import { requireUnchanged } from '../lib/unchanged.js';
import { badge, button, faint, field, form, heading, input, labelled, link, row, section, submitButton, toast } from '../parts/controls.js';
import { ask, confirm } from '../parts/dialogs.js';
import { POLICY_NAME } from '../parts/permissions.js';
import { policyEditor, pretty } from '../parts/policy-editor.js';
import { filteredTable } from '../parts/table.js';

const MAX_VERSIONS = 5;

export async function policies() {
  return [
    heading({
      title: 'Policies',
      remark: 'A policy allows or denies actions. Attach it on the page of a user or group.',
      actions: button('Create policy', askToCreate, { picture: 'plus', style: 'primary' }),
    }),
    filteredTable(await listPolicies(), [
      ['Name', ({ name, arn }) => link(labelled('shield', name), 'policy', { arn }), 'title.long'],
      ['Description', ({ description }) => description],
      ['Kind', ({ builtIn }) => builtIn ? badge('Built in') : badge('Custom', 'info')]], 'Filter policies')];
}

function askToCreate() {
  const action = data => iam('CreatePolicy', {
    PolicyName: data.get('name'), Description: data.get('description'), PolicyDocument: data.get('document'),
  }).then(() => `Created ${data.get('name')}`);
  ask({ title: 'Create a policy', submit: 'Create policy', style: 'wide', action },
    h('div.columns.roomy', field('Name', input('name', POLICY_NAME)), field('Description (optional)', input('description'))),
    policyEditor('', identityTemplates()));
}

const olderVersions = async PolicyArn => (await all('ListPolicyVersions', 'Versions', { PolicyArn }))
  .filter(version => text(version, 'IsDefaultVersion') !== 'true')
  .map(version => text(version, 'VersionId'))
  .sort((one, other) => Number(one.slice(1)) - Number(other.slice(1)));

async function load(PolicyArn) {
  const described = policyOf((await iam('GetPolicy', { PolicyArn })).firstElementChild);
  const stored = await iam('GetPolicyVersion', { PolicyArn, VersionId: described.version });
  return { ...described, document: decodeURIComponent(text(stored.firstElementChild, 'Document')) };
}

/** The oldest version makes room only after the gateway has accepted the text, and has named the limit. */
async function save(PolicyArn, shown, PolicyDocument) {
  requireUnchanged('the policy', shown, await load(PolicyArn));
  const create = () => iam('CreatePolicyVersion', { PolicyArn, PolicyDocument, SetAsDefault: 'true' });
  await create().catch(async error => {
    const older = error.code === 'LimitExceeded' && error.message.includes('version') ? await olderVersions(PolicyArn) : [];
    if (older.length < MAX_VERSIONS - 1) {
      throw error;
    }
    await iam('DeletePolicyVersion', { PolicyArn, VersionId: older[0] });
    await create();
  });
  toast('Saved the policy');
  refresh();
}

export async function policy({ arn: PolicyArn }) {
  const [shown, entities] = await Promise.all([load(PolicyArn), iam('ListEntitiesForPolicy', { PolicyArn })]);
  const { name, description, version, builtIn, document } = shown;
  const holders = ['User', 'Group', 'Role'].flatMap(kind => members(entities, `Policy${kind}s`).map(member => {
    const holder = text(member, `${kind}Name`);
    const page = kind.toLowerCase();
    return kind === 'Role' ? labelled('shield', `${holder} (role)`) : link(labelled(page, holder), page, { name: holder });
  }));
  const remove = async () => {
    if (holders.length > 0) {
      throw new Error('The policy is attached. Remove it from its users, groups and roles first.');
    }
    for (const VersionId of await olderVersions(PolicyArn)) {
      await iam('DeletePolicyVersion', { PolicyArn, VersionId });
    }
    await iam('DeletePolicy', { PolicyArn });
    return `Deleted ${name}`;
  };
  const askToDelete = () => confirm(
    { title: `Delete the policy ${name}`, submit: 'Delete', action: remove, after: () => go('policies') }, 'All its versions are deleted.');
  return [
    heading({
      title: name, back: ['Policies', 'policies'], remark: description,
      actions: !builtIn && button('Delete policy', askToDelete, { picture: 'trash', style: 'danger' }),
    }),
    section({ title: 'Attached to' }, holders.length > 0 ? h('div.badges.wide', holders) : faint('Nobody has this policy.')),
    builtIn
      ? section({ title: 'Document', remark: 'Built-in policies can not be changed.' }, h('pre.preview', { tabindex: 0 }, pretty(document)))
      : section({ title: 'Document', remark: `This is version ${version}. Saving adds a version, and the last ${MAX_VERSIONS} are kept.` },
        form(data => save(PolicyArn, shown, data.get('document')), policyEditor(document, identityTemplates()), row(submitButton('Save policy'))))];
}
