// Restores one object by copying a version, or an object of a snapshot, over it.

import { h } from '../lib/dom.js';
import { size, time } from '../lib/format.js';
import { isDenied } from '../lib/http.js';
import { copy, getVersioning, inSnapshot, onObject } from '../lib/s3.js';
import { requireUnchanged } from '../lib/unchanged.js';
import { confirm } from './dialogs.js';

/** Status 400 is the answer for an object that is encrypted with the customer's key. */
const isUnreadable = error => isDenied(error) || error.status === 400;

/** Null = there is no content, as behind a delete marker; an object without an ETag = the user can't read it. */
const describe = (bucket, key, versionId) => onObject('HEAD', bucket, key, { versionId }).then(
  ({ headers }) => ({ etag: headers.get('ETag'), bytes: Number(headers.get('Content-Length')), modified: headers.get('Last-Modified') }),
  error => {
    if (error.status === 404 || error.status === 405) {
      return null;
    }
    return isUnreadable(error) ? {} : Promise.reject(error);
  });

/** Unless versioning is on, a write replaces the version "null", which need not be the current one. */
async function inspect(bucket, key, source) {
  const [versioning, current] = await Promise.all([
    getVersioning(bucket).catch(error => isDenied(error) ? 'Unknown' : Promise.reject(error)), describe(bucket, key)]);
  if (versioning === 'Enabled' || source.versionId === 'null') {
    return { versioning, current, lost: null };
  }
  return { versioning, current, lost: versioning ? await describe(bucket, key, 'null') : current };
}

function warning({ versioning, lost }) {
  const reason = { Suspended: 'Versioning is suspended', Unknown: 'You may not see whether versioning is on' }[versioning];
  const content = lost.etag ? `The content of ${time(lost.modified)} (${size(lost.bytes)})` : 'Content that you can not read';
  const fate = lost.etag && versioning !== 'Unknown' ? 'is' : 'may be';
  return [` ${reason ?? 'The bucket has no versioning'}. `,
    h('strong', `${content} ${fate} deleted for good`), ', unless a snapshot has it.'];
}

const conditionOn = current => current ? { 'If-Match': current.etag } : { 'If-None-Match': '*' };

async function askToRestore(bucket, source, key, { title, done, after }, ...text) {
  const [shown, { headers }] = await Promise.all([
    inspect(bucket, key, source),
    onObject('HEAD', bucket, source.key, { versionId: source.versionId }).catch(error => {
      throw isUnreadable(error) ? new Error('You may not read this content, or it needs its own encryption key (SSE-C).') : error;
    })]);
  const action = async (_, closed) => {
    // The copy's condition covers the current content, but neither the versioning nor an older version "null".
    requireUnchanged('the object or its versioning', shown, await inspect(bucket, key, source));
    closed.throwIfAborted();
    await copy(bucket, { ...source, headers }, key, conditionOn(shown.current));
    return done;
  };
  confirm({ title, submit: shown.lost ? 'Delete and restore' : 'Restore', danger: Boolean(shown.lost), action, after },
    text, shown.lost && warning(shown));
}

export const restoreVersion = (bucket, { key, versionId, modified }, after) =>
  askToRestore(bucket, { key, versionId }, key, { title: 'Restore this version', done: 'Restored the version', after },
    `A copy of the version of ${time(modified)} becomes the current version.`);

/** Copies an object of a snapshot back to its original name. */
export function restoreFromSnapshot(bucket, key) {
  const { snapshot, original } = inSnapshot(key);
  return askToRestore(bucket, { key }, original, { title: 'Restore this object', done: `Restored ${original}`, after: () => {} },
    h('strong', original), ` gets the content that it has in the snapshot ${snapshot}.`);
}
