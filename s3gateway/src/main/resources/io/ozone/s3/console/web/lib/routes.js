// The address of a page is #/PAGE?PARAMETERS, so that any key can be a parameter.

export function address(page, parameters = {}) {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)).toString();
  return query ? `#/${page}?${query}` : `#/${page}`;
}

export function current() {
  const [page, query] = location.hash.slice(2).split('?');
  return { page, parameters: Object.fromEntries(new URLSearchParams(query)) };
}

/** Loads the data of the current page again. */
export const refresh = () => dispatchEvent(new Event('refresh'));

export function go(page, parameters) {
  if (location.hash === address(page, parameters)) {
    refresh();
  } else {
    location.hash = address(page, parameters);
  }
}
