// The operations of S3 that the pages use.

import { children, request, text, url, xml } from './http.js';

const DELETE_BATCH = 1000;
const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) {
    crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1;
  }
  return crc;
});

export const SNAPSHOTS = '.snapshot/';

/** An empty name would turn a request for a bucket or an object into one for what contains it. */
function required(name, what) {
  if (!name) {
    throw new Error(`The address names no ${what}.`);
  }
  return encodeURIComponent(name);
}

export const bucketPath = bucket => `/${required(bucket, 'bucket')}`;
export const objectPath = (bucket, key) => `${bucketPath(bucket)}/${required(key, 'object').replaceAll('%2F', '/')}`;
export const objectUrl = (bucket, key, parameters) => url('s3', objectPath(bucket, key), parameters);
export const onBucket = (method, bucket, parameters, options) =>
  request(method, url('s3', bucketPath(bucket), parameters), options);
export const onObject = (method, bucket, key, parameters, options) =>
  request(method, objectUrl(bucket, key, parameters), options);

/** Character references survive the normalisation of white space by XML parsers. */
export const escaped = value => String(value).replace(/[<>&\s\p{Cc}]/gu, one => `&#${one.codePointAt(0)};`);
export const element = (name, ...content) => `<${name}>${content.flat().filter(Boolean).join('')}</${name}>`;

export function crc32(source) {
  const bytes = new TextEncoder().encode(source);
  return ~bytes.reduce((crc, byte) => CRC_TABLE[(crc ^ byte) & 255] ^ (crc >>> 8), -1) >>> 0;
}

/** S3 wants a checksum with documents. Browsers compute digests only for pages that came over HTTPS. */
export function withChecksum(body) {
  const crc = crc32(body);
  const checksum = btoa(String.fromCharCode(...[24, 16, 8, 0].map(shift => (crc >>> shift) & 255)));
  return { body, headers: { 'x-amz-checksum-crc32': checksum } };
}

const name = (parent, field) => decodeURIComponent(text(parent, field));
const folders = root => children(root, 'CommonPrefixes').map(one => ({ key: name(one, 'Prefix'), folder: true }));
const entry = one => ({ key: name(one, 'Key'), size: Number(text(one, 'Size')), modified: text(one, 'LastModified') });

/** One page. Its `next` continues the listing, and is missing on the last page. */
export async function listObjects(bucket, prefix, { delimiter, limit, next }) {
  const root = await xml(onBucket('GET', bucket,
    { 'list-type': 2, 'encoding-type': 'url', prefix, delimiter, 'max-keys': limit, ...next }));
  const token = text(root, 'NextContinuationToken');
  return {
    entries: [...folders(root), ...children(root, 'Contents').map(entry)],
    next: token ? { 'continuation-token': token } : undefined,
  };
}

/** As listObjects, with an entry for each version and delete marker. */
export async function listVersions(bucket, prefix, { delimiter, limit, next }) {
  const root = await xml(onBucket('GET', bucket,
    { versions: '', 'encoding-type': 'url', prefix, delimiter, 'max-keys': limit, ...next }));
  const versions = [...root.children].filter(one => ['Version', 'DeleteMarker'].includes(one.localName)).map(one => ({
    ...entry(one),
    versionId: text(one, 'VersionId') || 'null',
    latest: text(one, 'IsLatest') === 'true',
    deleted: one.localName === 'DeleteMarker',
  }));
  return {
    entries: [...folders(root), ...versions],
    next: text(root, 'IsTruncated') === 'true'
      ? { 'key-marker': name(root, 'NextKeyMarker'), 'version-id-marker': text(root, 'NextVersionIdMarker') || undefined }
      : undefined,
  };
}

/** The headers in which a copy names the encryption of its source. Without them it gets the bucket's default. */
const ENCRYPTION = ['', '-aws-kms-key-id', '-context', '-bucket-key-enabled'].map(end => `x-amz-server-side-encryption${end}`);

/**
 * Copies within a bucket, with the metadata, tags, encryption and storage class of the source.
 *
 * @param source { key, versionId, headers }, with the headers of a HEAD request for it
 * @param condition headers about the object that the copy replaces
 */
export function copy(bucket, source, key, condition) {
  const version = source.versionId ? `?versionId=${encodeURIComponent(source.versionId)}` : '';
  const headers = Object.entries({
    'x-amz-copy-source': objectPath(bucket, source.key) + version,
    'x-amz-copy-source-if-match': source.headers.get('ETag'),
    'x-amz-storage-class': source.headers.get('x-amz-storage-class') ?? 'STANDARD',
    'x-amz-meta-storage-config': source.headers.get('X-Ozone-Erasure-Code'),
    ...Object.fromEntries(ENCRYPTION.map(header => [header, source.headers.get(header)])),
    ...condition,
  }).filter(([, value]) => value);
  return xml(onObject('PUT', bucket, key, {}, { headers: Object.fromEntries(headers) }));
}

/** Enabled, Suspended, or empty for a bucket that never had versioning. */
export const getVersioning = async bucket => text(await xml(onBucket('GET', bucket, { versioning: '' })), 'Status');

async function deleteKeys(bucket, keys, progress, signal) {
  for (let start = 0; start < keys.length; start += DELETE_BATCH) {
    signal.throwIfAborted();
    const batch = keys.slice(start, start + DELETE_BATCH);
    const list = element('Delete', element('Quiet', 'true'), batch.map(key => element('Object', element('Key', escaped(key)))));
    const failed = children(await xml(onBucket('POST', bucket, { delete: '' }, withChecksum(list))), 'Error');
    progress(batch.length - failed.length);
    if (failed.length > 0) {
      throw new Error(`${text(failed[0], 'Key')} was not deleted. ${text(failed[0], 'Message')}`);
    }
  }
}

/** Deletes objects, and folders with all that they contain. @param progress gets the count of each deleted batch */
export async function deleteEntries(bucket, entries, progress, signal) {
  await deleteKeys(bucket, entries.filter(one => !one.folder).map(one => one.key), progress, signal);
  for (const folder of entries.filter(one => one.folder)) {
    // In a bucket with real directories, a directory can be deleted only after its content.
    const directories = [];
    let next;
    do {
      const page = await listObjects(bucket, folder.key, { limit: DELETE_BATCH, next });
      const keys = page.entries.map(one => one.key);
      directories.push(...keys.filter(key => key.endsWith('/')));
      await deleteKeys(bucket, keys.filter(key => !key.endsWith('/')), progress, signal);
      next = page.next;
    } while (next);
    await deleteKeys(bucket, directories.reverse(), progress, signal);
  }
}

export const setVersioning = (bucket, status) =>
  onBucket('PUT', bucket, { versioning: '' }, withChecksum(element('VersioningConfiguration', element('Status', status))));

/** The snapshot that a key or prefix belongs to, and its original name; undefined for other names. */
export function inSnapshot(key) {
  const slash = key.indexOf('/', SNAPSHOTS.length);
  return key.startsWith(SNAPSHOTS) && slash >= 0
    ? { snapshot: key.slice(SNAPSHOTS.length, slash), original: key.slice(slash + 1) }
    : undefined;
}
