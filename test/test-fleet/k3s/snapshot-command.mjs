// `k3s etcd-snapshot`: a client of the running server's /db/snapshot.

import { readFileSync } from 'node:fs';
import { stringify } from 'yaml';
import { callSupervisor, trustCluster } from './client.mjs';
import { readSnapshotOptions } from './options.mjs';
import { RELEASE } from './release.mjs';
import { args, fatal, log, secretOf } from './settings.mjs';

const OPERATIONS = { save: 'save', prune: 'prune', delete: 'delete', list: 'list', ls: 'list', l: 'list' };

export async function runSnapshotCommand() {
  const operation = OPERATIONS[args[0]] ?? fatal(`No help topic for '${args[0]}'`);
  const { options, operands } = readSnapshotOptions(operation, args.slice(1));
  const { 'etcd-server': url = 'https://127.0.0.1:6443', 'data-dir': data = '/var/lib/rancher/k3s' } = options;
  if (RELEASE.lacksEtcdServerFlag && 'etcd-server' in options) fatal('flag provided but not defined: -etcd-server');
  const { name = 'on-demand', output = 'table' } = options;
  if (operation === 'save' && operands.length > 0) fatal('this command does not take any arguments');
  if (operation === 'delete' && operands.length === 0) fatal('no snapshots given for removal');
  if (!['json', 'yaml', 'table'].includes(output)) fatal(`invalid output format: ${output}`);
  for (const flag of ['etcd-s3', 'etcd-snapshot-compress']) {
    if (options[flag] === 'true') fatal(`stand-in: --${flag} is not implemented`);
  }
  const token = options['etcd-token'] ?? readFileSync(`${data}/server/token`, 'utf8');
  const auth = `server:${secretOf(token)}`;
  await trustCluster(url, token);
  const body = {
    operation,
    names: operation === 'delete' ? operands : [name],
    dir: options['etcd-snapshot-dir'],
    retention: options['etcd-snapshot-retention'],
  };
  const result = await callSupervisor(url, '/db/snapshot', { auth, body, timeout: 120_000 }).then(JSON.parse, (error) =>
    fatal(`see server log for details: ${error.message}`),
  );
  if (operation === 'list') return console.log(format(result, output));
  const { created = [], deleted = [] } = result;
  for (const each of created) log(`Snapshot ${each} saved.`);
  for (const each of deleted) log(`Snapshot ${each} deleted.`);
  if (operation !== 'delete') return;
  for (const each of operands) if (!deleted.includes(each)) log(`Snapshot ${each} not found.`, 'warning');
}

function format(list, output) {
  if (output === 'json') return JSON.stringify(list, null, 4);
  if (output === 'yaml') return stringify(list);
  const rows = [
    ['Name', 'Location', 'Size', 'Created'],
    ...list.items.map(({ spec, status }) => [spec.snapshotName, spec.location, status.size, status.creationTime]),
  ];
  const pad = (cell, column) => cell.padEnd(Math.max(...rows.map((row) => row[column].length)));
  return rows.map((row) => row.map(pad).join(' ').trimEnd()).join('\n');
}
