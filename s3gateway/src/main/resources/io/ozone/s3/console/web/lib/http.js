// Requests to the gateway. The session's cookie takes the place of a signature.

const SIGNED_OUT = new Set(['InvalidToken', 'ExpiredToken', 'InvalidClientTokenId', 'SessionChanged', 'DuplicateSessionCookie']);

/** The signed-in user, as GetConsoleUser describes it, and the id of the session that this page belongs to. */
export const session = { user: null, id: 'none' };

/** Other sites can't send this header. The gateway refuses it when the cookie is that of another session. */
export const ownHeaders = (id = session.id) => ({ 'X-Ozone-Console': id });

export class RequestError extends Error {
  /** @param status 0 = the gateway did not answer */
  constructor(status, code, message) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

export const unreachable = () => new RequestError(0, 'Unreachable', 'The gateway does not answer. Check your connection.');
export const isDenied = error => error.status === 403;

/** For catch(): gives a value for one error code, and passes other errors on. */
export const when = (code, value) => error => error.code === code ? value : Promise.reject(error);

export const children = (element, name) => [...element?.children ?? []].filter(child => child.localName === name);
export const text = (element, name) => children(element, name)[0]?.textContent ?? '';

/** Null for text that is no XML. */
function parse(source) {
  if (!source.startsWith('<')) {
    return null;
  }
  const parsed = new DOMParser().parseFromString(source, 'application/xml');
  return parsed.querySelector('parsererror') ? null : parsed.documentElement;
}

/** Messages may quote a key with control characters, which XML parsers refuse. */
const parseLeniently = source =>
  parse(source) ?? parse(source.replace(/&#(x1?[0-9a-f]|[12]?\d|3[01]);|\p{Cc}/giu, ' '));

export function errorOf(status, body) {
  const root = parseLeniently(body);
  const error = root?.localName === 'Error' ? root : children(root, 'Error')[0];
  const code = text(error, 'Code') || `HTTP ${status}`;
  if (SIGNED_OUT.has(code)) {
    dispatchEvent(new Event('signed-out'));
  }
  return new RequestError(status, code, text(error, 'Message') || `The request failed with ${code}.`);
}

export async function request(method, url, { headers, body, signal } = {}) {
  const response = await fetch(url, { method, headers: { ...ownHeaders(), ...headers }, body, signal }).catch(error => {
    throw signal?.aborted ? error : unreachable();
  });
  if (!response.ok) {
    throw errorOf(response.status, await response.text());
  }
  return response;
}

/**
 * The root element of a response. A long operation sends status 200 first, and may still end with an error.
 *
 * @param exact whether the document is written back, so that no character may be replaced
 */
export async function xml(pending, exact = false) {
  const body = await (await pending).text();
  const root = exact ? parse(body) : parseLeniently(body);
  if (!root) {
    throw new RequestError(500, 'Unreadable', 'The browser can not read the response of the gateway.');
  }
  if (root.localName === 'Error') {
    throw errorOf(500, body);
  }
  return root;
}

/** The path and query of S3 are the query of the console's URL, where the browser leaves `..` alone. */
export function url(route, path, parameters = {}) {
  const query = Object.entries(parameters)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
  return `${route}?${path}${query.length > 0 ? '?' : ''}${query.join('&')}`;
}

/** One of the console's own calls, for which S3 has no operation. */
export async function call(method, path, action, parameters, body) {
  return (await request(method, url('api', path, { Action: action, ...parameters }), { body })).json();
}
