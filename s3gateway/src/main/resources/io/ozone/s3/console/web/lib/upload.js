// The upload of one file. A large file is sent in parts, and a retry sends only the parts that are missing.

import { errorOf, ownHeaders, text, unreachable, xml } from './http.js';
import { element, escaped, objectUrl, onObject } from './s3.js';

const PART_BYTES = 16 * 1024 * 1024;
const MAX_PARTS = 10_000;
const PARALLEL_PARTS = 3;
const RETRY_MILLIS = [500, 1500, 4000];

/** fetch() reports no progress of a request's body. */
function put(url, headers, body, signal, onProgress) {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const xhr = new XMLHttpRequest();
    const abort = () => xhr.abort();
    xhr.open('PUT', url);
    for (const [name, value] of Object.entries({ ...ownHeaders(), ...headers })) {
      xhr.setRequestHeader(name, value);
    }
    xhr.upload.onprogress = event => onProgress(event.loaded);
    xhr.onload = () => xhr.status === 200
      ? resolve(xhr.getResponseHeader('ETag'))
      : reject(errorOf(xhr.status, xhr.responseText));
    xhr.onerror = () => reject(unreachable());
    xhr.onabort = () => reject(signal.reason);
    xhr.onloadend = () => signal.removeEventListener('abort', abort);
    signal.addEventListener('abort', abort);
    xhr.send(body);
    // An empty body causes no event.
    onProgress(0);
  });
}

async function retried(signal, action) {
  for (const millis of RETRY_MILLIS) {
    signal.throwIfAborted();
    try {
      return await action();
    } catch (error) {
      const passing = error.status === 0 || (error.status >= 500 && error.status !== 501) || error.code === 'RequestTimeout';
      if (!passing || signal.aborted) {
        throw error;
      }
      await new Promise(resolve => setTimeout(resolve, millis));
    }
  }
  signal.throwIfAborted();
  return action();
}

export class Upload {
  /** waiting, running, finishing, done, failed, exists or cancelled. */
  state = 'waiting';
  message = '';
  replaces = false;

  #sent = new Map();
  #etags = new Map();
  #uploadId;
  #stop = new AbortController();

  constructor(bucket, key, file) {
    this.bucket = bucket;
    this.key = key;
    this.file = file;
  }

  get sentBytes() {
    return this.state === 'done' ? this.file.size : [...this.#sent.values()].reduce((sum, bytes) => sum + bytes, 0);
  }

  async run() {
    this.state = 'running';
    this.#stop = new AbortController();
    try {
      await (this.file.size > PART_BYTES ? this.#sendParts(this.#stop.signal) : this.#sendWhole(this.#stop.signal));
      this.state = 'done';
    } catch (error) {
      if (this.state === 'cancelled') {
        this.#discardParts();
        return;
      }
      if (error.code === 'NoSuchUpload') {
        this.#discardParts();
      }
      // An empty folder that exists already is what the user wanted.
      const exists = this.key.endsWith('/') ? 'done' : 'exists';
      const unsure = this.state === 'finishing' && error.status === 0;
      this.state = error.code === 'PreconditionFailed' ? exists : 'failed';
      this.message = unsure ? `${error.message} The object may have been stored.` : error.message;
    }
  }

  /** Does nothing once the gateway has all that it needs to store the object, since that can't be called back. */
  cancel() {
    if (this.state === 'finishing' || this.state === 'done') {
      return;
    }
    const running = this.state === 'running';
    this.state = 'cancelled';
    this.#stop.abort();
    if (!running) {
      this.#discardParts();
    }
  }

  #discardParts() {
    if (this.#uploadId) {
      // If this fails, the parts stay until a lifecycle rule or the cluster removes the open upload.
      onObject('DELETE', this.bucket, this.key, { uploadId: this.#uploadId }).catch(() => {});
    }
    this.#uploadId = undefined;
    this.#etags.clear();
    this.#sent.clear();
  }

  get #type() {
    return { 'Content-Type': this.file.type || 'application/octet-stream' };
  }

  /** An existing object is replaced only after the user has agreed. */
  get #condition() {
    return this.replaces ? {} : { 'If-None-Match': '*' };
  }

  #put(number, parameters, headers, body, signal) {
    const url = objectUrl(this.bucket, this.key, parameters);
    const onProgress = bytes => {
      this.#sent.set(number, bytes);
      if (body === this.file && bytes === body.size && this.state === 'running') {
        this.state = 'finishing';
      }
    };
    return retried(signal, () => put(url, headers, body, signal, onProgress));
  }

  #sendWhole(signal) {
    return this.#put(1, {}, { ...this.#type, ...this.#condition }, this.file, signal);
  }

  async #sendParts(signal) {
    const post = (parameters, options) =>
      retried(signal, () => xml(onObject('POST', this.bucket, this.key, parameters, options)));
    this.#uploadId ??= text(await post({ uploads: '' }, { headers: this.#type }), 'UploadId');
    const uploadId = this.#uploadId;
    const partBytes = Math.max(PART_BYTES, Math.ceil(this.file.size / MAX_PARTS));
    const numbers = Array.from({ length: Math.ceil(this.file.size / partBytes) }, (_, i) => i + 1);
    const missing = numbers.filter(number => !this.#etags.has(number));

    const results = await Promise.allSettled(Array.from({ length: PARALLEL_PARTS }, async () => {
      while (missing.length > 0) {
        const partNumber = missing.shift();
        const part = this.file.slice((partNumber - 1) * partBytes, partNumber * partBytes);
        this.#etags.set(partNumber, await this.#put(partNumber, { uploadId, partNumber }, {}, part, signal));
      }
    }));
    const failed = results.find(result => result.status === 'rejected');
    if (failed) {
      throw failed.reason;
    }
    signal.throwIfAborted();
    const body = element('CompleteMultipartUpload', numbers.map(number =>
      element('Part', element('PartNumber', number), element('ETag', escaped(this.#etags.get(number))))));
    this.state = 'finishing';
    await post({ uploadId }, { body, headers: this.#condition });
  }

  /** How many of the browser's few connections to the gateway the upload takes. */
  get connections() {
    return this.file.size > PART_BYTES ? PARALLEL_PARTS : 1;
  }
}
