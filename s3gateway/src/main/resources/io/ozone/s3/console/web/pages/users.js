import { h } from '../lib/dom.js';
import { day } from '../lib/format.js';
import { session } from '../lib/http.js';
import { ADMINISTRATOR, attach, createKey, deleteHolder, iam, listGroups, listKeys, listUsers, userOf } from '../lib/iam.js';
import { go, refresh } from '../lib/routes.js';
import { badge, button, empty, faint, field, heading, iconButton, input, labelled, later, link, note, picker, section, tick, toast } from '../parts/controls.js';
import { ask, typedName } from '../parts/dialogs.js';
import { explainSection } from '../parts/explain.js';
import { isUsable, keysSection, showNewKey } from '../parts/keys.js';
import { grantBadges, permissionsSection, POLICY_NAME } from '../parts/permissions.js';
import { filteredTable, table } from '../parts/table.js';

const groupLink = name => link(name, 'group', { name });

export async function users() {
  const all = await listUsers();
  return [
    heading({
      title: 'Users',
      remark: 'A user is a person or a program. A new user may do only what its policies and groups allow.',
      actions: button('Create user', askToCreate, { picture: 'plus', style: 'primary' }),
    }),
    all.length === 0 ? h('div.card', empty('user', 'No users yet', 'Create a user, and give it access to a bucket.')) : filteredTable(all, [
      ['Name', ({ name }) => link(labelled('user', name), 'user', { name }), 'title'],
      ['Groups', ({ groups }) => groups.length > 0 ? h('span.badges', groups.map(groupLink)) : faint('None')],
      ['Own policies', one => h('span.badges', later(grantBadges(one)), one.defaultRights && badge('Default rights', 'warn'))],
      ['Active keys', ({ name }) => later(listKeys(name).then(keys => keys.filter(isUsable).length)), 'figure'],
      ['Created', ({ created }) => day(created), 'tight']], 'Filter users')];
}

async function askToCreate() {
  const groups = session.user.may.groups ? await listGroups() : [];
  let key;
  const action = async data => {
    const name = data.get('name');
    await iam('CreateUser', { UserName: name });
    try {
      for (const GroupName of data.getAll('groups')) {
        await iam('AddUserToGroup', { GroupName, UserName: name });
      }
      if (data.has('administrator')) {
        await attach({ kind: 'User', name }, ADMINISTRATOR);
      }
      key = data.has('key') && await createKey(name);
    } catch (error) {
      refresh();
      throw new Error(`The user was created, but is not complete. Finish it on its page. ${error.message}`);
    }
    return `Created ${name}`;
  };
  const after = () => {
    refresh();
    return key && showNewKey(key);
  };
  ask({ title: 'Create a user', submit: 'Create user', action, after },
    field('Name', input('name', { ...POLICY_NAME, maxlength: 64 })),
    picker('Groups', 'groups', groups.map(group => group.name)),
    tick({ name: 'key', checked: true }, 'Create an access key', 'The user needs it for S3, for Hadoop and Spark, and to sign in here.'),
    tick({ name: 'administrator' }, 'Administrator', 'May do everything, with all buckets and users.'));
}

export async function user({ name }) {
  const [found, keys, permissions] = await Promise.all([
    iam('GetUser', { UserName: name }).then(result => userOf(result.firstElementChild)),
    keysSection(name),
    permissionsSection({ kind: 'User', name }, 'The user also has the permissions of its groups.')]);
  return [
    heading({
      title: found.name, back: ['Users', 'users'], remark: `Created ${day(found.created)}`,
      // Deleting the user's own keys would end the session halfway.
      actions: (session.user.role || found.name !== session.user.user) &&
        button('Delete user', () => askToDelete(found), { picture: 'trash', style: 'danger' }),
    }),
    found.defaultRights && note('info', 'This user has default rights: it may create buckets and use its own. ',
      'Unless the cluster has ACLs on, it may also read and write the objects of all other buckets.'),
    keys, permissions, groupsSection(found), session.user.may.explain && explainSection(found.name)];
}

function groupsSection({ name: UserName, groups }) {
  const add = async () => {
    const others = (await listGroups()).map(group => group.name).filter(name => !groups.includes(name));
    const action = async data => {
      for (const GroupName of data.getAll('groups')) {
        await iam('AddUserToGroup', { GroupName, UserName });
      }
    };
    ask({ title: `Add ${UserName} to groups`, submit: 'Add', action },
      picker('Groups', 'groups', others) || h('p', 'There is no other group. Create one on the page Groups.'));
  };
  const remove = async GroupName => {
    await iam('RemoveUserFromGroup', { GroupName, UserName });
    toast(`Removed ${UserName} from ${GroupName}`);
    refresh();
  };
  return section({ title: 'Groups', remark: groups.length === 0 && `${UserName} is in no group.`, actions: button('Add to group', add, { picture: 'plus' }) },
    groups.length > 0 && table(groups, [
      ['Group', name => link(labelled('group', name), 'group', { name }), 'title'],
      ['Policies', name => later(grantBadges({ kind: 'Group', name }))],
      ['', name => iconButton('close', `Remove from ${name}`, () => remove(name)), 'actions']]));
}

const askToDelete = holder => ask({
  title: `Delete the user ${holder.name}`, submit: 'Delete user', danger: true, after: () => go('users'),
  action: () => deleteHolder(holder).then(() => `Deleted ${holder.name}`),
}, h('p', 'The access keys, sessions, tokens and inline policies of the user are deleted too. Its buckets and objects stay, and so does a Kerberos principal of that name.'), typedName(holder.name));
