// Figures as people read them. Null is a figure that is not known.

const UNITS = ['B', 'KB', 'MB', 'GB', 'TB', 'PB', 'EB'];
const SPANS = [[86400, 'd'], [3600, 'h'], [60, 'min']];
let clockOffset = 0;

/** Ages go by Recon's clock, as the browser's may be wrong. */
export const setClock = millis => { clockOffset = millis - Date.now(); };
export const now = () => Date.now() + clockOffset;

export const number = value => value === null ? '–' : value.toLocaleString('en');
export const day = millis => new Date(millis).toISOString().slice(0, 10);
export const ago = millis => millis ? `${duration(now() - millis)} ago` : '–';
export const words = name => name.toLowerCase().replaceAll('_', ' ');

/** The power of 1024 in which a size is shown. */
export const power = bytes => Math.max(0, Math.floor(Math.log2(Math.abs(bytes)) / 10));

export function size(bytes, exponent = power(bytes)) {
  return `${Number((bytes / 1024 ** exponent).toFixed(1))} ${UNITS[exponent]}`;
}

export function duration(millis) {
  const seconds = Math.max(0, millis / 1000);
  const [length, unit] = SPANS.find(([length]) => seconds >= 2 * length) ?? [1, 's'];
  return `${Math.floor(seconds / length)} ${unit}`;
}
