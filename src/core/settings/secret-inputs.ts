/** The values to mask before anything is logged: each secret input and its individual lines. */
export function listSecretInputs(read: (name: string) => string): readonly string[] {
  const secrets = ['token', 'vault-password', 'become-password', 'ssh-private-key']
    .map(read)
    .filter((secret) => secret.trim() !== '');
  const lines = secrets.flatMap((secret) => secret.split(/\r?\n/)).map((line) => line.trim());
  // PEM boundary lines are not secret, and masking them would hide harmless text.
  return [...new Set([...secrets, ...lines.filter((line) => line.length >= 8 && !line.startsWith('-----'))])];
}
