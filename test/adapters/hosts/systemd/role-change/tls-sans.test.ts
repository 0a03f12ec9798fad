import { expect, test } from 'vitest';
import { valuesOfFlag } from '#adapters/hosts/systemd/config/service-settings.js';
import { parseConfig } from '#adapters/hosts/systemd/config/settings-files.js';
import { listedSans, withSans } from '#adapters/hosts/systemd/role-change/tls-sans.js';

test('the names that a drop-in adds with tls-san+ are neither replaced nor compared', () => {
  const files = [
    parseConfig('/etc/rancher/k3s/config.yaml', '600', 'tls-san: [n1, n2]\n'),
    parseConfig('/etc/rancher/k3s/config.yaml.d/own.yaml', '600', 'tls-san+: [api.example.org]\n'),
  ];
  const service = withSans({ files }, ['n1', 'n3']);
  expect(valuesOfFlag(service, 'tls-san')).toEqual(['n1', 'n3', 'api.example.org']);
  expect(listedSans(service)).toEqual(['n1', 'n3']);
});
