/** An ansible.cfg and the value of `inventory` that Ansible reads. test/e2e/precedence.e2e.ts asks Ansible itself. */
export const CONFIGS: readonly (readonly [name: string, text: string, inventory: string | undefined])[] = [
  ['a comment after the section', '[defaults] # the lab\ninventory = prod\n', 'prod'],
  ['a key in another case', '[defaults]\nInventory: prod\n', 'prod'],
  ['a section in another case', '[Defaults]\ninventory = prod\n', undefined],
  ['a semicolon after a space', '[defaults]\ninventory = a;b ; mine\n', 'a;b'],
  ['a hash after a value', '[defaults]\ninventory = prod # mine\n', 'prod # mine'],
  ['a line that is commented out', '[defaults]\n# inventory = a\n  ;inventory = b\n', undefined],
  ['a value on several lines', '[defaults]\ninventory = a,\n\n# old\n  b\nforks = 5\n', 'a,\nb'],
  ['a value that starts on the next line', '[defaults]\ninventory =\n  a\n', 'a'],
  ['a key that continues another value', '[defaults]\nremote_user = ops\n  inventory = prod\n', undefined],
  ['indented keys', '[defaults]\n  forks = 5\n  inventory = prod\n', 'prod'],
  ['the key in another section', '[defaults]\nforks = 5\n[other]\ninventory = prod\n', undefined],
  ['a default of all sections', '[DEFAULT]\ninventory = prod\n[defaults]\n', 'prod'],
  ['CRLF', '[defaults]\r\ninventory = prod\r\n', 'prod'],
];
