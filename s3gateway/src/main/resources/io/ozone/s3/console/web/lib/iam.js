// AWS' IAM API. A holder is a user or a group: { kind: 'User', name: 'bob' }.

import { byName } from './format.js';
import { children, request, text, xml } from './http.js';

export const ADMINISTRATOR = 'arn:aws:iam::aws:policy/AdministratorAccess';

/** The result element of the action. */
export async function iam(action, parameters = {}) {
  const given = Object.entries(parameters).filter(([, value]) => value);
  const body = new URLSearchParams([['Action', action], ['Version', '2010-05-08'], ...given]);
  return (await xml(request('POST', 's3?/', { body }))).firstElementChild;
}

export const members = (parent, list) => children(children(parent, list)[0], 'member');

/** The members of a list, from all of its pages. */
export async function all(action, list, parameters) {
  const found = [];
  let Marker;
  do {
    const result = await iam(action, { ...parameters, Marker, MaxItems: 1000 });
    found.push(...members(result, list));
    Marker = text(result, 'Marker');
  } while (Marker);
  return found;
}

export const named = ({ kind, name }) => ({ [`${kind}Name`]: name });

export const userOf = user => ({
  kind: 'User',
  name: text(user, 'UserName'),
  created: text(user, 'CreateDate'),
  defaultRights: text(user, 'DefaultRights') === 'true',
  groups: members(user, 'GroupList').map(group => group.textContent),
});

export const policyOf = policy => ({
  name: text(policy, 'PolicyName'),
  arn: text(policy, 'Arn'),
  description: text(policy, 'Description'),
  version: text(policy, 'DefaultVersionId'),
  builtIn: text(policy, 'Arn').startsWith('arn:aws:iam::aws:'),
});

export const keyOf = key => ({
  id: text(key, 'AccessKeyId'),
  user: text(key, 'UserName'),
  secret: text(key, 'SecretAccessKey'),
  active: text(key, 'Status') === 'Active',
  created: text(key, 'CreateDate'),
  expires: text(key, 'ExpireDate'),
  lastUsed: text(key, 'LastUsedDate'),
  ancestors: members(key, 'Ancestors').map(ancestor => ancestor.textContent),
});

export const listUsers = async () => (await all('ListUsers', 'Users')).map(userOf).sort(byName);
export const listMembers = async GroupName => (await all('GetGroup', 'Users', { GroupName })).map(userOf).sort(byName);
export const listPolicies = async () => (await all('ListPolicies', 'Policies')).map(policyOf).sort(byName);
export const listKeys = async UserName => (await all('ListAccessKeys', 'AccessKeyMetadata', { UserName })).map(keyOf);

export const listGroups = async () => (await all('ListGroups', 'Groups'))
  .map(group => ({ kind: 'Group', name: text(group, 'GroupName'), created: text(group, 'CreateDate') })).sort(byName);

export const createKey = async (UserName, ExpireDate) =>
  keyOf((await iam('CreateAccessKey', { UserName, ExpireDate })).firstElementChild);

/** The attached policies, which have an ARN, and the inline policies, which have a document. */
export async function listGrants(holder) {
  const [attached, inline] = await Promise.all([
    all(`ListAttached${holder.kind}Policies`, 'AttachedPolicies', named(holder)),
    all(`List${holder.kind}Policies`, 'PolicyNames', named(holder))]);
  return [
    ...attached.map(one => ({ name: text(one, 'PolicyName'), arn: text(one, 'PolicyArn') })),
    ...await Promise.all(inline.map(async ({ textContent: name }) => ({ name, document: await getInline(holder, name) })))];
}

export async function getInline(holder, PolicyName) {
  const result = await iam(`Get${holder.kind}Policy`, { ...named(holder), PolicyName });
  return decodeURIComponent(text(result, 'PolicyDocument'));
}

export const attach = (holder, PolicyArn) => iam(`Attach${holder.kind}Policy`, { ...named(holder), PolicyArn });

export const putInline = (holder, PolicyName, PolicyDocument) =>
  iam(`Put${holder.kind}Policy`, { ...named(holder), PolicyName, PolicyDocument });

export const removeGrant = (holder, { name, arn }) => arn
  ? iam(`Detach${holder.kind}Policy`, { ...named(holder), PolicyArn: arn })
  : iam(`Delete${holder.kind}Policy`, { ...named(holder), PolicyName: name });

/** IAM deletes only a holder that has nothing left. Allows and Denies go last, when no key or member uses them. */
export async function deleteHolder(holder) {
  if (holder.kind === 'User') {
    for (const key of await listKeys(holder.name)) {
      await iam('DeleteAccessKey', { UserName: holder.name, AccessKeyId: key.id });
    }
    for (const GroupName of holder.groups) {
      await iam('RemoveUserFromGroup', { GroupName, UserName: holder.name });
    }
  } else {
    for (const user of await listMembers(holder.name)) {
      await iam('RemoveUserFromGroup', { GroupName: holder.name, UserName: user.name });
    }
  }
  for (const grant of await listGrants(holder)) {
    await removeGrant(holder, grant);
  }
  await iam(`Delete${holder.kind}`, named(holder));
}
