import { expect, test } from 'vitest';
import { contribution, formatExport, parseListing } from '#workstation/export/listing.js';

const listingOf = (json: object) => parseListing(JSON.stringify(json));
const exportOf = (listing) => JSON.parse(formatExport(listing, 'checksum'));

test('an export has the hosts and their addresses, but no other variable', () => {
  const { _meta, ...groups } = exportOf(
    listingOf({
      _meta: { hostvars: { n1: { ansible_host: { __ansible_unsafe: '10.0.0.1' }, k3s_token: 'a' }, n2: { pin: 'b' } } },
      all: { children: ['ungrouped', 'server'] },
      ungrouped: { hosts: ['n2'] },
      server: { hosts: ['n1'], vars: { ansible_port: 2222, ansible_password: 'c' } },
    }),
  );
  expect(_meta.hostvars).toEqual({ n1: { ansible_host: '10.0.0.1' } });
  expect(groups).toEqual({ all: { hosts: ['n2'] }, server: { hosts: ['n1'], vars: { ansible_port: 2222 } } });
});

test('the export of a plugin that groups the hosts of earlier sources has only what it adds', () => {
  const earlier = {
    _meta: { hostvars: { n1: { ansible_host: '10.0.0.1' } } },
    all: { children: ['nodes'] },
    nodes: { hosts: ['n1'] },
  };
  const together = {
    ...earlier,
    _meta: { hostvars: { n1: { ansible_host: '10.0.0.1', ansible_port: 2222 } } },
    all: { children: ['nodes', 'server'] },
    server: { hosts: ['n1'] },
  };
  const { _meta, ...groups } = exportOf(contribution(listingOf(together), listingOf(earlier)));
  expect(_meta.hostvars).toEqual({ n1: { ansible_port: 2222 } });
  expect(groups).toEqual({ server: { hosts: ['n1'] } });
});
