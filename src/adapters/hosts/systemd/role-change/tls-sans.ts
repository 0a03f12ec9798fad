// Edits `tls-san`, the additional names in a server's certificate, as its provisioning tool would.

import { valuesOfFlag } from '../config/service-settings.js';
import { appends, type K3sService, type Setting, withValue } from '../config/settings-files.js';

/** Replaces each `tls-san` setting whose only value is `from`. An empty name changes nothing. */
export function replaceTlsSan(service: K3sService, from: string, to: string): K3sService {
  if (from === '' || to === '') return service;
  const files = service.files.map((file) => {
    const settings = file.settings.map((each) =>
      each.flag === 'tls-san' && String(each.values) === from ? withValue(each, to) : each,
    );
    return { ...file, settings };
  });
  return { ...service, files };
}

/** The collection writes `tls-san`. Names that are added with `tls-san+` are the user's. */
function isSanList(setting: Setting): boolean {
  return setting.flag === 'tls-san' && !appends(setting);
}

/** The TLS SANs that `withSans` would replace. */
export function listedSans(service: K3sService): readonly string[] {
  const files = service.files.map((file) => ({ ...file, settings: file.settings.filter(isSanList) }));
  return valuesOfFlag({ files }, 'tls-san');
}

/** Sets the TLS SANs. The collection lists all servers and eligible hosts. Other tools manage their own lists. */
export function withSans(service: K3sService, names: readonly string[]): K3sService {
  if (names.length === 0) return service;
  const text = `tls-san:\n${names.map((name) => `  - ${JSON.stringify(name)}\n`).join('')}`;
  const files = service.files.map((file) => {
    const settings = file.settings.map((each) => (isSanList(each) ? { ...each, values: names, text } : each));
    return { ...file, settings };
  });
  return { ...service, files };
}
