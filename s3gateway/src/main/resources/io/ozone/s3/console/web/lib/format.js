// Figures and times as people read them.

export const UNITS = ['B', 'KB', 'MB', 'GB', 'TB', 'PB', 'EB'];

const TIME = new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'short', hourCycle: 'h23' });
const DAY = new Intl.DateTimeFormat('en', { dateStyle: 'medium' });

export const number = value => value === null ? '–' : value.toLocaleString('en', { maximumFractionDigits: 1 });
export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;
export const time = value => value ? TIME.format(new Date(value)) : '';
export const day = value => value ? DAY.format(new Date(value)) : '';

export function size(bytes) {
  const power = Math.max(0, Math.floor(Math.log2(bytes) / 10));
  return `${Number((bytes / 1024 ** power).toFixed(1))} ${UNITS[power]}`;
}

export function duration(seconds) {
  const [unit, length] = [['d', 86400], ['h', 3600], ['min', 60]].find(([, least]) => seconds >= least) ?? ['s', 1];
  return `${number(seconds / length)} ${unit}`;
}

/** Sorts by a name, with user2 before user10. */
export const byName = (one, other) => one.name.localeCompare(other.name, 'en', { numeric: true });
