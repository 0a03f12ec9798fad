/** Ansible ends a line at LF, CRLF or a lone CR, in every file format. */
export function withLineFeeds(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}
