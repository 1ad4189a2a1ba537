import { h } from '../lib/dom.js';
import { count, day } from '../lib/format.js';
import { session } from '../lib/http.js';
import { deleteHolder, iam, listGroups, listMembers, listUsers } from '../lib/iam.js';
import { go, refresh } from '../lib/routes.js';
import { button, empty, field, heading, iconButton, input, labelled, later, link, picker, section, toast } from '../parts/controls.js';
import { ask, typedName } from '../parts/dialogs.js';
import { bucketField, giveAccess, grantBadges, levelChoice, permissionsSection, POLICY_NAME } from '../parts/permissions.js';
import { filteredTable, table } from '../parts/table.js';

export async function groups() {
  const all = await listGroups();
  return [
    heading({
      title: 'Groups',
      remark: 'The members of a group have its permissions.',
      actions: button('Create group', askToCreate, { picture: 'plus', style: 'primary' }),
    }),
    all.length === 0
      ? h('div.card', empty('group', 'No groups yet', 'Create a group to give several users the same access in one step.'))
      : filteredTable(all, [
        ['Name', ({ name }) => link(labelled('group', name), 'group', { name }), 'title'],
        ['Policies', one => later(grantBadges(one))],
        ['Members', ({ name }) => later(listMembers(name).then(members => members.length)), 'figure'],
        ['Created', ({ created }) => day(created), 'tight']], 'Filter groups')];
}

async function addMembers(GroupName, data) {
  for (const UserName of data.getAll('users')) {
    await iam('AddUserToGroup', { GroupName, UserName });
  }
}

async function askToCreate() {
  const [users, bucket] = await Promise.all([session.user.may.users ? listUsers() : [], bucketField('Give access to this bucket (optional)')]);
  let name;
  const action = async data => {
    name = data.get('name');
    await iam('CreateGroup', { GroupName: name });
    try {
      await addMembers(name, data);
      return data.get('bucket') ? await giveAccess({ kind: 'Group', name }, data.get('bucket'), data) : `Created ${name}`;
    } catch (error) {
      refresh();
      throw new Error(`The group was created, but is not complete. Finish it on its page. ${error.message}`);
    }
  };
  ask({ title: 'Create a group', submit: 'Create group', action, after: () => go('group', { name }) },
    field('Name', input('name', POLICY_NAME)), picker('Members', 'users', users.map(user => user.name)), bucket, levelChoice());
}

export async function group({ name }) {
  const holder = { kind: 'Group', name };
  const [members, permissions] = await Promise.all([listMembers(name), permissionsSection(holder, 'They apply to every member.')]);
  const add = async () => {
    const others = (await listUsers()).filter(user => !user.groups.includes(name)).map(user => user.name);
    ask({ title: `Add members to ${name}`, submit: 'Add', action: data => addMembers(name, data) },
      picker('Users', 'users', others) || h('p', 'There is no other user. Create one on the page Users.'));
  };
  const remove = async UserName => {
    await iam('RemoveUserFromGroup', { GroupName: name, UserName });
    toast(`Removed ${UserName} from ${name}`);
    refresh();
  };
  const askToDelete = () => ask({
    title: `Delete the group ${name}`, submit: 'Delete group', danger: true, after: () => go('groups'),
    action: () => deleteHolder(holder).then(() => `Deleted ${name}`),
  }, h('p', 'The policies of the group no longer apply to its members. The users stay.'), typedName(name));
  return [
    heading({
      title: name, back: ['Groups', 'groups'], remark: count(members.length, 'member'),
      actions: button('Delete group', askToDelete, { picture: 'trash', style: 'danger' }),
    }),
    permissions,
    section({ title: 'Members', actions: button('Add members', add, { picture: 'plus' }) }, members.length === 0
      ? empty('user', 'No members', 'Add users here, or choose this group when you create a user.')
      : table(members, [
        ['User', user => link(labelled('user', user.name), 'user', { name: user.name }), 'title'],
        ['Created', user => day(user.created), 'tight'],
        ['', user => iconButton('close', `Remove ${user.name}`, () => remove(user.name)), 'actions']]))];
}
