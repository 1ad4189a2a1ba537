// The policies that the console writes, and those that its editors offer as a start.

import { crc32 } from './s3.js';

const ARN = 'arn:aws:s3:::';
const LISTING = ['s3:ListBucket', 's3:ListBucketVersions'];
const INSPECTING = ['s3:GetBucketLocation', 's3:GetBucketVersioning', 'ozone:GetBucketInfo', 'ozone:ListSnapshots'];
const READING = ['s3:GetObject', 's3:GetObjectVersion', 's3:GetObjectTagging', 's3:GetObjectVersionTagging'];
const WRITING =
  ['s3:PutObject', 's3:PutObjectTagging', 's3:DeleteObject', 's3:AbortMultipartUpload', 's3:ListMultipartUploadParts'];

export const LEVELS = {
  read: { label: 'Read', hint: 'List and download objects and their versions.', objects: READING },
  write: { label: 'Read and write', hint: 'Also upload, replace and delete objects.', objects: [...READING, ...WRITING] },
  full: { label: 'Full control', hint: 'Also change the settings, snapshots and policy of the bucket.' },
};

const policy = (...Statement) => ({ Version: '2012-10-17', Statement });
const allow = (Action, Resource, more) => ({ Effect: 'Allow', ...more, Action, Resource });
const variable = name => `\${${name}}`;
const whole = bucket => [ARN + bucket, `${ARN}${bucket}/*`];

/** @param pattern of a folder, with its slash; empty = the whole bucket */
function access(level, bucket, pattern = '') {
  if (level === 'full') {
    return policy(allow(['s3:*', 'ozone:*'], whole(bucket)));
  }
  const objects = allow(LEVELS[level].objects, `${ARN}${bucket}/${pattern}*`);
  if (pattern) {
    return policy({ ...allow(LISTING, ARN + bucket), Condition: { StringLike: { 's3:prefix': `${pattern}*` } } }, objects);
  }
  const uploads = level === 'write' ? ['s3:ListBucketMultipartUploads'] : [];
  return policy(allow([...LISTING, ...uploads, ...INSPECTING], ARN + bucket), objects);
}

/** The inline policy for one bucket or folder. Its name has no level, so that a new level replaces the earlier one. */
export function bucketGrant(level, bucket, folder) {
  const prefix = folder && !folder.endsWith('/') ? `${folder}/` : folder;
  return {
    name: prefix ? `bucket-${bucket}@${crc32(prefix).toString(16)}` : `bucket-${bucket}`,
    document: JSON.stringify(access(level, bucket, prefix.replace(/[*?$]/g, variable))),
  };
}

/** What a policy of bucketGrant allows; undefined for every other policy. */
export function recognise(document) {
  const [, bucket, pattern] = /"arn:aws:s3:::([^"/]+)\/([^"]*)\*"/.exec(document) ?? [];
  const level = bucket && Object.keys(LEVELS).find(one => JSON.stringify(access(one, bucket, pattern)) === document);
  return level ? { level, bucket, folder: pattern.replace(/\$\{(.)\}/g, '$1') } : undefined;
}

export const identityTemplates = (bucket = 'BUCKET') => ({
  'Read one bucket': access('read', bucket),
  'Read and write one bucket': access('write', bucket),
  'Full control of one bucket': access('full', bucket),
  'A home folder for each user': access('write', bucket, `home/${variable('aws:username')}/`),
  'See the state of the cluster': policy(allow('ozone:GetClusterState', '*')),
});

export function bucketTemplates(bucket) {
  const user = { Principal: { AWS: 'arn:aws:iam:::user/USER' } };
  return {
    'One user may read': policy(allow([...LISTING, ...READING], whole(bucket), user)),
    'One user may read and write': policy(allow([...LISTING, ...READING, ...WRITING], whole(bucket), user)),
    'Anyone may download, without signing in': policy(allow('s3:GetObject', `${ARN}${bucket}/*`, { Principal: '*' })),
    'Refuse requests without HTTPS': policy({
      Effect: 'Deny', Principal: '*', Action: 's3:*', Resource: whole(bucket),
      Condition: { Bool: { 'aws:SecureTransport': 'false' } },
    }),
  };
}
