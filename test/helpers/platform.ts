/**
 * The condition for a test of a script that runs on Linux alone: on a systemd host, in the k3s image or in CI's
 * container. Such a script may use options that macOS's tools lack. Every other test must pass on macOS too.
 */
export const isLinux = process.platform === 'linux';

/** Precedes a script for Linux whose only need beyond macOS's tools is `sha256sum`, which not every Mac has. */
export const WITH_SHA256SUM = isLinux ? '' : 'sha256sum() { shasum -a 256 "$@"; }\n';
