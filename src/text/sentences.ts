/** `1 step`, `2 steps`. */
export function count(number: number, one: string, many = `${one}s`): string {
  return `${number} ${number === 1 ? one : many}`;
}

/** Adds a full stop if the text has no closing punctuation. Text from a host or a library may already have some. */
export function sentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}

/** Turns a clause into the beginning of a sentence. */
export function capitalize(text: string): string {
  return text.replace(/^./, (letter) => letter.toUpperCase());
}
